#pragma once

#include <patroni/client.hpp>

#include <chrono>

namespace patctl {

/// True if no member has responded.
bool has_no_response(const patroni::StatusReport& report);
/// Addresses of pods are usually unreachable from outside Kubernetes.
bool are_pods_unreachable(const patroni::Seeds& seeds, const patroni::StatusReport& report);

/// Uses the API server of Kubernetes if no pod can be reached.
class StatusClient {
public:
    /// Throws Failure, like `status`.
    StatusClient(const patroni::Seeds& seeds, const patroni::ClientOptions& how)
        : seeds_(seeds), how_(how), client_(seeds, how) {}

    patroni::StatusReport status(std::chrono::milliseconds timeout);
    std::chrono::milliseconds status_delay() const { return client_.status_delay(); }

private:
    patroni::Seeds seeds_;
    patroni::ClientOptions how_;
    patroni::Client client_;
    bool has_tried_ = false;
};

}  // namespace patctl
