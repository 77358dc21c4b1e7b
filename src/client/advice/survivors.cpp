#include "advice/survivors.hpp"

#include "advice/cluster_state.hpp"
#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "cluster_settings/member_tags.hpp"
#include "observe/member_kind.hpp"

#include <algorithm>
#include <optional>

namespace patroni::advice {
namespace {

/// nullopt unless the member has reported it as a running replica.
std::optional<Lsn> end_of_wal(const MemberHealth& member) {
    const bool is_running = is_responding(member) && observe::is_replica(member.role);
    return is_running ? std::max(member.received_lsn, member.replayed_lsn) : std::nullopt;
}

}  // namespace

const MemberHealth* survivor_ahead_of(const ClusterStatus& cluster, const MemberHealth& candidate) {
    if (cluster.leader() != nullptr || !cluster.upstream.empty() || !end_of_wal(candidate)) {
        return nullptr;
    }
    const MemberHealth* best = &candidate;
    for (const MemberHealth& member : cluster.members) {
        // Its further WAL was given up at an earlier promotion.
        const bool has_diverged = member.timeline && member.timeline < candidate.timeline;
        if (!has_diverged && end_of_wal(member) > end_of_wal(*best)) {
            best = &member;
        }
    }
    return best == &candidate ? nullptr : best;
}

std::string avoidable_loss_text(const MemberHealth& candidate, const MemberHealth& survivor) {
    const std::string name = escape_untrusted(survivor.name);
    const std::string remedy =
        cluster_settings::allows_promotion(survivor.tags)
            ? "fail over to " + name
            : "remove the nofailover tag from the file of " + name + ", and reload its Patroni";
    return "a failover to " + escape_untrusted(candidate.name) + " loses the commits in " +
           byte_size_text(lag_bytes(*end_of_wal(survivor), *end_of_wal(candidate))) +
           " of WAL that " + name + " has. To keep them, " + remedy;
}

}  // namespace patroni::advice
