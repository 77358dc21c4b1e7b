#include "change_steps/plan_watch.hpp"

#include <utility>

namespace patroni::change_steps {

PlanWatch::PlanWatch(Requests& requests, const OperationPlan& plan, OnChange on_change)
    : state_(std::make_shared<State>(State{std::move(on_change)})) {
    operation_ = requests.start_watch(plan, [&loop = requests.loop(), weak = std::weak_ptr(state_)](
                                                const std::shared_ptr<const Cluster>& now) {
        const auto state = weak.lock();
        if (!state) {
            return;
        }
        const auto before = std::exchange(state->now, now);
        ++state->events;
        loop.wake();
        if (now && state->on_change) {
            state->on_change(before.get(), *now);
        }
    });
}

}  // namespace patroni::change_steps
