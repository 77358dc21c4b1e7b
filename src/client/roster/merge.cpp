#include "roster/merge.hpp"

#include "base/by_address.hpp"
#include "base/sort_by.hpp"
#include "codec/gone_members.hpp"
#include "topology/member_identity.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace patroni::roster {
namespace {

using topology::is_container;
using topology::is_found_by_address;

/// Members that are missing for longer were removed on purpose.
constexpr std::chrono::hours k_missed{24};
constexpr std::chrono::minutes k_longest_ttl{5};
/// If registrator stops, the keys of all its containers expire.
constexpr std::size_t k_most_missing_containers = 10'000;

/// Finds the entry that another list has for the same member.
class MemberIndex {
public:
    explicit MemberIndex(const Members& members) : members_(members) {
        for (std::size_t index = 0; index < members.size(); ++index) {
            const DiscoveredMember& member = members[index];
            if (is_found_by_address(member)) {
                by_key_.emplace(member.notes.key, index);
                by_id_.emplace(member.registrator_id, index);
            } else if (member.name) {
                by_name_.emplace(name_and_scope(member), index);
            }
            if (member.api && (is_found_by_address(member) || !member.name)) {
                by_api_.emplace(member.api->address, index);
            }
        }
    }

    std::optional<std::size_t> find(const DiscoveredMember& member) const {
        if (member.name && !is_found_by_address(member)) {
            return find_by_name(member);
        }
        if (const auto found = by_key_.find(member.notes.key); found != by_key_.end()) {
            return found->second;
        }
        // Each process makes its own keys.
        const auto listed = find_by_listing(member);
        return listed ? listed : find_ended(member);
    }

private:
    using NameAndScope = std::pair<std::string_view, std::string_view>;

    static NameAndScope name_and_scope(const DiscoveredMember& member) {
        return {*member.name, member.scope ? *member.scope : std::string_view()};
    }

    /// A source without scopes (`GET /cluster` before Patroni 3.2) has one cluster.
    std::optional<std::size_t> find_by_name(const DiscoveredMember& member) const {
        if (const auto found = by_name_.find(name_and_scope(member)); found != by_name_.end()) {
            return found->second;
        }
        const auto first = by_name_.lower_bound({*member.name, ""});
        if (first != by_name_.end() && first->first.first == *member.name &&
            (!member.scope || first->first.second.empty())) {
            return first->second;
        }
        return std::nullopt;
    }

    std::optional<std::size_t> find_by_listing(const DiscoveredMember& member) const {
        const auto found = member.api ? by_api_.find(member.api->address) : by_api_.end();
        if (found == by_api_.end()) {
            return std::nullopt;
        }
        const DiscoveredMember& other = members_[found->second];
        // Earlier releases have stored only the name of the container.
        if (member.registrator_id == other.registrator_id || member.registrator_id == other.alias) {
            return found->second;
        }
        return std::nullopt;
    }

    /// A container has no address after another one has taken it.
    std::optional<std::size_t> find_ended(const DiscoveredMember& member) const {
        const auto [begin, end] = by_id_.equal_range(member.registrator_id);
        for (auto found = begin; found != end; ++found) {
            const DiscoveredMember& other = members_[found->second];
            if ((!member.api || !other.api) && member.scope == other.scope &&
                member.notes.patroni_name == other.notes.patroni_name) {
                return found->second;
            }
        }
        return std::nullopt;
    }

