#pragma once

#include "patroni-router/port_state.hpp"
#include "patroni-router/router_settings.hpp"

#include <patroni/monitor.hpp>
#include <patroni/types/topology.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::router {

/// Can change while the port has sessions.
struct PortSetup {
    std::shared_ptr<Monitor> monitor;
    PortSettings settings;
    Limits limits;
    TcpSettings tcp;
    /// Called for each connection to a server, unless `PortRoute::source_problem` has one.
    std::function<void()> on_server_reached;
};

/// Decides where a port routes: to the members that the monitor reports, unless the port is held.
class PortRoute {
public:
    explicit PortRoute(const PortSetup& setup) : setup_(setup) {}

    /// Determines the current state, and returns the previous one.
    PortState update();
    /// A second call with false also ends a hold for an announced change.
    void hold(bool on);
    /// The monitor knows nothing of poolers. An empty `error`: it accepts connections. Returns true
    /// if the state must be updated.
    bool set_pooler_error(const HostPort& pooler, const std::string& error);

    const PortState& state() const noexcept { return state_; }
    /// The servers that the state lacks only because of their poolers.
    const std::vector<Server>& failed_poolers() const noexcept { return failed_poolers_; }
    /// The servers of all members, including those that the port does not route to.
    std::vector<Server> all_servers() const;
    /// Why the source does not provide the state of the cluster. Empty if there is no such problem.
    std::string source_problem() const;
    bool is_held() const noexcept { return is_held_; }
    /// Returns nullptr if nothing is known yet.
    std::shared_ptr<const Topology> topology() const;
    /// Why the port does not route to this member of `topology()`. Empty: it matches.
    std::string mismatch_reason(const Topology& cluster, const TopologyMember& member) const;
    /// Returns a member if a hold for an announced change was ended by hand. Otherwise the monitor
    /// selects one.
    std::optional<Selection> released_selection();

private:
    std::shared_ptr<const Topology> released_topology();
    bool is_other_cluster(const Topology& cluster) const;
    PortState without_failed_poolers(PortState state);
    bool waits_for_announced_change(const Topology& cluster) const;

    const PortSetup& setup_;
    PortState state_;
    std::map<HostPort, std::string> pooler_errors_;
    std::vector<Server> failed_poolers_;
    bool is_held_ = false;
    bool is_released_ = false;  ///< The present announcements are ignored.
};

}  // namespace patroni::router
