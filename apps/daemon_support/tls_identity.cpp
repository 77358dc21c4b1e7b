#include "daemon_support/tls_identity.hpp"

#include "transport/certificate.hpp"

#include <algorithm>
#include <system_error>
#include <utility>

namespace patroni::daemon_support {

namespace ssl = boost::asio::ssl;

TlsIdentity::TlsIdentity(std::string certificate_file, std::string key_file,
                         std::function<void(const std::string&)> log)
    : certificate_file_(std::move(certificate_file)),
      key_file_(key_file.empty() ? certificate_file_ : std::move(key_file)),
      log_(std::move(log)) {}

std::filesystem::file_time_type TlsIdentity::written_at() const {
    std::error_code ignored;
    return std::max(std::filesystem::last_write_time(certificate_file_, ignored),
                    std::filesystem::last_write_time(key_file_, ignored));
}

Result<void> TlsIdentity::read() {
    written_at_ = written_at();
    auto context = std::make_shared<ssl::context>(ssl::context::tls_server);
    boost::system::error_code error;
    const auto failed = [&](const std::string& file) {
        return Error{.kind = ErrorKind::config,
                     .code = error,
                     .message = "cannot use the certificate: " + file + ": " + error.message()};
    };
    context->set_options(ssl::context::no_tlsv1 | ssl::context::no_tlsv1_1, error);
    if (context->use_certificate_chain_file(certificate_file_, error); error) {
        return failed(certificate_file_);
    }
    if (context->use_private_key_file(key_file_, ssl::context::pem, error); error) {
        Error wrong = failed(key_file_);
        wrong.message += key_file_ == certificate_file_ ? "; is the key in another file?" : "";
        return wrong;
    }
    context_ = std::move(context);
    return {};
}

TlsIdentity::Context TlsIdentity::context() {
    if (written_at() != written_at_) {
        if (const auto renewed = read(); !renewed) {
            log_(renewed.error().message + "; the previous one stays in use");
        }
    }
    return context_;
}

std::optional<ValidityPeriod> TlsIdentity::validity() {
    return transport::validity_of(SSL_CTX_get0_certificate(context()->native_handle()));
}

}  // namespace patroni::daemon_support
