#include "roster/placement.hpp"

#include "codec/member_decoder.hpp"
#include "roster/listing.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace patroni::roster {
namespace {

using observe::Observation;

// Responses

Observation other_responds(WallTime at) {
    return {.answer =
                Error{.kind = ErrorKind::conflict, .message = "another container has its address"},
            .at = at,
            .postgres_listens = false};
}

/// A new system identifier alone is no other member, because `pg_upgrade` makes one.
bool is_other_member(const RosterEntry& member, const MemberStatus& response) {
    return differ(member.scope.value_or(""), response.scope) ||
           (response.system_identifier &&
            differ(member.memory.system_identifier, *response.system_identifier) &&
            differ(member.memory.patroni_name, response.name.value_or("")));
}

/// Recognizes a running container at two addresses of its host, as after a change of `-ip`.
using Instance = std::tuple<std::string, std::uint16_t, std::optional<std::string>, std::string>;

std::optional<Instance> instance_of(const RosterEntry& member, const Observation& seen) {
    if (!seen.answer || !seen.answer->postmaster_start_time) {
        return std::nullopt;
    }
    return Instance(member.alias, member.api->address.port, seen.answer->system_identifier,
                    seen.answer->postmaster_start_time->text);
}

/// A container that is no longer listed counts only if its response is its own.
void reject_other_responses(Members& members, Observations& observations) {
    const auto is_unlisted = [](const RosterEntry& member) { return member.seen_at.has_value(); };
    if (std::ranges::none_of(members, is_unlisted)) {
        return;
    }
    std::set<Origin> listed;
    std::set<std::optional<Instance>> running;
    for (std::size_t index = 0; index < members.size(); ++index) {
        if (!is_unlisted(members[index]) && members[index].api) {
            listed.insert(*members[index].api);
            running.insert(instance_of(members[index], observations[index]));
        }
    }
    running.erase(std::nullopt);
    for (std::size_t index = 0; index < members.size(); ++index) {
        RosterEntry& member = members[index];
        Observation& seen = observations[index];
        if (!is_unlisted(member)) {
            continue;
        }
        const bool is_stranger =
            seen.answer &&
            !codec::identity_mismatch(*seen.answer, member.scope.value_or(""),
                                      member.memory.patroni_name, member.memory.system_identifier)
                 .empty();
        if (!member.api || listed.contains(*member.api) || is_stranger ||
            running.contains(instance_of(member, seen))) {
            seen = other_responds(seen.at);
            member.memory.silent_since = member.memory.silent_since.value_or(seen.at);
        }
    }
}

void start_as_new_member(RosterEntry& member) {
    if (member.memory.postgres_source != FactSource::none) {
        member.postgres.reset();
    }
    member.memory = {.key = make_key()};
}

void note_response(RosterEntry& member, const MemberStatus& response, WallTime at) {
    if (!response.scope.empty()) {
        member.scope = response.scope;
        member.memory.cluster_source = FactSource::live;
    }
    if (response.system_identifier) {
        member.memory.system_identifier = *response.system_identifier;
    }
    if (response.name) {
        member.memory.patroni_name = *response.name;
        member.memory.name_source = FactSource::live;
    }
    member.memory.was_primary = response.role == Role::primary;
    if (member.memory.was_primary) {
        member.memory.led_by.clear();
    }
    member.memory.responded_at = at;
    member.memory.is_forgotten = false;
}

// Records

struct Record {
    const ClusterRecords* cluster = nullptr;
    const PublishedMember* member = nullptr;
};

class RecordIndex {
public:
    explicit RecordIndex(const std::vector<ClusterRecords>& clusters) {
        for (const ClusterRecords& cluster : clusters) {
            for (const PublishedMember& member : *cluster.members) {
                const Record record{&cluster, &member};
                by_name_.emplace_back(ScopeAndName(cluster.scope, member.name), record);
                if (member.api) {
                    by_api_.emplace_back(key_of(member.api->address), record);
                }
                if (member.postgres) {
                    by_postgres_.emplace_back(key_of(*member.postgres), record);
                }
            }
        }
        std::ranges::sort(by_name_, {}, &Entry<ScopeAndName>::first);
        std::ranges::sort(by_api_, {}, &Entry<Address>::first);
        std::ranges::sort(by_postgres_, {}, &Entry<Address>::first);
    }

