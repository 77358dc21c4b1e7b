#include "patroni-router/port_route.hpp"

#include "base/text.hpp"
#include "monitor/monitor_impl.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <utility>

namespace patroni::router {

PortState PortRoute::update() {
    const PortSettings& settings = setup_.settings;
    const auto newest = is_released_ ? released_topology() : topology();
    PortState next = without_failed_poolers(newest ? port_state(*newest, settings) : PortState());
    if (!newest || newest->members.empty()) {
        if (std::string problem = source_problem(); !problem.empty()) {
            next.why = std::move(problem);
        }
    }
    if (newest && is_other_cluster(*newest)) {
        next = {PortState::Kind::refuse,
                {},
                "the source has no cluster " + in_quotes(settings.scope) + ", only " +
                    in_quotes(newest->scope)};
    }
    if (is_held_) {
        next = {PortState::Kind::hold, {}, "the port is held by `patroni-router hold`", true};
    } else if (newest && next.kind == PortState::Kind::hold) {
        next.is_planned = waits_for_announced_change(*newest);
    }
    return std::exchange(state_, std::move(next));
}

bool PortRoute::is_other_cluster(const Topology& cluster) const {
    const std::string& scope = setup_.settings.scope;
    return !cluster.scope.empty() && !scope.empty() && cluster.scope != scope;
}

std::string PortRoute::source_problem() const {
    return impl_of(*setup_.monitor)->watcher().source_problem(setup_.settings.selector);
}

std::vector<Server> PortRoute::all_servers() const {
    const auto cluster = topology();
    if (!cluster || is_other_cluster(*cluster)) {
        return {};
    }
    std::vector<Server> servers;
    for (const TopologyMember& member : cluster->members) {
        if (member.postgres && member.role != Role::gone) {
            servers.push_back({member.name, *member.postgres, setup_.settings.address_of(member)});
        }
    }
    return servers;
}

bool PortRoute::set_pooler_error(const HostPort& pooler, const std::string& error) {
    if (error.empty()) {
        return pooler_errors_.erase(pooler) > 0;
    }
    return pooler_errors_.insert_or_assign(pooler, error).second;
}

PortState PortRoute::without_failed_poolers(PortState state) {
    std::erase_if(pooler_errors_, [&](const auto& entry) {
        return std::ranges::count(state.servers, entry.first, &Server::address) == 0;
    });
    failed_poolers_.clear();
    for (Server& server : std::exchange(state.servers, {})) {
        (pooler_errors_.contains(server.address) ? failed_poolers_ : state.servers)
            .push_back(std::move(server));
    }
    if (state.servers.empty() && !failed_poolers_.empty()) {
        state.kind = PortState::Kind::hold;
        state.why = "the pooler of " + names_of(failed_poolers_) +
                    " accepts no connections: " + pooler_errors_.begin()->second;
    }
    return state;
}

bool PortRoute::waits_for_announced_change(const Topology& cluster) const {
    const bool was_planned = state_.kind == PortState::Kind::hold && state_.is_planned;
    return std::ranges::any_of(cluster.members, [&](const TopologyMember& member) {
        return !member.draining.empty() &&
               (was_planned ||
                std::ranges::count(state_.servers, member.name, &Server::member) > 0);
    });
}

void PortRoute::hold(bool on) {
    is_released_ = !on && !is_held_;
    is_held_ = on;
}

std::shared_ptr<const Topology> PortRoute::topology() const {
    const Selector& selector = setup_.settings.selector;
    return impl_of(*setup_.monitor)
        ->watcher()
        .hung_poolers()
        .applied_to(setup_.monitor->topology(selector.scope, selector.group), selector);
}

std::string PortRoute::mismatch_reason(const Topology& cluster,
                                       const TopologyMember& member) const {
    const Selector& selector = setup_.settings.selector;
    const std::string pooler =
        impl_of(*setup_.monitor)->watcher().hung_poolers().problem_of(member, selector);
    return pooler.empty() ? routing::mismatch_reason(cluster, member, selector) : pooler;
}

/// Returns the cluster without the present announcements. The next one is respected again.
std::shared_ptr<const Topology> PortRoute::released_topology() {
    auto newest = topology();
    const auto is_draining = [](const TopologyMember& member) { return !member.draining.empty(); };
    is_released_ = newest && std::ranges::any_of(newest->members, is_draining);
    if (!is_released_) {
        return newest;
    }
    auto released = std::make_shared<Topology>(*newest);
    std::ranges::for_each(released->members, [](auto& member) { member.draining.clear(); });
    return released;
}

std::optional<Selection> PortRoute::released_selection() {
    const auto released = is_released_ ? released_topology() : nullptr;
    const auto* member = released && state_.kind == PortState::Kind::open
                             ? released->find(state_.servers.front().member)
                             : nullptr;
    return member != nullptr && member->postgres
               ? std::optional(Selection{*member, *member->postgres, released})
               : std::nullopt;
}

}  // namespace patroni::router
