#include "report/analysis/failover_candidates.hpp"

#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/pod_text.hpp"
#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"
#include "report/analysis/cluster_problems.hpp"
#include "report/analysis/promotion_rules.hpp"
#include "report/cluster_notes.hpp"
#include "report/standby_progress.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <limits>

namespace patroni::report {
namespace {

/// "pg2 has the nofailover tag; pg3 is not responding"
std::string list_obstacles(const ClusterStatus& cluster) {
    std::vector<std::string> obstacles;
    for (const MemberHealth& member : cluster.members) {
        if (member.can_take_over == false && member.name != cluster.lock_holder) {
            obstacles.push_back(member.name + " " + member.obstacle);
        }
    }
    constexpr std::size_t k_max_listed = 8;
    if (obstacles.size() > k_max_listed) {
        const std::size_t others = obstacles.size() - k_max_listed;
        obstacles.resize(k_max_listed);
        obstacles.push_back(std::to_string(others) + " others");
    }
    return joined(obstacles, "; ");
}

std::vector<std::string> names_of(const ClusterStatus& cluster,
                                  const std::function<bool(const MemberHealth&)>& is_wanted) {
    std::vector<std::string> names;
    for (const MemberHealth& member : cluster.members) {
        if (is_wanted(member)) {
            names.push_back(member.name);
        }
    }
    return names;
}

std::string why_no_failover(const ClusterStatus& cluster) {
    const auto candidates =
        names_of(cluster, [](const MemberHealth& member) { return member.can_take_over == true; });
    if (candidates.empty()) {
        const std::string obstacles = list_obstacles(cluster);
        return "no failover candidate" + (obstacles.empty() ? "" : ": " + obstacles);
    }
    if (cluster.paused == true) {
        return "no automatic failover while the cluster is paused; " + joined(candidates) +
               " could take over";
    }
    return "no automatic failover: " + joined(candidates) +
           " is eligible, but waits for a member with more WAL or a higher failover_priority";
}

/// The key `/sync` can differ from the `synchronous_standby_names` that the primary uses.
bool is_synchronous_on_primary(const ClusterStatus& cluster, const MemberHealth& member) {
    const MemberHealth* primary = cluster.leader();
    return primary != nullptr &&
           std::ranges::any_of(primary->replication, [&](const ReplicationConnection& standby) {
               return standby.sync_state == "sync" && observe::has_name_of(standby, member);
           });
}

/// An asynchronous replica without lag can still miss the next commit. In quorum mode, the standby
/// with the last commit is not known in advance.
bool has_every_commit(const ClusterStatus& cluster, const observe::PublishedView& published,
                      const MemberHealth& member) {
    return cluster_settings::is_synchronous(published.config()) && cluster.sync &&
           cluster.sync->commits_wait == true && member.role == Role::sync_standby &&
           member.healthy && member.lag_source == FactSource::live &&
           member.receive_lag_bytes == 0U && is_synchronous_on_primary(cluster, member);
}

/// During a bulk load, a replica that keeps pace is often too far behind for a moment.
bool has_candidate_that_keeps_pace(const ClusterStatus& cluster,
                                   const observe::PublishedView& published) {
    const PromotionRules without_lag(cluster, published, std::numeric_limits<std::uint64_t>::max());
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        return member.healthy && member.lag_bytes > 0U &&
               observe::notes_of(member).receipt == observe::Movement::keeps_pace &&
               without_lag.obstacle(member).empty();
    });
}

}  // namespace

void check_candidates(ClusterStatus& cluster, const observe::PublishedView& published,
                      std::uint64_t max_lag) {
    const PromotionRules rules(cluster, published, max_lag);
    const bool can_take_lock = !cluster.has_problem(problem_kind::store_unwritable);
    for (MemberHealth& member : cluster.members) {
        if (member.name != cluster.primary && member.name != cluster.standby_leader) {
            member.obstacle = rules.obstacle(member);
            if (member.obstacle.empty() && !can_take_lock) {
                member.obstacle = "cannot take the leader lock while the DCS rejects writes";
            }
            member.can_take_over = member.obstacle.empty();
            member.takes_over = can_take_lock && rules.is_next_leader(member);
            member.takes_switchover = can_take_lock && rules.accepts_switchover(member);
            member.takes_over_without_loss =
                *member.can_take_over && has_every_commit(cluster, published, member);
        }
    }
    cluster.takes_switchover = can_take_lock && rules.accepts_switchover();
    note_race_backoff(cluster, cluster_settings::race_backoff(published.config()));
}

