#include "console/fleet/advice.hpp"

#include "advice/cluster_state.hpp"
#include "advice/recovery.hpp"
#include "advice/state_text.hpp"
#include "advice/survivors.hpp"
#include "advice/words.hpp"
#include "base/text.hpp"
#include "console/text/words.hpp"
#include "console/watch/write_outage.hpp"
#include "observe/member_health.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/next_steps.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"
#include "report/analysis/failover_candidates.hpp"
#include "report/commit_path.hpp"

#include <algorithm>

namespace console {

namespace problem_kind = patroni::problem_kind;

namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;

bool has_lost_store(const Row& row) {
    return std::ranges::any_of(row.cluster->problems(), &patroni::advice::is_dcs_loss,
                               &TimedProblem::what);
}

/// False if no primary is known to hold the leader lock. Then the user must choose one.
bool has_rightful_primary(const ClusterStatus& status) {
    return status.primary || std::ranges::count(status.primaries_seen, status.lock_holder) > 0;
}

std::string names_of(const std::vector<const MemberHealth*>& members) {
    return patroni::joined(members, " and ", &MemberHealth::name);
}

std::string split_brain_text(const ClusterStatus& status) {
    const auto others = other_primaries(status);
    if (!has_rightful_primary(status)) {
        return "Split brain: " + names_of(others) + " are running as primary.";
    }
    if (status.primary) {
        return "Split brain is possible: " + *status.primary +
               " is the new primary, but PostgreSQL on " + names_of(others) +
               " still accepts connections.";
    }
    return "Split brain: " + *status.lock_holder + " holds the leader lock, but " +
           names_of(others) + (others.size() == 1 ? " is" : " are") + " also running as primary.";
}

std::string split_brain_advice(const ClusterStatus& status) {
    const auto others = other_primaries(status);
    if (!has_rightful_primary(status)) {
        const auto with_timeline = [](const MemberHealth* one) {
            return one->name +
                   (one->timeline ? " (timeline " + std::to_string(*one->timeline) + ")" : "");
        };
        return "No primary is known to hold the leader lock. Compare the data on " +
               patroni::joined(others, " and ", with_timeline) +
               ", then stop PostgreSQL on all but one of them. Writes on the others will be lost.";
    }
    const auto with_address = [](const MemberHealth* one) {
        return one->name + (one->postgres ? " at " + one->postgres->text() : "");
    };
    return "Stop PostgreSQL on " + patroni::joined(others, " and ", with_address) +
           ": it does not have the leader lock, and writes there will be lost." +
           (status.paused == true ? " Patroni does not do this while the cluster is paused." : "");
}

void add_stop_steps(std::vector<Step>& steps, const MemberHealth& member, const Row& row) {
    using patroni::shell_word;
    if (member.pod) {
        // Another context can have a pod of the same name, so the user must name the right one.
        steps.push_back({"Stop the pod of " + member.name +
                             ". Insert the context and the namespace of this cluster",
                         "kubectl delete pod " + shell_word(member.name) +
                             " --now --context CONTEXT -n NAMESPACE"});
        return;
    }
    // The unit of Patroni, the path of pg_ctl and its user differ between hosts.
    steps.push_back({"Log in to the host of " + member.name,
                     member.postgres ? "ssh " + shell_word(member.postgres->host) : ""});
    steps.push_back({"Stop the service of Patroni there, without waiting for it", ""});
    steps.push_back(
        {"Stop PostgreSQL there in immediate mode. Use pg_ctl, as the owner of the data directory. "
         "On your own host, this can print the exact command",
         patroni::advice::command_text("doctor", row.store->options, row.cluster->status().scope) +
             " --ssh --sudo"});
    steps.push_back(
        {"Copy its data directory if you need its last writes. Then start Patroni, which discards "
         "them",
         ""});
}

std::string state_of_primary(const WatchedCluster& cluster) {
    const ClusterStatus& status = cluster.status();
    if (patroni::report::commit_path(status).is_blocked()) {
        return " is running, but commits are blocked.";
    }
    if (patroni::advice::fails_writers(status)) {
        return " is running, but new clients cannot write.";
    }
    if (patroni::advice::is_primary_unresponsive(status)) {
        return " is running, but Patroni cannot query it.";
    }
    if (status.has_problem(problem_kind::without_lock)) {
        return " is running without the leader lock.";
    }
    if (cluster.leadership().no_commit_since()) {
        const MemberHealth* primary = status.leader();
        return primary != nullptr && primary->observed_at ? " is running, according to Patroni."
                                                          : " is not responding.";
    }
    const std::string seen = " " + patroni::advice::evidence_text(status.write_evidence) + ".";
    return status.unchecked.empty() ? seen
                                    : seen + " " + patroni::advice::unchecked_text(status) + ".";
}

/// A sentence with a space after it, or an empty text.
std::string writes_text(const WatchedCluster& cluster) {
    if (const auto since = cluster.leadership().no_commit_since()) {
        return "No test write has committed since " + time_text(*since) + " UTC. ";
    }
    const auto outage = write_outage(cluster);
    return outage ? since_text(*outage) + " " : "";
}

std::string leader_text(const WatchedCluster& cluster) {
    const ClusterStatus& status = cluster.status();
    const std::string down = writes_text(cluster);
    if (status.primary) {
        return down + "Primary " + *status.primary + state_of_primary(cluster);
    }
    if (status.standby_leader) {
        return "Standby leader " + *status.standby_leader + " replicates from another cluster.";
    }
    if (status.verdict == patroni::Verdict::unknown && !cluster.writes_down_since() &&
        status.lock_holder) {
        return down + *status.lock_holder + " holds the leader lock, but its state is unknown.";
    }
    return down + "No running primary was found.";
}

std::string candidate_text(const WatchedCluster& cluster) {
    const ClusterStatus& status = cluster.status();
    const MemberHealth* candidate = status.heir();
    if (const auto outage = write_outage(cluster); outage && outage->failover_by) {
        return " Patroni should promote " + patroni::report::next_leader_names(status) + " by " +
               time_text(*outage->failover_by) + " UTC.";
    }
    if (candidate != nullptr) {
        return " " + candidate->name + " can take over" +
               (candidate->takes_over_without_loss && !candidate->replays_late()
                    ? " with no data loss."
                    : "; it " + patroni::advice::missing_wal_text(*candidate) + ".");
    }
    const bool is_unknown = std::ranges::all_of(status.members, [](const MemberHealth& member) {
        return !member.can_take_over.has_value() || patroni::observe::has_tls_error(member);
    });
    return status.members.size() <= 1 ? ""
           : is_unknown               ? " The failover candidates are unknown."
                                      : " There is no failover candidate.";
}

std::string manual_failover_advice(const ClusterStatus& status, const MemberHealth& next) {
    if (const MemberHealth* survivor = patroni::advice::survivor_ahead_of(status, next)) {
        return "Take care: " + patroni::advice::avoidable_loss_text(next, *survivor) + ".";
    }
    return (status.paused == true ? "End the pause, or fail over to " : "You can fail over to ") +
           next.name + " manually. It " + patroni::advice::missing_wal_text(next) + ".";
}

std::string critical_advice(const Row& row, const TimedProblem& problem) {
    const ClusterStatus& status = row.cluster->status();
    if (problem.what.kind == problem_kind::writable_partner) {
        return "Keep the clients away from one of the two sites, and demote it. Its commits since "
               "the promotion will be lost.";
    }
    if (problem.what.kind == problem_kind::no_writable_site) {
        return "Promote one of the two sites.";
    }
    if (const MemberHealth* stopped = patroni::advice::stopped_leader(status)) {
        return "Start PostgreSQL on " + stopped->name +
               ": it has all WAL, and Patroni does not start it while the cluster is paused.";
    }
    if (status.leader() == nullptr && patroni::advice::find_dcs_alarm(status) != nullptr) {
        return "Repair the DCS first: until it accepts writes, no member can be leader.";
    }
    if (has_lost_store(row) || row.store->is_down()) {
        return "Repair the DCS first: until Patroni reaches it, no member can be leader.";
    }
    if (const MemberHealth* next = patroni::advice::manual_successor(status)) {
        return manual_failover_advice(status, *next);
    }
    if (const MemberHealth* next = patroni::advice::withheld_by_tag(status)) {
        return next->name + " " + next->obstacle +
               ": Patroni promotes it only without that tag. It " +
               patroni::advice::missing_wal_text(*next) + ".";
    }
    if (problem.what.kind == problem_kind::writes_wait &&
        patroni::report::commit_path(status).is_blocked_by_strict_mode()) {
        return "Turning off synchronous_mode_strict lets writes continue, but a failover can then "
               "lose them.";
    }
    if (problem.what.kind == problem_kind::without_lock) {
        return "Check " + problem.what.member +
               " first: it does not have the leader lock, so Patroni can promote another member.";
    }
    if (problem.what.kind == problem_kind::unfenced_leader) {
        return "Check " + problem.what.member +
               " first: Patroni there may be hung while PostgreSQL accepts writes.";
    }
    if (problem.what.kind == k_keys_lost) {
        return "Check which DCS its members are configured with. If it is this one, there is no "
               "automatic failover.";
    }
    if (status.paused == true && status.leader() == nullptr && status.heir() != nullptr) {
        return "Check the last leader. If it is down, end the pause: until then, Patroni promotes "
               "no member.";
    }
    return "Check the state and the logs of its members.";
}

}  // namespace

