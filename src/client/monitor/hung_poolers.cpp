#include "monitor/hung_poolers.hpp"

#include "routing/member_address.hpp"

namespace patroni::monitor {

void HungPoolers::set(const HostPort& pooler, bool is_hung) {
    if (is_hung) {
        poolers_.insert(pooler);
    } else {
        poolers_.erase(pooler);
    }
}

std::shared_ptr<const Topology> HungPoolers::applied_to(std::shared_ptr<const Topology> cluster,
                                                        const Selector& selector) const {
    if (poolers_.empty() || !cluster) {
        return cluster;
    }
    auto found = std::make_shared<Topology>(*cluster);
    for (TopologyMember& member : found->members) {
        if (blocks(member, selector)) {
            member.unreachable = true;
            member.writable = false;  // Reads fall back to the writable member.
        }
    }
    return found;
}

std::string HungPoolers::problem_of(const TopologyMember& member, const Selector& selector) const {
    return blocks(member, selector) ? hung_pooler_text(routing::session_address(member, selector))
                                    : "";
}

bool HungPoolers::blocks(const TopologyMember& member, const Selector& selector) const {
    return selector.target != Selector::Target::primary && member.postgres &&
           poolers_.contains(routing::session_address(member, selector));
}

std::string hung_pooler_text(const HostPort& pooler) {
    return "the pooler at " + pooler.text() + " is not responding";
}

}  // namespace patroni::monitor
