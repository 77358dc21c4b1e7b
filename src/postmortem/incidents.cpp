#include "postmortem/incidents.hpp"

#include "base/text.hpp"
#include "codec/gone_members.hpp"
#include "postmortem/causes.hpp"
#include "postmortem/clocks.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;
using Causes = std::vector<const Cause*>;

std::chrono::milliseconds between(WallTime begin, WallTime end) {
    return std::max(std::chrono::round<std::chrono::milliseconds>(end - begin), 0ms);
}

std::string name_of(const Outage& outage) {
    return outage.leader.empty() ? "the old leader" : shown_word(outage.leader);
}

std::string sentence_of(const Cause& cause, const Outage& outage) {
    std::string text(cause.text);
    const std::size_t gap = text.find("{}");
    return gap == std::string::npos ? text : text.replace(gap, 2, name_of(outage));
}

/// Without a stop in its log, the outage began after the last sign of life.
void measure_outage(const Outage& outage, const Causes& causes, Incident& incident) {
    const WallTime end = outage.end != nullptr ? outage.end->time : outage.during.back().time;
    const Event* begin = outage.stop();
    if (begin != nullptr && !causes.empty() && causes.front()->leaves_primary &&
        outage.end != nullptr && outage.end->kind == Kind::follows) {
        incident.began = begin->time;
        return;  // The new leader may have been promoted before that.
    }
    begin = begin != nullptr
                ? begin
                : outage.own({Kind::demotes_without_dcs, Kind::switchover, Kind::manual_failover});
    incident.began = end;
    if (begin == nullptr && !causes.empty() && causes.front()->leaves_primary) {
        // Without commits, nothing shows that its PostgreSQL was not hung too.
        incident.writes_down = kept_committing(outage) ? std::optional(0ms) : std::nullopt;
        return;
    }
    incident.is_estimate = begin == nullptr ||
                           (outage.end != nullptr &&
                            (outage.end->kind == Kind::leads || outage.end->kind == Kind::follows));
    if (begin == nullptr) {
        begin = is_after(outage.last_commit(), outage.last_heartbeat()) ? outage.last_commit()
                                                                        : outage.last_heartbeat();
    }
    incident.began = (begin != nullptr ? begin : outage.first_sign)->time;
    if (begin != nullptr) {
        incident.writes_down = between(begin->time, end);
    }
}

void measure_two_primaries(const Outage& outage, const Causes& causes, Incident& incident) {
    const Event* stop = outage.own_later(
        {Kind::shutdown, Kind::crash, Kind::demotes_without_lock, Kind::interrupted});
    const bool has_stopped =
        outage.stop() != nullptr || outage.own_since_heartbeat({Kind::postgres_down}) != nullptr;
    if (outage.end != nullptr && outage.end->kind == Kind::follows &&
        outage.own({Kind::demotes_without_lock}) != nullptr) {
        return;  // The promotion was earlier, but only the missing log has its time.
    }
    const bool may_overlap = outage.has_new_leader() && !has_stopped;
    if (may_overlap && stop != nullptr && stop->kind != Kind::interrupted) {
        incident.two_primaries = between(outage.end->time, stop->time);
    } else if (!may_overlap || (causes.size() == 1 && !causes.front()->leaves_primary)) {
        incident.two_primaries = 0ms;
    }
}

