// Members whose source has other names than Patroni.
#include "base/text.hpp"
#include "change/plan.hpp"
#include "change/plan_parts.hpp"

#include <algorithm>

namespace patroni::change {
namespace {

void resolve_alias(std::string& name, const Cluster& seen) {
    const auto member = std::ranges::find(seen.members, name, &PublishedMember::alias);
    if (!name.empty() && member != seen.members.end() && seen.find(name) == nullptr) {
        name = member->name;
    }
}

void resolve_alias(std::optional<std::string>& name, const Cluster& seen) {
    if (name) {
        resolve_alias(*name, seen);
    }
}

}  // namespace

void resolve_aliases(OperationPlan& plan) {
    std::visit(
        [&plan](auto& action) {
            if constexpr (requires { action.leader; }) {
                resolve_alias(action.leader, plan.seen);
            }
            if constexpr (requires { action.candidate; }) {
                resolve_alias(action.candidate, plan.seen);
            }
            if constexpr (requires { action.which; }) {
                for (std::string& name : action.which.names) {
                    resolve_alias(name, plan.seen);
                }
            }
        },
        plan.action);
}

void set_new_leader_alias(Outcome& outcome, const Cluster& seen) {
    const PublishedMember* leader = outcome.new_leader ? seen.find(*outcome.new_leader) : nullptr;
    outcome.new_leader_alias.reset();
    if (leader != nullptr && !leader->alias.empty()) {
        outcome.new_leader_alias = leader->alias;
    }
}

bool refuse_unknown_name(OperationPlan& plan, const std::optional<std::string>& member) {
    const PublishedMember* found = member ? plan.seen.find(*member) : nullptr;
    if (found == nullptr || found->alias != found->name) {
        return false;
    }
    refuse(plan, Reason::bad_request,
           "Patroni needs the member name of " + in_quotes(*member) +
               ", which this source does not have. Use Patroni's DCS as the source, such as "
               "etcd://HOST:2379 with the cluster name " +
               in_quotes(plan.scope));
    return true;
}

}  // namespace patroni::change
