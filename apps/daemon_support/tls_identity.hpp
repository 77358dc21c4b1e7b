#pragma once

#include <patroni/types/result.hpp>
#include <patroni/types/timestamp.hpp>

#include <boost/asio/ssl/context.hpp>

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace patroni::daemon_support {

/// The certificate and key of a server, from PEM files that are read again when they change.
class TlsIdentity {
public:
    using Context = std::shared_ptr<boost::asio::ssl::context>;

    /// An empty `key_file`: the key is in the file of the certificate. `log` is called when changed
    /// files are invalid; the previous ones stay in use.
    TlsIdentity(std::string certificate_file, std::string key_file,
                std::function<void(const std::string&)> log);

    /// Error: config.
    Result<void> read();
    Context context();
    std::optional<ValidityPeriod> validity();

private:
    std::filesystem::file_time_type written_at() const;

    std::string certificate_file_;
    std::string key_file_;
    std::function<void(const std::string&)> log_;
    std::filesystem::file_time_type written_at_;
    Context context_;
};

}  // namespace patroni::daemon_support
