#pragma once

#include "change_steps/requests.hpp"

#include <chrono>
#include <functional>
#include <memory>

namespace patroni::change_steps {

/// Watches the cluster of a plan in the DCS, while other steps run the loop.
class PlanWatch {
public:
    /// `before` is nullptr for the first state.
    using OnChange = std::function<void(const Cluster* before, const Cluster& now)>;

    /// The source must be a DCS.
    PlanWatch(Requests& requests, const OperationPlan& plan, OnChange on_change = nullptr);
    ~PlanWatch() { operation_.cancel(); }
    PlanWatch(const PlanWatch&) = delete;
    PlanWatch& operator=(const PlanWatch&) = delete;

    /// nullptr before the first state, and after the watch has failed for good.
    std::shared_ptr<const Cluster> now() const { return state_->now; }
    /// Changes with each event.
    int events() const { return state_->events; }
    bool has_failed() const { return state_->events > 0 && state_->now == nullptr; }

private:
    struct State {
        OnChange on_change;
        std::shared_ptr<const Cluster> now = nullptr;
        int events = 0;
    };

    std::shared_ptr<State> state_;  ///< The last event of a cancelled watch comes later.
    Operation operation_;
};

}  // namespace patroni::change_steps
