#include "postmortem/incidents.hpp"

#include "base/text.hpp"
#include "codec/gone_members.hpp"
#include "postmortem/clocks.hpp"
#include "postmortem/copies.hpp"
#include "postmortem/coverage.hpp"
#include "postmortem/statements.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t k_max_members = 64;
constexpr std::size_t k_max_outages = 10'000;

Error refused_logs(const std::string& reason) {
    return Error{.kind = ErrorKind::config, .message = "the logs " + reason};
}

/// In one cluster, heartbeats connect each member with the others through their leaders.
Result<void> check_one_cluster(const std::vector<Log>& logs) {
    std::set<std::string_view> members;
    std::set<std::pair<std::string_view, std::string_view>> pairs;
    for (const Log& log : logs) {
        members.insert(log.member);
        for (const Event& event : log.events) {
            if (!event.holder().empty() && !event.subject.empty() && event.subject != log.member) {
                members.insert(event.subject);
                pairs.emplace(log.member, event.subject);
            }
        }
    }
    if (members.size() > k_max_members) {
        return refused_logs("are of more than 64 members. Pass those of one cluster");
    }
    std::set<std::string_view> connected;
    const auto connects = [&](const auto& pair) {
        const bool is_connected =
            connected.empty() || connected.contains(pair.first) || connected.contains(pair.second);
        if (is_connected) {
            connected.insert({pair.first, pair.second});
        }
        return is_connected;
    };
    while (std::erase_if(pairs, connects) > 0) {
    }
    if (!pairs.empty()) {
        return refused_logs("of " + shown_word(*connected.begin()) + " and " +
                            shown_word(pairs.begin()->first) +
                            " are of different clusters. Pass those of one cluster");
    }
    return {};
}

/// The history has the promotions of members whose logs are missing, and it has their zone.
void add_history(const std::vector<HistoryEntry>& history, std::vector<Log>& logs) {
    for (const HistoryEntry& entry : history) {
        if (const auto time = codec::time_of(entry)) {
            logs.push_back(
                {.file = "history of the cluster",
                 .member = entry.new_leader.value_or(""),
                 .events = {
                     {.kind = Kind::in_history, .time = *time, .timeline = entry.timeline + 1}}});
        }
    }
}

std::optional<std::string> known_name(const std::string& name) {
    return name.empty() ? std::nullopt : std::optional(name);
}

std::string summary_of(const Incident& incident) {
    const std::string old_leader = shown_word(incident.old_leader.value_or(""));
    if (!incident.new_leader && incident.has_leader_changed != true) {
        return old_leader.empty() ? "promotion or outage" : "outage of " + old_leader;
    }
    const bool may_be_planned = incident.cause == "switchover" ||
                                std::ranges::count(incident.other_causes, "switchover") > 0;
    std::string text = "failover";
    if (incident.cause == "switchover" && incident.other_causes.empty()) {
        text = "switchover";
    } else if (may_be_planned || incident.cause == "unknown") {
        text = "leader change";
    }
    text += old_leader.empty() ? "" : " from " + old_leader;
    return text + " to " +
           (incident.new_leader ? shown_word(*incident.new_leader) : "an unknown member");
}

/// If the old leader is unknown, it can be the same member. That one has no WAL to replay, and the
/// others reach it.
bool is_another_member(const Takeover& takeover, const Course& course) {
    if (!course.outage.leader.empty()) {
        return takeover.member != course.outage.leader;
    }
    if (takeover.is_dated) {
        const Event* lock = course.evidence.last(
            {Kind::sees_lock}, {course.span.begin, takeover.first_sign->time}, of(takeover.member));
        const Event* promoted =
            course.evidence.first({Kind::promoted}, course.span, of(takeover.member));
        if ((lock != nullptr && lock->holder() == takeover.member) ||
            (promoted != nullptr && !promoted->subject.empty())) {
            return false;
        }
        return course.evidence.first({Kind::without_redo}, course.span, of(takeover.member)) ==
                   nullptr &&
               course.evidence.first(
                   {Kind::promoted, Kind::promoting, Kind::in_history, Kind::last_commit},
                   course.span, of(takeover.member)) != nullptr;
    }
    const Event* failed = course.evidence.first(
        {Kind::api_unreachable, Kind::api_refused, Kind::api_silent}, course.span);
    return failed != nullptr && failed->subject != takeover.member;
}