Problems find_candidate_problems(const ClusterStatus& cluster,
                                 const observe::PublishedView& published) {
    // A single node, or replicas that all have the nofailover tag, are intended.
    const auto others = cluster.successors();
    const bool is_intended = std::ranges::none_of(others, [](const MemberHealth* member) {
        return cluster_settings::allows_promotion(member->tags);
    });
    if (is_intended || *others.front()->can_take_over ||
        cluster.has_problem(problem_kind::store_unwritable) ||
        has_candidate_that_keeps_pace(cluster, published)) {
        return {};
    }
    return {{problem_kind::no_candidate, "", "no failover candidate: " + list_obstacles(cluster)}};
}

bool has_streaming_replica(const ClusterStatus& cluster) {
    // Replicas go on streaming from a primary that has demoted itself.
    const auto streams_from_standby = [&](const MemberHealth& member) {
        return std::ranges::any_of(cluster.members, [&](const MemberHealth& upstream) {
            return observe::is_replica(upstream.role) &&
                   std::ranges::any_of(upstream.replication, [&](const auto& standby) {
                       return observe::is_connection_of(member, standby, upstream).value_or(false);
                   });
        });
    };
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        return member.role_source == FactSource::live && member.replication_state == "streaming" &&
               !streams_from_standby(member);
    });
}

std::optional<ClusterProblem> overdue_promotion(const observe::PublishedView& published,
                                                WallTime free_since, WallTime now) {
    // An HA loop can have begun just before, and each of them can repeat its requests to the DCS.
    const std::chrono::seconds retries(std::clamp<std::int64_t>(
        cluster_settings::number_in_effect(published.config(), "retry_timeout"), 0, 3600));
    if (now - free_since <= 2 * cluster_settings::loop_wait(published.config()) + retries +
                                cluster_settings::race_backoff(published.config())) {
        return std::nullopt;
    }
    const bool has_pods = published.cluster() != nullptr && codec::has_pods(*published.cluster());
    return ClusterProblem{
        problem_kind::promotion_overdue, "",
        "the promotion is overdue: no member has become the leader for " +
            duration_text(now - free_since) + ". " +
            (has_pods ? "Patroni's service account" : "Patroni") +
            " may lack the permission to write the leader lock, or a pre_promote script may fail"};
}

void check_promotion(ClusterStatus& cluster, const observe::PublishedView& published,
                     std::optional<WallTime> before) {
    const auto next = std::ranges::find_if(cluster.members, [](const MemberHealth& member) {
        return member.takes_over && member.observed_at;
    });
    // A member releases the lock again if its pre_promote script fails.
    const MemberHealth* holder = cluster.find(cluster.lock_holder.value_or(""));
    const bool is_attempt = holder != nullptr && holder->observed_at &&
                            observe::is_replica(holder->role) && holder->state == "running";
    const bool has_store = std::ranges::none_of(
        std::array{problem_kind::store_silent, problem_kind::store_unseen, problem_kind::failsafe},
        [&](const char* kind) { return cluster.has_problem(kind); });
    if (is_attempt && cluster.leader() == nullptr) {
        set_promotion_due_since(cluster, before);
    }
    if (cluster.lock_holder || next == cluster.members.end() || !cluster.primaries_seen.empty() ||
        cluster.leader() != nullptr || cluster.lock_source == FactSource::none || !has_store ||
        has_streaming_replica(cluster)) {
        return;
    }
    WallTime since = before > cluster.promoted_at ? *before : *next->observed_at;
    if (const Cluster* stored = published.cluster(); stored != nullptr && stored->lock_expired_at) {
        const auto& started = next->postmaster_start_time;
        since = std::min(
            since, *std::max(stored->lock_expired_at, started ? started->time : std::nullopt));
    }
    set_promotion_due_since(cluster, since);
    if (auto problem = overdue_promotion(published, since, *next->observed_at)) {
        cluster.problems.push_back(*std::move(problem));
    }
}

