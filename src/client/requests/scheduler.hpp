#pragma once

#include "base/by_address.hpp"
#include "requests/need.hpp"
#include "requests/request_budget.hpp"

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <unordered_set>
#include <utility>
#include <vector>

namespace patroni::requests {

/// Identifies the rules of one cluster, or other rules with their own needs.
using OwnerId = std::uint64_t;

/// All needs of one owner.
struct Demand {
    std::vector<Need> needs = {};
    bool is_background = false;  ///< No session depends on it, so the needs of others come first.
    bool is_urgent = false;      ///< A caller waits for a primary; see RequestBudget.
    std::size_t members = 0;
};

struct Request {
    OwnerId owner = 0;
    Need need;
    Time sent_at{};
    bool is_background = false;

    Time deadline() const { return sent_at + need.timeout; }
};

/// A *call* is a single request whose caller waits for it until a deadline, as in a status.
using CallId = std::uint64_t;

/// Decides when each request to a member is sent: the needs of a Monitor, and the calls.
///
/// A server has at most one open request. Clients do not know their number, so each one pauses in
/// proportion to the time that a server took. That keeps the server's queue short.
///
/// A call waits for the open request of its server. A need never waits for a call, whose deadline
/// can be far away: the rules could not notice that a leader is late.
///
/// No I/O and no clock: send what `take_due` and `take_due_calls` return, and call them again at
/// `next_wake_up`.
class Scheduler {
public:
    /// Whether the request has cost its server any work.
    enum class Reach { reached, not_reached };

    /// Replaces the earlier demand of this owner.
    void set_demand(OwnerId id, Demand demand, Time now);
    void remove(OwnerId id);
    /// The owner's budget for `Pace::leader` and `Pace::search`. Every request to a REST API
    /// counts.
    RequestBudget& budget(OwnerId id) { return owners_[id].budget; }

    std::vector<Request> take_due(Time now);
    /// Returns the owners that have a need at this server, and the owner of the request.
    std::set<OwnerId> on_result(const Request& request, Reach reach, Time now);
    std::optional<Time> next_wake_up() const;

    /// Returns true if the call is to be sent now. Otherwise `take_due_calls` returns it when its
    /// turn has come, or at `latest`.
    bool add_call(CallId id, const Origin& server, Time latest, Time now);
    /// Ends the wait of a call.
    void hurry_call(CallId id);
    std::vector<CallId> take_due_calls(Time now);
    void on_call_result(const Origin& server);

private:
    struct OriginHash {
        std::size_t operator()(const Origin& server) const { return AddressHash()(server.address); }
    };
    struct WaitingCall {
        CallId id = 0;
        Origin server;
        Time latest{};
    };
    struct Exchange {
        Time sent_at{};
        Time ended_at{};
    };
    struct Server {
        Server();

        bool is_busy = false;
        double phase;       ///< A random number from 0 to 1. Each request draws the next one.
        Duration pause{0};  ///< After the last result.
        Time ended_at{};
        std::map<Query, Exchange> last;
        std::set<OwnerId> owners;  ///< That have a need here.
    };
    struct Owner {
        Demand demand;
        RequestBudget budget;
        std::optional<Time> due;  ///< Its key in the queue.
        std::size_t next = 0;     ///< The index of the need that is due then.
    };
    using Queue = std::set<std::pair<Time, OwnerId>>;

    std::optional<Time> due_at(const Need& need) const;
    void enqueue(OwnerId id);
    void withdraw(OwnerId id, Owner& owner);
    Queue& queue_of(const Owner& owner);
    std::optional<Time> next_foreground() const;
    std::optional<Time> next_background() const;
    Request start_next(OwnerId id, Time now);
    void forget_idle_servers(Time now);
    bool has_room_for_call(const Origin& server) const;
    std::optional<Time> next_call() const;

    std::map<Origin, Server> servers_;
    std::map<OwnerId, Owner> owners_;
    Queue foreground_;
    Queue background_;
    std::size_t open_requests_ = 0;
    Time background_from_{};
    Time cleaned_at_{};
    std::list<WaitingCall> waiting_calls_;                    ///< The oldest one first.
    std::unordered_multiset<Origin, OriginHash> open_calls_;  ///< Their servers.
};

}  // namespace patroni::requests
