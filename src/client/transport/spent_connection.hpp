#pragma once

#include "transport/http_client.hpp"

#include <patroni/types/callback.hpp>

#include <system_error>
#include <utility>

namespace patroni::transport {

/// The client's end of a connection that the server has closed after its response. It costs the
/// server no thread, and tells two causes of a connect timeout apart:
/// - A firewall drops the packets to that port, or the host is down.
/// - The server is hung, and other clients have filled its queue of connections.
///
/// Only in the second case does the server's kernel respond to a byte on this connection, with a
/// reset.
class SpentConnection {
public:
    /// Takes the result of `Stream::release`, and closes the earlier connection.
    void keep(Callback<std::error_code()> send_byte) noexcept { send_byte_ = std::move(send_byte); }
    bool is_empty() const noexcept { return !send_byte_; }
    /// A server that hangs just after a response has not closed that connection, so its kernel
    /// sends no reset. The check therefore also uses the connection before it.
    void add_previous(SpentConnection& previous) noexcept {
        send_on_previous_ = std::exchange(previous.send_byte_, nullptr);
    }

    /// Calls `done` with true if packets reach the server's port. False is no evidence. The check
    /// uses up the connection.
    void check_port(HttpClient& http, Callback<void(bool is_reached)> done);

private:
    Callback<std::error_code()> send_byte_;
    Callback<std::error_code()> send_on_previous_;
};

}  // namespace patroni::transport