void describe_data(const Outage& outage, Incident& incident) {
    const std::string leader = name_of(outage);
    if (outage.own({Kind::demotes_cluster}) != nullptr) {
        incident.data = "Unknown. The cluster has followed another one.";
        return;
    }
    if (outage.end == nullptr) {
        incident.data = "Unknown. The logs end before there is a primary again.";
        return;
    }
    if (!outage.has_new_leader()) {
        incident.wal_discarded = false;
        incident.data = "No other member took over, so no WAL was discarded.";
        return;
    }
    const Event* rejoined = outage.own_later({Kind::streaming, Kind::follows});
    const Event* rewound = outage.own_since_failure({Kind::rewound});
    // A later failover can rewind it as a replica.
    if (rewound != nullptr && (rejoined == nullptr || rewound->time < rejoined->time + 60s)) {
        const Event* commit = outage.last_commit();
        const Event* stop =
            outage.stop() != nullptr ? outage.stop() : outage.own_later({Kind::shutdown});
        const bool ran_on = commit != nullptr && stop != nullptr &&
                            stop->time - commit->time > 2s &&
                            (outage.stop() != nullptr || incident.two_primaries > 0ms);
        incident.wal_discarded = true;
        incident.data =
            leader + " had WAL that the new leader lacks, and discarded it. " +
            (ran_on ? "It was a primary for " + duration_text(stop->time - commit->time) +
                          " after the last transaction that arrived. "
                    : "") +
            "Logs cannot tell how many commits were lost, if any.";
    } else if (const Event* copied = outage.own_since_failure({Kind::copied});
               copied != nullptr && (rejoined == nullptr || copied < rejoined)) {
        incident.data = "Unknown. " + leader + " was reinitialized, which has removed its WAL.";
    } else if (outage.own_since_failure({Kind::diverged}) != nullptr) {
        incident.data = leader +
                        " has WAL that the new leader lacks. Save its data directory before it is "
                        "rewound or reinitialized.";
    } else if (rejoined != nullptr && outage.has_info) {
        incident.wal_discarded = false;
        incident.data = leader + " has rejoined without a rewind.";
    } else {
        incident.data =
            "Unknown. The log of Patroni on " + leader + " at the level INFO would show a rewind.";
    }
}

/// Patroni must renew the leader lock within `ttl`.
std::string heartbeat_gap(const Outage& outage, const ClusterPast& cluster) {
    const Event* last = outage.last_heartbeat();
    const Kinds ends = {Kind::demotes_without_dcs, Kind::demotes_without_lock};
    const Event* next = outage.own(ends) != nullptr ? outage.own(ends) : outage.own_later(ends);
    std::set<std::string> endpoints;
    for (const Event& event : outage.during) {
        if (event.kind == Kind::dcs_endpoint && event.member == outage.leader &&
            is_after(&event, last)) {
            endpoints.insert(shown_word(event.subject));
        }
    }
    std::string text;
    if (last != nullptr && next != nullptr) {
        text =
            " Its last heartbeat was " + std::to_string(between(last->time, next->time) / 1s) +
            " s before its demotion; ttl is " +
            (cluster.ttl ? std::to_string(cluster.ttl->count()) + " s now." : "30 s by default.");
    }
    return text + (endpoints.empty() ? "" : " Its requests to " + joined(endpoints) + " failed.");
}

void explain(const Outage& outage, const Causes& causes, const ClusterPast& cluster,
             Incident& incident) {
    std::vector<std::string> sentences;
    for (const Cause* cause : causes) {
        sentences.push_back(sentence_of(*cause, outage));
        incident.other_causes.emplace_back(cause->name);
    }
    const std::string deciding_log =
        outage.has_info
            ? "The logs of all members, with Patroni at the level INFO, would decide."
            : "The log of Patroni on " + name_of(outage) + " at the level INFO would decide.";
    incident.explanation =
        causes.size() == 1 ? sentences.front() + heartbeat_gap(outage, cluster)
        : causes.empty()
            ? "It is unknown why " + name_of(outage) + " has failed. " + deciding_log
            : "The logs fit several causes. " + joined(sentences, " Or: ") + " " + deciding_log;
    if (causes.size() == 1 && !causes.front()->prevention.empty()) {
        incident.prevention.emplace_back(causes.front()->prevention);
    }
    if (const Cause* obstacle = obstacle_of(outage)) {
        incident.other_causes = {std::string(obstacle->name)};
        incident.explanation = std::string(obstacle->text) + " " + incident.explanation;
        incident.prevention.emplace(incident.prevention.begin(), obstacle->prevention);
    } else if (const Event* idle = outage.others({Kind::lock_free});
               // An earlier line can belong to the previous leader change.
               idle != nullptr && idle >= outage.first_sign &&
               outage.during.back().time - idle->time > 15s) {
        incident.explanation += " No replica was eligible for " +
                                duration_text(outage.during.back().time - idle->time) +
                                ". In synchronous mode, only a synchronous standby is.";
    }
    if (!incident.other_causes.empty()) {
        incident.cause = incident.other_causes.front();
        incident.other_causes.erase(incident.other_causes.begin());
    }
    if (incident.wal_discarded == true) {
        incident.prevention.emplace_back(
            "If synchronous_mode is off, turn it on: commits then wait for a standby.");
    }
}

