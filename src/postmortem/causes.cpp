#include "postmortem/causes.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <string>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;
using Causes = std::vector<const Cause*>;

constexpr std::string_view k_use_failsafe =
    "With failsafe_mode, a leader that reaches all members keeps its role without the DCS.";
constexpr std::string_view k_use_watchdog =
    "A watchdog resets the host before the leader lock expires, so that there is no second "
    "primary.";

constexpr Cause k_switchover{"switchover", "A switchover was requested.", ""};
constexpr Cause k_manual_failover{"manual_failover", "A manual failover was requested.", ""};
constexpr Cause k_cluster_demoted{"cluster_demoted", "The cluster was made a standby cluster.", ""};
constexpr Cause k_dcs_unreachable{"dcs_unreachable_from_leader",
                                  "{} could not use the DCS, while other members could.",
                                  k_use_failsafe};
constexpr Cause k_isolated{"leader_isolated",
                           "{} was cut off from the DCS and from the other members.",
                           "Check the network of that host. A lower ttl shortens such an outage."};
constexpr Cause k_dcs_down{"dcs_down", "No member could use the DCS, so {} demoted itself.",
                           k_use_failsafe};
constexpr Cause k_host_lost{
    "host_lost", "The host or container of {} ended without a shutdown.",
    "The system log of that host may show why. A lower ttl shortens such an outage."};
constexpr Cause k_out_of_memory{"host_lost", "The container of {} was OOMKilled.",
                                "Raise its memory limit, or let PostgreSQL use less memory."};
constexpr Cause k_stalled{"patroni_stalled",
                          "Patroni on {} did not renew the leader lock in time. Its log cannot "
                          "tell why: check swap, the disk, a paused VM, and a hung PostgreSQL.",
                          k_use_watchdog, true};
constexpr Cause k_killed{"patroni_killed", "Patroni on {} ended without stopping PostgreSQL.",
                         k_use_watchdog, true};
constexpr Cause k_stopped{"patroni_stopped", "Patroni on {} was stopped, and stopped PostgreSQL.",
                          "Before you stop a leader, run patctl drain."};
constexpr Cause k_crashed{"postgres_crashed", "PostgreSQL on {} crashed.",
                          "The logs of PostgreSQL and of the system may show why. With a lower "
                          "primary_start_timeout, Patroni fails "
                          "over instead of waiting for crash recovery."};
constexpr Cause k_stopped_by_hand{
    "postgres_crashed", "PostgreSQL on {} was stopped without Patroni.",
    "Use patctl restart or patctl drain, and disable postgresql.service."};
constexpr Cause k_start_failed{
    "start_failed", "PostgreSQL on {} was stopped, and did not start again.",
    "Before a restart, patctl doctor names settings that prevent a start."};
constexpr Cause k_disk_full{
    "postgres_crashed", "PostgreSQL on {} crashed, because it could not write WAL.",
    "Monitor the free space of pg_wal. patctl doctor names what retains WAL."};
constexpr Cause k_restarted{"postgres_restarted", "Patroni restarted PostgreSQL on {} on request.",
                            "patctl restart --rolling switches over first."};
constexpr Cause k_paused{"no_failover_paused",
                         "There was no automatic failover, because the cluster was paused.",
                         "Run patctl resume after maintenance."};
constexpr Cause k_lag{"no_failover_lag",
                      "There was no automatic failover, because the replicas were more than "
                      "maximum_lag_on_failover behind.",
                      "Alert on lag, or turn on synchronous_mode."};

Causes requested_change(const Outage& outage) {
    const Event* demotion = outage.own({Kind::demotes_cluster});
    const Event* stop = outage.stop();
    // The log of PostgreSQL can have whole seconds.
    if (demotion != nullptr && (stop == nullptr || demotion->time < stop->time + 2s)) {
        return {&k_cluster_demoted};
    }
    const auto last_request = [&](Kind kind) {
        const Event* found = nullptr;
        for (const Event& event : outage.during) {
            found = event.kind == kind && &event <= outage.first_sign ? &event : found;
        }
        return found;
    };
    const Event* switchover = last_request(Kind::switchover_request);
    const Event* failover = last_request(Kind::failover_request);
    // An older Patroni calls each requested change a manual failover.
    if (outage.own({Kind::switchover, Kind::manual_failover}) != nullptr) {
        const bool is_switchover =
            outage.own({Kind::switchover}) != nullptr || is_after(switchover, failover);
        return {is_switchover ? &k_switchover : &k_manual_failover};
    }
    // A leader that gives up its role still responds.
    const bool has_failed =
        outage.others({Kind::api_unreachable, Kind::api_refused, Kind::api_silent}) != nullptr;
    if (outage.has_info || has_failed || !outage.has_new_leader() || switchover == failover) {
        return {};
    }
    return {is_after(switchover, failover) ? &k_switchover : &k_manual_failover};
}

