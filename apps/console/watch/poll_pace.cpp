#include "console/watch/poll_pace.hpp"

#include "base/random_engine.hpp"
#include "requests/request_budget.hpp"

#include <algorithm>

namespace console {

using std::chrono::milliseconds;

namespace {

constexpr std::chrono::seconds k_poll_interval{30};
/// For each member, while the DCS does not respond: the budget of docs/contributors/requests.md.
constexpr milliseconds k_outage_poll_interval{2100};
/// The precision of measured outages.
constexpr milliseconds k_leader_change_poll_interval{200};
/// For each member, while writes are down: the budget of a client that waits for a primary.
constexpr milliseconds k_down_poll_interval{520};
/// For each member, while commits arrive. Otherwise a short outage could lie between two polls.
constexpr milliseconds k_busy_poll_interval{600};
/// Further members do not make the samples rarer.
constexpr milliseconds k_max_busy_poll_interval{1800};
/// For each cluster of the DCS, so that a large fleet costs no more if it is busy.
constexpr milliseconds k_fleet_poll_interval{30};
constexpr std::chrono::minutes k_max_measured_outage{10};
/// While PostgreSQL is starting, Patroni repeats its query after a pause of up to two seconds.
constexpr milliseconds k_response_timeout{3000};
/// For a member that was silent before, and for the old leader. They must not delay the polls of a
/// leader change.
constexpr milliseconds k_silent_timeout{1000};

}  // namespace

milliseconds poll_interval(const WatchedCluster& cluster, bool is_running, StoreCondition store,
                           patroni::WallTime now) {
    // An alarm of the DCS affects all of its clusters, and polls do not show its end.
    const bool has_own_problem = std::ranges::any_of(cluster.problems(), [](const auto& problem) {
        return problem.what.kind != patroni::problem_kind::store_unwritable;
    });
    const bool is_calm = !has_own_problem && is_running && !store.has_error;
    milliseconds interval =
        patroni::with_jitter(is_calm ? k_poll_interval : k_problem_poll_interval);
    const std::size_t member_count = cluster.members().size();
    const auto members = std::max(static_cast<int>(member_count), 1);
    const auto down_since = cluster.leadership().down_since();
    const auto fleet_interval = k_fleet_poll_interval * static_cast<int>(store.clusters);
    if (store.has_error) {
        interval = std::max(interval, patroni::with_jitter(k_outage_poll_interval * members));
    } else if (down_since && now - *down_since < k_max_measured_outage) {
        interval = std::min(interval, k_down_poll_interval * members);
    } else if (cluster.is_busy() && !down_since) {
        const auto busy_interval =
            std::min(k_busy_poll_interval * members, k_max_busy_poll_interval);
        interval = std::min(interval, std::max(busy_interval, fleet_interval));
    }
    // Patroni's threads matter most while a primary works without the DCS.
    if (!store.is_watched && !(store.has_error && cluster.status().primary)) {
        interval = std::min(
            interval, std::max(k_unwatched_poll_interval, patroni::poll_interval(member_count)));
    }
    const auto change = cluster.leadership().next_leader_change(cluster.published(), now);
    return change ? std::clamp(std::chrono::duration_cast<milliseconds>(*change - now),
                               k_leader_change_poll_interval, interval)
                  : interval;
}

patroni::ResponseTimeout response_timeout(const WatchedCluster* cluster, patroni::WallTime now) {
    if (cluster == nullptr ||
        cluster->leadership().next_leader_change(cluster->published(), now) != now) {
        return [](const patroni::RosterEntry&) { return k_response_timeout; };
    }
    const auto old_leader = cluster->leadership().replaced_leader();
    return [old_leader](const patroni::RosterEntry& member) {
        const bool may_be_slow =
            member.memory.silent_since || (member.name && member.name == old_leader);
        return may_be_slow ? k_silent_timeout : k_response_timeout;
    };
}

}  // namespace console