Draft failure_of(const Course& course, const ClusterPast& cluster) {
    const Outage& outage = course.outage;
    const Diagnosis diagnosis = diagnose(course);
    Draft draft;
    Incident& incident = draft.incident;
    incident.missing = missing_logs(course);
    incident.old_leader = known_name(outage.leader);
    incident.has_leader_changed = course.has_leader_changed;
    if (outage.takeover && is_another_member(*outage.takeover, course)) {
        incident.new_leader = known_name(outage.takeover->member);
    }
    measure(course, diagnosis, draft);
    describe_data(course, cluster, draft);
    explain(course, diagnosis, cluster, draft);
    advise(course, diagnosis, cluster, draft);
    add_story(course, draft);
    incident.summary = summary_of(incident);
    if (outage.leader.empty() && outage.takeover && !outage.takeover->member.empty()) {
        incident.summary = shown_word(outage.takeover->member) + " becomes the leader";
    }
    return draft;
}

Draft stray_primary_of(const Outage& outage, const Evidence& evidence) {
    const std::string name = old_leader_of(outage);
    const WallTime began = outage.takeover->time();
    const Event* again = evidence.first({Kind::promoted, Kind::promoting, Kind::ready},
                                        {.begin = began + k_slack}, of(outage.leader));
    const Span later{began, again != nullptr ? again->time : WallTime::max()};
    const Event* stop = evidence.first({Kind::shutdown, Kind::halt, Kind::demotes_without_lock},
                                       later, of(outage.leader));
    const Event* rewound =
        evidence.first({Kind::rewound, Kind::removes_diverged}, later, of(outage.leader));
    const Event* diverged = evidence.first({Kind::diverged}, later, of(outage.leader));
    Draft draft{{.began = began,
                 .cause = "promoted_without_patroni",
                 .old_leader = outage.leader,
                 .writes_down = 0ms,
                 .prevention = {"Promote only through Patroni, and disable postgresql.service."},
                 .summary = name + " is a second primary",
                 .has_leader_changed = false,
                 .missing = missing_logs_at(evidence, began)}};
    if (stop != nullptr) {
        draft.incident.two_primaries =
            std::chrono::round<std::chrono::milliseconds>(stop->time - began);
    }
    if (rewound != nullptr) {
        draft.incident.wal_discarded = true;
    }
    draft.incident.explanation =
        name + " became a primary without the leader lock." +
        draft.cite({outage.first_sign, outage.takeover->writable, stop}, evidence);
    draft.incident.data =
        "If clients have written to " + name +
        (rewound != nullptr ? ", that was discarded." : ", no other member has that.") +
        draft.cite({rewound != nullptr ? rewound : diverged}, evidence);
    return draft;
}

/// A standby cluster accepts no writes, so none of its changes has a time without writes.
Draft change_of_standby_cluster(const Outage& outage, const Evidence& evidence) {
    const bool is_promotion = outage.type == Outage::Type::cluster_promotion;
    Draft draft{{.began = outage.first_sign->time,
                 .old_leader = known_name(outage.leader),
                 .new_leader = known_name(outage.takeover->member),
                 .missing = missing_logs_at(evidence, outage.first_sign->time)}};
    Incident& incident = draft.incident;
    const std::string cited = draft.cite({outage.first_sign, outage.takeover->writable}, evidence);
    if (is_promotion) {
        incident.cause = "cluster_promoted";
        incident.summary = "promotion of the standby cluster";
        incident.explanation = "The standby cluster was promoted." + cited;
        incident.data = "Unknown. Only its upstream cluster can show what it lacks.";
    } else {
        incident.has_leader_changed = true;
        incident.summary = "standby " + summary_of(incident);
        incident.explanation =
            "The leader of a standby cluster has changed. Its causes are not examined." + cited;
        incident.data = "A standby cluster has no commits of its own.";
    }
    return draft;
}

Draft draft_of(const Outage& outage, const Evidence& evidence, const ClusterPast& cluster) {
    if (outage.type == Outage::Type::failure) {
        return failure_of(Course(outage, evidence), cluster);
    }
    if (outage.type == Outage::Type::stray_primary) {
        return stray_primary_of(outage, evidence);
    }
    return change_of_standby_cluster(outage, evidence);
}

Draft divergence_of(const Event& sign, const Evidence& evidence) {
    const std::string name = shown_word(sign.member);
    Draft draft{{.began = sign.time,
                 .summary = name + " has diverged",
                 .missing = missing_logs_at(evidence, sign.time)}};
    draft.incident.explanation =
        "Unknown. " + name +
        " had WAL that the leader lacks, but the logs do not show the leader change." +
        draft.cite({&sign}, evidence);
    return draft;
}

/// `done` is nullptr if no log shows that the member has discarded its WAL.
void add_rewind(const Event& sign, const Event* done, const Evidence& evidence, Draft& draft) {
    const std::string name = shown_word(sign.member);
    std::string& data = draft.incident.data;
    data += data.empty() ? "" : " ";
    if (done == nullptr) {
        data += "If " + name + " still has WAL that the leader lacks, save its data directory.";
        return;
    }
    data += name + " has discarded WAL that the leader lacks." + draft.cite({done}, evidence);
    draft.incident.wal_discarded = true;
}

