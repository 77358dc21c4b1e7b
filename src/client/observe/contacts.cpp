#include "observe/contacts.hpp"

#include "base/never_destroyed.hpp"
#include "observe/dcs_contact.hpp"
#include "observe/lag.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <tuple>
#include <utility>

namespace patroni::observe {
namespace {

bool is_backup_tool(const ReplicationConnection& connection) {
    constexpr std::array<std::string_view, 4> k_prefixes{"pg_basebackup", "pg_receive",
                                                         "pg_recvlogical", "barman_"};
    return connection.state == "backup" ||
           std::ranges::any_of(k_prefixes, [&](std::string_view prefix) {
               return connection.application_name.starts_with(prefix);
           });
}

auto leadership_of(const MemberStatus& status) {
    return std::tie(status.role, status.timeline, status.cluster_unlocked,
                    status.failsafe_mode_is_active, status.scope, status.name,
                    status.system_identifier);
}

auto details_of(const MemberStatus& status) {
    return std::tie(status.state, status.replication_state, status.paused, status.sync_standby,
                    status.quorum_standby, status.tags, status.scheduled_restart);
}

std::set<std::string> synchronous_standbys_of(const MemberStatus& status) {
    std::set<std::string> names;
    for (const ReplicationConnection& connection : status.replication) {
        if (is_synchronous(connection)) {
            names.insert(connection.application_name);
        }
    }
    return names;
}

Contact::Change change_by_response(const Contact& contact, const MemberStatus& status,
                                   Contact::Time now) {
    if (!contact.last_response) {
        return Contact::Change::first_response;
    }
    const MemberStatus& before = *contact.last_response;
    if (leadership_of(before) != leadership_of(status)) {
        return Contact::Change::leadership;
    }
    if (details_of(before) != details_of(status) || standbys_of(before) != standbys_of(status) ||
        synchronous_standbys_of(before) != synchronous_standbys_of(status)) {
        return Contact::Change::details;
    }
    if (contact.failing_since || contact.is_late(now)) {
        return Contact::Change::availability;
    }
    return Contact::Change::none;
}

Contact::Change change_by_failure(const Contact& contact, const Observation& seen) {
    const bool is_same = contact.failing_since &&
                         contact.seen.answer.error().kind == seen.answer.error().kind &&
                         contact.seen.postgres_listens == seen.postgres_listens;
    return is_same ? Contact::Change::none : Contact::Change::availability;
}

const Contact& no_contact() {
    static const NeverDestroyed<Contact> k_none;
    return k_none.value;
}

}  // namespace

std::set<Standby> standbys_of(const MemberStatus& status) {
    std::set<Standby> standbys;
    for (const ReplicationConnection& connection : status.replication) {
        if (!is_backup_tool(connection)) {
            standbys.insert({connection.application_name, connection.client_address.value_or("")});
        }
    }
    return standbys;
}

void Contacts::on_result(const Origin& api, Observation seen, LifeSign sign, Time now) {
    Contact& contact = contacts_[api];
    contact.has_recovered = seen.answer && contact.failing_since;
    if (seen.answer) {
        contact.change = change_by_response(contact, *seen.answer, now);
        contact.has_new_dcs_contact =
            contact.last_response &&
            has_new_dcs_contact(*seen.answer, contact.last_response->dcs_last_seen);
        contact.last_response = *seen.answer;
        contact.responded_at = now;
        contact.failing_since.reset();
    } else {
        contact.change = change_by_failure(contact, seen);
        contact.has_new_dcs_contact = false;
        contact.failing_since = contact.failing_since.value_or(now);
    }
    contact.seen = std::move(seen);
    contact.number = ++last_number_;
    contact.sent_at = std::exchange(contact.open_since, std::nullopt).value_or(now);
    contact.ended_at = now;
    contact.sign = sign;
}

const Contact& Contacts::at(const Origin& api) const {
    const auto found = contacts_.find(api);
    return found != contacts_.end() ? found->second : no_contact();
}

const Contact& Contacts::at(const std::optional<Origin>& api) const {
    return api ? at(*api) : no_contact();
}

void Contacts::forget(const Origin& api) {
    const auto open_since = at(api).open_since;
    contacts_.erase(api);
    if (open_since) {
        on_sent(api, *open_since);
    }
}

void Contacts::keep_only(const std::set<Origin>& apis) {
    std::erase_if(contacts_, [&](const auto& entry) {
        return !entry.second.open_since && !apis.contains(entry.first);
    });
}

}  // namespace patroni::observe
