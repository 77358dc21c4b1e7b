#pragma once

#include "transport/no_fork.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/tls_settings.hpp>

#include <openssl/ssl.h>

#include <map>
#include <memory>
#include <string>

namespace patroni::transport {

/// A deleter for std::unique_ptr.
template <auto Free>
struct OpensslFree {
    template <class T>
    void operator()(T* object) const noexcept {
        const NoFork no_fork;
        Free(object);
    }
};

/// Loaded TLS settings (SSL_CTX), and the sessions that can be resumed. A resumed handshake costs
/// half of a full one. Used on the thread of the io_context.
class TlsContext : public std::enable_shared_from_this<TlsContext> {
public:
    /// Errors have the kind `config` and the file as their endpoint.
    static Result<std::shared_ptr<TlsContext>> create(const TlsSettings& settings);

    SSL_CTX* native() const noexcept { return context_.get(); }
    bool verifies() const noexcept { return verifies_; }
    bool verifies_name() const noexcept { return verifies_name_; }
    bool has_certificate() const noexcept { return has_certificate_; }
    /// The name that the server's certificate must have.
    std::string name_for(const std::string& host) const {
        return server_name_.empty() ? host : server_name_;
    }

    /// Returns nullptr or the session of the last connection to `peer`, owned by the context.
    SSL_SESSION* session(const std::string& peer) const;
    /// Takes ownership of the session, unless it returns false for lack of memory.
    bool keep_session(const std::string& peer, SSL_SESSION* session) noexcept;

private:
    using Session = std::unique_ptr<SSL_SESSION, OpensslFree<SSL_SESSION_free>>;

    TlsContext() = default;
    Result<void> load(const TlsSettings& settings);

    std::unique_ptr<SSL_CTX, OpensslFree<SSL_CTX_free>> context_;
    std::string server_name_;
    bool verifies_ = true;
    bool verifies_name_ = true;
    bool has_certificate_ = false;
    std::map<std::string, Session> sessions_;
};

}  // namespace patroni::transport
