#pragma once

#include "dcs/dialogues.hpp"
#include "dcs/zookeeper/zookeeper_connection.hpp"
#include "dcs/zookeeper/zookeeper_dialogues.hpp"
#include "transport/budget.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace patroni::dcs::zookeeper {

struct SessionSetup {
    std::vector<std::string> endpoints = {};  ///< At least one, tried in turn.
    std::vector<AuthPacket> logins = {};
    std::string chroot = {};                          ///< Prepended to every path.
    std::chrono::milliseconds timeout{10000};         ///< Requested for the session.
    std::chrono::milliseconds handshake_limit{2000};  ///< From the connection to the session.
    std::chrono::milliseconds idle_limit{5000};       ///< An idle session is closed.
    std::chrono::milliseconds min_retry_delay{50};    ///< After all servers failed; it doubles.
    std::chrono::milliseconds max_retry_delay{2000};
    bool one_by_one = false;                          ///< Treat every server as one before 3.6.
    std::function<std::uint64_t()> random = nullptr;  ///< For delays; optional.
};

/// A session with a ZooKeeper ensemble, without I/O. It selects the server, and decides what can be
/// repeated after a lost connection.
///
/// Report events with the on_ functions and tick(). After each call, execute take_orders() and
/// handle take_notices().
class SessionMachine {
public:
    /// Requests can be sent. Set all watches again: the server drops them with the connection.
    struct Ready {
        std::size_t endpoint = 0;
        bool is_resumed = false;  ///< The session is that of the previous connection.
    };
    struct Lost {
        Error error;
    };
    struct Finished {
        std::uint64_t task = 0;
        Result<void> result;
    };
    using Notice = std::variant<Ready, Lost, NodeEvent, Finished>;

    /// To be executed in this order.
    struct Orders {
        std::string output;               ///< To send.
        bool close = false;               ///< The connection, or the attempt to open it.
        std::optional<std::size_t> open;  ///< The endpoint to connect to.
        std::vector<std::string> steps;   ///< For a trace.
    };

    explicit SessionMachine(SessionSetup setup);

    /// Runs a dialogue and returns its number; `Finished` follows.
    ///
    /// If a server fails, the dialogue starts again at the next one, unless it was writing. Each
    /// server gets an equal share of the time. `delivery` of an error is that of the last requests.
    /// Error `limit`: the responses are too large.
    std::uint64_t run(std::shared_ptr<Dialogue> dialogue, Time deadline, Time now);
    void cancel(std::uint64_t task, Time now);
    /// Stays connected without a dialogue, for watches.
    void keep(bool wanted, Time now);
    /// Does nothing while a connection exists.
    void choose_random_endpoint();
    /// Replaces the logins, also for the open session.
    void set_logins(std::vector<AuthPacket> logins, Time now);
    /// Asks the server to end the session.
    void close(Time now);

    /// Replaces the endpoints between Orders::open and the connection. Returns the index of the one
    /// to connect to.
    std::size_t set_endpoints(std::vector<std::string> endpoints, Time now);
    void on_opened(Time now);
    void on_received(std::string_view bytes, Time now);
    /// The connection has ended, or could not be opened.
    void on_ended(Error error, Time now);
    void tick(Time now);

    Time next_tick() const;
    Orders take_orders() { return std::exchange(orders_, {}); }
    std::vector<Notice> take_notices() { return std::exchange(notices_, {}); }

private:
    enum class ServerFailure { silent, refuses_session, other };
    enum class Link { none, opening, open };
    struct Task {
        std::uint64_t id = 0;
        std::shared_ptr<Dialogue> dialogue;
        transport::Budget budget;  ///< For all its responses together.
        Time turn_end{};
        std::size_t turns_left = 0;
        bool on_kept_link = false;  ///< It started on an older connection, which may be dead.
        std::uint64_t sending = 0;  ///< Changes with every start; 0: waiting.
        std::vector<Reply> replies = {};
        std::size_t expected = 0;
        std::vector<Refusal> refusals = {};  ///< One for each failed server.
    };
    using Tasks = std::list<Task>;

    void advance(Time now);
    void check_connection(Time now);
    void open_next(Time now);
    void start_tasks(Time now);
    void send(Task& task, std::vector<Request> requests, Time now);
    void on_reply(std::uint64_t task, std::uint64_t sending, Result<Reply> reply);
    void continue_tasks(Time now);
    void check_times(Time now);
    void add_chroot(Request& request) const;
    void disconnect(Error error, Time now, bool stay);
    void on_link_failed(Error error, Time now);
    static ServerFailure failure_of(const Error& error);
    void forget_history_if_refused(Time now);
    std::optional<Error> task_error(Task& task, const Error& error, bool was_ready, Time now) const;
    void finish(Tasks::iterator task, Result<void> result);
    void share_time(Task& task, Time now) const;
    bool is_ready() const {
        return connection_ && connection_->state() == Connection::State::ready;
    }
    bool is_wanted() const { return is_kept_ || !tasks_.empty(); }

    SessionSetup setup_;
    SessionState session_;
    Link link_ = Link::none;
    std::optional<Connection> connection_;  ///< Set while `link_` is open.
    bool was_ready_ = false;                ///< This connection has opened a session.
    std::int64_t previous_session_ = 0;
    std::size_t endpoint_ = 0;  ///< The current server.
    Time ready_at_{};
    /// The last failure of each endpoint since a session was open.
    std::map<std::size_t, ServerFailure> failed_servers_;
    std::optional<Time> refused_since_;
    std::size_t failures_ = 0;  ///< Short connections in a row.
    Time retry_at_{};
    Time opened_at_{};
    Time idle_since_{};
    bool is_kept_ = false;
    bool is_unsupported_ = false;  ///< The server did not know a request: it is older than 3.6.
    Tasks tasks_;
    std::uint64_t next_id_ = 1;
    Orders orders_;
    std::vector<Notice> notices_;
};

}  // namespace patroni::dcs::zookeeper
