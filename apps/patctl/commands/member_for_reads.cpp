#include "patctl/commands/member_for_reads.hpp"

#include "patctl/failure.hpp"
#include "routing/selection.hpp"

#include <patroni/monitor.hpp>

#include <algorithm>
#include <utility>

namespace patctl {
namespace {

/// Outside of Kubernetes, the addresses of pods usually do not respond at all.
constexpr std::chrono::milliseconds k_response_time{1000};

/// A session through kubectl needs no route to PostgreSQL.
patroni::Result<std::string> first_match(patroni::Topology cluster,
                                         const patroni::Selector& selector) {
    for (patroni::TopologyMember& member : cluster.members) {
        member.unreachable = false;
        member.postgres = member.postgres.value_or(patroni::HostPort());
    }
    const auto matching = patroni::routing::matching_members(cluster, selector);
    if (matching.empty()) {
        return refused(patroni::routing::no_match_reason(cluster, selector) +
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
    patroni::Monitor monitor(std::move(seeds),
                             {.member_tls = source.client.member_tls, .log = source.client.log});
    const auto deadline = std::chrono::steady_clock::now() + limit;
    while (true) {
        try {
            return monitor.select(selector, std::min(limit, k_response_time)).member.name;
        } catch (const patroni::Failure& failure) {
            const auto cluster = monitor.topology(selector.scope, selector.group);
            if (cluster && !cluster->members.empty()) {
                return first_match(*cluster, selector);
            }
            if (failure.error().kind != patroni::ErrorKind::timeout ||
                std::chrono::steady_clock::now() >= deadline) {
                return failure.error();
            }
        }
    }
}

}  // namespace patctl
