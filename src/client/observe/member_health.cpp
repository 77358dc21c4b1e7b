#include "observe/member_health.hpp"

#include "base/host.hpp"
#include "cluster_settings/sites.hpp"
#include "codec/gone_members.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"
#include "observe/published_addresses.hpp"

#include <set>
#include <string>

namespace patroni::observe {
namespace {

std::string choose_name(const RosterEntry& member, const Observation& observation,
                        const PublishedMember* published) {
    if (member.name) {
        return *member.name;
    }
    if (observation.answer && observation.answer->name) {
        return *observation.answer->name;
    }
    if (published != nullptr) {
        return published->name;
    }
    return patroni_name(member).value_or(member.display_name());
}

/// In `GET /patroni` a synchronous standby has the role of a replica. Patroni >= 3.0.2 adds a flag;
/// for older versions the published role is used.
Role live_role(const MemberStatus& status, const PublishedMember* published) {
    if (status.role != Role::replica) {
        return status.role;
    }
    if (status.quorum_standby) {
        return Role::quorum_standby;
    }
    if (status.sync_standby) {
        return Role::sync_standby;
    }
    const bool reports_sync = status.version && *status.version >= Version{3, 0, 2};
    if (!reports_sync && published != nullptr && published->role == Role::sync_standby) {
        return Role::sync_standby;
    }
    return Role::replica;
}

void set_live_values(MemberHealth& row, const MemberStatus& status, const Observation& observation,
                     const PublishedMember* published) {
    row.observed_at = observation.at;
    row.round_trip = observation.round_trip;
    row.role = live_role(status, published);
    row.role_reported = status.role_reported;
    row.role_source = FactSource::live;
    row.state = status.state;
    row.timeline = status.timeline;
    row.lsn = status.location;
    row.received_lsn = status.received_location;
    row.replayed_lsn = status.replayed_location;
    row.replayed_at = status.replayed_timestamp;
    row.replay_paused = status.replay_paused;
    row.replication_state = status.replication_state;
    row.replication = status.replication;
    row.pending_restart = status.pending_restart;
    row.pending_restart_reason = status.pending_restart_reason;
    row.scheduled_restart = status.scheduled_restart;
    row.watchdog_failed = status.watchdog_failed;
    row.tags = status.tags;
    row.postmaster_start_time = status.postmaster_start_time;
    if (status.dcs_last_seen.value_or(0) > 0) {
        row.store_seen_at = WallTime(std::chrono::seconds(*status.dcs_last_seen));
    }
    row.certificate = status.certificate;
    row.server_version = status.server_version;
    row.patroni_version = status.patroni_version;
}

void set_published_values(MemberHealth& row, const PublishedMember& published, FactSource source) {
    row.role = published.role;
    row.role_reported = published.role_reported;
    row.role_source = source;
    row.state = published.state;
    row.timeline = published.timeline;
    row.tags = published.tags;
    row.patroni_version = published.patroni_version;
    if (published.pending_restart) {
        row.pending_restart = true;
    }
}

}  // namespace

MemberHealth describe_member(const RosterEntry& member, const Observation& observation,
                             const PublishedView& published) {
    const PublishedMember* record = published.find(member, observation);
    MemberHealth row;
    row.discovered = to_discovered(member);
    row.name = choose_name(member, observation, record);
    row.postgres = member.postgres;
    if (!row.postgres && record != nullptr && !member.is_container()) {  // See roster/placement.
        row.postgres = record->postgres;
    }
    // A member without a record may be the lock holder under another name.
    if (published.lock_known() && (record != nullptr || !published.lock_holder())) {
        row.holds_lock = published.lock_holder() && record != nullptr &&
                         record->name == *published.lock_holder();
    } else if (published.lock_known() && member.seen_at && !member.is_found_by_address()) {
        row.holds_lock = member.name == published.lock_holder();  // Its member key has expired.
    }
    if (record != nullptr) {
        row.pod = record->pod;
        row.patroni_name = record->name;
    } else if (observation.answer && observation.answer->name) {
        row.patroni_name = *observation.answer->name;
    } else {
        row.patroni_name = patroni_name(member).value_or("");
    }
    row.postgres_listens = observation.postgres_listens;
    MemberNotes notes = observation.notes;
    if (observation.answer) {
        notes.reports_failsafe = observation.answer->failsafe_mode_is_active;
        notes.clock_lag = observation.answer->clock_lag;
        notes.site = cluster_settings::site_in(observation.answer->document);
        set_live_values(row, *observation.answer, observation, record);
        row.error = observation.mismatch;
        // To read the timeline of a standby, Patroni needs a replication login from its own host.
        // The member key has that of the WAL receiver.
        if (is_standby(row.role) && !row.timeline && record != nullptr && !row.error) {
            row.timeline = record->timeline;
            notes.has_published_timeline = true;
        }
    } else {
        row.error = observation.answer.error();
        if (member.memory.silent_since) {
            notes.silent_for = std::chrono::duration_cast<std::chrono::seconds>(
                observation.at - *member.memory.silent_since);
        }
        if (record != nullptr) {
            set_published_values(row, *record, published.source());
            notes.site = record->site;
        } else if (member.is_container() && member.seen_at) {
            row.role = Role::gone;
            row.named_by = codec::k_named_by_memory;
            notes.named_in = NamedIn::memory;
        }
    }
    set_notes(row, std::move(notes), member.memory);
    return row;
}

MemberHealth describe_gone(const GoneMember& gone, const std::string& scope,
                           const PublishedView& published) {
    MemberHealth row;
    row.name = gone.name;
    row.patroni_name = gone.name;
    row.discovered.name = gone.name;
    row.discovered.scope = scope;
    row.discovered.api = gone.api;
    row.discovered.postgres = gone.postgres;
    row.postgres = gone.postgres;
    row.role = Role::gone;
    row.role_source = published.source();
    row.holds_lock = published.lock_holder() == gone.name;
    row.named_by = gone.named_by;
    row.postgres_listens = gone.postgres_listens;
    set_notes(row, {.postgres_addresses = gone.postgres_addresses,
                    .postgres_refuses_logins = gone.postgres_refuses_logins,
                    .may_have_led = gone.may_have_led,
                    .named_in = gone.named_in});
    return row;
}

bool is_missing_container(const MemberHealth& member) {
    return is_container(member) && member.discovered.seen_at && !member.observed_at;
}

bool has_left(const MemberHealth& member) {
    if (!is_missing_container(member)) {
        return member.role == Role::gone;
    }
    return !member.discovered.api;
}

std::optional<bool> is_connection_of(const MemberHealth& member,
                                     const ReplicationConnection& standby,
                                     const MemberHealth& upstream) {
    return has_name_of(standby, member) ? has_address_of(member, standby, upstream) : false;
}

std::optional<bool> has_address_of(const MemberHealth& member, const ReplicationConnection& standby,
                                   const MemberHealth& upstream) {
    const auto postgres = published_postgres(member);
    if (!standby.client_address) {  // A Unix-domain socket: both run on the same host.
        const auto of_upstream = published_postgres(upstream);
        return postgres && of_upstream ? std::optional(postgres->host == of_upstream->host)
                                       : std::nullopt;
    }
    std::set<std::string> own;
    if (!has_mapped_postgres(member.discovered.api)) {
        for (const std::string& address : notes_of(member).postgres_addresses) {
            own.insert(address_bytes(address));
        }
    }
    if (postgres) {
        own.insert(address_bytes(postgres->host.substr(0, postgres->host.find('%'))));
    }
    own.erase("");
    return own.empty() ? std::nullopt
                       : std::optional(own.contains(address_bytes(*standby.client_address)));
}

bool is_silent(const Error& error) {
    return error.kind == ErrorKind::connect_refused || error.kind == ErrorKind::unreachable ||
           error.kind == ErrorKind::timeout || error.kind == ErrorKind::reset;
}

bool has_tls_error(const MemberHealth& member) {
    return member.error && member.error->kind == ErrorKind::tls;
}

bool is_live_primary(const MemberHealth& member) {
    return member.role_source == FactSource::live && member.role == Role::primary &&
           (member.state == "running" ||
            (member.state == "unknown" && member.postgres_listens == true));
}

bool is_live_standby_leader(const MemberHealth& member) {
    return member.role_source == FactSource::live && member.role == Role::standby_leader &&
           member.state == "running";
}

}  // namespace patroni::observe