/// Each rewind has a leader change before it, even if the logs lack that.
void add_unexplained_rewinds(const Evidence& evidence, std::vector<Draft>& drafts) {
    constexpr auto k_one_rewind = 10min;
    static constexpr Kinds k_rewinds = {Kind::rewinding, Kind::rewound, Kind::removes_diverged,
                                        Kind::diverged};
    std::map<std::string, std::set<WallTime>> explained;
    for (const Draft& draft : drafts) {
        for (const Event* event : draft.cited) {
            if (event->is(k_rewinds) || event->is({Kind::removes_data, Kind::copied})) {
                explained[event->member].insert(event->time);
            }
        }
    }
    const std::size_t outages = drafts.size();
    for (const Event* event : evidence.all(k_rewinds, {})) {
        auto& times = explained[event->member];
        const auto near = times.lower_bound(event->time - event->repeated_for - k_one_rewind);
        const bool is_explained = near != times.end() && *near <= event->time + k_one_rewind;
        times.insert(event->time);
        const Span span{event->time, event->time + k_one_rewind};
        if (is_explained ||
            evidence.first({Kind::rewind_needless}, span, of(event->member)) != nullptr) {
            continue;
        }
        // One leader change can make several members diverge.
        if (drafts.size() == outages || event->time - drafts.back().incident.began > k_usual_ttl) {
            drafts.push_back(divergence_of(*event, evidence));
        }
        add_rewind(*event,
                   evidence.first({Kind::rewound, Kind::removes_diverged}, span, of(event->member)),
                   evidence, drafts.back());
    }
}

bool is_in_period(const Incident& incident, const Span& period) {
    return incident.began + incident.writes_down.value_or(0ms) >= period.begin &&
           incident.began <= period.end;
}

/// Sets the members, the time that the logs cover, and what they lack.
void describe_logs(const Evidence& evidence, const Span& period, PostmortemReport& report) {
    report.members.assign(evidence.members().begin(), evidence.members().end());
    report.logs = coverage_of(evidence);
    for (const LogCoverage& log : report.logs) {
        if (log.period && evidence.members().contains(log.member)) {
            const ValidityPeriod earlier = report.covered.value_or(*log.period);
            report.covered = {std::min(earlier.begins, log.period->begins),
                              std::max(earlier.ends, log.period->ends)};
        }
    }
    if (auto& covered = report.covered) {
        covered = {std::clamp(period.begin, covered->begins, covered->ends),
                   std::clamp(period.end, covered->begins, covered->ends)};
        report.missing = missing_logs(evidence, {covered->begins, covered->ends});
    }
}

std::vector<std::string> align(std::vector<Log>& logs) {
    std::vector<std::string> notes;
    align_zones(logs);
    for (const std::string& member : remove_copies(logs)) {
        notes.push_back("The PostgreSQL log of " + shown_word(member) +
                        " begins with records that pg_basebackup or pg_rewind may have copied from "
                        "another member. They were left out.");
    }
    for (const auto& [member, lead] : align_clocks(logs)) {
        notes.push_back("The clock of " + shown_word(member) + " was " +
                        duration_text(std::chrono::abs(lead)) + (lead > 0s ? " ahead" : " behind") +
                        ". Its times are corrected.");
    }
    return notes;
}

}  // namespace

Result<PostmortemReport> find_incidents(std::vector<Log> logs, const ClusterPast& cluster,
                                        const Span& period) {
    if (auto checked = check_one_cluster(logs); !checked) {
        return checked.error();
    }
    add_history(cluster.history, logs);
    PostmortemReport report{.notes = align(logs)};
    const Evidence evidence(std::move(logs));
    const std::vector<Outage> outages = find_outages(evidence);
    if (outages.size() > k_max_outages) {
        return refused_logs("have more than 10,000 incidents. Select a shorter period");
    }
    std::vector<Draft> drafts;
    for (const Outage& outage : outages) {
        drafts.push_back(draft_of(outage, evidence, cluster));
    }
    add_unexplained_rewinds(evidence, drafts);
    add_stops_of_unknown_role(evidence, drafts);
    std::erase_if(drafts,
                  [&](const Draft& draft) { return !is_in_period(draft.incident, period); });
    join_crash_loops(drafts);
    report.is_utc = !drafts.empty() || std::ranges::all_of(evidence.events(), &Event::has_zone);
    for (Draft& draft : drafts) {
        report.is_utc = report.is_utc && std::ranges::all_of(draft.cited, &Event::has_zone);
        if (!draft.incident.missing.empty() && draft.incident.cause != "unknown") {
            draft.incident.explanation.insert(0, "(probable) ");
        }
        report.incidents.push_back(finish(std::move(draft), evidence));
    }
    std::ranges::stable_sort(report.incidents, {}, &Incident::began);
    describe_logs(evidence, period, report);
    return report;
}

}  // namespace patroni::postmortem
