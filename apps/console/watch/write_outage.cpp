#include "console/watch/write_outage.hpp"

#include "advice/cluster_state.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "console/text/words.hpp"
#include "patctl/render/next_steps.hpp"

#include <algorithm>

namespace console {

std::optional<WriteOutage> write_outage(const WatchedCluster& cluster) {
    if (!cluster.writes_down_since()) {
        return std::nullopt;
    }
    const patroni::ClusterStatus& status = cluster.status();
    WriteOutage outage{*cluster.writes_down_since()};
    if (status.starting_leader() != nullptr && !status.promotion_within) {
        return outage;
    }
    const std::chrono::seconds loop_wait(
        patroni::cluster_settings::number_in_effect(cluster.published().config, "loop_wait"));
    const patroni::WallTime latest =
        outage.since + loop_wait +
        (status.starting_leader() != nullptr ? status.primary_start_timeout : status.ttl);
    if (patroni::advice::awaits_failover(status) && latest > cluster.checked_at() &&
        std::ranges::count(status.problems, patroni::problem_kind::store_unseen,
                           &patroni::ClusterProblem::kind) == 0) {
        outage.failover_by = latest;
    }
    return outage;
}

std::string since_text(const WriteOutage& outage) {
    return "Writes have been down since " + time_text(outage.since) + " UTC.";
}

}  // namespace console
