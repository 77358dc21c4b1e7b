#include "patctl/commands/member_for_reads.hpp"

#include "patctl/failure.hpp"
#include "routing/selection.hpp"

#include <patroni/monitor.hpp>

#include <utility>

namespace patctl {
namespace {

patroni::Result<std::string> first_match(patroni::Topology cluster,
                                         const patroni::Selector& selector) {
    for (patroni::TopologyMember& member : cluster.members) {
        member.unreachable = false;
    }
    const auto matching = patroni::topology::matching_members(cluster, selector);
    if (matching.empty()) {
        return refused(patroni::topology::no_match_reason(cluster, selector) +
                       "\nName a MEMBER to use it anyway");
    }
    return matching.front()->name;
}

}  // namespace

patroni::Result<std::string> member_for_reads(const ResolvedSource& source,
                                              const patroni::Selector& selector,
                                              std::chrono::milliseconds limit) {
    patroni::Seeds seeds = source.seeds;
    seeds.scope = selector.scope;
    patroni::Monitor monitor(
        std::move(seeds), {.member_tls = source.client.member_tls, .trace = source.client.trace});
    try {
        return monitor.select(selector, limit).member.name;
    } catch (const patroni::Failure& failure) {
        const auto cluster = monitor.topology(selector.scope, selector.group);
        if (!cluster) {
            return failure.error();
        }
        return first_match(*cluster, selector);
    }
}

}  // namespace patctl
