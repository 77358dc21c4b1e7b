#pragma once

#include "roster/roster.hpp"

#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

namespace patroni::change_steps {

/// What a Maintenance remembers about the members. Thread-safe.
///
/// Its own memory lasts from one WaitFor to the next, as that of a Client does for its status. A
/// Monitor's memory replaces it, and applies to all tasks. They add nothing to that one, so that a
/// running task cannot bring back a cluster that the Monitor has just forgotten.
class WaitMemory {
public:
    /// `monitor` can be nullptr, and need not outlive this object.
    WaitMemory(Seeds::Kind source, const std::shared_ptr<Monitor::Impl>& monitor);

    /// Returns the options for a change. With registrator, they are those of a wait: without a
    /// memory, each change would query all containers.
    MaintenanceOptions for_change(MaintenanceOptions options, const std::string& cluster);
    /// Returns the options for a wait. They must not outlive this object. A program with
    /// `load_known` has its own memory, so its options stay as they are.
    MaintenanceOptions attach(MaintenanceOptions options, const std::string& cluster);
    /// See `Maintenance::forget_member`.
    bool forget_member(const Seeds& seeds, MaintenanceOptions options, std::string_view member);
    /// See `Maintenance::forget_cluster`.
    void forget_cluster(Seeds seeds, const MaintenanceOptions& options, const std::string& cluster);
    /// See `Monitor::Impl::report_change`.
    void on_change(const ChangeReport& change) const;

private:
    MaintenanceOptions with_monitor(MaintenanceOptions options, const std::string& cluster) const;
    /// Only a DCS is read by scope. For any other source, it is empty.
    std::string scope_to_read(const std::string& cluster) const;
    void remember(const std::string& scope, RosterState found);

    Seeds::Kind source_;
    std::weak_ptr<Monitor::Impl> monitor_;
    std::shared_ptr<roster::Roster> of_monitor_;
    std::mutex mutex_;
    std::map<std::string, RosterState> by_scope_;  ///< By `scope_to_read`.
};

}  // namespace patroni::change_steps