/// Returns true if the old leader has lost the DCS, and has had no heartbeat since.
bool has_lost_dcs(const Outage& outage) {
    const Event* heartbeat = outage.last_heartbeat();
    const Event* limit = outage.own_since_heartbeat({Kind::patroni_start, Kind::postgres_down});
    const Event* stop = outage.stop();
    return std::ranges::any_of(outage.during, [&](const Event& event) {
        const bool is_loss =
            event.kind == Kind::demotes_without_dcs ||
            (event.kind == Kind::dcs_lost && is_after(&event, heartbeat) &&
             (outage.has_info || stop == nullptr || event.time > stop->time - 15s));
        return event.member == outage.leader && is_loss &&
               (stop == nullptr || event.time < stop->time + 2s) &&
               (limit == nullptr || &event < limit);
    });
}

Causes dcs_failure(const Outage& outage) {
    if (outage.others({Kind::api_unreachable}) != nullptr) {
        return {&k_isolated};
    }
    // The first thing that each other member logs decides. One that was down tells nothing. Equal
    // heartbeats are left out, so the next one can be long after the end.
    const Event* loss = outage.own({Kind::demotes_without_dcs, Kind::shutdown});
    std::map<std::string, Kind> witnesses;
    for (const Event& event :
         std::span(outage.during.data(), outage.after.data() + outage.after.size())) {
        const bool is_use = event.kind == Kind::follows || event.kind == Kind::promoted ||
                            event.kind == Kind::promoting;
        const bool is_trouble = event.kind == Kind::dcs_lost || event.kind == Kind::patroni_start ||
                                (event.kind == Kind::dcs_endpoint && !outage.has_new_leader() &&
                                 is_after(&event, loss));
        if (event.member != outage.leader &&
            (is_use ? is_after(&event, loss)
                    : is_trouble && is_after(&event, outage.last_heartbeat()))) {
            Kind& seen =
                witnesses.emplace(event.member, is_use ? Kind::follows : event.kind).first->second;
            seen = seen == Kind::dcs_endpoint && event.kind == Kind::dcs_lost ? event.kind : seen;
        }
    }
    const auto has = [&](Kind kind) {
        return std::ranges::any_of(witnesses, [&](const auto& one) { return one.second == kind; });
    };
    if (!has(Kind::follows)) {
        return has(Kind::dcs_lost) ? Causes{&k_dcs_down}
                                   : Causes{&k_dcs_down, &k_dcs_unreachable, &k_isolated};
    }
    // The others query the leader only if its lock expires.
    if (outage.has_new_leader()) {
        return {&k_dcs_unreachable};
    }
    return has(Kind::dcs_lost) ? Causes{&k_dcs_down, &k_dcs_unreachable}
                               : Causes{&k_dcs_unreachable, &k_isolated, &k_dcs_down};
}

/// The PostgreSQL of the old leader has stopped before there was a new primary.
Causes stop_failure(const Outage& outage, const Event* stop) {
    const Event* noticed = outage.own_since_heartbeat({Kind::postgres_down});
    const Event* start = outage.own_since_heartbeat({Kind::patroni_start});
    const bool has_restarted = start != nullptr;
    if (outage.own({Kind::disk_full}) != nullptr) {
        return {&k_disk_full};
    }
    if (stop == nullptr || stop->kind == Kind::crash) {
        return {&k_crashed};
    }
    if (outage.own({Kind::start_failed}) != nullptr) {
        return {&k_start_failed};
    }
    if (noticed != nullptr && !(has_restarted && start < noticed)) {
        return {&k_stopped_by_hand};
    }
    if (!outage.has_patroni_log && outage.others({Kind::api_unreachable}) != nullptr) {
        return {&k_isolated, &k_stopped};
    }
    if (!outage.has_patroni_log && outage.others({Kind::dcs_lost}) != nullptr) {
        return {&k_dcs_down, &k_stopped};
    }
    if (outage.own({Kind::patroni_stop}) != nullptr || has_restarted ||
        outage.others({Kind::api_refused, Kind::api_failed, Kind::api_unreachable}) != nullptr) {
        return {&k_stopped};
    }
    const bool is_in_place = outage.end != nullptr && !outage.has_new_leader() &&
                             outage.own({Kind::promoted, Kind::promoting}) == nullptr;
    if (is_in_place) {
        return outage.has_patroni_log ? Causes{&k_restarted}
                                      : Causes{&k_restarted, &k_stopped, &k_crashed};
    }
    // Only a running Patroni brings PostgreSQL back as a replica.
    const Event* back = outage.own_later({Kind::patroni_start, Kind::streaming});
    return outage.has_info && (back == nullptr || back->kind == Kind::patroni_start)
               ? Causes{&k_stopped}
               : Causes{&k_switchover, &k_manual_failover, &k_stopped, &k_dcs_unreachable};
}

/// A clean shutdown ends replication. A replica logs the same later, for the new timeline.
bool has_ended_streams(const Outage& outage) {
    const Event* ended = outage.others({Kind::stream_ended});
    return ended != nullptr && ended < outage.first_sign;
}

