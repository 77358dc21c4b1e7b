#include "monitor/read_choice.hpp"

#include "base/random_engine.hpp"
#include "base/text.hpp"
#include "observe/member_kind.hpp"
#include "routing/freshness.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace patroni::monitor {
namespace {

/// Members whose round trip is this much longer than the shortest one count as equally near, as in
/// the drivers of MongoDB.
constexpr std::chrono::milliseconds k_near{15};
/// A near member stays near up to this difference, so that one at the limit does not flap.
constexpr std::chrono::milliseconds k_still_near{20};
/// After the first response. Without it, the fastest member would get all first connections.
constexpr std::chrono::milliseconds k_wait_for_others{50};
/// A full server is skipped for this long. The time doubles while it stays full.
constexpr std::chrono::milliseconds k_min_full_time{10'000};
constexpr std::chrono::milliseconds k_max_full_time{160'000};
/// Covers the move of a pool to another server.
constexpr std::chrono::minutes k_move_time{1};
constexpr std::size_t k_max_rotations = 1000;

void keep_only(std::set<std::string>& names, const ReadChoice::Members& members) {
    std::erase_if(names, [&](const std::string& name) {
        return std::ranges::count(members, name, &TopologyMember::name) == 0;
    });
}

}  // namespace

bool SelectorOrder::operator()(const Selector& left, const Selector& right) const {
    const auto fields = [](const Selector& one) {
        return std::tie(one.target, one.max_lag_bytes, one.max_lag_seconds, one.tags, one.names,
                        one.or_primary, one.pooler, one.backend_port);
    };
    return fields(left) < fields(right);
}

const TopologyMember* ReadChoice::choose(const Selector& selector, const Facts& facts) {
    Rotation& rotation = rotation_of(selector, facts.now);
    Members members = update(rotation, selector, facts);
    if (!members.empty()) {
        keep_only(*rotation.supplied, members);
    } else if (with_room(rotation, selector, facts).empty()) {
        members = nearest(routing::matching_members(facts.cluster, selector), rotation, facts);
    }
    return members.empty() ? nullptr : members[rotation.turn++ % members.size()];
}

std::string ReadChoice::note_choice(const Selector& selector, const TopologyMember& chosen,
                                    const Facts& facts) {
    const bool is_fallback = routing::has_fallback(selector) && observe::is_leader(chosen.role);
    const std::string reason =
        is_fallback ? routing::outranked_replica(facts.cluster, selector) : "";
    const bool was_reported =
        std::exchange(rotation_of(selector, facts.now).has_left_replicas, !reason.empty());
    if (was_reported || reason.empty()) {
        return {};
    }
    return "reads of " + in_quotes(facts.cluster.scope) + " go to the leader " +
           shown_word(chosen.name) + ", because " + reason +
           ". Repair that replica. To keep reads off the leader, turn off the fallback";
}

Destinations ReadChoice::destinations(const Selector& selector, const Facts& facts) {
    Rotation& rotation = rotation_of(selector, facts.now);
    Destinations found;
    for (const TopologyMember* member : update(rotation, selector, facts)) {
        found.servers.insert(*member->postgres);
    }
    for (const TopologyMember* member : routing::matching_members(facts.cluster, selector)) {
        found.matching.insert(*member->postgres);
        found.has_full_server = found.has_full_server || is_full(*member, facts.now);
    }
    found.widened_at = rotation.widened_at;
    return found;
}

ReadChoice::Members ReadChoice::members_to_measure(const Selector& selector, const Facts& facts) {
    const Rotation& rotation = rotation_of(selector, facts.now);
    Members due;
    for (const TopologyMember* member : with_room(rotation, selector, facts)) {
        if (!rotation.nearest.contains(member->name) &&
            distances.schedule_measurement(member->name, facts.now)) {
            due.push_back(member);
        }
    }
    return due;
}

ReadChoice::Members ReadChoice::candidates(const Selector& selector, const Facts& facts) {
    return with_room(rotation_of(selector, facts.now), selector, facts);
}

std::optional<ReadChoice::Time> ReadChoice::awaited_until(const Members& candidates,
                                                          const Facts& facts) {
    const auto measured = std::ranges::count_if(
        candidates, [&](const TopologyMember* member) { return facts.is_measured(*member); });
    if (measured == 0 || measured == std::ssize(candidates)) {
        return std::nullopt;
    }
    first_response_at_ = first_response_at_.value_or(facts.now);
    const Time until = *first_response_at_ + k_wait_for_others;
    return until > facts.now ? std::optional(until) : std::nullopt;
}

void ReadChoice::on_full(const HostPort& server, Time now) {
    std::erase_if(full_,
                  [now](const auto& entry) { return entry.second.until + k_move_time < now; });
    Full& full = full_[server];
    if (full.until <= now) {
        full.time = std::clamp(2 * full.time, k_min_full_time, k_max_full_time);
        full.until = now + with_jitter(full.time);
    }
}

ReadChoice::Rotation& ReadChoice::rotation_of(const Selector& selector, Time now) {
    if (!rotations_.contains(selector)) {
        if (rotations_.size() >= k_max_rotations) {
            rotations_.erase(std::ranges::min_element(
                rotations_, {}, [](const auto& entry) { return entry.second.used_at; }));
        }
        rotations_[selector].turn = random_engine()();  // Many clients have only one connection.
    }
    Rotation& rotation = rotations_[selector];
    rotation.used_at = now;
    return rotation;
}

/// Returns the members that take turns now.
ReadChoice::Members ReadChoice::update(Rotation& rotation, const Selector& selector,
                                       const Facts& facts) {
    const Members usable = with_room(rotation, selector, facts);
    Members members = nearest(usable, rotation, facts);
    rotation.nearest.clear();
    for (const TopologyMember* member : members) {
        rotation.nearest.insert(member->name);
        if (observe::is_leader(member->role)) {
            rotation.on_primary_at = facts.now;
        }
    }
    if (members.empty()) {
        return members;  // The connections stay where they are.
    }
    if (!rotation.supplied) {
        rotation.supplied = rotation.nearest;
    }
    keep_only(*rotation.supplied, usable);
    if (!std::ranges::includes(*rotation.supplied, rotation.nearest)) {
        rotation.supplied = rotation.nearest;
        rotation.widened_at = facts.now;
    }
    return members;
}

/// The members that would match if the full ones were down. The overflow of the replicas could fill
/// the primary too, and block writes. So it only takes back reads that have just left it.
ReadChoice::Members ReadChoice::with_room(const Rotation& rotation, const Selector& selector,
                                          const Facts& facts) const {
    Members matching = routing::matching_members(facts.cluster, selector);
    if (std::ranges::none_of(matching, [&](const auto* one) { return is_full(*one, facts.now); })) {
        return matching;
    }
    Topology rest = facts.cluster;
    for (TopologyMember& member : rest.members) {
        member.unreachable = member.unreachable || is_full(member, facts.now);
    }
    Selector next = selector;
    next.or_primary = selector.or_primary && rotation.on_primary_at > facts.now - k_move_time;
    // A full server is no reason to read older data.
    const bool accepts_old =
        routing::read_rank(*matching.front(), selector) > routing::ReadRank::leader;
    matching.clear();
    for (const TopologyMember* copy : routing::matching_members(rest, next)) {
        const bool is_old = routing::read_rank(*copy, selector) > routing::ReadRank::leader;
        if (!is_full(*copy, facts.now) && (accepts_old || !is_old)) {
            matching.push_back(facts.cluster.find(copy->name));
        }
    }
    return matching;
}

ReadChoice::Members ReadChoice::nearest(Members members, const Rotation& rotation,
                                        const Facts& facts) const {
    std::erase_if(members, [&](const auto* member) { return !facts.is_measured(*member); });
    auto shortest = std::chrono::microseconds::max();
    for (const TopologyMember* member : members) {
        shortest = std::min(shortest, distances.of(*member));
    }
    std::erase_if(members, [&](const TopologyMember* member) {
        const auto limit = rotation.nearest.contains(member->name) ? k_still_near : k_near;
        return distances.of(*member) - shortest > limit;
    });
    return members;
}

bool ReadChoice::is_full(const TopologyMember& member, Time now) const {
    const auto found = member.postgres ? full_.find(*member.postgres) : full_.end();
    return found != full_.end() && found->second.until > now;
}

}  // namespace patroni::monitor
