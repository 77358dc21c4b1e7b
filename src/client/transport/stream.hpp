#pragma once

#include <patroni/error.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/timestamp.hpp>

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
    Stream() = default;
    virtual ~Stream() = default;
    Stream(const Stream&) = delete;
    Stream& operator=(const Stream&) = delete;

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

    /// Calls `ready` from the loop when a call that has returned `direction` is worth repeating,
    /// and also after `cancel_waits` or the end of the stream. The next read or write reports any
    /// error.
    virtual void wait(Io direction, Callback<void()> ready) = 0;
    virtual void cancel_waits() = 0;
    /// Sends a few bytes, and the end of the data in the same packet. Only without TLS.
    virtual void write_last(std::string_view bytes) = 0;
    /// True if the connection is open and no byte has arrived.
    virtual bool is_idle() = 0;
    /// Makes reads fail when the peer has not responded for 15 s. For event streams, which may be
    /// silent for long.
    virtual void enable_keepalive() = 0;
    /// Ends TLS, and returns a function that owns the open connection and sends one byte on it. It
    /// needs no event loop. The stream is useless afterwards.
    virtual Callback<std::error_code()> release() = 0;
};

class SocketStream : public Stream {
public:
    explicit SocketStream(boost::asio::ip::tcp::socket socket) : socket_(std::move(socket)) {}
    /// Ends the connection even if a child process has inherited the descriptor, unless the peer
    /// has ended it.
    ~SocketStream() override;

    boost::asio::ip::tcp::socket& socket() noexcept { return socket_; }

    void wait(Io direction, Callback<void()> ready) override;
    void cancel_waits() override;
    void write_last(std::string_view bytes) override;
    bool is_idle() override;
    void enable_keepalive() override;
    Callback<std::error_code()> release() override;

protected:
    void on_end_of_data() noexcept { has_peer_ended_ = true; }

private:
    boost::asio::ip::tcp::socket socket_;
    bool has_peer_ended_ = false;
};

class PlainStream final : public SocketStream {
public:
    using SocketStream::SocketStream;
    IoResult read_some(char* data, std::size_t size) override;
    IoResult write_some(std::string_view bytes) override;
};

}  // namespace patroni::transport
