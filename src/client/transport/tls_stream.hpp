#pragma once

#include "transport/socket_bio.hpp"
#include "transport/stream.hpp"
#include "transport/tls_context.hpp"

#include <patroni/types/url.hpp>

#include <memory>
#include <string>

namespace patroni::transport {

/// Calls OpenSSL directly, because asio::ssl would copy every byte twice more.
class TlsStream final : public SocketStream {
public:
    /// `address`: the name for the certificate, and the key for resuming the session. `below`: a
    /// TLS connection to a proxy that carries this one.
    TlsStream(boost::asio::ip::tcp::socket socket, std::shared_ptr<TlsContext> context,
              const HostPort& address, std::unique_ptr<Stream> below = nullptr);
    ~TlsStream() override;

    IoResult handshake() override;
    IoResult read_some(char* data, std::size_t size) override;
    IoResult write_some(std::string_view bytes) override;
    bool may_hold_bytes() const override { return true; }
    void send_close_notify() override;
    std::optional<ValidityPeriod> certificate() const override;
    Error tls_failure() const override;

    /// Called by OpenSSL for each session that can be resumed; with TLS 1.3 after the handshake.
    static int on_new_session(SSL* ssl, SSL_SESSION* session);

private:
    void set_peer(const std::string& host);
    void forget_errors();
    IoResult result_of(int returned);

    std::shared_ptr<TlsContext> context_;
    std::string name_;  ///< Must be in the certificate.
    std::string peer_;  ///< The key of the session.
    std::unique_ptr<Stream> below_;
    SocketBioState bio_state_;
    std::unique_ptr<SSL, OpensslFree<SSL_free>> ssl_;
    std::error_code failure_;
    bool is_broken_ = false;
};

}  // namespace patroni::transport
