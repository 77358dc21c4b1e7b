#pragma once

#include "codec/roster_types.hpp"

#include <patroni/maintenance.hpp>

#include <map>
#include <mutex>
#include <string>
#include <string_view>

namespace patroni::maintenance {

/// Keeps the members from one WaitFor to the next, as a Client does for its status. Thread-safe.
class WaitMemory {
public:
    explicit WaitMemory(Seeds::Kind source) : source_(source) {}

    /// Returns options that start with this memory, and add to it. They must not outlive it. A
    /// program with `load_known` has its own memory, so its options stay as they are.
    MaintenanceOptions attach(MaintenanceOptions options, const std::string& cluster);

private:
    void remember(const std::string& scope, RosterState found);

    Seeds::Kind source_;
    std::mutex mutex_;
    /// Only a DCS is read by scope. For any other source, the key is empty.
    std::map<std::string, RosterState> by_scope_;
};

/// See `Maintenance::forget`.
bool forget_member(const Seeds& seeds, const MaintenanceOptions& options, std::string_view member);

}  // namespace patroni::maintenance