    const Members& members_;
    std::unordered_map<std::string_view, std::size_t> by_key_;
    std::unordered_multimap<std::string_view, std::size_t> by_id_;
    std::map<NameAndScope, std::size_t> by_name_;
    ByAddress<std::size_t> by_api_;
};

WallTime last_sighting(const DiscoveredMember& member) {
    return is_container(member) ? *std::max(member.seen_at, member.notes.responded_at)
                                : *member.seen_at;
}

bool is_expected_back(const DiscoveredMember& member, WallTime now) {
    if (is_container(member)) {
        return member.scope && now - last_sighting(member) < k_missed;
    }
    // The DCS can name the slot of a forgotten member indefinitely.
    return member.name && (member.is_forgotten || now - last_sighting(member) < k_missed);
}

/// True if another member has the same addresses.
bool has_new_name(const DiscoveredMember& missing, const Members& listed) {
    return std::ranges::any_of(listed, [&](const DiscoveredMember& member) {
        return member.api && member.api == missing.api && member.postgres == missing.postgres &&
               member.name && !member.seen_at;
    });
}

Members still_expected(Members missing, const Members& listed, WallTime listed_at, WallTime now) {
    for (DiscoveredMember& member : missing) {
        member.seen_at = member.seen_at.value_or(listed_at);
    }
    std::erase_if(missing,
                  [&](const DiscoveredMember& member) { return !is_expected_back(member, now); });
    sort_by(missing, [&](const DiscoveredMember& member) { return now - last_sighting(member); });
    const bool has_containers = std::ranges::any_of(missing, is_container);
    missing.resize(std::min(
        missing.size(), has_containers ? k_most_missing_containers : Discovery::k_most_vanished));
    for (DiscoveredMember& member : missing) {
        if (!is_container(member) && !member.is_forgotten && has_new_name(member, listed)) {
            mark_forgotten(member, now);
        }
    }
    return missing;
}

void add_older_facts(DiscoveredMember& member, DiscoveredMember&& older, WallTime now) {
    const auto responded_at = std::max(member.notes.responded_at, older.notes.responded_at);
    const auto forgotten_at = std::max(member.notes.forgotten_at, older.notes.forgotten_at);
    const bool is_listed_again = older.seen_at && !member.seen_at;
    const bool was_forgotten = member.is_forgotten || (older.is_forgotten && !is_listed_again);
    // A Monitor lists the containers of other clusters without querying them.
    if (is_container(member) && older.api == member.api &&
        older.notes.responded_at > member.notes.responded_at) {
        older.seen_at = member.seen_at;
        member = std::move(older);
    } else if (!is_found_by_address(member) && member.led_by.empty()) {
        member.led_by = std::move(older.led_by);
    }
    // A watch of the DCS sees no responses, but only a running Patroni keeps its key that long.
    const bool keeps_key = !is_found_by_address(member) && !member.seen_at &&
                           !member.silent_since && forgotten_at < now - k_longest_ttl;
    member.is_forgotten = was_forgotten && !keeps_key && responded_at <= forgotten_at;
    member.notes.responded_at = responded_at;
    member.notes.forgotten_at = forgotten_at;
}

}  // namespace

Members match_members(Members& newer, Members older, WallTime listed_at, WallTime now,
                      const OnMatch& on_match) {
    if (older.empty()) {
        return {};
    }
    // The index points into `newer`, which `on_match` changes.
    const MemberIndex index(newer);
    std::vector<std::pair<DiscoveredMember*, DiscoveredMember*>> matches;
    Members missing;
    for (DiscoveredMember& member : older) {
        if (const auto found = index.find(member)) {
            matches.emplace_back(&newer[*found], &member);
        } else {
            missing.push_back(std::move(member));
        }
    }
    for (const auto& [member, before] : matches) {
        on_match(*member, std::move(*before));
    }
    return still_expected(std::move(missing), newer, listed_at, now);
}

Members merge_members(Members newer, Members older, WallTime listed_at, WallTime now) {
    const auto complete = [now](DiscoveredMember& member, DiscoveredMember&& before) {
        add_older_facts(member, std::move(before), now);
    };
    Members missing = match_members(newer, std::move(older), listed_at, now, complete);
    std::ranges::move(missing, std::back_inserter(newer));
    return newer;
}

Discovery merge(Discovery first, Discovery second) {
    if (first.found_at < second.found_at) {
        std::swap(first, second);
    }
    if (codec::is_other_store(second.store, first.store)) {
        return first;
    }
    first.members = merge_members(std::move(first.members), std::move(second.members),
                                  second.found_at, first.found_at);
    first.configs.merge(second.configs);
    if (first.store.nodes.empty() && !second.store.id.empty()) {
        first.store = std::move(second.store);
    }
    return first;
}

void mark_forgotten(DiscoveredMember& member, WallTime now) {
    member.is_forgotten = true;
    member.notes.forgotten_at = now;
}

}  // namespace patroni::roster

namespace patroni {

void Discovery::remember(std::vector<DiscoveredMember> named, WallTime now) {
    members = roster::merge_members(std::move(named), std::move(members), found_at, now);
    found_at = now;
}

std::vector<DiscoveredMember> Discovery::vanished(
    const std::set<std::pair<std::string, std::string>>& named, WallTime now) const {
    roster::Members listed;
    for (const auto& [scope, name] : named) {
        DiscoveredMember& member = listed.emplace_back();
        member.scope = scope;
        member.name = name;
    }
    return roster::match_members(listed, members, found_at, now, [](auto&, auto&&) {});
}

}  // namespace patroni
