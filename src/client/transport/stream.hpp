#pragma once

#include "base/descriptor.hpp"

#include <patroni/error.hpp>
#include <patroni/timestamp.hpp>

#include <boost/asio/ip/tcp.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

namespace patroni::transport {

enum class Io {
    done,
    want_read,   ///< Try again when the socket is readable.
    want_write,  ///< Try again when the socket is writable.
    eof,
    truncated,  ///< The TCP connection ended without close_notify.
    failed,
};

struct IoResult {
    Io state = Io::failed;
    std::size_t bytes = 0;
    std::error_code code;  ///< In tls_category() if TLS failed.
};

/// A connected byte stream whose functions never block. With TLS a read can return `want_write`,
/// and a write `want_read`.
class Stream {
public:
    explicit Stream(boost::asio::ip::tcp::socket socket) : socket_(std::move(socket)) {}
    /// Ends the connection even if a child process has inherited the descriptor.
    virtual ~Stream();
    Stream(const Stream&) = delete;
    Stream& operator=(const Stream&) = delete;

    boost::asio::ip::tcp::socket& socket() noexcept { return socket_; }

    /// Repeat it until it returns `done`.
    virtual IoResult handshake() { return {Io::done, 0, {}}; }
    virtual IoResult read_some(char* data, std::size_t size) = 0;
    virtual IoResult write_some(std::string_view bytes) = 0;
    /// True if received bytes may be buffered: then the socket does not become readable for them,
    /// so read before waiting.
    virtual bool may_hold_bytes() const { return false; }
    /// Does nothing without TLS. Never waits.
    virtual void send_close_notify() {}
    /// Of the peer's certificate; nullopt without TLS.
    virtual std::optional<ValidityPeriod> certificate() const { return std::nullopt; }
    /// Explains a `failed` result with a code of tls_category().
    virtual Error tls_failure() const { return {}; }

    /// True if the connection is open and no byte has arrived.
    bool is_idle();
    /// Makes reads fail when the peer has not responded for 15 s. For event streams, which may be
    /// silent for long.
    void enable_keepalive();
    /// Ends TLS, and returns the socket without closing it. The stream is useless afterwards.
    Descriptor release();

private:
    boost::asio::ip::tcp::socket socket_;
};

class PlainStream final : public Stream {
public:
    using Stream::Stream;
    IoResult read_some(char* data, std::size_t size) override;
    IoResult write_some(std::string_view bytes) override;
};

}  // namespace patroni::transport
