#pragma once

#include "base/proxy.hpp"
#include "dcs/kubernetes/pod_requests.hpp"

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

namespace patroni::dcs::kubernetes {

/// What the requests to all pods of one Kubernetes cluster have found out.
class PodRoutes {
public:
    enum class Reach { unknown, direct, detour };

    PodRoutes(std::shared_ptr<const ApiServer> api_server, Seeds source)
        : server(std::move(api_server)), seeds(std::move(source)) {}

    const std::shared_ptr<const ApiServer> server;
    const Seeds seeds;
    /// `direct` is final: if pods fail later, the API server must not get their requests.
    std::atomic<Reach> reach = Reach::unknown;
    /// Also final. A client can reach PostgreSQL although the REST API needs the detour.
    std::atomic<bool> has_reached_postgres = false;
    std::atomic<int> running_programs = 0;

    /// Permissions belong to a namespace. They are remembered for a minute.
    std::optional<bool> is_permitted(const std::string& permission);
    void set_permitted(const std::string& permission, bool is_granted);

private:
    std::mutex mutex_;
    std::map<std::string, std::pair<bool, transport::SteadyTime>> permissions_;
};

/// The way to the REST API in a pod. It is the first of these that works:
///
/// 1. A direct connection.
/// 2. `pods/proxy`, if there is no connection after a moment.
/// 3. `kubectl exec`, only for reads and with `uses_kubectl`.
///
/// A request is sent on only one of them. If none is permitted, its Error `is_out_of_reach`.
std::shared_ptr<const Proxy> make_pod_route(std::shared_ptr<PodRoutes> routes, PodName pod);

}  // namespace patroni::dcs::kubernetes
