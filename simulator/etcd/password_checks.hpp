#pragma once

#include "simulator/clock.hpp"

#include <functional>
#include <map>
#include <optional>

namespace patroni::simulation {

/// The time that an etcd with one CPU spends in bcrypt.
class PasswordChecks {
public:
    explicit PasswordChecks(Clock& clock) : clock_(clock) {}

    void set_duration(SimulatedMoment duration) { duration_ = duration; }
    /// Calls the function after this check and all earlier ones.
    void add(std::function<void()> then);
    /// Call it when the clock has changed to manual time. Unless the test has set a duration, it
    /// does not expect that a login needs `advance`.
    void time_stopped();

private:
    void finish_until(SimulatedMoment moment);

    Clock& clock_;
    std::optional<SimulatedMoment> duration_;
    std::multimap<SimulatedMoment, std::function<void()>> waiting_;  ///< By the end of the check.
};

}  // namespace patroni::simulation
