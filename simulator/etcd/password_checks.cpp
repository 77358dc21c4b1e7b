#include "simulator/etcd/password_checks.hpp"

#include <chrono>
#include <utility>

namespace patroni::simulation {
namespace {

/// Measured with etcd 3.4 and its default `--bcrypt-cost`.
constexpr std::chrono::milliseconds k_bcrypt_time{90};

}  // namespace

void PasswordChecks::add(std::function<void()> then) {
    const SimulatedMoment duration =
        duration_.value_or(clock_.is_manual() ? SimulatedMoment{0} : k_bcrypt_time);
    if (duration <= SimulatedMoment{0}) {
        then();
        return;
    }
    const SimulatedMoment start = waiting_.empty() ? clock_.time() : waiting_.rbegin()->first;
    waiting_.emplace(start + duration, std::move(then));
    clock_.at(start + duration, [this] { finish_until(clock_.time()); });
}

void PasswordChecks::time_stopped() {
    if (!duration_) {
        finish_until(SimulatedMoment::max());
    }
}

void PasswordChecks::finish_until(SimulatedMoment moment) {
    while (!waiting_.empty() && waiting_.begin()->first <= moment) {
        waiting_.extract(waiting_.begin()).mapped()();
    }
}

}  // namespace patroni::simulation
