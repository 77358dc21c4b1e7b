#include "codec/gone_members.hpp"

#include "base/text.hpp"
#include "codec/dcs_values.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

namespace patroni::codec {

namespace {

constexpr std::chrono::hours k_lately{1};

bool has_recent_change(const std::vector<HistoryEntry>& history, WallTime now) {
    const auto changed = history.empty() ? std::nullopt : time_of(history.back());
    return changed && now - *changed <= k_lately;
}

}  // namespace

std::optional<WallTime> time_of(const HistoryEntry& entry) {
    const auto time = entry.timestamp ? Timestamp::parse(*entry.timestamp) : std::nullopt;
    return time ? time->time : std::nullopt;
}

FormerLeaders former_leaders(const std::vector<HistoryEntry>& history,
                             const std::optional<std::string>& leader, WallTime now) {
    const bool is_recorded = !history.empty() && history.back().new_leader == leader;
    const auto changed_at = is_recorded ? time_of(history.back()) : now;
    FormerLeaders former;
    std::optional<WallTime> replaced_at;  // The end of the leadership that is looked at.
    const auto is_too_old = [&] {
        if (former.names.empty()) {
            return false;
        }
        return !changed_at || !replaced_at || *changed_at - *replaced_at > k_lately;
    };
    for (auto entry = history.rbegin(); entry != history.rend() && entry->new_leader; ++entry) {
        if (entry->new_leader != leader && !is_too_old()) {
            former.names.insert(*entry->new_leader);
        }
        replaced_at = time_of(*entry);
    }
    former.has_unknown = !is_too_old();
    return former;
}

std::set<std::string> recent_leaders(const std::vector<HistoryEntry>& history,
                                     const std::optional<std::string>& leader, WallTime now) {
    return has_recent_change(history, now) ? former_leaders(history, leader, now).names
                                           : std::set<std::string>();
}

bool has_unknown_recent_leader(const std::vector<HistoryEntry>& history,
                               const std::optional<std::string>& leader, WallTime now) {
    return has_recent_change(history, now) && former_leaders(history, leader, now).has_unknown;
}

bool names_previous_leader(const std::vector<HistoryEntry>& history) {
    return history.size() >= 2 && history[history.size() - 2].new_leader.has_value();
}

void add_former_leaders(ClusterOverview& overview, const std::vector<HistoryEntry>& history,
                        WallTime now, const std::vector<RosterEntry>& known) {
    overview.promoted_at = history.empty() ? std::nullopt : time_of(history.back());
    const PublishedMember* leader = overview.leader();
    if (leader == nullptr) {
        return;
    }
    for (const std::string& name : recent_leaders(history, leader->name, now)) {
        if (std::ranges::any_of(known, [&](const RosterEntry& before) {
                const bool has_name = before.memory.key.empty()
                                          ? before.name == name
                                          : before.memory.patroni_name == name;
                return has_name &&
                       (before.memory.is_forgotten || before.memory.led_by == leader->name) &&
                       (!overview.scope || !before.scope || overview.scope == before.scope);
            })) {
            continue;
        }
        const auto gone = std::ranges::find(overview.gone, name, &GoneMember::name);
        if (gone != overview.gone.end()) {
            gone->may_have_led = true;
        } else if (std::ranges::find(overview.members, name, &PublishedMember::name) ==
                   overview.members.end()) {
            overview.gone.push_back({.name = name,
                                     .named_by = "GET /history",
                                     .api = {},
                                     .postgres = {},
                                     .may_have_led = true,
                                     .named_in = NamedIn::history});
        }
    }
}

std::string leader_of(const Cluster& cluster, std::string_view member) {
    const PublishedMember* published = cluster.find(member);
    return published != nullptr && parse_role(published->role_reported) == Role::primary
               ? published->name
               : cluster.leader.value_or("");
}

void add_vanished(std::vector<GoneMember>& gone, const RosterEntry& before,
                  const std::optional<std::string>& leader) {
    const std::string slot = slot_name_from_member_name(*before.name);
    auto member = std::ranges::find_if(gone, [&](const GoneMember& one) {
        return equals_ignoring_case(one.name, *before.name) ||
               (one.named_in == NamedIn::status_key && one.name == slot);
    });
    if (before.memory.is_forgotten) {
        // Commits or a failover can be waiting for the member that these keys name.
        if (member != gone.end() && member->named_in != NamedIn::leader_key &&
            member->named_in != NamedIn::sync_key) {
            gone.erase(member);
        }
        return;
    }
    if (member == gone.end()) {
        gone.push_back({.name = *before.name,
                        .named_by = k_named_by_memory,
                        .api = {},
                        .postgres = {},
                        .may_have_led = before.memory.led_by == before.name,
                        .named_in = NamedIn::memory});
        member = std::prev(gone.end());
    } else if (leader && before.memory.led_by == *leader && before.name != leader) {
        member->may_have_led = false;
    }
    member->name = *before.name;  // It can have the name of its slot.
    member->api = member->api ? member->api : before.api;
    member->postgres = member->postgres ? member->postgres : before.postgres;
}

bool is_other_store(const KnownStore& before, const KnownStore& now) {
    return !before.id.empty() && !now.id.empty() && before.id != now.id;
}

GoneMembers::GoneMembers(const std::vector<PublishedMember>& members, std::string path)
    : path_(std::move(path)) {
    for (const PublishedMember& member : members) {
        known_.insert(to_lower(member.name));
        known_slots_.insert(slot_name_from_member_name(member.name));
    }
}

void GoneMembers::add(std::string_view name, std::string_view key, NamedIn place,
                      std::optional<Origin> api) {
    std::string lower = to_lower(name);
    if (name.empty() || known_.contains(lower)) {
        return;
    }
    const auto [entry, added] = gone_.try_emplace(std::move(lower));
    GoneMember& member = entry->second;
    if (added) {
        // `retain_slots` can name its slot later.
        member.name = name;
        member.named_by = path_ + std::string(key);
        member.named_in = place;
        known_slots_.insert(slot_name_from_member_name(name));
    }
    // Only `failsafe` has addresses, and it comes later.
    if (!member.api) {
        member.api = std::move(api);
    }
}

void GoneMembers::add_slot(std::string_view slot) {
    if (!known_slots_.contains(slot)) {
        add(slot, "status", NamedIn::status_key);
    }
}

std::vector<GoneMember> GoneMembers::members() && {
    std::vector<GoneMember> members;
    members.reserve(gone_.size());
    for (auto& [lower, member] : gone_) {
        members.push_back(std::move(member));
    }
    std::sort(members.begin(), members.end(), [](const GoneMember& left, const GoneMember& right) {
        return left.name < right.name;
    });
    return members;
}

}  // namespace patroni::codec
