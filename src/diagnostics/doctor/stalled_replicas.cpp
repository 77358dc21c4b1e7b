#include "doctor/stalled_replicas.hpp"

#include "topology/standby_progress.hpp"
#include "topology/wal_position.hpp"

#include <algorithm>
#include <thread>

namespace patroni::doctor {
namespace {

using topology::last_position;

/// The WAL of a newer commit can be on its way.
constexpr std::chrono::seconds k_min_commit_age{5};

bool has_recent_commit(const MemberHealth& member) {
    if (!member.replayed_at || !member.replayed_at->time || !member.observed_at) {
        return false;
    }
    return *member.observed_at - *member.replayed_at->time < k_min_commit_age;
}

bool may_be_stalled(const MemberHealth& member, const ClusterStatus& cluster) {
    return member.received_lsn && topology::lacks_wal(member, cluster) &&
           !has_recent_commit(member);
}

bool has_suspect(const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        return may_be_stalled(member, cluster);
    });
}

/// Returns false if a replica has not responded again.
bool mark_stalled(const ClusterStatus& later, ClusterStatus& cluster) {
    bool is_decided = true;
    for (MemberHealth& member : cluster.members) {
        if (!may_be_stalled(member, cluster)) {
            continue;
        }
        const MemberHealth* again = later.find(member.name);
        if (again == nullptr || !last_position(*again)) {
            is_decided = false;
        } else if (!topology::has_advanced(last_position(member), last_position(*again))) {
            topology::mark_stalled(member, cluster);
        }
    }
    return is_decided;
}

}  // namespace

bool mark_stalled_replicas(Client& client, std::chrono::milliseconds timeout,
                           std::chrono::steady_clock::time_point latest_start,
                           StatusReport& status) {
    if (std::ranges::none_of(status.clusters, has_suspect)) {
        return true;
    }
    if (std::chrono::steady_clock::now() + topology::k_stall_time > latest_start) {
        return false;
    }
    std::this_thread::sleep_for(topology::k_stall_time);
    try {
        const StatusReport later = client.status(timeout);
        bool is_decided = true;
        for (ClusterStatus& cluster : status.clusters) {
            const auto again =
                std::ranges::find(later.clusters, cluster.scope, &ClusterStatus::scope);
            is_decided &=
                mark_stalled(again != later.clusters.end() ? *again : ClusterStatus(), cluster);
        }
        return is_decided;
    } catch (const Failure&) {
        return false;
    }
}

}  // namespace patroni::doctor