/// A timeout after the next start of its Patroni is about another process. One after the stop of
/// PostgreSQL cannot be its cause, and Patroni responds slowly while PostgreSQL is down.
bool was_seen_stalled(const Outage& outage) {
    const Event* timeout = outage.others({Kind::api_silent});
    const Event* start = outage.own_since_heartbeat({Kind::patroni_start});
    const Event* stop = outage.stop();
    return timeout != nullptr && (start == nullptr || timeout < start) &&
           (stop == nullptr || timeout < stop);
}

/// The old leader has logged nothing, so what the others saw must decide, and what it did later.
Causes silent_failure(const Outage& outage) {
    const auto first_of = [&](Kinds kinds) {
        const Event* found = outage.own(kinds);
        return is_after(found, outage.last_heartbeat()) ? found : outage.own_later(kinds);
    };
    const Event* patroni =
        first_of({Kind::patroni_start, Kind::patroni_killed, Kind::demotes_without_lock});
    const Event* postgres = first_of({Kind::shutdown, Kind::interrupted, Kind::recovers});
    const bool is_refused = outage.others({Kind::api_refused}) != nullptr;
    const bool has_woken = patroni != nullptr && patroni->kind == Kind::demotes_without_lock;
    if (was_seen_stalled(outage) || (has_woken && !is_refused)) {
        return {&k_stalled};
    }
    if (const Event* late = outage.own_later({Kind::demotes_without_dcs});
        late != nullptr && (patroni == nullptr || late < patroni)) {
        return {&k_stalled, &k_isolated, &k_dcs_unreachable};
    }
    const bool has_run_on =
        kept_committing(outage) || (postgres != nullptr && postgres->kind == Kind::shutdown);
    if (has_run_on) {
        const bool has_ended =
            is_refused || (patroni != nullptr && patroni->kind == Kind::patroni_killed);
        return has_ended ? Causes{&k_killed} : Causes{&k_stalled, &k_killed};
    }
    if (postgres != nullptr) {
        return {&k_host_lost};
    }
    if (outage.others({Kind::api_unreachable}) != nullptr) {
        // A log that ends long before the last commit is incomplete.
        const Event* heartbeat = outage.last_heartbeat();
        const Event* commit = outage.last_commit();
        const bool is_complete =
            heartbeat != nullptr && (commit == nullptr || commit->time < heartbeat->time + 12s);
        return is_complete ? Causes{&k_host_lost} : Causes{&k_host_lost, &k_isolated};
    }
    if (is_refused || outage.others({Kind::api_failed}) != nullptr) {
        return has_ended_streams(outage) ? Causes{&k_stopped, &k_stopped_by_hand}
               : outage.others({Kind::stream_broken}) != nullptr ? Causes{&k_crashed, &k_host_lost}
                                                                 : Causes{&k_killed, &k_stopped};
    }
    return {};
}

}  // namespace

std::vector<const Cause*> failures_of(const Outage& outage) {
    if (Causes causes = requested_change(outage); !causes.empty()) {
        return causes;
    }
    if (has_lost_dcs(outage) && !was_seen_stalled(outage)) {
        return dcs_failure(outage);
    }
    // Kubernetes has whole seconds.
    if (const Event *killed = outage.own({Kind::out_of_memory}), *alive = outage.last_heartbeat();
        killed != nullptr && (alive == nullptr || killed->time > alive->time - 2s)) {
        return {&k_out_of_memory};
    }
    const Event* stop = outage.stop();
    const Event* woken = outage.own({Kind::demotes_without_lock});
    const Event* noticed = outage.own_since_heartbeat({Kind::postgres_down});
    const Event* start = outage.own_since_heartbeat({Kind::patroni_start});
    const bool is_late = woken != nullptr && (stop == nullptr || woken->time < stop->time + 2s);
    if (!is_late &&
        (stop != nullptr || (noticed != nullptr && (start == nullptr || noticed < start)))) {
        return stop_failure(outage, stop);
    }
    return silent_failure(outage);
}

const Cause* obstacle_of(const Outage& outage) {
    const bool is_automatic =
        outage.has_new_leader() && outage.others({Kind::failover_request}) == nullptr;
    if (outage.own({Kind::switchover, Kind::manual_failover}) != nullptr || has_lost_dcs(outage)) {
        return nullptr;
    }
    const auto has = [&](Kind kind) {
        return std::any_of(outage.first_sign, &outage.during.back() + 1,
                           [&](const Event& event) { return event.kind == kind; });
    };
    return has(Kind::paused) ? &k_paused : !is_automatic && has(Kind::lags) ? &k_lag : nullptr;
}

bool kept_committing(const Outage& outage) {
    const Event* commit = outage.last_commit();
    return commit != nullptr && commit->time > outage.first_sign->time - 5s &&
           outage.others({Kind::stream_broken}) == nullptr && !has_ended_streams(outage);
}

}  // namespace patroni::postmortem
