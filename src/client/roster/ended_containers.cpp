#include "roster/placement.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace patroni::roster {
namespace {

class EndedContainers {
public:
    EndedContainers(Members& members, Observations& observations, WallTime now)
        : members_(members), observations_(observations), now_(now) {}

    void release_postgres_ports(std::span<const RosterEntry> skipped) {
        std::multimap<HostPort, const RosterEntry*> users;
        const auto add_ports = [&](const RosterEntry& member) {
            if (member.api) {
                users.emplace(member.api->address, &member);
            }
            if (member.postgres) {
                users.emplace(*member.postgres, &member);
            }
        };
        std::ranges::for_each(members_, add_ports);
        std::ranges::for_each(skipped, add_ports);
        for (std::size_t index = 0; index < members_.size(); ++index) {
            RosterEntry& member = members_[index];
            if (!member.memory.silent_since || !member.postgres) {
                continue;
            }
            const auto [begin, end] = users.equal_range(*member.postgres);
            if (std::any_of(begin, end,
                            [&](const auto& user) { return is_later(*user.second, member); })) {
                member.postgres.reset();
                observations_[index].postgres_listens = false;
            }
        }
    }

    /// The strongest evidence comes first, because a container replaces only one.
    void find_replacements() {
        replace_where_equal(name_in_cluster, has_moved);
        replace_where_equal([](const RosterEntry& member) { return member.registrator_id; },
                            was_restarted);
        replace_where_equal([](const RosterEntry& member) { return member.api; }, was_listed_again);
    }

    void release_api_ports() {
        for (std::size_t index = 0; index < members_.size(); ++index) {
            const auto& response = observations_[index].answer;
            if (!response && response.error().kind == ErrorKind::conflict) {
                members_[index].api.reset();
                members_[index].postgres.reset();
            }
        }
    }

private:
    static bool is_later(const RosterEntry& other, const RosterEntry& silent) {
        if (other.memory.responded_at) {
            const bool is_new =
                !silent.memory.responded_at && (other.seen_at || other.memory.silent_since);
            return !is_new && other.memory.responded_at > silent.memory.responded_at;
        }
        return silent.seen_at && !other.seen_at;
    }

    static std::tuple<std::optional<std::string>, std::string> name_in_cluster(
        const RosterEntry& member) {
        return {member.scope, member.memory.patroni_name};
    }

    static bool has_moved(const RosterEntry& old, const RosterEntry& next) {
        const bool is_newer = !next.memory.silent_since || (old.seen_at && !next.seen_at);
        return is_newer && !old.memory.patroni_name.empty() &&
               old.memory.system_identifier == next.memory.system_identifier;
    }

    static bool was_restarted(const RosterEntry& old, const RosterEntry& next) {
        // In Consul's catalog, an ID is unique only on its host.
        const bool is_on_other_host = old.api && old.api->address.host != next.api->address.host;
        if (!old.seen_at || next.seen_at || is_on_other_host) {
            return false;
        }
        const bool is_other = differ(old.memory.system_identifier, next.memory.system_identifier) &&
                              differ(old.memory.patroni_name, next.memory.patroni_name);
        return !next.scope || (next.scope == old.scope && !is_other);
    }

    /// The container was renamed, or registrator has a new host name.
    static bool was_listed_again(const RosterEntry& old, const RosterEntry& next) {
        if (!old.seen_at || next.seen_at) {
            return false;
        }
        return next.scope == old.scope &&
               old.memory.system_identifier == next.memory.system_identifier &&
               !differ(old.memory.patroni_name, next.memory.patroni_name);
    }

    template <class ValueOf, class IsReplacement>
    void replace_where_equal(ValueOf value_of, IsReplacement is_replacement) {
        std::multimap<decltype(value_of(members_.front())), RosterEntry*> ended;
        for (std::size_t index = 0; index < members_.size(); ++index) {
            // A PostgreSQL without its Patroni can be a second primary, so it must stay in sight.
            if (members_[index].memory.silent_since && members_[index].scope &&
                observations_[index].postgres_listens != true) {
                ended.emplace(value_of(members_[index]), &members_[index]);
            }
        }
        for (RosterEntry& next : members_) {
            if (!next.api || next.memory.is_forgotten || successors_.contains(&next)) {
                continue;
            }
            const auto [begin, end] = ended.equal_range(value_of(next));
            const auto old = std::find_if(
                begin, end, [&](const auto& entry) { return is_replacement(*entry.second, next); });
            if (old != end) {
                replace(*old->second, next);
                ended.erase(old);
            }
        }
    }

    /// The old entry stays without a cluster, as long as registrator has its stale key.
    void replace(RosterEntry& old, RosterEntry& next) {
        std::string unused_key = std::exchange(next.memory.key, old.memory.key);
        if (!next.scope) {
            next.scope = old.scope;
            next.memory.system_identifier = old.memory.system_identifier;
            next.memory.patroni_name = old.memory.patroni_name;
            next.memory.name_source = old.memory.name_source;
        }
        if (next.memory.silent_since) {
            next.memory.was_primary |= old.memory.was_primary;
            next.memory.responded_at = std::max(next.memory.responded_at, old.memory.responded_at);
        }
        old.scope.reset();
        old.memory = {.key = std::move(unused_key), .silent_since = old.memory.silent_since};
        mark_forgotten(old, now_);
        successors_.insert(&next);
    }

    Members& members_;
    Observations& observations_;
    WallTime now_;
    std::set<const RosterEntry*> successors_;
};

}  // namespace

void settle_ended_containers(Members& members, Observations& observations,
                             std::span<const RosterEntry> skipped, WallTime now) {
    const bool has_silent_container = std::ranges::any_of(members, [](const RosterEntry& member) {
        return member.memory.silent_since && member.is_container();
    });
    if (!has_silent_container) {
        return;
    }
    EndedContainers ended(members, observations, now);
    ended.release_postgres_ports(skipped);
    ended.find_replacements();
    ended.release_api_ports();
}

}  // namespace patroni::roster
