#include "transport/certificate.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

#include <array>
#include <chrono>
#include <ctime>
#include <memory>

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

std::vector<ValidityPeriod> validities_in(std::string_view pem) {
    std::vector<ValidityPeriod> periods;
    const std::unique_ptr<BIO, decltype(&BIO_free)> input(
        BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), &BIO_free);
    while (input) {
        const std::unique_ptr<X509, decltype(&X509_free)> certificate(
            PEM_read_bio_X509(input.get(), nullptr, nullptr, nullptr), &X509_free);
        const auto period = validity_of(certificate.get());
        if (!period) {
            break;
        }
        periods.push_back(*period);
    }
    ERR_clear_error();  // The end of the text counts as one.
    return periods;
}

std::string common_name_in(std::string_view pem) {
    const std::unique_ptr<BIO, decltype(&BIO_free)> input(
        BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), &BIO_free);
    const std::unique_ptr<X509, decltype(&X509_free)> certificate(
        input ? PEM_read_bio_X509(input.get(), nullptr, nullptr, nullptr) : nullptr, &X509_free);
    std::array<char, 256> name{};
    if (certificate) {
        X509_NAME_get_text_by_NID(X509_get_subject_name(certificate.get()), NID_commonName,
                                  name.data(), static_cast<int>(name.size()));
    }
    ERR_clear_error();
    return name.data();
}

}  // namespace patroni::transport