std::string next_leader_names(const ClusterStatus& cluster) {
    return joined(names_of(cluster, [](const MemberHealth& member) { return member.takes_over; }),
                  " or ");
}

namespace {

FailoverForecast forecast_without_backoff(const ClusterStatus& cluster) {
    if (cluster.has_problem(problem_kind::store_unwritable)) {
        return {"no failover until the DCS accepts writes again"};
    }
    if (cluster.has_problem(problem_kind::cluster_unread) && cluster.members.size() == 1) {
        return {"the next leader is unknown, because the other members are not listed"};
    }
    // If this host reads the DCS, only the primary may be cut off from it.
    if (cluster.has_problem(problem_kind::failsafe) && cluster.lock_source != FactSource::none) {
        return {
            "a replica that reaches the DCS can be promoted when the primary no longer contacts "
            "it"};
    }
    if (cluster.has_problem(problem_kind::store_unseen) ||
        cluster.has_problem(problem_kind::failsafe)) {
        return {"no failover until Patroni reaches the DCS again"};
    }
    for (const MemberHealth& member : cluster.members) {
        const bool is_next = member.takes_over || member.name == cluster.lock_holder;
        if (std::string pause = paused_promotion(member);
            is_next && !pause.empty() && !cluster.is_led_by(member.name)) {
            return {std::move(pause)};
        }
    }
    const std::string next = next_leader_names(cluster);
    if (next.empty()) {
        return {why_no_failover(cluster)};
    }
    // No time is known: the DCS may be down for the members too.
    if (cluster.has_problem(problem_kind::store_silent)) {
        return {"Patroni can promote " + next +
                " only if it reaches the DCS, and the leader lock has expired"};
    }
    if (cluster.has_problem(problem_kind::promotion_overdue)) {
        return {"Patroni should have promoted " + next + " by now"};
    }
    const std::string promotion = "Patroni will promote " + next;
    if (cluster.starting_leader() != nullptr) {
        const auto timeout = cluster.primary_start_timeout.count();
        if (timeout == 0) {
            return {promotion + " in its next HA loop (primary_start_timeout is 0)",
                    std::chrono::seconds(0)};
        }
        return {promotion + " only if one start takes more than " + std::to_string(timeout) +
                " s (primary_start_timeout). Each crash restarts that time"};
    }
    if (cluster.lock_holder || cluster.lock_source == FactSource::none) {
        return {promotion + " when the leader lock expires (within " +
                    std::to_string(cluster.ttl.count()) + " s)",
                cluster.ttl};
    }
    // A primary with a hung HA loop loses its lock and its member key. The replicas remember its
    // address, and wait while its REST API responds.
    if (cluster.leader() == nullptr && has_streaming_replica(cluster)) {
        return {
            "replicas are still streaming, so the last leader may accept writes. Patroni can "
            "promote " +
            next + " only if that leader no longer responds as primary"};
    }
    // One report rarely shows for how long the lock has been free.
    return {promotion + " in its next HA loop" +
                (cluster.leader() == nullptr ? ". If that does not happen, patctl doctor shows why"
                                             : ""),
            std::chrono::seconds(0)};
}

}  // namespace

FailoverForecast forecast_failover(const ClusterStatus& cluster) {
    FailoverForecast forecast = forecast_without_backoff(cluster);
    if (const auto backoff = noted_race_backoff(cluster); forecast.within && backoff.count() > 0) {
        forecast.text += ". primary_race_backoff delays the promotion by up to " +
                         std::to_string(backoff.count()) + " s";
        *forecast.within += backoff;
    }
    return forecast;
}

}  // namespace patroni::report
