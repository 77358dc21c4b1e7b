#include "simulation/judge.hpp"

#include <algorithm>

namespace patroni::many_clients {
namespace {

std::string name_of(const Writer& writer) {
    return "client " + std::to_string(writer.number());
}

std::string members_text(const Topology& topology) {
    std::ostringstream text;
    for (const TopologyMember& member : topology.members) {
        text << " [" << member.name << ' '
             << (member.postgres ? member.postgres->text() : "no address") << ' '
             << to_string(member.role) << ' ' << member.state << ']';
    }
    return text.str();
}

bool is_replica(Role role) {
    return role == Role::replica || role == Role::sync_standby || role == Role::quorum_standby;
}

bool shows(const Topology& topology, const MemberState& member) {
    return std::ranges::any_of(topology.members, [&](const TopologyMember& shown) {
        return shown.postgres == member.postgres && shown.writable == member.primary &&
               (member.primary ? shown.role == Role::primary : is_replica(shown.role)) &&
               (shown.state == "running" || shown.state == "streaming");
    });
}

}  // namespace

/// True for a primary without the lock, if another member has acquired it or can do so now.
bool Judge::is_deposed(const MemberState& member) const {
    const ClusterState& cluster = servers_.cluster();
    if (!accepts_writes(member) || cluster.lock == member.name) {
        return false;
    }
    const auto can_be_promoted = [&](const MemberState& other) {
        const bool is_eligible = cluster.sync != SimulatedSync::sync || cluster.in_sync_set(other);
        return !cluster.paused && is_eligible && other.running() && !other.hangs &&
               other.reaches_store && !cluster.failsafe_active(other) &&
               !other.has_tag("nofailover");
    };
    // No member acquires the lock while the primary's Patroni responds.
    return cluster.lock || (member.hangs && std::ranges::any_of(cluster.members, can_be_promoted));
}

/// Rules R1 and R2. Their times begin when the event of the watch has arrived.
Duration Judge::time_to_close(const Writer& writer) const {
    if (!servers_.has_working_watch(writer.number())) {
        return 0s;
    }
    // etcd 2 needs one request of each client for each of the two expired keys.
    const Duration delivery =
        servers_.cluster().store == SimulatedStore::etcd2
            ? 2 * (4 * scenario_.latency + scenario_.clients * k_etcd_request_cost)
            : scenario_.latency + 1ms;
    if (servers_.cluster().lock || !scenario_.has_failsafe_mode) {
        return delivery;
    }
    return delivery + MonitorOptions().lock_grace;
}

void Judge::on_servers_changed() {
    for (const MemberState& member : servers_.cluster().members) {
        if (!is_deposed(member)) {
            close_by_.erase(member.name);
            continue;
        }
        for (const Writer& writer : writers_) {
            const Duration due = world_.now() + time_to_close(writer);
            Duration& earliest =
                close_by_[member.name].try_emplace(writer.number(), Duration::max()).first->second;
            if (due < earliest) {
                earliest = due;
                world_.at(due, [this, &writer] { check_sessions(writer); });
            }
        }
    }
}

void Judge::check_sessions(const Writer& writer) {
    for (const auto& [member, due] : close_by_) {
        if (writer.has_session_on(member) && world_.now() >= due.at(writer.number())) {
            violations_.report(
                1, name_of(writer),
                "has a write session on " + member + ", which does not hold the lock");
        }
    }
}

bool Judge::is_load_supported() const {
    return scenario_.has_default_timing() && scenario_.clients <= k_supported_clients;
}

void Judge::on_crowded_out(const MemberState& member, PeerRequest request) {
    timeline_.note(member.name + " is too busy to respond to another member");
    if (!is_load_supported()) {
        return;
    }
    if (request == PeerRequest::failsafe) {
        violations_.report(2, member.name,
                           "is too busy for POST /failsafe, so the primary is demoted");
    } else if (member.running()) {
        violations_.report(2, member.name, "is too busy, so an election ignores it");
    }
}

void Judge::on_incident(const Incident& incident, bool is_active) {
    if (incident.is_dcs_outage()) {
        is_dcs_down_ = is_active;
    } else if (incident.kind != Incident::Kind::backup_connection &&
               incident.kind != Incident::Kind::resume) {
        had_other_fault_ = true;
    }
}

void Judge::on_stopped_writing(const Writer& writer, const std::string& reason) {
    const bool has_starts_in_outage =
        scenario_.late_clients > 0 || (scenario_.crowd && scenario_.source != Source::etcd);
    const bool applies =
        is_load_supported() && scenario_.has_failsafe_mode && !has_starts_in_outage;
    if (applies && is_dcs_down_ && !had_other_fault_) {
        violations_.report(3, name_of(writer),
                           "stops writing while only the DCS is down: " + reason);
    }
}

std::string Judge::what_is_missing(const Writer& writer) const {
    if (!writer.is_writing()) {
        return "has not found the primary: " + writer.last_error();
    }
    if (!writer.is_observer()) {
        return {};
    }
    const auto& members = servers_.cluster().members;
    if (writer.topology() == nullptr || writer.topology()->members.size() != members.size()) {
        return "has a topology with other members";
    }
    for (const MemberState& member : members) {
        if (!shows(*writer.topology(), member)) {
            return "has an outdated view of " + member.name + ":" +
                   members_text(*writer.topology());
        }
    }
    return {};
}

/// An overload may stop writes, so the clients need not write at the same time.
bool Judge::has_recovered() {
    if (!servers_.is_healthy()) {
        recovered_.clear();
        return false;
    }
    for (const Writer& writer : writers_) {
        if (what_is_missing(writer).empty()) {
            recovered_.insert(writer.number());
        }
    }
    return recovered_.size() == writers_.size();
}

void Judge::on_recovery_timeout() {
    if (!servers_.is_healthy()) {
        return violations_.report(4, "the cluster", "has not recovered");
    }
    for (const Writer& writer : writers_) {
        if (!recovered_.contains(writer.number())) {
            violations_.report(4, name_of(writer), what_is_missing(writer));
        }
    }
}

}  // namespace patroni::many_clients
