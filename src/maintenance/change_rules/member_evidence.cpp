#include "change_rules/member_evidence.hpp"

#include "change_rules/plan_parts.hpp"
#include "cluster_settings/member_tags.hpp"
#include "observe/member_kind.hpp"

#include <algorithm>

namespace patroni::change_rules {
namespace {

/// PostgreSQL shortens longer application names, and replaces characters that are not ASCII.
bool is_valid_application_name(const std::string& name) {
    return name.size() < 64 &&
           std::ranges::all_of(name, [](char c) { return c >= ' ' && c <= '~'; });
}

}  // namespace

/// The change can be over before the first poll, so the status before its request is needed. If
/// PostgreSQL was down then, a start proves a reinitialization only if Patroni accepted it.
MemberEvidence::MemberEvidence(const OperationPlan& plan, const OperationResult& result)
    : plan_(plan) {
    const bool is_start_a_proof = result.outcome.kind == OutcomeKind::done ||
                                  std::holds_alternative<RestartMembers>(plan.action);
    for (const RequestResult& step : result.steps) {
        if (!step.status_before) {
            continue;
        }
        if (const auto& started = step.status_before->postmaster_start_time) {
            started_[step.member] = started->text;
        } else if (is_start_a_proof) {
            record_start(step.member, *step.status_before);
        }
    }
}

void MemberEvidence::on_statuses(const Statuses& statuses) {
    for (const PlannedRequest& request : plan_.requests) {
        const auto status = statuses.find(request.member);
        if (status == statuses.end()) {
            continue;
        }
        if (!cancels_restarts()) {
            record_start(request.member, status->second);
        } else if (status->second.scheduled_restart.is_null()) {
            affected_.insert(request.member);
        }
    }
}

void MemberEvidence::on_cluster(const Cluster& now) {
    if (cancels_restarts()) {
        return;
    }
    for (const PlannedRequest& request : plan_.requests) {
        const PublishedMember* member = now.find(request.member);
        if (member != nullptr && !member->state_reported.empty() &&
            member->state_reported != "running") {
            affected_.insert(request.member);
        }
    }
}

/// An interruption is recorded only when PostgreSQL is running again, because the member key
/// can still be the one from before. The state "unknown" means only that a query has failed.
void MemberEvidence::record_start(const std::string& member, const MemberStatus& status) {
    if (status.state == "unknown") {
        return;
    }
    const bool is_running = status.state == "running";
    const std::string started = is_running && status.postmaster_start_time
                                    ? status.postmaster_start_time->text
                                    : std::string();
    if (started_.try_emplace(member, started).first->second != started && is_running) {
        affected_.insert(member);
    }
}

std::set<std::string> awaited_standbys(const OperationPlan& plan) {
    const auto* restart = std::get_if<RestartMembers>(&plan.action);
    const PublishedMember* leader = find_leader(plan.seen);
    if (restart == nullptr || restart->how.schedule || leader == nullptr) {
        return {};
    }
    std::set<std::string> names;
    for (const PublishedMember& member : plan.seen.members) {
        const bool streams_from_leader =
            observe::kind_of(member, plan.seen).wal_source == observe::WalSource::leader &&
            cluster_settings::replicates_from(member.tags).empty();
        // A delayed replica connects again only after its delay.
        const bool reconnects =
            (has_request(plan, leader->name) || has_request(plan, member.name)) &&
            !cluster_settings::may_be_delayed(member.tags);
        if (streams_from_leader && reconnects && is_valid_application_name(member.name)) {
            names.insert(member.name);
        }
    }
    return names;
}

}  // namespace patroni::change_rules
