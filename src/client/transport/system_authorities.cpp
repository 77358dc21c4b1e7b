#include "transport/system_authorities.hpp"

#include <openssl/err.h>
#include <openssl/x509.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>

namespace patroni::transport {
namespace {

constexpr std::array k_system_bundles = {
    "/etc/ssl/certs/ca-certificates.crt",                 // Debian, Ubuntu, Alpine, Arch
    "/etc/pki/tls/certs/ca-bundle.crt",                   // RHEL
    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // RHEL, Fedora
    "/etc/ssl/ca-bundle.pem",                             // SUSE
    "/etc/ssl/cert.pem",                                  // Alpine
};

bool is_bundle(const char* path) {
    std::error_code ignored;
    return std::filesystem::is_regular_file(path, ignored);
}

bool environment_names_authorities() {
    return std::getenv(X509_get_default_cert_file_env()) != nullptr ||
           std::getenv(X509_get_default_cert_dir_env()) != nullptr;
}

}  // namespace

void trust_system_authorities(SSL_CTX* context) {
    SSL_CTX_set_default_verify_paths(context);
    // An OpenSSL that is linked in knows only the places of the system for which it was built.
    if (!environment_names_authorities() && !is_bundle(X509_get_default_cert_file())) {
        const auto* bundle = std::ranges::find_if(k_system_bundles, is_bundle);
        if (bundle != k_system_bundles.end()) {
            SSL_CTX_load_verify_file(context, *bundle);
        }
    }
    ERR_clear_error();
}

}  // namespace patroni::transport
