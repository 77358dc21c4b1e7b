#include "transport/certificate.hpp"

#include <openssl/x509.h>

#include <chrono>
#include <ctime>

namespace patroni::transport {
namespace {

std::optional<WallTime> time_of(const ASN1_TIME* time) {
    std::tm parts{};
    if (ASN1_TIME_to_tm(time, &parts) != 1) {
        return std::nullopt;
    }
    return WallTime(std::chrono::seconds(::timegm(&parts)));
}

}  // namespace

std::optional<ValidityPeriod> validity_of(const X509* certificate) {
    if (certificate == nullptr) {
        return std::nullopt;
    }
    const auto begins = time_of(X509_get0_notBefore(certificate));
    const auto ends = time_of(X509_get0_notAfter(certificate));
    return begins && ends ? std::optional(ValidityPeriod{*begins, *ends}) : std::nullopt;
}

}  // namespace patroni::transport
