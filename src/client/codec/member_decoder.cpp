#include "codec/member_decoder.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <utility>

namespace patroni::codec {
namespace {

/// The member's rows of pg_stat_replication.
std::vector<ReplicationConnection> replication_field(const Value& document) {
    std::vector<ReplicationConnection> connections;
    const Value::Array& rows = list_field(document, "replication");
    connections.reserve(rows.size());
    for (const Value& row : rows) {
        if (!row.if_object()) {
            continue;
        }
        ReplicationConnection& connection = connections.emplace_back();
        connection.application_name = text_field(row, "application_name");
        connection.user = text_field(row, "usename");
        connection.client_address = string_field(row, "client_addr");
        connection.state = text_field(row, "state");
        connection.sync_state = text_field(row, "sync_state");
        connection.sync_priority = int_field(row, "sync_priority");
    }
    return connections;
}

/// A primary has only `location`.
void read_wal(MemberStatus& status, const Value& wal) {
    status.location = lsn_field(wal, "location");
    status.received_location = lsn_field(wal, "received_location");
    status.replayed_location = lsn_field(wal, "replayed_location");
    status.replayed_timestamp = timestamp_field(wal, "replayed_timestamp");
    status.replay_paused = bool_field(wal, "paused");
}

/// Patroni < 3.2.0 does not report the member's name.
void read_identity(MemberStatus& status, const Value& document) {
    if (const Value* patroni = document.find("patroni")) {
        status.patroni_version = text_field(*patroni, "version");
        status.version = Version::parse(status.patroni_version);
        status.scope = text_field(*patroni, "scope");
        status.name = string_field(*patroni, "name");
    }
    status.system_identifier = string_field(document, "database_system_identifier");
    if (status.system_identifier == "") {
        status.system_identifier.reset();
    }
    status.server_version = int_field(document, "server_version");
    status.postmaster_start_time = timestamp_field(document, "postmaster_start_time");
}

void read_flags(MemberStatus& status, const Value& document) {
    status.sync_standby = flag_field(document, "sync_standby");
    status.quorum_standby = flag_field(document, "quorum_standby");
    status.paused = flag_field(document, "pause");
    status.cluster_unlocked = flag_field(document, "cluster_unlocked");
    status.failsafe_mode_is_active = flag_field(document, "failsafe_mode_is_active");
    status.pending_restart = flag_field(document, "pending_restart");
    status.watchdog_failed = flag_field(document, "watchdog_failed");
}

/// Seconds since 1970. Times after the year 9999 would overflow in calculations.
std::optional<std::int64_t> epoch_field(const Value& document, std::string_view key) {
    constexpr std::int64_t k_year_9999 = 253'370'764'800;
    const auto seconds = int_field(document, key);
    return seconds && *seconds >= 0 && *seconds <= k_year_9999 ? seconds : std::nullopt;
}

}  // namespace

Result<MemberStatus> decode_member_status(std::string_view body) {
    auto parsed = parse_json(body);
    if (!parsed) {
        return std::move(parsed).error();
    }
    const Value& document = *parsed;
    // Rejects responses of other web servers.
    const Value* patroni = document.find("patroni");
    if ((!patroni || !patroni->if_object()) && !string_field(document, "state")) {
        return Error{.kind = ErrorKind::decode,
                     .message = "the response is not a Patroni status document"};
    }

    MemberStatus status;
    status.state = text_field(document, "state");
    status.role_reported = text_field(document, "role");
    status.role = parse_role(status.role_reported);
    read_identity(status, document);
    // Patroni's own client also accepts "wal", so a later version may send it.
    const Value* xlog = document.find("xlog");
    if (const Value* wal = xlog ? xlog : document.find("wal")) {
        read_wal(status, *wal);
    }
    status.timeline = timeline_field(document, "timeline");
    status.replication_state = string_field(document, "replication_state");
    status.replication = replication_field(document);
    read_flags(status, document);
    status.dcs_last_seen = epoch_field(document, "dcs_last_seen");
    status.tags = object_field(document, "tags");
    status.scheduled_restart = object_field(document, "scheduled_restart");
    status.pending_restart_reason = object_field(document, "pending_restart_reason");
    status.document = std::move(*parsed);
    return status;
}

bool matches_scope(std::string_view name, std::string_view scope) {
    const auto rest = name.substr(std::min(scope.size(), name.size()));
    return name.starts_with(scope) &&
           (rest.empty() || rest.starts_with('/') || rest.starts_with('@'));
}

std::string identity_mismatch(const MemberStatus& answer, std::string_view scope,
                              std::string_view name, std::string_view system_identifier) {
    const bool is_of_cluster =
        answer.scope.empty() || scope.empty() || matches_scope(scope, answer.scope);
    const bool fits = is_of_cluster && (!answer.name || name.empty() || *answer.name == name) &&
                      (!answer.system_identifier || system_identifier.empty() ||
                       *answer.system_identifier == system_identifier);
    return fits ? std::string()
                : "member " + in_quotes(answer.name.value_or("?")) + " of the cluster " +
                      in_quotes(answer.scope);
}

}  // namespace patroni::codec
