#include "change_rules/member_view.hpp"

#include "advice/reported_cluster.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/dcs_values.hpp"
#include "observe/cluster_choice.hpp"

namespace patroni::change_rules {
Result<std::vector<Cluster>> clusters_of_members(const StatusReport& report,
                                                 Result<ClusterStatus> status) {
    if (status) {
        Cluster cluster = advice::cluster_of(*status);
        for (const ClusterStatus& other : report.clusters) {
            if (std::string warning = observe::namesake_warning(*status, other); !warning.empty()) {
                cluster.problems.push_back(
                    {problem_kind::two_system_identifiers, cluster.scope, std::move(warning)});
            }
        }
        return std::vector{std::move(cluster)};
    }
    if (status.error().kind == ErrorKind::not_found) {
        return std::vector<Cluster>();
    }
    return std::move(status).error();
}

void add_config(Cluster& cluster, std::string_view text) {
    auto [config, problem] = codec::read_config(text);
    if (!config.is_null()) {
        cluster.config = std::move(config);
        cluster.paused = cluster_settings::is_truthy(cluster.config.find("pause"));
        cluster.standby_cluster = cluster_settings::is_standby_cluster(cluster.config);
        problem = cluster_settings::ignored_reason(cluster.config);
    }
    if (!problem.empty()) {
        cluster.problems.push_back(
            {problem_kind::bad_value, cluster.path + "config", std::move(problem)});
    }
}

}  // namespace patroni::change_rules
