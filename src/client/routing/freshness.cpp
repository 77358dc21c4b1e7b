#include "routing/freshness.hpp"

#include "base/byte_size.hpp"
#include "cluster_settings/member_tags.hpp"
#include "observe/lag_limits.hpp"
#include "observe/member_kind.hpp"
#include "observe/replica_age.hpp"
#include "observe/wal_movement.hpp"

namespace patroni::routing {
namespace {

/// PostgreSQL's default for `max_standby_streaming_delay`.
constexpr double k_longest_query_delay_seconds = 30;

enum class Freshness { within, unknown, doubtful, beyond };

/// The lower bound decides, because the time of the last commit also ages while the primary is
/// idle. But a Monitor that has just begun has no lower bound. It believes that time if the standby
/// stays without the first WAL that the Monitor has seen.
Freshness freshness(const TopologyMember& member, std::optional<double> limit) {
    if (!limit || !observe::is_standby(member.role)) {
        return Freshness::within;
    }
    if (member.lag_seconds_at_least > *limit) {
        return Freshness::beyond;
    }
    if (!member.lag_seconds) {
        return member.lacks_earlier_wal ? Freshness::doubtful : Freshness::unknown;
    }
    if (!member.lacks_earlier_wal || *member.lag_seconds <= *limit) {
        return Freshness::within;
    }
    const bool has_lasted =
        std::chrono::duration<double>(member.lag_seconds_at_least) >= observe::k_pace_time;
    return has_lasted ? Freshness::beyond : Freshness::doubtful;
}

std::optional<double> default_limit(const Selector& selector) {
    return selector.max_lag_seconds ? std::nullopt : observe::LagLimits::of(selector).seconds;
}

bool has_stopped(const TopologyMember& member, const Selector& selector) {
    const bool is_stuck = member.progress == ReplicaProgress::stands_still &&
                          member.lag_seconds_at_least > k_longest_query_delay_seconds;
    return observe::is_replica(member.role) &&
           (member.has_lost_stream || (is_stuck && default_limit(selector)));
}

std::string age_reason(const TopologyMember& member) {
    const std::string age = age_text(member);
    return age.empty() ? "has data of an unknown age" : "is " + age + " behind";
}

}  // namespace

ReadRank read_rank(const TopologyMember& member, const Selector& selector) {
    const Freshness found = freshness(member, default_limit(selector));
    if (found == Freshness::beyond) {
        return member.progress == ReplicaProgress::stands_still ? ReadRank::last
                                                                : ReadRank::outdated;
    }
    if (found == Freshness::doubtful || has_stopped(member, selector)) {
        return ReadRank::doubtful;
    }
    // A replica that has fallen back to its archive stands still too. An archive is late by a
    // segment.
    const bool is_late = member.progress == ReplicaProgress::stands_still ||
                         cluster_settings::is_archive_replica(member.tags);
    return observe::is_replica(member.role) && is_late ? ReadRank::second : ReadRank::first;
}

std::string rank_reason(const TopologyMember& member, const Selector& selector) {
    if (has_stopped(member, selector)) {
        return member.has_lost_stream ? "receives no WAL" : "has stopped its replay";
    }
    if (read_rank(member, selector) == ReadRank::second) {
        return "does not follow the leader closely, unlike another replica";
    }
    return age_reason(member);
}

std::string age_text(const TopologyMember& member) {
    return observe::age_text(member.lag_seconds, member.lag_seconds_at_least);
}

bool is_outdated(const TopologyMember& member, const Selector& selector) {
    return freshness(member, observe::LagLimits::of(selector).seconds) == Freshness::beyond;
}

std::string limit_mismatch(const TopologyMember& member, const Selector& selector) {
    const observe::LagLimits limits = observe::LagLimits::of(selector);
    if (limits.bytes && !member.lag) {
        return "has an unknown lag";
    }
    if (limits.bytes && *member.lag > *limits.bytes) {
        return "is " + byte_size_text(*member.lag) + " behind";
    }
    if (limits.needs_known_age && freshness(member, limits.seconds) != Freshness::within) {
        return age_reason(member);
    }
    return "";
}

}  // namespace patroni::routing
