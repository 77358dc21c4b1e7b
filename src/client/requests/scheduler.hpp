#pragma once

#include "requests/need.hpp"
#include "requests/request_budget.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace patroni::monitoring {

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

/// Decides when each request of a Monitor is sent, apart from its watch of the DCS.
///
/// A server has at most one open request. Clients do not know their number, so each one pauses in
/// proportion to the time that a server took. That keeps the server's queue short.
///
/// No I/O and no clock: send what `take_due` returns, and call it again at `next_wake_up`.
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

private:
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

    std::map<Origin, Server> servers_;
    std::map<OwnerId, Owner> owners_;
    Queue foreground_;
    Queue background_;
    std::size_t open_requests_ = 0;
    Time background_from_{};
    Time cleaned_at_{};
};

}  // namespace patroni::monitoring