/// Has each description once: those of the old leader, and the first one of any other member.
std::vector<Incident::Step> timeline_of(const Outage& outage, WallTime began) {
    std::vector<Incident::Step> steps;
    std::set<std::pair<bool, std::string>> shown;
    const auto add = [&](const Event* event) {
        std::string text = event != nullptr ? description_of(*event) : "";
        const bool is_own = event != nullptr && event->member == outage.leader;
        if (!text.empty() &&
            shown.emplace(is_own, event->kind == Kind::dcs_endpoint ? "" : text).second) {
            steps.push_back(
                {event->time, event->member, std::move(text), event->file, event->line});
        }
    };
    const Event* heartbeat = outage.last_heartbeat();
    const WallTime since =
        std::min(began, heartbeat != nullptr ? heartbeat->time : began - 30s) - 5s;
    for (const Event& event : outage.during) {
        const bool is_own = event.member == outage.leader;
        const bool is_left_out =
            event.kind == Kind::leads ? &event != heartbeat
            : event.kind == Kind::last_commit
                ? &event != outage.last_commit()
                : event.kind == Kind::dcs_endpoint && (!is_own || is_after(heartbeat, &event));
        add(event.time < (is_own || !is_of_postgres(event.kind) || event.kind == Kind::last_commit
                              ? since
                              : began) ||
                    is_left_out
                ? nullptr
                : &event);
    }
    const Event* rejoined = outage.own_later({Kind::rewound, Kind::follows});
    for (const Event& event :
         outage.has_new_leader() || outage.is_stray ? outage.after : std::span<const Event>()) {
        const bool is_needed = event.member == outage.leader && rejoined != nullptr &&
                               &event <= rejoined && event.kind != Kind::postgres_down &&
                               event.kind != Kind::dcs_endpoint && event.kind != Kind::leads;
        add(is_needed ? &event : nullptr);
    }
    return steps;
}

Incident stray_incident(const Outage& outage) {
    const Event* stop = outage.own_later({Kind::shutdown, Kind::demotes_without_lock});
    const bool is_rewound = outage.own_later({Kind::rewound}) != nullptr;
    return {.began = outage.end->time,
            .cause = "promoted_without_patroni",
            .old_leader = outage.leader,
            .writes_down = 0ms,
            .two_primaries = stop != nullptr ? std::optional(between(outage.end->time, stop->time))
                                             : std::nullopt,
            .wal_discarded = is_rewound ? std::optional(true) : std::nullopt,
            .explanation = name_of(outage) +
                           " became a primary without the leader lock, and Patroni demoted it.",
            .data = "What clients wrote to " + name_of(outage) +
                    (is_rewound ? " was discarded." : " is on no other member."),
            .prevention = {"Promote only through Patroni, and disable postgresql.service."},
            .timeline = timeline_of(outage, outage.end->time)};
}

Incident cluster_promotion(const Outage& outage) {
    Incident incident{.began = outage.first_sign->time,
                      .cause = "cluster_promoted",
                      .explanation = "The standby cluster was promoted.",
                      .data = "Unknown. Only its upstream cluster can show what it lacks."};
    incident.has_ended = outage.end != nullptr;
    if (outage.end != nullptr) {
        incident.new_leader = outage.successor();
    }
    incident.timeline = timeline_of(outage, incident.began);
    return incident;
}

