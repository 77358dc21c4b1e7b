#pragma once

#include <patroni/types/timestamp.hpp>

#include <openssl/types.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::transport {

/// Returns nullopt for nullptr, and for an unreadable date.
std::optional<ValidityPeriod> validity_of(const X509* certificate);

/// Returns that of each certificate in a PEM text.
std::vector<ValidityPeriod> validities_in(std::string_view pem);

/// Returns that of the first certificate in a PEM text; empty without one.
std::string common_name_in(std::string_view pem);

}  // namespace patroni::transport
