#include "routing/selection.hpp"

#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "observe/member_kind.hpp"
#include "routing/freshness.hpp"
#include "routing/member_address.hpp"

#include <algorithm>
#include <tuple>

namespace patroni::routing {
namespace {

using Target = Selector::Target;

/// Patroni compares tags as text, ignoring case.
bool has_tag(const Value& tags, std::string_view name, std::string_view wanted) {
    const Value* tag = tags.find(name);
    return tag != nullptr && equals_ignoring_case(cluster_settings::scalar_text(*tag), wanted);
}

std::string role_mismatch(const TopologyMember& member, Target target) {
    if (target != Target::primary && member.role == Role::primary && !member.holds_lock &&
        !member.writable) {
        return "is running as primary without the leader lock";
    }
    switch (target) {
        case Target::primary:
            return member.writable ? ""
                   : member.role == Role::primary
                       ? "is running as primary, but another member is the one to write to"
                       : "does not accept writes";
        case Target::standby_leader:
            return member.role == Role::standby_leader ? "" : "is not a standby leader";
        case Target::replica:
            return observe::is_replica(member.role) ? "" : "is not a replica";
        case Target::sync:
            return observe::is_sync(member.role) ? "" : "is not synchronous";
        case Target::async:
            return member.role == Role::replica ? "" : "is not an asynchronous replica";
        case Target::any:
            break;
    }
    return "";
}

/// Of any member but the primary, whose evidence is newer than its published state.
std::string state_mismatch(const TopologyMember& member, const Selector& selector) {
    if (!observe::serves_queries(member.state)) {
        return member.state.empty() ? "is not running" : "is " + shown_word(member.state);
    }
    if (member.unreachable) {
        return "accepts no connections";
    }
    if (!observe::is_standby(member.role)) {
        return "";
    }
    // As in Patroni's `GET /read-only`, the tag does not apply to a leader.
    if (observe::is_replica(member.role) &&
        cluster_settings::is_truthy(member.tags.find("noloadbalance"))) {
        return "has the noloadbalance tag";
    }
    if (member.progress == ReplicaProgress::diverged) {
        return "has diverged from the leader";
    }
    return limit_mismatch(member, selector);
}

std::string own_mismatch(const Topology& topology, const TopologyMember& member,
                         const Selector& selector) {
    if (!is_requested(topology, member.name, selector.names)) {
        return "is not one of the requested members";
    }
    if (auto reason = role_mismatch(member, selector.target); !reason.empty()) {
        return reason;
    }
    if (!member.draining.empty()) {
        return "is about to stop: " + member.draining;
    }
    if (!member.postgres) {
        return "has no known PostgreSQL address";
    }
    for (const auto& [name, wanted] : selector.tags) {
        if (!has_tag(member.tags, name, wanted)) {
            return "does not have the tag " + name + "=" + wanted;
        }
    }
    return selector.target == Target::primary ? "" : state_mismatch(member, selector);
}

/// True if another member that meets the selector has a better rank.
bool is_outranked(const Topology& topology, const TopologyMember& member,
                  const Selector& selector) {
    const ReadRank rank = read_rank(member, selector);
    if (rank == ReadRank::first) {
        return false;
    }
    return std::ranges::any_of(topology.members, [&](const TopologyMember& other) {
        if (observe::is_replica(other.role)) {
            return read_rank(other, selector) < rank &&
                   own_mismatch(topology, other, selector).empty();
        }
        const Selector wanted = has_fallback(selector) ? fallback_of(selector, topology) : selector;
        return std::max(read_rank(other, selector), ReadRank::leader) < rank &&
               !other.unreachable && own_mismatch(topology, other, wanted).empty();
    });
}

}  // namespace

bool is_requested(const Topology& topology, const std::string& name,
                  const std::vector<std::string>& names) {
    return names.empty() || std::ranges::any_of(names, [&](const std::string& requested) {
               const TopologyMember* found = topology.find(requested);
               return (found != nullptr ? found->name : requested) == name;
           });
}

std::string mismatch_reason(const Topology& topology, const TopologyMember& member,
                            const Selector& selector) {
    if (auto reason = own_mismatch(topology, member, selector); !reason.empty()) {
        return reason;
    }
    return is_outranked(topology, member, selector) ? rank_reason(member, selector) : "";
}

bool is_left_behind(const Topology& topology, const TopologyMember& member,
                    const Selector& selector) {
    if (!member.has_lost_stream || !is_outdated(member, selector)) {
        return false;
    }
    // Without a leader, all replicas lose their stream.
    const bool has_leader =
        topology.writable || topology.kind == Topology::Kind::with_standby_leader;
    return has_leader &&
           std::ranges::any_of(matching_members(topology, selector),
                               [&](const TopologyMember* other) {
                                   return read_rank(*other, selector) <= ReadRank::leader;
                               });
}

std::string outranked_replica(const Topology& topology, const Selector& selector) {
    for (const TopologyMember& member : topology.members) {
        if (own_mismatch(topology, member, selector).empty() &&
            is_outranked(topology, member, selector)) {
            return shown_word(member.name) + " " + rank_reason(member, selector);
        }
    }
    return "";
}

bool serves_reads(const TopologyMember& member) {
    return observe::is_standby(member.role) && state_mismatch(member, Selector()).empty();
}

const TopologyMember* member_at(const Topology& topology, const HostPort& postgres) {
    const auto rank = [](const TopologyMember& member) {
        return std::tuple(member.writable, member.holds_lock, member.role != Role::gone);
    };
    const TopologyMember* found = nullptr;
    for (const TopologyMember& member : topology.members) {
        if (is_same_server(member.postgres, postgres) &&
            (found == nullptr || rank(member) > rank(*found))) {
            found = &member;
        }
    }
    return found;
}

bool has_fallback(const Selector& selector) {
    return selector.target == Target::replica && selector.or_primary;
}

Selector fallback_of(const Selector& selector, const Topology& topology) {
    return {.target = topology.standby_cluster ? Target::standby_leader : Target::primary,
            .max_lag_bytes = selector.max_lag_bytes,
            .max_lag_seconds = selector.max_lag_seconds,
            .names = selector.names,
            .scope = selector.scope,
            .group = selector.group,
            .pooler = selector.pooler,
            .backend_port = selector.backend_port};
}

std::vector<const TopologyMember*> matching_members(const Topology& topology,
                                                    const Selector& selector) {
    std::vector<const TopologyMember*> matching;
    for (const TopologyMember& member : topology.members) {
        if (mismatch_reason(topology, member, selector).empty()) {
            matching.push_back(&member);
        }
    }
    if (matching.empty() && has_fallback(selector)) {
        return matching_members(topology, fallback_of(selector, topology));
    }
    return matching;
}

std::vector<const TopologyMember*> members_to_try(const Topology& topology,
                                                  const TopologyMember& selected,
                                                  const Selector& selector) {
    Selector wanted = selector;
    if (selector.target == Target::standby_leader) {  // Any replica can be the next one.
        wanted.target = Target::any;
    }
    const auto is_to_try = [&](const TopologyMember& member) {
        if (selector.target == Target::primary) {  // A former primary may still accept writes.
            return member.role != Role::gone && (member.role != Role::primary || member.holds_lock);
        }
        return mismatch_reason(topology, member, wanted).empty() ||
               (has_fallback(selector) &&
                mismatch_reason(topology, member, fallback_of(selector, topology)).empty());
    };
    std::vector<const TopologyMember*> members{&selected};
    for (const TopologyMember& member : topology.members) {
        if (member.name != selected.name && is_to_try(member)) {
            members.push_back(&member);
        }
    }
    if (selector.target == Target::replica) {  // libpq takes a standby leader for a replica.
        std::ranges::stable_partition(members, observe::is_replica, &TopologyMember::role);
    }
    return members;
}

bool may_match_later(const Topology& topology, const Selector& selector) {
    return selector.target != Target::primary || !topology.standby_cluster;
}

std::string no_match_reason(const Topology& topology, const Selector& selector) {
    const std::string scope = topology.scope.empty() ? "the cluster" : shown_word(topology.scope);
    if (topology.members.empty()) {
        return "no member of " + scope + " is known, but one may still be running";
    }
    const bool lacks_primary = selector.target == Target::primary && !topology.writable;
    const TopologyMember* writable = topology.find(topology.writable.value_or(""));
    if (selector.target == Target::primary && writable != nullptr && !writable->draining.empty()) {
        return shown_word(writable->name) + " " + mismatch_reason(topology, *writable, selector);
    }
    if (selector.target == Target::primary && writable != nullptr && !writable->postgres) {
        return "the primary " + shown_word(writable->name) +
               " has no known PostgreSQL address. The DCS may be down, or its member key may have "
               "expired: run patctl "
               "status. With Patroni before 1.6.1, use the DCS as the source, or registrator with "
               "an entry for port 5432";
    }
    std::string text =
        lacks_primary
            ? "no writable primary in " + scope + ": " + topology.why_not_writable
            : "no member of " + scope + " matches " + in_quotes(to_string(selector.target));
    for (const TopologyMember& member : topology.members) {
        if (lacks_primary && member.holds_lock) {
            continue;  // `why_not_writable` is about it, and newer than its published state.
        }
        const bool is_fallback = has_fallback(selector) && member.role == Role::standby_leader;
        const std::string reason = mismatch_reason(
            topology, member, is_fallback ? fallback_of(selector, topology) : selector);
        text += "\n  " + shown_word(member.name) + "  ";
        text += lacks_primary
                    ? std::string(to_string(member.role)) + ", " +
                          (member.state.empty() ? "state unknown" : shown_word(member.state))
                : reason.empty() ? "has not responded yet"
                                 : reason;
    }
    return text;
}

}  // namespace patroni::routing
