// Members whose source has other names than Patroni.
#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/plan_parts.hpp"
#include "codec/member_names.hpp"

#include <patroni/types/problem_kind.hpp>

#include <algorithm>

namespace patroni::change_rules {
namespace {

template <class Function>
void if_named(std::string& name, Function function) {
    function(name);
}

template <class Function>
void if_named(std::optional<std::string>& name, Function function) {
    if (name) {
        function(*name);
    }
}

template <class Function>
void for_each_name(Action& any, Function function) {
    std::visit(
        [&](auto& action) {
            if constexpr (requires { action.leader; }) {
                if_named(action.leader, function);
            }
            if constexpr (requires { action.candidate; }) {
                if_named(action.candidate, function);
            }
            if constexpr (requires { action.which; }) {
                std::ranges::for_each(action.which.names, function);
            }
        },
        any);
}

void withdraw(OperationPlan& plan, std::string message) {
    refuse(plan, Reason::bad_request, std::move(message));
    plan.summary.clear();
    plan.warnings.clear();
}

}  // namespace

void resolve_aliases(OperationPlan& plan) {
    for_each_name(plan.action, [&](std::string& name) {
        const PublishedMember* member = plan.seen.find(name);
        if (member == nullptr) {
            member = codec::find_by_any_name(plan.seen.members, name);
        }
        if (member != nullptr) {
            name = member->name;
        }
    });
}

void refuse_ambiguous_names(OperationPlan& plan, Action requested) {
    std::vector<codec::MemberNames> members;
    members.reserve(plan.seen.members.size());
    for (const PublishedMember& member : plan.seen.members) {
        members.push_back(codec::all_names(member));
    }
    for (const GoneMember& gone : plan.seen.gone) {
        if (gone.named_in == NamedIn::memory) {
            members.push_back({.shown = gone.name, .container = gone.name});
        }
    }
    for_each_name(requested, [&](const std::string& name) {
        if (auto checked = codec::check_unambiguous(members, name); !checked) {
            withdraw(plan, std::move(checked).error().message);
        }
    });
}

const Problem* find_namesake(const Cluster& seen) {
    const auto found =
        std::ranges::find(seen.problems, problem_kind::two_system_identifiers, &Problem::kind);
    return found != seen.problems.end() ? &*found : nullptr;
}

void check_silent_namesake(OperationPlan& plan) {
    const Problem* namesake = find_namesake(plan.seen);
    if (namesake == nullptr || plan.refusal) {
        return;
    }
    const Action& action = plan.action;
    const bool is_mild = std::holds_alternative<SetPause>(action) ||
                         std::holds_alternative<ReloadMembers>(action) ||
                         std::holds_alternative<CancelRestarts>(action) ||
                         std::holds_alternative<CancelScheduledSwitchover>(action);
    if (plan.accept.failed_checks || is_mild) {
        return plan.warnings.push_back(namesake->message);
    }
    withdraw(plan, namesake->message + ". To change this cluster, use --anyway");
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

}  // namespace patroni::change_rules
