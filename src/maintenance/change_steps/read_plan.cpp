#include "change_steps/read_plan.hpp"

#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "observe/cluster_choice.hpp"
#include "rest/command_outcome.hpp"

#include <utility>
#include <vector>

namespace patroni::change_steps {
namespace {

std::string groups_of(const std::vector<Cluster>& clusters) {
    std::vector<std::string> groups;
    for (const Cluster& cluster : clusters) {
        if (cluster.group) {
            groups.push_back(std::to_string(*cluster.group));
        }
    }
    return joined(groups);
}

/// True for a change of PostgreSQL parameters. Without a patch, the change is still to be written.
bool needs_versions(const Action& action) {
    const auto* change = std::get_if<ChangeConfig>(&action);
    return change != nullptr && (change->patch.is_null() || !change->parameters.empty() ||
                                 change->patch.find("postgresql") != nullptr);
}

/// The DCS does not have the versions of PostgreSQL.
void add_server_versions(Requests& requests, Cluster& cluster) {
    PolledMembers members{.scope = cluster.scope};
    for (const PublishedMember* member : change_rules::leader_first(cluster)) {
        members.apis.emplace(member->name, *member->api);
    }
    const change_rules::Statuses statuses = requests.poll(members, k_probe_timeout);
    for (PublishedMember& member : cluster.members) {
        if (const auto status = statuses.find(member.name); status != statuses.end()) {
            member.server_version = status->second.server_version;
        }
    }
}

/// A Citus cluster can also have keys of its own beside its groups.
bool needs_group(const OperationPlan& plan) {
    return std::holds_alternative<RemoveCluster>(plan.action) ||
           (plan.refusal && plan.refusal->reason == Reason::no_cluster);
}

}  // namespace

Result<OperationPlan> read_plan(Requests& requests, const std::string& scope,
                                std::optional<int> group, Action action) {
    requests.prepare_for(action);
    auto clusters = requests.read_groups(scope);
    if (!clusters) {
        return std::move(clusters).error();
    }
    const std::string groups = groups_of(*clusters);
    Cluster seen = observe::pick_cluster(*std::move(clusters), scope, group);
    if (requests.has_dcs() && needs_versions(action)) {
        add_server_versions(requests, seen);
    }
    if (requests.loop().is_cancelled()) {
        return requests.loop().interruption();
    }
    OperationPlan plan =
        change_rules::make_plan(seen, std::move(action), requests.loop().options().accept);
    if (!group && !groups.empty() && needs_group(plan)) {
        plan.refusal = rest::rejected_outcome(
            Reason::no_cluster,
            in_quotes(scope) + " is a Citus cluster: choose one of its groups (" + groups + ")");
    }
    if (!scope.empty()) {
        plan.scope = scope;
    }
    return plan;
}

}  // namespace patroni::change_steps