std::string state_text(const WatchedCluster& cluster) {
    const ClusterStatus& status = cluster.status();
    if (!other_primaries(status).empty()) {
        return split_brain_text(status);
    }
    std::string text = leader_text(cluster) + candidate_text(cluster);
    for (const patroni::PartnerStatus& partner : status.partners) {
        text += " " + capitalized(patroni::advice::partner_text(partner)) + ".";
    }
    if (const auto& planned = status.scheduled_switchover) {
        text += " A switchover" + (planned->to ? " to " + *planned->to : std::string()) +
                " is scheduled for " + planned->at + ".";
    }
    return text + (status.paused == true
                       ? " The cluster is paused: Patroni takes no action on its own."
                       : "");
}

const TimedProblem* current_problem(const Row& row) {
    const auto& problems = row.cluster->problems();
    const auto found = std::ranges::find_if(
        problems, [&](const TimedProblem& one) { return !row.cluster->is_resolved(one); });
    return found == problems.end() ? nullptr : &*found;
}

bool may_recover(const Row& row, const TimedProblem& problem) {
    return !problem.is_open() && !row.store->is_down() &&
           patroni::advice::recovers_on_its_own(row.cluster->status(), problem.what);
}

std::string advice(const Row& row) {
    const ClusterStatus& status = row.cluster->status();
    if (!other_primaries(status).empty()) {
        return split_brain_advice(status);
    }
    const TimedProblem* problem = current_problem(row);
    if (problem == nullptr && row.problem() != nullptr) {
        return "The problem seems to be over.";
    }
    if (problem != nullptr && problem->what.severity == patroni::Severity::critical) {
        if (!may_recover(row, *problem)) {
            return critical_advice(row, *problem);
        }
        const auto left = problem->what.hold - (problem->seen - problem->since);
        return "Patroni usually recovers from this on its own. If not, it needs attention in " +
               patroni::duration_text(left) + ".";
    }
    if (row.cluster->leadership().no_commit_since()) {
        return "Check whether applications can write. If they can, check the connection from this "
               "console to the primary.";
    }
    if (status.paused == true) {
        return "The cluster is paused: there is no automatic failover.";
    }
    if (std::ranges::any_of(status.members, patroni::observe::has_tls_error)) {
        return "Renew the certificate of the REST API, or start patctl serve with its CA.";
    }
    if (status.heir() != nullptr) {
        return "Nothing urgent: a failover candidate is available.";
    }
    if (status.leader() == nullptr || status.members.size() == 1) {
        return "Nothing urgent now.";
    }
    return status.standby_leader ? "The standby leader is running, but a failover is impossible."
                                 : "Writes work, but a failover is impossible.";
}

std::vector<Step> next_steps(const Row& row) {
    using namespace patctl::render;
    const ClusterStatus& status = row.cluster->status();
    std::vector<Step> steps;
    if (const auto others = other_primaries(status);
        !others.empty() && has_rightful_primary(status)) {
        std::ranges::for_each(others,
                              [&](const auto* member) { add_stop_steps(steps, *member, row); });
        return steps;
    }
    const StatusStyle style{
        .format = patctl::Format::pretty, .source = row.store->options, .scope = status.scope};
    for (const auto& command : next_commands(status, true, style)) {
        steps.push_back({command.purpose, command.text(row.store->login_options)});
    }
    return steps;
}

}  // namespace console
