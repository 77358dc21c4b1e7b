#include "console/watch/alarm_watch.hpp"

#include "report/analysis/cluster_problems.hpp"

#include <utility>

namespace console {
namespace {

constexpr std::chrono::seconds k_alarm_interval{10};
/// A probe of the watch waits for this request.
constexpr std::chrono::seconds k_alarm_timeout{1};

}  // namespace

void AlarmWatch::start() {
    timer_.start(k_alarm_interval, [this] { start(); });
    if (!store_.clusters.is_current() || store_.outage.has_error()) {
        return;
    }
    backend_.start_read_alarm(
        std::chrono::steady_clock::now() + k_alarm_timeout,
        [this, alive = std::weak_ptr(alive_)](const patroni::Result<patroni::StoreAlarm>& alarm) {
            if (!alive.expired() && alarm) {
                set_alarm(*alarm);
            }
        });
}

std::optional<patroni::ClusterProblem> AlarmWatch::warning() const {
    if (alarm_ == patroni::StoreAlarm::none) {
        return std::nullopt;
    }
    patroni::ClusterProblem problem = patroni::report::alarm_problem(alarm_);
    problem.message.insert(0, store_.name + ": ");
    return problem;
}

void AlarmWatch::set_alarm(patroni::StoreAlarm alarm) {
    if (std::exchange(alarm_, alarm) != alarm) {
        polls_.set_alarm(alarm);
        store_.schedule.advance_all();
        store_.clusters.report_change(nullptr);
    }
}

}  // namespace console
