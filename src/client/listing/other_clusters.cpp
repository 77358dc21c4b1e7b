#include "listing/other_clusters.hpp"

#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "observe/cluster_choice.hpp"
#include "report/container_problems.hpp"

#include <patroni/types/problem_kind.hpp>

#include <algorithm>
#include <set>
#include <utility>

namespace patroni {
namespace {

Error no_such_cluster(const StatusReport& report, const std::string& scope) {
    Error error{.kind = ErrorKind::not_found,
                .message = "the source has no cluster " + in_quotes(scope),
                .delivery = Delivery::answered};
    std::set<std::string> others;
    for (const ClusterStatus& cluster : report.clusters) {
        others.insert(cluster.scope);
    }
    if (!others.empty()) {
        error.message += ", only " + observe::some_scopes({others.begin(), others.end()});
    }
    if (std::ranges::any_of(report.problems, report::hides_container)) {
        error.message += ". Some containers do not respond, and may belong to it";
    }
    error.message += ". To see all clusters, omit the name";
    return error;
}

}  // namespace

roster::Members extract_other_containers(Census& listed, const IsWantedCluster& is_wanted) {
    roster::Members others;
    for (RosterEntry& member : std::exchange(listed.members, {})) {
        (is_in_other_cluster(member, is_wanted) ? others : listed.members)
            .push_back(std::move(member));
    }
    return others;
}

bool may_have_skipped_member(const StatusReport& report, const std::string& scope) {
    return std::ranges::none_of(report.clusters, [&](const ClusterStatus& cluster) {
        return selects_cluster(scope, cluster.scope) && cluster.leader() != nullptr &&
               !cluster.has_problem(problem_kind::unlisted_member);
    });
}

Result<StatusReport> report_of_scope(StatusReport report, const std::string& scope) {
    const auto is_other = [&](const ClusterStatus& cluster) {
        return !selects_cluster(scope, cluster.scope);
    };
    const auto has_name = [](const ClusterStatus& cluster) { return !cluster.scope.empty(); };
    if (!std::ranges::all_of(report.clusters, is_other)) {
        std::erase_if(report.clusters, is_other);
        return report;
    }
    // A source that was not read says nothing about the clusters that it has.
    if (!report.is_remembered && std::ranges::all_of(report.clusters, has_name)) {
        return no_such_cluster(report, scope);
    }
    std::erase_if(report.clusters, has_name);
    return report;
}

}  // namespace patroni