    /// Returns nullptr unless exactly one record fits.
    const Record* find(const RosterEntry& member) const {
        const std::string& name = member.memory.patroni_name;
        // The address of a silent member may be that of a sibling by now.
        const bool keeps_name =
            member.memory.name_source == FactSource::live || member.memory.silent_since;
        // Without data, it can be the first member of another cluster with the same names.
        if (member.scope && !member.memory.system_identifier.empty() && !name.empty() &&
            keeps_name) {
            return find_in(by_name_, ScopeAndName(*member.scope, name), member);
        }
        const Record* found = find_in(by_api_, key_of(member.api->address), member);
        if (found == nullptr && member.postgres) {
            found = find_in(by_postgres_, key_of(*member.postgres), member);
        }
        return found;
    }

private:
    using ScopeAndName = std::pair<std::string_view, std::string_view>;
    using Address = std::pair<std::uint16_t, std::string_view>;
    template <class Key>
    using Entry = std::pair<Key, Record>;

    static Address key_of(const HostPort& address) { return {address.port, address.host}; }

    template <class Key>
    static const Record* find_in(const std::vector<Entry<Key>>& records, const Key& key,
                                 const RosterEntry& member) {
        const Record* found = nullptr;
        const auto [begin, end] = std::ranges::equal_range(records, key, {}, &Entry<Key>::first);
        for (auto entry = begin; entry != end; ++entry) {
            const ClusterRecords& cluster = *entry->second.cluster;
            if ((member.scope && member.scope != cluster.scope) ||
                differ(member.memory.system_identifier, cluster.system_identifier)) {
                continue;
            }
            if (found != nullptr) {
                return nullptr;
            }
            found = &entry->second;
        }
        return found;
    }

    // Sorted by their keys.
    std::vector<Entry<ScopeAndName>> by_name_;
    std::vector<Entry<Address>> by_api_;
    std::vector<Entry<Address>> by_postgres_;
};

/// A member key outlives its container, whose ports Docker can give to one of any cluster. So only
/// a response proves that a container with another name has replaced a known one.
bool is_of_other_container(const Record& record, const RosterEntry& member, const Members& all) {
    if (!member.is_container() || member.scope || member.memory.responded_at) {
        return false;
    }
    return std::ranges::any_of(all, [&](const RosterEntry& known) {
        return known.scope == record.cluster->scope &&
               known.memory.patroni_name == record.member->name &&
               !differ(known.memory.system_identifier, record.cluster->system_identifier) &&
               known.alias != member.alias;
    });
}

void note_record(RosterEntry& member, const Record& record, FactSource source) {
    if (!member.scope && !record.cluster->scope.empty()) {
        member.scope = record.cluster->scope;
        member.memory.cluster_source = source;
    }
    if (member.memory.system_identifier.empty()) {
        member.memory.system_identifier = record.cluster->system_identifier;
    }
    if (member.memory.name_source != FactSource::live) {
        member.memory.patroni_name = record.member->name;
        member.memory.name_source = source;
    }
    if (member.memory.silent_since && record.cluster->leader == record.member->name) {
        member.memory.was_primary = true;
        member.memory.led_by.clear();
    } else if (!member.memory.silent_since && !member.memory.was_primary) {
        member.memory.led_by = record.cluster->leader;
    }
}

}  // namespace

void place_by_responses(Members& members, Observations& observations) {
    reject_other_responses(members, observations);
    Members ended;
    for (std::size_t index = 0; index < members.size(); ++index) {
        RosterEntry& member = members[index];
        const Observation& seen = observations[index];
        if (!seen.answer) {
            continue;
        }
        if (is_other_member(member, *seen.answer)) {
            if (member.is_container() && member.memory.responded_at) {
                ended.push_back(member);
                ended.back().seen_at = member.memory.responded_at;
                ended.back().memory.silent_since = seen.at;
                ended.back().api.reset();
            }
            start_as_new_member(member);
        }
        note_response(member, *seen.answer, seen.at);
    }
    for (RosterEntry& member : ended) {
        observations.push_back(other_responds(*member.memory.silent_since));
        members.push_back(std::move(member));
    }
}

void place_by_records(Members& members, const std::vector<ClusterRecords>& clusters,
                      FactSource source, PublishedAddress postgres) {
    const RecordIndex index(clusters);
    for (RosterEntry& member : members) {
        const Record* record =
            member.api && !member.memory.is_forgotten ? index.find(member) : nullptr;
        if (record == nullptr || is_of_other_container(*record, member, members)) {
            continue;
        }
        note_record(member, *record, source);
        const bool is_listed = member.postgres && member.memory.postgres_source == FactSource::none;
        if (postgres == PublishedAddress::used && !is_listed && record->member->postgres) {
            member.postgres = record->member->postgres;
            member.memory.postgres_source = source;
        }
    }
}

}  // namespace patroni::roster
