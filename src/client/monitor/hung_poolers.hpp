#pragma once

#include <patroni/types/topology.hpp>
#include <patroni/types/url.hpp>

#include <memory>
#include <set>
#include <string>

namespace patroni::monitor {

/// The poolers that a HangWatch has found hung. Their members are healthy, so only the reads that
/// would pass through such a pooler avoid them. Writes have no other member to go to.
class HungPoolers {
public:
    void set(const HostPort& pooler, bool is_hung);

    /// The cluster as the sessions of `selector` find it: a member behind a hung pooler accepts no
    /// connections.
    std::shared_ptr<const Topology> applied_to(std::shared_ptr<const Topology> cluster,
                                               const Selector& selector) const;
    /// Returns "the pooler at db2:6432 is not responding", or "" if no such pooler is in the way.
    std::string problem_of(const TopologyMember& member, const Selector& selector) const;

private:
    bool blocks(const TopologyMember& member, const Selector& selector) const;

    std::set<HostPort> poolers_;
};

std::string hung_pooler_text(const HostPort& pooler);

}  // namespace patroni::monitor
