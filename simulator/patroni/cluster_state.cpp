#include "simulator/patroni/cluster_state.hpp"

#include "simulator/time_text.hpp"

#include <algorithm>
#include <array>

namespace patroni::simulation {
namespace {

std::string conn_url(const ClusterState& cluster, const MemberState& member) {
    // Up to 0.90 the member key contains the password of the replication user.
    const std::string user = !cluster.since(1) ? "replicator:rep-pass@" : std::string();
    return "postgres://" + user + member.postgres.text() + "/postgres";
}

/// A standby publishes the larger of its positions, which hides replay lag. Patroni 0.90 publishes
/// the replayed one.
std::uint64_t xlog_location(const ClusterState& cluster, const MemberState& member) {
    if (member.primary) {
        return member.location;
    }
    return cluster.since(1) ? std::max(member.location, member.replayed) : member.replayed;
}

/// Returns the member that the `replicatefrom` tag names, or nullptr.
const MemberState* tagged_sender(const ClusterState& cluster, const MemberState& member) {
    const Value* tag = member.tags.find("replicatefrom");
    const std::string* name = tag == nullptr ? nullptr : tag->if_string();
    return name == nullptr || *name == member.name ? nullptr : cluster.find(*name);
}

/// `touch_member` also takes the timeline from the WAL receiver, or for a standby leader from
/// `pg_control`.
bool publishes_timeline(const ClusterState& cluster, const MemberState& member) {
    return cluster.has_local_replication_login || member.primary || cluster.streaming(member) ||
           cluster.standby_leader(member);
}

}  // namespace

std::string_view state_word(Postgres state) {
    switch (state) {
        case Postgres::running:
            return "running";
        case Postgres::stopped:
            return "stopped";
        case Postgres::starting:
            return "starting";
        case Postgres::stopping:
            return "stopping";
        case Postgres::restarting:
            return "restarting";
        case Postgres::start_failed:
            return "start failed";
        case Postgres::crashed:
            return "unknown";
        case Postgres::creating_replica:
            break;
    }
    return "creating replica";
}

std::string_view published_state_word(const MemberState& member) {
    return member.state == Postgres::crashed ? "running" : state_word(member.state);
}

std::string_view role_word(const ClusterState& cluster, const MemberState& member) {
    if (member.state == Postgres::creating_replica) {
        return "uninitialized";
    }
    // These two last only a moment. Older versions do not show them.
    if (member.interim == Interim::demoted && cluster.since(1, 1)) {
        return "demoted";
    }
    if (member.interim == Interim::promoted && cluster.since(3)) {
        return "promoted";
    }
    if (cluster.standby_leader(member)) {
        return "standby_leader";
    }
    if (!member.primary) {
        return "replica";
    }
    return cluster.since(4) ? "primary" : "master";  // Patroni 4.0 renamed the role everywhere
}

std::string_view replication_state(const ClusterState& cluster, const MemberState& member) {
    if (cluster.streaming(member)) {
        return "streaming";
    }
    return cluster.in_archive_recovery(member) ? "in archive recovery" : "";
}

/// Patroni omits standard tags that are false. Other tags stay as configured.
Value effective_tags(const Value& configured) {
    if (configured.if_object() == nullptr) {
        return {};
    }
    Value tags = Value::object();
    for (const auto& [name, value] : *configured.if_object()) {
        static constexpr std::array<std::string_view, 5> standard{
            "clonefrom", "nofailover", "noloadbalance", "nosync", "nostream"};
        const bool unset = value.is_null() || value == Value(false);
        if (!unset || std::ranges::find(standard, name) == standard.end()) {
            tags.set(name, value);
        }
    }
    return tags.if_object()->empty() ? Value() : tags;
}

MemberState* ClusterState::find(std::string_view name) {
    const auto found = std::ranges::find(members, name, &MemberState::name);
    return found == members.end() ? nullptr : &*found;
}

const MemberState* ClusterState::find(std::string_view name) const {
    return const_cast<ClusterState*>(this)->find(name);
}

/// The lock holder is a source only while its PostgreSQL runs in the right role.
MemberState* ClusterState::source() {
    if (!lock && has_exact_timing) {
        // In a pause or in failsafe mode, a free lock does not end the replication.
        const auto keeps_standbys = [this](const MemberState& member) {
            return member.running() && member.primary && (paused || failsafe_active(member));
        };
        const auto found = std::ranges::find_if(members, keeps_standbys);
        return found == members.end() ? nullptr : &*found;
    }
    MemberState* holder = lock ? find(*lock) : nullptr;
    const bool leads = holder != nullptr && holder->running();
    return leads && (holder->primary || standby_of) ? holder : nullptr;
}

const MemberState* ClusterState::source() const {
    return const_cast<ClusterState*>(this)->source();
}

/// `_get_node_to_follow` falls back to the leader only when the tagged member has no key.
const MemberState* ClusterState::sender(const MemberState& member) const {
    const MemberState* tagged = has_exact_timing ? tagged_sender(*this, member) : nullptr;
    if (tagged == nullptr || !tagged->has_key || lock == member.name || lock == tagged->name) {
        return source();
    }
    // PostgreSQL refuses a stream that would begin beyond its own WAL.
    return tagged->running() && tagged->location >= member.location ? tagged : nullptr;
}

bool ClusterState::follows(const MemberState& member) const {
    const MemberState* from = sender(member);
    if (!member.running() || member.primary || !member.connected || member.is_stream_refused ||
        member.seeks_foreign_timeline || from == nullptr) {
        return false;
    }
    const auto has_timed_out = [this](std::optional<SimulatedMoment> since) {
        return since && wal_receiver_timeout.count() > 0 && time >= *since + wal_receiver_timeout;
    };
    return !has_timed_out(member.stalled_since) && !has_timed_out(member.postgres_hung_since) &&
           !has_timed_out(from->postgres_hung_since);
}

bool ClusterState::streaming(const MemberState& member) const {
    if (is_source_an_archive && standby_leader(member)) {
        return false;
    }
    // The `nostream` tag (3.3) makes a standby read WAL only from the archive.
    return follows(member) && !(since(3, 3) && member.has_tag("nostream"));
}

bool ClusterState::in_archive_recovery(const MemberState& member) const {
    return member.running() && !member.primary && !streaming(member) &&
           (has_restore_command || follows(member));
}

/// Without exact timing, a member streams from the leader as soon as the tagged standby is down.
const MemberState* ClusterState::upstream(const MemberState& member) const {
    if (!streaming(member) || standby_leader(member)) {
        return nullptr;
    }
    const MemberState* tagged = has_exact_timing ? nullptr : tagged_sender(*this, member);
    return tagged != nullptr && tagged->running() ? tagged : sender(member);
}

bool ClusterState::in_sync_set(const MemberState& member) const {
    return sync != SimulatedSync::off &&
           std::ranges::find(sync_standbys, member.name) != sync_standbys.end();
}

/// The fields have Patroni's order, because they are compared with recordings.
Value member_key(const ClusterState& cluster, const MemberState& member) {
    const bool running = member.state == Postgres::running;
    Value key = Value::object({{"conn_url", conn_url(cluster, member)},
                               {"api_url", cluster.api_url(member)},
                               {"state", published_state_word(member)},
                               {"role", role_word(cluster, member)}});
    if (cluster.since(1, 6)) {
        key.set("version", cluster.version);
    }
    if (cluster.standby_leader(member) || (member.action == "promote" && cluster.since(1, 6))) {
        key.set("checkpoint_after_promote", false);  // not yet, or never
    }
    if (!member.tags.is_null()) {
        key.set("tags", member.tags);
    }
    if (!member.pending_restart.is_null()) {
        key.set("pending_restart", true);
        if (cluster.since(3, 3)) {
            key.set("pending_restart_reason", member.pending_restart);
        }
    }
    if (running) {
        key.set("xlog_location", xlog_location(cluster, member));
        if (!member.primary && cluster.since(4, 1)) {
            key.set("replay_lsn", member.replayed);
            if (member.received_since_start) {
                key.set("receive_lsn", member.receive_lsn());
            }
        }
        const std::string_view replication = replication_state(cluster, member);
        if (!replication.empty() && cluster.since(3, 0, 4)) {
            key.set("replication_state", replication);
        }
        if (cluster.since(1, 4) && publishes_timeline(cluster, member)) {
            key.set("timeline", member.timeline);
        }
    }
    if (member.scheduled_restart) {
        Value restart = member.scheduled_restart->request;
        const WallTime started = member.scheduled_restart->postmaster_started;
        restart.set("postmaster_start_time",
                    cluster.since(2, 1) ? python_time(started) : postgres_time(started));
        key.set("scheduled_restart", std::move(restart));
    }
    if (cluster.paused) {
        key.set("pause", true);
    }
    return key;
}

}  // namespace patroni::simulation
