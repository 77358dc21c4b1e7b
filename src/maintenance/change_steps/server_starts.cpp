#include "change_steps/server_starts.hpp"

#include "change_rules/plan.hpp"
#include "codec/leader_change.hpp"

#include <algorithm>
#include <vector>

namespace patroni::change_steps {

using change_rules::OperationResult;

ServerStarts::ServerStarts(const OperationPlan& plan, const OperationResult& sent,
                           const std::optional<Timestamp>& primary_started)
    : plan_(plan) {
    if (codec::changes_leader(plan) && plan.seen.leader) {
        starts_[*plan.seen.leader] = primary_started;
    }
    if (std::holds_alternative<RestartMembers>(plan.action)) {
        for (const RequestResult& step : sent.steps) {
            starts_[step.member] =
                step.status_before ? step.status_before->postmaster_start_time : std::nullopt;
        }
    }
}

bool ServerStarts::are_unchanged(Requests& requests) const {
    std::vector<const PublishedMember*> members;
    for (const auto& [name, started] : starts_) {
        const PublishedMember* member = plan_.seen.find(name);
        if (member == nullptr || !started) {
            return false;
        }
        members.push_back(member);
    }
    if (members.empty()) {
        return false;
    }
    const change_rules::Statuses statuses = requests.poll(plan_, members, k_member_poll_timeout);
    return statuses.size() == members.size() && std::ranges::all_of(statuses, [&](const auto& one) {
               const auto& [name, status] = one;
               return status.state == "running" && status.postmaster_start_time &&
                      status.postmaster_start_time->text == starts_.at(name)->text;
           });
}

}  // namespace patroni::change_steps
