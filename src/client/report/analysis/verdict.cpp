#include "report/analysis/verdict.hpp"

#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "codec/pod_text.hpp"
#include "observe/member_health.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"
#include "report/analysis/failover_candidates.hpp"

#include <algorithm>

namespace patroni::report {
namespace {

/// Returns the forecast for the message of a problem, and sets its time.
std::string announce_failover(ClusterStatus& cluster) {
    FailoverForecast forecast = forecast_failover(cluster);
    cluster.promotion_within = forecast.within;
    return std::move(forecast.text);
}

bool has_responded(const MemberHealth& member) {
    return member.role_source == FactSource::live;
}

/// The host responds, but Patroni is not running. Without Patroni no primary keeps the lock.
bool has_no_patroni(const MemberHealth& member) {
    return member.error && (member.error->kind == ErrorKind::connect_refused ||
                            (member.pod && member.pod->is_running == false));
}

bool runs_without_patroni(const MemberHealth& member) {
    return member.postgres_listens == true && !observe::notes_of(member).postgres_refuses_logins &&
           !has_responded(member);
}

bool has_unknown_role(const MemberHealth& member) {
    return has_responded(member) && member.role == Role::unknown && member.state == "running";
}

bool may_be_primary(const MemberHealth& member) {
    if (has_responded(member)) {
        return has_unknown_role(member);
    }
    if (observe::memory_of(member).was_primary && runs_without_patroni(member)) {
        return true;
    }
    return !observe::has_left(member) && !has_no_patroni(member);
}

/// PostgreSQL replays all received WAL before its promotion is complete.
std::string replay_before_promotion(const MemberHealth& holder) {
    constexpr std::uint64_t k_min_shown = 1U << 20;
    const std::uint64_t left = holder.received_lsn && holder.replayed_lsn
                                   ? lag_bytes(*holder.received_lsn, *holder.replayed_lsn)
                                   : 0;
    const bool is_late = left > 0 && holder.replays_late();
    if (left > k_min_shown || is_late) {
        return ": it must replay " + byte_size_text(left) + " of WAL first";
    }
    return {};
}

std::string last_leader(const ClusterStatus& cluster) {
    if (cluster.lock_holder) {
        return *cluster.lock_holder;
    }
    const auto may_have_led = [](const MemberHealth& member) {
        return observe::notes_of(member).may_have_led;
    };
    return std::ranges::count_if(cluster.members, may_have_led) == 1
               ? std::ranges::find_if(cluster.members, may_have_led)->name
               : std::string();
}

Verdict add_leader_unseen(ClusterStatus& cluster, const std::string& member,
                          const std::string& message) {
    cluster.problems.push_back({problem_kind::leader_unseen, member, message});
    return Verdict::unknown;
}

/// True if only TLS hides a leader that is running, by its member key and its port.
bool is_hidden_by_tls(const MemberHealth& member) {
    return observe::has_tls_error(member) && member.holds_lock == true &&
           member.role_source == FactSource::dcs && observe::serves_queries(member.state) &&
           observe::is_leader(member.role) && member.postgres_listens != false;
}

/// True if the DCS or a port shows a danger that only the members can rule out.
bool may_have_other_problem(const ClusterStatus& cluster) {
    // Since Patroni 5.0, strict mode leaves a lost standby in the `sync` key.
    const auto may_confirm = [&](const std::string& name) {
        const MemberHealth* standby = cluster.find(name);
        return standby == nullptr ||
               (standby->role != Role::gone && standby->postgres_listens != false);
    };
    return (cluster.sync && cluster.sync->strict &&
            std::ranges::none_of(cluster.sync->standbys, may_confirm)) ||
           std::ranges::any_of(cluster.members, [](const MemberHealth& member) {
               return member.holds_lock != true && member.postgres_listens == true &&
                      !has_responded(member) &&
                      (observe::notes_of(member).may_have_led || member.role == Role::primary);
           });
}

Verdict without_response(ClusterStatus& cluster, bool is_in_kubernetes) {
    if (!cluster.members.empty() && std::ranges::all_of(cluster.members, observe::has_tls_error)) {
        cluster.problems.push_back(
            {problem_kind::nobody_answered, "",
             "no member reported its state: " + cluster.members.front().error->message});
        return Verdict::unknown;
    }
    if (!cluster.members.empty() &&
        std::ranges::all_of(cluster.members, [](const MemberHealth& member) {
            return member.pod && member.pod->is_running == false;
        })) {
        cluster.problems.push_back(
            {problem_kind::no_leader, "", "no pod of this cluster is running"});
        return Verdict::no_leader;
    }
    const std::string last = last_leader(cluster);
    const bool have_running_pods = std::ranges::all_of(
        cluster.members,
        [](const MemberHealth& member) { return member.pod && !codec::is_down(member.pod); });
    cluster.problems.push_back(
        {problem_kind::nobody_answered, "",
         "no member responded" +
             (have_running_pods ? " to this host, but all pods are running"
              : last.empty() || is_in_kubernetes
                  ? ""
                  : ". If all are down, start Patroni on " + last +
                        " first: it was the last leader, and others may lack commits")});
    return Verdict::unknown;
}

Verdict with_responsive_holder(ClusterStatus& cluster, const MemberHealth& holder) {
    if (holder.state == "unknown" &&
        (holder.postgres_listens != false || has_streaming_replica(cluster))) {
        return add_leader_unseen(cluster, holder.name,
                                 "holds the leader lock, but its PostgreSQL does not respond to "
                                 "Patroni: it is slow, or has no free connection");
    }
    if (has_unknown_role(holder)) {
        return add_leader_unseen(
            cluster, holder.name,
            "holds the leader lock and is running, but does not report a known role");
    }
    cluster.problems.push_back({problem_kind::lock_without_primary, holder.name,
                                cluster.starting_leader() != nullptr
                                    ? "holds the leader lock, but its PostgreSQL is \"" +
                                          holder.state + "\"; " + announce_failover(cluster)
                                    : "holds the leader lock, but is not a running primary" +
                                          replay_before_promotion(holder)});
    return Verdict::no_leader;
}

Verdict with_unresponsive_holder(ClusterStatus& cluster, const MemberHealth* holder) {
    const auto add = [&](const std::string& text) {
        return add_leader_unseen(cluster, *cluster.lock_holder, "holds the leader lock " + text);
    };
    const bool has_key = holder != nullptr && holder->role != Role::gone;
    if (!has_key && cluster.lock_source != FactSource::dcs) {
        // It can be behind an address that it does not publish, such as that of a proxy.
        return add(
            std::ranges::count(cluster.members, FactSource::none, &MemberHealth::role_source) > 0
                ? "but did not respond, or the source does not list it"
                : "but was not queried, because the source does not list it");
    }
    if (has_key && !holder->discovered.api) {
        return add("but publishes no usable REST API address");
    }
    if (has_key && holder->error && !observe::is_silent(*holder->error)) {
        return add("but did not report its state: " + holder->error->message);
    }
    constexpr std::chrono::seconds k_max_expiry_delay{1};  // Of a lock in the DCS.
    const bool streams = has_streaming_replica(cluster);
    const bool listens = holder != nullptr && holder->postgres_listens == true;
    if (has_key && (listens || streams) &&
        observe::notes_of(*holder).silent_for >= cluster.ttl + k_max_expiry_delay) {
        return add(
            "and has renewed it within the last " + std::to_string(cluster.ttl.count()) +
            " s, so its Patroni was running then; its REST API cannot be reached from this host");
    }
    add("but " + std::string(has_key ? "is not responding" : "has no member key") +
        (listens   ? "; its PostgreSQL accepts connections"
         : streams ? "; replicas are still streaming, so its PostgreSQL may be running"
                   : "") +
        (listens || streams ? ". If its Patroni has stopped: " + forecast_failover(cluster).text
                            : "; " + announce_failover(cluster)));
    return (!has_key || has_no_patroni(*holder)) && !streams && !listens ? Verdict::no_leader
                                                                         : Verdict::unknown;
}

Verdict with_free_lock(ClusterStatus& cluster, const std::string& why_partial) {
    if (has_hidden_primary(cluster)) {
        return add_leader_unseen(
            cluster, "",
            std::string("no primary responds, but ") +
                (has_streaming_replica(cluster)
                     ? "replicas are still streaming"
                     : "PostgreSQL on the last leader accepts connections") +
                ": Patroni there may be hung while PostgreSQL accepts writes. Check that host "
                "before you resume or fail over");
    }
    // Operators stop Patroni during a pause, and promote a member by hand.
    const auto unmanaged = std::ranges::find_if(cluster.members, runs_without_patroni);
    if (cluster.paused == true && unmanaged != cluster.members.end()) {
        return add_leader_unseen(cluster, "",
                                 "no primary responds, but PostgreSQL on " + unmanaged->name +
                                     " accepts connections, and may be a primary. Start its "
                                     "Patroni before you restart, resume or fail over");
    }
    if (!why_partial.empty()) {
        return add_leader_unseen(cluster, "",
                                 "no primary among the queried members, but " + why_partial);
    }
    const bool needs_lock = cluster.lock_source != FactSource::none && cluster.paused != true;
    if (!needs_lock && std::ranges::any_of(cluster.members, may_be_primary)) {
        return add_leader_unseen(cluster, "", "no primary among the members that responded");
    }
    cluster.problems.push_back({problem_kind::no_leader, "",
                                "no member is a running primary; " + announce_failover(cluster)});
    return Verdict::no_leader;
}

/// The verdict is `no_leader` only if that is certain:
/// docs/contributors/decisions/0004-unknown-or-no-leader.md.
Verdict without_leader(ClusterStatus& cluster, const std::string& why_partial,
                       bool is_in_kubernetes) {
    if (const auto leader = std::ranges::find_if(cluster.members, is_hidden_by_tls);
        leader != cluster.members.end() && !may_have_other_problem(cluster)) {
        cluster.problems.push_back(
            {problem_kind::tls_failed, leader->name,
             "is the running leader according to the DCS, but TLS to its REST API fails: " +
                 leader->error->message +
                 ". Check restapi.certfile there, and the CA of this host"});
        return Verdict::unknown;
    }
    if (std::ranges::none_of(cluster.members, has_responded)) {
        return without_response(cluster, is_in_kubernetes);
    }
    if (!cluster.lock_holder) {
        return with_free_lock(cluster, why_partial);
    }
    const auto holder = std::ranges::find(cluster.members, true, &MemberHealth::holds_lock);
    if (holder == cluster.members.end()) {
        return with_unresponsive_holder(cluster, nullptr);
    }
    return has_responded(*holder) ? with_responsive_holder(cluster, *holder)
                                  : with_unresponsive_holder(cluster, &*holder);
}

}  // namespace

bool has_hidden_primary(const ClusterStatus& cluster) {
    // There is a failover unless the cluster is paused or Patroni has lost the DCS. In the second
    // case the primary is one of the unresponsive members.
    const bool lacks_store =
        std::ranges::any_of(cluster.problems, [](const ClusterProblem& problem) {
            return problem.kind == problem_kind::store_silent ||
                   problem.kind == problem_kind::store_unseen;
        });
    const bool all_responded = std::ranges::all_of(cluster.members, has_responded);
    if ((cluster.paused != true && (!lacks_store || all_responded)) ||
        cluster.leader() != nullptr || !cluster.primaries_seen.empty()) {
        return false;
    }
    if (has_streaming_replica(cluster)) {
        return true;
    }
    const bool reports_replication =
        std::ranges::any_of(cluster.members, [](const MemberHealth& member) {
            return has_responded(member) && observe::tells_replication(member);
        });
    return !reports_replication &&
           std::ranges::any_of(cluster.members, [](const MemberHealth& member) {
               return (observe::notes_of(member).may_have_led || member.holds_lock == true) &&
                      member.postgres_listens == true;
           });
}

void set_verdict(ClusterStatus& cluster, const std::string& why_partial, bool is_in_kubernetes) {
    if (cluster.primaries_seen.size() > 1) {
        cluster.problems.insert(cluster.problems.begin(),
                                {problem_kind::two_primaries, "",
                                 "split brain: more than one member is running as primary: " +
                                     joined(cluster.primaries_seen)});
        cluster.verdict = Verdict::split;
    } else if (!cluster.primary && !cluster.standby_leader) {
        cluster.verdict = without_leader(cluster, why_partial, is_in_kubernetes);
    } else {
        cluster.verdict = cluster.problems.empty() ? Verdict::ok : Verdict::degraded;
    }
}

}  // namespace patroni::report
