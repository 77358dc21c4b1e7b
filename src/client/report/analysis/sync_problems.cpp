// Describes the CommitPath of a cluster as problems.
#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "observe/member_notes.hpp"
#include "report/analysis/cluster_problems.hpp"
#include "report/commit_path.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace patroni::report {
namespace {

using Condition = CommitPath::Condition;

std::string stall_text(const MemberHealth& standby) {
    if (observe::notes_of(standby).is_stalled == true) {
        return "is a synchronous standby and receives no WAL, so commits are blocked. Unless its "
               "connection recovers, PostgreSQL closes it after wal_sender_timeout";
    }
    return "is a synchronous standby and replays no WAL, so commits are blocked: "
           "synchronous_commit is remote_apply. Resume its replay, or end the query that blocks it";
}

/// Patroni cannot tell such connections apart, so it may choose no synchronous standby.
std::string shared_names_text(const MemberHealth& primary) {
    std::map<std::string, std::vector<std::string>> addresses;
    for (const ReplicationConnection& connection : primary.replication) {
        addresses[connection.application_name].push_back(
            shown_word(connection.client_address.value_or("a Unix socket")));
    }
    std::string text;
    for (const auto& [name, from] : addresses) {
        if (from.size() > 1) {
            text += ". Several standbys use the name " + shown_word(name) + ": " + joined(from);
        }
    }
    return text;
}

/// Patroni confirms commits with fewer copies than configured, even in strict mode.
Problems check_standby_count(std::size_t count, const Value& config) {
    const std::int64_t wanted =
        cluster_settings::number_in_effect(config, "synchronous_node_count");
    if (std::cmp_greater_equal(count, wanted)) {
        return {};
    }
    return {{problem_kind::few_standbys, "",
             "synchronous_node_count is " + std::to_string(wanted) +
                 ", but the number of synchronous standbys is " + std::to_string(count)}};
}

ClusterProblem blocked_problem(const ClusterStatus& cluster, const CommitPath& commits) {
    if (commits.is_blocked_by_strict_mode()) {
        return {problem_kind::writes_wait, "",
                "commits are blocked: synchronous_mode_strict is on, but there is no synchronous "
                "standby"};
    }
    if (const auto* stalled = commits.first(Condition::stalled)) {
        return {problem_kind::writes_wait, stalled->name, stall_text(*cluster.find(stalled->name))};
    }
    return {problem_kind::writes_wait, *cluster.primary,
            "has " + std::to_string(commits.connected()) + " of the " +
                std::to_string(commits.needed()) +
                " standbys that synchronous_standby_names requires, so commits are blocked. Bring "
                "a standby back, or change that parameter"};
}

std::string doubt_text(const CommitPath& commits) {
    if (const auto* unknown = commits.first(Condition::unknown)) {
        return "the synchronous standby " + unknown->name +
               " is not known to receive WAL. If it is hung, commits are blocked";
    }
    if (const auto* absent = commits.first(Condition::absent)) {
        return "the synchronous standby " + absent->name +
               " is not connected to the primary. Commits are blocked until Patroni replaces it or "
               "turns synchronous replication off";
    }
    return "a synchronous standby is missing on the primary. If it still waits for one, commits "
           "are blocked until that standby or the DCS is back";
}

/// The primary lists a lost standby until wal_sender_timeout. In strict mode, or while the standby
/// has a member key, Patroni waits for that too.
Problems doubt_problems(const CommitPath& commits) {
    Problems problems{{problem_kind::not_synchronous, "", doubt_text(commits)}};
    if (const auto* lost = commits.lost_standby()) {
        problems.push_back({problem_kind::standby_unseen, lost->name,
                            "is a synchronous standby, and its PostgreSQL does not respond. "
                            "Commits are probably blocked until it is back or replaced"});
    }
    return problems;
}

bool has_working_chosen_standby(const CommitPath& commits) {
    return std::ranges::any_of(commits.standbys(), [](const CommitPath::Standby& standby) {
        return standby.is_chosen && standby.condition == Condition::working;
    });
}

}  // namespace

Problems find_sync_problems(const ClusterStatus& cluster, const observe::PublishedView& published) {
    const MemberHealth* primary = cluster.find(cluster.primary.value_or(""));
    const CommitPath& commits = commit_path(cluster);
    if (primary == nullptr) {
        return {};
    }
    if (commits.is_blocked()) {
        return {blocked_problem(cluster, commits)};
    }
    if (!commits.is_open() && primary->role_source == FactSource::live) {
        return doubt_problems(commits);
    }
    if (!commits.is_synchronous_mode()) {
        return {};
    }
    if (has_working_chosen_standby(commits)) {
        return check_standby_count(commits.connected(), published.config());
    }
    if (!commits.is_open()) {
        return {{problem_kind::not_synchronous, "",
                 "synchronous_mode is on, but there is no synchronous standby"}};
    }
    if (cluster.members.size() == 1) {
        return {};
    }
    return {{problem_kind::not_synchronous, "",
             "synchronous_mode is on, but there is no synchronous standby: new commits may exist "
             "on the primary only" +
                 shared_names_text(*primary)}};
}

}  // namespace patroni::report