/// The history has the promotions of members whose logs are missing.
void add_promotions(const std::vector<HistoryEntry>& history, const PostmortemReport& report,
                    Events& events) {
    for (const HistoryEntry& entry : history) {
        const auto time = codec::time_of(entry);
        if (time && entry.new_leader && report.covered && *time > report.covered->begins &&
            *time < report.covered->ends &&
            std::ranges::count(report.members, *entry.new_leader) == 0) {
            events.push_back({Kind::in_history, *time, true, *entry.new_leader});
        }
    }
    std::ranges::stable_sort(events, {}, &Event::time);
}

Incident incident_of(const Outage& outage, const ClusterPast& cluster) {
    if (outage.is_stray) {
        return stray_incident(outage);
    }
    if (outage.is_cluster_promotion) {
        return cluster_promotion(outage);
    }
    const Causes causes = failures_of(outage);
    Incident incident{.has_ended = outage.end != nullptr};
    if (!outage.leader.empty()) {
        incident.old_leader = outage.leader;
    }
    if (outage.has_new_leader()) {
        incident.new_leader = outage.successor();
    }
    measure_outage(outage, causes, incident);
    measure_two_primaries(outage, causes, incident);
    describe_data(outage, incident);
    explain(outage, causes, cluster, incident);
    incident.timeline = timeline_of(outage, incident.began);
    return incident;
}

/// Adds the promotions that the logs do not show, and the names that they lack.
void add_history(const std::vector<HistoryEntry>& history, const std::vector<Outage>& outages,
                 std::vector<Incident>& incidents) {
    std::optional<std::string> leader;
    for (const HistoryEntry& entry : history) {
        const auto old_leader = std::exchange(leader, entry.new_leader);
        const auto time = codec::time_of(entry);
        const auto same = std::ranges::find_if(outages, [&](const Outage& outage) {
            return time && outage.end != nullptr && (!leader || *leader == outage.successor()) &&
                   std::chrono::abs(outage.end->time - *time) < 15s;
        });
        if (same != outages.end()) {
            auto& known = incidents[static_cast<std::size_t>(same - outages.begin())].old_leader;
            known = known ? known : old_leader;
        } else if (time) {
            incidents.push_back(
                {.began = *time,
                 .old_leader = old_leader,
                 .new_leader = leader == old_leader ? std::nullopt : leader,
                 .explanation =
                     "Unknown. Only the history of the cluster has this promotion, to timeline " +
                     std::to_string(entry.timeline + 1) + ". The logs of that time would decide.",
                 .data = "Unknown."});
        }
    }
}

}  // namespace

PostmortemReport find_incidents(Events events, const ClusterPast& cluster) {
    PostmortemReport report;
    std::vector<WallTime> promotions;
    for (const HistoryEntry& entry : cluster.history) {
        if (const auto time = codec::time_of(entry)) {
            promotions.push_back(*time);
        }
    }
    report.is_utc = align_zones(events, std::move(promotions));
    for (const auto& [member, lead] : align_clocks(events)) {
        report.notes.push_back("The clock of " + shown_word(member) + " was " +
                               duration_text(std::chrono::abs(lead)) +
                               (lead > 0s ? " ahead" : " behind") + ". Its times are corrected.");
    }
    std::set<std::string> members;
    for (const Event& event : events) {
        members.insert(event.member);
        if (event.kind != Kind::last_commit) {
            report.covered = {report.covered ? report.covered->begins : event.time, event.time};
        }
    }
    report.members.assign(members.begin(), members.end());
    add_promotions(cluster.history, report, events);
    const std::vector<Outage> outages = find_outages(events);
    for (const Outage& outage : outages) {
        report.incidents.push_back(incident_of(outage, cluster));
    }
    add_history(cluster.history, outages, report.incidents);
    std::ranges::stable_sort(report.incidents, {}, &Incident::began);
    return report;
}

}  // namespace patroni::postmortem
