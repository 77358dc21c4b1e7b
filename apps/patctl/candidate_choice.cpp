#include "patctl/candidate_choice.hpp"

#include "base/text.hpp"
#include "codec/setting_value.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <tuple>

namespace patctl {

using patroni::ClusterStatus;
using patroni::Result;

bool is_responding(const patroni::MemberHealth& member) {
    return member.role_source == patroni::FactSource::live;
}

Result<void> check_leader(const ClusterStatus& cluster) {
    if (const std::string mismatch = render::lock_mismatch(cluster); !mismatch.empty()) {
        return refused(mismatch + ". Patroni can switch over only when one member has both roles");
    }
    if (cluster.failsafe == true) {
        return refused("failsafe mode is active, and Patroni cannot switch over without its DCS");
    }
    if (cluster.leader() != nullptr) {
        return {};
    }
    if (cluster.primaries_seen.size() > 1) {
        return refused("split brain: several members are running as primary: " +
                       render::safe(patroni::joined(cluster.primaries_seen)));
    }
    if (cluster.lock_holder && cluster.find(*cluster.lock_holder) == nullptr) {
        return refused("the source does not list the leader " + render::safe(*cluster.lock_holder));
    }
    // The old primary may still accept writes, which a failover would lose.
    if (const auto lines = render::fencing_lines(cluster); !lines.empty()) {
        return refused("no leader responds, and a switchover needs a running leader: " +
                       lines.front());
    }
    const auto* candidate = cluster.lock_holder ? nullptr : cluster.heir();
    const auto reason = std::ranges::find(cluster.problems, cluster.lock_holder.value_or(""),
                                          &patroni::ClusterProblem::member);
    return refused("no leader responds, and a switchover needs a running leader" +
                   (candidate != nullptr ? ". For a failover, " + render::safe(candidate->name) +
                                               " " + render::missing_wal_text(*candidate)
                    : reason != cluster.problems.end()
                        ? ": " + render::safe(reason->member.empty() ? "" : reason->member + " ") +
                              render::safe(reason->message)
                        : std::string()));
}

std::string standby_with_lower_limits(const ClusterStatus& cluster,
                                      const patroni::MemberHealth& leader) {
    const auto raised = patroni::codec::raised_limits(leader.pending_restart_reason);
    const auto found = std::ranges::find_if(cluster.members, [&](const auto& member) {
        const auto pending = patroni::codec::raised_limits(member.pending_restart_reason);
        return !cluster.is_led_by(member.name) && std::ranges::any_of(pending, [&](auto limit) {
            return std::ranges::count(raised, limit) == 0;
        });
    });
    return found == cluster.members.end() ? "" : found->name;
}

Result<patroni::MemberHealth> choose_candidate(const ClusterStatus& cluster,
                                               const MemberFilter& filter) {
    auto members = cluster.successors();
    std::ranges::stable_sort(members, {}, [&](const patroni::MemberHealth* member) {
        return std::tuple(member->has_reason("not_streaming"), member->replays_late(),
                          !standby_with_lower_limits(cluster, *member).empty());
    });
    const auto found = std::ranges::find_if(members, [&](const patroni::MemberHealth* member) {
        return *member->can_take_over && (!filter || filter(*member));
    });
    if (found == members.end()) {
        return refused(
            cluster.heir() != nullptr
                ? "all failover candidates are there, too"
                : "no failover candidate: " +
                      patroni::joined(members, "; ", [](const patroni::MemberHealth* member) {
                          return render::safe(member->name + " " + member->obstacle);
                      }));
    }
    if ((*found)->has_reason("not_streaming")) {
        return refused(
            "no failover candidate is streaming from the leader, so a switchover could lose "
            "data: " +
            render::safe((*found)->name) + " " + render::missing_wal_text(**found));
    }
    return **found;
}

}  // namespace patctl
