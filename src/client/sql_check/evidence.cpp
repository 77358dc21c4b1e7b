#include "sql_check/evidence.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "cluster_settings/member_tags.hpp"
#include "observe/member_identity.hpp"
#include "report/analysis/severity.hpp"
#include "report/commit_path.hpp"
#include "report/standby_progress.hpp"

#include <algorithm>
#include <utility>

namespace patroni::sql_check {
namespace {

using report::CommitPath;

/// A problem of the same kind from Patroni's reports stays, because it names the cause.
void add_problem(ClusterStatus& cluster, const char* kind, std::string message) {
    if (!cluster.has_problem(kind)) {
        report::add_late_problem(cluster, {kind, *cluster.primary, std::move(message)});
    }
}

void refute(ClusterStatus& cluster, const char* kind) {
    std::erase_if(cluster.problems, [&](const ClusterProblem& one) { return one.kind == kind; });
    const bool is_healthy = std::ranges::all_of(cluster.problems, [](const ClusterProblem& one) {
        return one.kind == problem_kind::certificate_expires;
    });
    if (is_healthy) {
        cluster.verdict = Verdict::ok;
    }
}

void observe_commits(ClusterStatus& cluster, CommitPath::State state) {
    set_commit_path(cluster, report::commit_path(cluster).with_observed(state));
}

void add_read_only(const Evidence& evidence, ClusterStatus& cluster) {
    if (evidence.is_read_only == true) {
        add_problem(cluster, problem_kind::read_only,
                    "is read-only: default_transaction_read_only is on. Look for it in "
                    "postgresql.conf, and in the settings of ALTER SYSTEM and ALTER DATABASE");
    } else if (evidence.is_read_only == false) {
        refute(cluster, problem_kind::read_only);
    } else {
        cluster.unchecked.emplace_back(problem_kind::read_only);
    }
}

void add_blocked_commits(ClusterStatus& cluster, const std::string& sign) {
    observe_commits(cluster, CommitPath::State::blocked);
    add_problem(cluster, problem_kind::writes_wait, sign);
}

/// The standby is still a problem, because a failover needs it.
void end_doubt_about_commits(ClusterStatus& cluster) {
    const bool had_doubt = report::commit_path(cluster).state() == CommitPath::State::unknown;
    observe_commits(cluster, CommitPath::State::open);
    for (ClusterProblem& problem : cluster.problems) {
        if (had_doubt && problem.kind == problem_kind::not_synchronous) {
            problem.message =
                "commits are confirmed, but a synchronous standby is not known to have them";
        }
    }
}

void add_commits(const Evidence& evidence, ClusterStatus& cluster) {
    const postgres::CommitWait& wait = evidence.statistics.commit_wait;
    if (evidence.test != TestResult::unknown) {
        cluster.write_evidence = WriteEvidence::test_write;
    }
    if (evidence.test != TestResult::unknown && !evidence.skips_standbys) {
        std::erase(cluster.unchecked, problem_kind::writes_wait);
    }
    if (evidence.test == TestResult::failed) {
        add_problem(cluster, problem_kind::test_write_failed,
                    "has refused a test write: " + evidence.error);
    } else if (wait.is_blocked()) {
        add_blocked_commits(
            cluster, "has commits that have waited for a synchronous standby for up to " +
                         duration_text(wait.longest) + ". Check that standby and its connection");
    } else if (evidence.test == TestResult::waited) {
        add_blocked_commits(cluster, "has not confirmed a test write within " +
                                         duration_text(k_max_commit_time) +
                                         ". Check its synchronous standbys and its disk");
    } else if (evidence.test == TestResult::committed && !evidence.skips_standbys) {
        end_doubt_about_commits(cluster);
        refute(cluster, problem_kind::writes_wait);
        refute(cluster, problem_kind::standby_unseen);
    }
}

void add_kept_wal(const Statistics& statistics, ClusterStatus& cluster) {
    const auto& archiver = statistics.archiver;
    if (archiver && (archiver->is_failing || archiver->is_stuck())) {
        add_problem(cluster, problem_kind::archiving_fails,
                    "cannot archive WAL, so backups are incomplete and its disk can fill. Correct "
                    "archive_command or its target");
    }
    for (const postgres::Slot& slot : statistics.slots) {
        if (slot.is_neglected() && !observe::is_slot_of_member(cluster, slot.name)) {
            add_problem(cluster, problem_kind::slot_keeps_wal,
                        slot.description() + ". Start its consumer, or drop the slot");
        }
    }
}

void add_stalls(const Stalls& stalls, ClusterStatus& cluster) {
    for (MemberHealth& member : cluster.members) {
        const std::string& name = observe::name_in_patroni(member);
        if (!member.healthy) {
            continue;
        }
        if (std::ranges::count(stalls.receive_nothing, name) > 0) {
            report::mark_stalled(member, cluster);
        } else if (std::ranges::count(stalls.replay_nothing, name) > 0) {
            report::add_late_reason(
                member, cluster, problem_kind::replay_lag,
                "receives WAL, but does not replay it. A query there may block the replay");
        }
    }
}

void add_exhausted_connections(ClusterStatus& cluster) {
    add_problem(cluster, problem_kind::connections_used_up,
                "has no free connection, so new clients are refused. Close connections of "
                "applications to it");
}

}  // namespace

Target target_of(const MemberHealth& primary, const ClusterStatus& cluster) {
    Target target{.member = primary.name,
                  .system_identifier = cluster.system_identifier.value_or("")};
    const auto& api = primary.discovered.api;
    if (!primary.postgres || (api && is_local_to_other_host(*primary.postgres, *api))) {
        return target;
    }
    target.address = primary.postgres;
    if (const std::string& ip = primary.postgres->ip_or_host(); !address_bytes(ip).empty()) {
        target.ips = {ip};
    }
    for (const MemberHealth& member : cluster.members) {
        target.standbys.push_back(
            {observe::name_in_patroni(member), cluster_settings::may_be_delayed(member.tags)});
    }
    return target;
}

void add_evidence(const Evidence& evidence, ClusterStatus& cluster) {
    if (evidence.member != cluster.primary) {
        return;
    }
    if (evidence.login == LoginResult::unknown || evidence.login == LoginResult::server_down) {
        if (evidence.is_read_only == true) {  // An earlier login has shown that.
            add_read_only(evidence, cluster);
        }
        return add_problem(cluster, problem_kind::sql_unread,
                           "was not checked with SQL: " + evidence.error);
    }
    cluster.write_evidence = WriteEvidence::login;
    if (evidence.login == LoginResult::not_ready) {
        return add_problem(cluster, problem_kind::lock_without_primary,
                           "refuses new connections, because PostgreSQL is shutting down or "
                           "starting. If that lasts, read its log");
    }
    if (evidence.login == LoginResult::no_free_connection) {
        return add_exhausted_connections(cluster);
    }
    const Statistics& statistics = evidence.statistics;
    cluster.unchecked = statistics.unchecked;
    add_read_only(evidence, cluster);
    add_commits(evidence, cluster);
    if (statistics.connections.is_exhausted()) {
        add_exhausted_connections(cluster);
    }
    add_kept_wal(statistics, cluster);
    add_stalls(statistics.stalls, cluster);
    if (evidence.test == TestResult::unknown && !evidence.error.empty()) {
        add_problem(cluster, problem_kind::sql_unread,
                    "has no result for the test write: " + evidence.error);
    } else if (!statistics.gaps.empty()) {
        const Gap& gap = statistics.gaps.front();
        add_problem(cluster, problem_kind::sql_unread,
                    "was only partly checked with SQL: " + gap.reason);
    }
}

}  // namespace patroni::sql_check
