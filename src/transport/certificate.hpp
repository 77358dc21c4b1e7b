#pragma once

#include <patroni/timestamp.hpp>

#include <openssl/types.h>

#include <optional>

namespace patroni::transport {

/// Returns nullopt for nullptr, and for an unreadable date.
std::optional<ValidityPeriod> validity_of(const X509* certificate);

}  // namespace patroni::transport
