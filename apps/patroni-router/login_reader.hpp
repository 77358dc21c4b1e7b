#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::router {

/// Follows a login on one connection to a server, without I/O, and keeps no password.
///
/// Without encryption, a login ends with ReadyForQuery or an ErrorResponse. With TLS or GSSAPI
/// encryption only the sizes of the records are visible, so the end is an estimate.
class LoginReader {
public:
    enum class State {
        waits_for_server,
        waits_for_client,
        ended,  ///< It has succeeded or failed.
    };

    /// `greeting`: what the server has received, beginning with a first packet. After a refused
    /// request for encryption, the next first packet needs a new reader.
    explicit LoginReader(std::string_view greeting);

    void on_client_data(std::string_view bytes);
    void on_server_data(std::string_view bytes);
    State state() const noexcept { return state_; }
    /// The login has ended with the error for too many connections.
    bool is_server_full() const noexcept { return is_server_full_; }
    /// The client has sent encrypted data, but the login has not succeeded yet.
    bool may_hide_error() const noexcept {
        return encrypted_client_frames_ > 0 && state_ != State::ended;
    }

private:
    enum class Protocol {
        negotiating,  ///< The server has not accepted the request for encryption.
        plain,
        tls,
        gss,
    };
    /// A message of PostgreSQL, a record of TLS, or a packet of GSSAPI.
    struct Frame {
        std::string head;      ///< With the code of an authentication request or an error.
        std::size_t size = 0;  ///< Received so far, including the head.
    };

    std::size_t full_size(const Frame& frame) const;
    std::size_t kept_size(const Frame& frame) const;
    std::optional<Frame> read_frame(Frame& partial, std::string_view& bytes) const;
    void on_encryption_response(std::string_view& bytes);
    void on_client_frame(const Frame& frame);
    void on_server_message(const Frame& message);
    void on_server_record(const Frame& record);

    State state_ = State::waits_for_server;
    Protocol protocol_ = Protocol::plain;
    bool is_server_full_ = false;
    Frame from_client_;
    Frame from_server_;
    int client_frames_ = 0;
    int encrypted_client_frames_ = 0;
};

}  // namespace patroni::router
