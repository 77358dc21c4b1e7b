#include "patctl/source/status_client.hpp"

#include <algorithm>
#include <utility>

namespace patctl {

using patroni::StatusReport;

bool are_pods_unreachable(const patroni::Seeds& seeds, const StatusReport& report) {
    const auto is_unreachable = [](const auto& member) {
        return member.error && member.error->delivery == patroni::Delivery::not_sent;
    };
    return seeds.kind == patroni::Seeds::Kind::kubernetes && !seeds.kubernetes.through_api_server &&
           !report.clusters.empty() &&
           std::ranges::all_of(report.clusters, [&](const auto& cluster) {
               return std::ranges::all_of(cluster.members, is_unreachable);
           });
}

bool has_no_response(const StatusReport& report) {
    return std::ranges::all_of(report.clusters, [](const auto& cluster) {
        return std::ranges::all_of(cluster.members,
                                   [](const auto& member) { return member.error.has_value(); });
    });
}

StatusReport StatusClient::status(std::chrono::milliseconds timeout) {
    StatusReport report = client_.status(timeout);
    if (!are_pods_unreachable(seeds_, report) || std::exchange(has_tried_, true)) {
        return report;
    }
    patroni::Seeds through = seeds_;
    through.kubernetes.through_api_server = true;
    try {
        patroni::Client other(through, how_);
        StatusReport answer = other.status(timeout);
        // Otherwise the API server does not help, or refuses.
        if (!has_no_response(answer)) {
            client_ = std::move(other);
            return answer;
        }
    } catch (const patroni::Failure&) {
        return report;
    }
    return report;
}

}  // namespace patctl
