#pragma once

#include "patroni-router/port_state.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace patroni::router {

/// Applies the route of a port to HAProxy, PgBouncer or a program of the user. It has its own
/// thread, because these can hang. Only the newest state is used.
class Driver {
public:
    /// `log` may be called from any thread.
    Driver(DriverSettings settings, std::function<void(const std::string&)> log);
    ~Driver();  ///< Does not wait for a running update.
    Driver(const Driver&) = delete;
    Driver& operator=(const Driver&) = delete;

    const DriverSettings& settings() const noexcept { return settings_; }
    void apply(const PortState& state);
    /// Ends the other program's sessions on a member.
    void cut(const std::string& member);
    /// Ends the driver of a PgBouncer with a pause, which the next start of the router resumes.
    void pause_for_restart();
    /// True until that pause is in effect or has failed.
    bool is_pausing() const;
    /// Waits some seconds until PgBouncer is resumed, unless it was paused for a restart.
    void end() const;
    std::uint64_t failures() const noexcept;
    /// Empty if the last update succeeded.
    std::string problem() const;

private:
    class Worker;
    DriverSettings settings_;
    std::shared_ptr<Worker> worker_;
};

}  // namespace patroni::router
