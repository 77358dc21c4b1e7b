#include "simulator/patroni/status_document.hpp"

#include "cluster_settings/standby_names.hpp"
#include "simulator/time_text.hpp"

namespace patroni::simulation {
namespace {

/// Up to 2.0.2 PostgreSQL formats the time, with milliseconds. Later Python does, with the zone as
/// an offset.
std::string time_text(const ClusterState& cluster, WallTime time) {
    return cluster.since(2, 1) ? python_time(time) : postgres_time(time);
}

Value xlog(const ClusterState& cluster, const MemberState& member) {
    if (member.primary) {
        return Value::object({{"location", member.location}});
    }
    Value received = member.receive_lsn();
    if (!member.received_since_start) {
        // The received position of a standby that was never connected: null up to 1.1, later its
        // replay position.
        received = cluster.since(1, 2) ? Value(member.replayed) : Value();
    }
    Value replayed_at;
    if (member.replayed_at) {
        replayed_at = time_text(cluster, *member.replayed_at);
    }
    return Value::object({{"received_location", received},
                          {"replayed_location", member.replayed},
                          {"replayed_timestamp", replayed_at},
                          {"paused", member.replay_paused}});
}

Value wal_sender(std::string_view application, std::string_view sync_state) {
    return Value::object({{"usename", "replicator"},
                          {"application_name", application},
                          {"client_addr", "127.0.0.1"},
                          {"state", "streaming"},
                          {"sync_state", sync_state},
                          {"sync_priority", sync_state == "async" ? 0 : 1}});
}

/// Returns the member's WAL senders, one for each standby that streams from it.
Value replication(const ClusterState& cluster, const MemberState& member) {
    Value senders = Value::array();
    const cluster_settings::StandbyNames awaited =
        cluster_settings::awaited_standbys(cluster.config, cluster.version);
    for (const MemberState& standby : cluster.members) {
        if (cluster.upstream(standby) != &member) {
            continue;
        }
        const bool sync =
            cluster.in_sync_set(standby) || (member.primary && awaited.includes(standby.name));
        const char* word = cluster.sync == SimulatedSync::quorum ? "quorum" : "sync";
        senders.push_back(wal_sender(standby.name, sync ? word : "async"));
    }
    if (member.has_backup_connection) {
        senders.push_back(wal_sender("pg_receivewal", "async"));
    }
    return senders;
}

/// The fields that Patroni reads from PostgreSQL.
void add_sql_part(Value& document, const ClusterState& cluster, const MemberState& member) {
    const bool standby_of_cluster = cluster.standby_of.has_value() && !member.primary;
    document.set("postmaster_start_time", time_text(cluster, member.started_at));
    document.set("role", standby_of_cluster || member.primary ? role_word(cluster, member)
                                                              : std::string_view("replica"));
    document.set("server_version", cluster.server_version());
    // In these versions the field is true or false. Later it is only a warning (see
    // `status_document`).
    if (cluster.since(1, 4, 6) && !cluster.since(2, 1, 2)) {
        document.set("cluster_unlocked", !cluster.lock.has_value());
    }
    document.set("xlog", xlog(cluster, member));
    if (!member.primary && cluster.in_sync_set(member) && cluster.since(3, 0, 2)) {
        document.set(cluster.sync == SimulatedSync::quorum ? "quorum_standby" : "sync_standby",
                     true);
    }
    if (cluster.since(1, 4)) {
        const bool is_known = member.primary || cluster.has_local_replication_login;
        document.set("timeline", is_known ? Value(member.timeline) : Value());
    }
    const std::string_view state = replication_state(cluster, member);
    if (!state.empty() && cluster.since(3, 0, 4)) {
        document.set("replication_state", state);
    }
    if (cluster.since(1, 1)) {
        Value senders = replication(cluster, member);
        if (!senders.if_array()->empty()) {
            document.set("replication", std::move(senders));
        }
    }
}

}  // namespace

Value status_document(const ClusterState& cluster, const MemberState& member, WallTime now) {
    Value document = Value::object({{"state", state_word(member.state)}});
    if (member.state == Postgres::running) {
        add_sql_part(document, cluster, member);
    } else if (cluster.since(1)) {
        document.set("role", role_word(cluster, member));
    }
    const bool pause_first = cluster.since(3, 0, 2);  // before that it is the last field
    if (cluster.paused && pause_first) {
        document.set("pause", true);
    }
    // The lock is free, or this member cannot know. Since 2.1.2 the field appears only if it is
    // true.
    const bool has_view =
        member.has_view && (!cluster.has_exact_timing || now < member.seen + cluster.ttl);
    const bool unlocked = !has_view || (!cluster.lock && member.reaches_store);
    if (unlocked && cluster.since(2, 1, 2)) {
        document.set("cluster_unlocked", true);
    }
    if (cluster.failsafe_active(member)) {
        document.set("failsafe_mode_is_active", true);
    }
    if (cluster.since(2, 1, 2)) {
        document.set("dcs_last_seen", epoch_seconds(cluster.dcs_last_seen(member, now)));
    }
    if (!member.tags.is_null()) {
        document.set("tags", member.tags);
    }
    if (member.state != Postgres::creating_replica) {
        document.set("database_system_identifier", cluster.system_identifier);
    }
    if (!member.pending_restart.is_null()) {
        document.set("pending_restart", true);
        if (cluster.since(3, 3)) {
            document.set("pending_restart_reason", member.pending_restart);
        }
    }
    Value patroni = Value::object({{"version", cluster.version}, {"scope", cluster.scope}});
    if (cluster.since(3, 2)) {
        patroni.set("name", member.name);
    }
    document.set("patroni", std::move(patroni));
    if (member.scheduled_restart) {
        document.set("scheduled_restart", member.scheduled_restart->request);
    }
    if (cluster.paused && !pause_first) {
        document.set("pause", true);
    }
    return document;
}

}  // namespace patroni::simulation
