#pragma once

#include <patroni/types/timestamp.hpp>

#include <string>

namespace patroni {

/// Returns "expires in 5 days, at 2027-01-05T10:00:00.000Z", or "expired at ..."; empty if there is
/// enough time to renew the certificate.
std::string expiry_warning(const ValidityPeriod& certificate, WallTime now);

}  // namespace patroni
