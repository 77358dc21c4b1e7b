#pragma once

#include "dcs/zookeeper/messages.hpp"

#include <patroni/types/callback.hpp>

#include <chrono>
#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::dcs::zookeeper {

using Time = std::chrono::steady_clock::time_point;

/// Splits a stream into frames: four bytes with a length, then as many bytes.
class FrameBuffer {
public:
    static constexpr std::size_t k_default_limit = std::size_t{64} * 1024 * 1024;

    explicit FrameBuffer(std::size_t limit = k_default_limit) : limit_(limit) {}

    void append(std::string_view bytes);
    /// The next complete frame without its length, valid until append(). Errors: `protocol`,
    /// `limit`.
    Result<std::optional<std::string_view>> next();

private:
    std::string bytes_;
    std::size_t begin_ = 0;
    std::size_t limit_;
};

std::string with_length(std::string_view frame);

/// What outlives a connection. The server keeps the session for some time, so that the next
/// connection can resume it, even at another server.
struct SessionState {
    std::int64_t id = 0;  ///< 0: none.
    Secret password;      ///< Proves that the session is ours.
    /// The newest change that was seen. A server without it refuses the client, so data does not go
    /// back in time within a session.
    std::int64_t last_zxid = 0;
};

/// A connection to one server, without I/O. Call on_received() and tick() until the state is
/// `ended`.
class Connection {
public:
    enum class State { connecting, ready, ended };
    using Done = Callback<void(Result<Reply>)>;

    /// `session` must outlive this object. `timeout` is the requested session timeout.
    Connection(SessionState& session, std::chrono::milliseconds timeout,
               const std::vector<AuthPacket>& logins, Time now);

    void on_received(std::string_view bytes, Time now);
    /// Sends pings, and ends the connection if the server does not respond.
    void tick(Time now);
    Time next_tick() const;
    /// Requires the state `ready`. `done` is called within on_received() or end().
    void send(Request request, Done done, Time now);
    /// In an open session, they add to the rights of the earlier ones.
    void set_logins(std::vector<AuthPacket> logins, Time now);
    /// Asks the server to end the session. Send nothing after it.
    void send_close(Time now);
    /// Fails all pending requests with this error. Further calls have no effect.
    void end(Error error);

    State state() const noexcept { return state_; }
    /// Why the connection has ended.
    const Error& failure() const noexcept { return failure_; }
    /// The connection has ended because the server no longer knows the session.
    bool is_expired() const noexcept { return is_expired_; }
    std::string take_output() { return std::exchange(output_, {}); }
    std::vector<NodeEvent> take_events() { return std::exchange(events_, {}); }

private:
    struct Waiting {
        std::int32_t xid = 0;
        Request request;
        Done done;
    };

    void put(const std::string& frame, Time now);
    void log_in(Time now);
    void on_frame(std::string_view frame);
    void on_connected(std::string_view frame);
    void on_reply(const ReplyHeader& header, std::string_view body);

    SessionState& session_;
    std::vector<AuthPacket> logins_;
    FrameBuffer frames_;
    State state_ = State::connecting;
    Error failure_;
    bool is_expired_ = false;
    bool is_closing_ = false;
    std::string output_;
    std::vector<NodeEvent> events_;
    std::deque<Waiting> waiting_;
    std::int32_t next_xid_ = 1;
    std::chrono::milliseconds timeout_;  ///< As requested; once ready, as granted.
    Time now_{};
    Time last_sent_{};
    std::optional<Time> unanswered_since_;
};

}  // namespace patroni::dcs::zookeeper
