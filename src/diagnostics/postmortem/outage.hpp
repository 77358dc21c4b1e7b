// The chain of leaders, and the places where it breaks.
#pragma once

#include "postmortem/evidence.hpp"

#include <optional>
#include <string>
#include <vector>

namespace patroni::postmortem {

/// A leader fails at most `ttl` before the others notice it, and few clusters have a longer one.
inline constexpr std::chrono::seconds k_lead_time{150};

/// A slow member still reports the previous state, which it read at the beginning of its HA loop.
inline constexpr std::chrono::seconds k_echo{15};

/// What Patroni logs when a primary gives up its role.
inline constexpr Kinds k_demotions = {
    Kind::switchover,       Kind::manual_failover,      Kind::demotes_on_request,
    Kind::demotes_cluster,  Kind::demotes_without_dcs,  Kind::demoted_without_dcs,
    Kind::lock_not_renewed, Kind::demotes_without_lock, Kind::demotes_otherwise};
/// What a primary logs when it stops to accept writes.
inline constexpr Kinds k_stops = {Kind::shutdown, Kind::halt, Kind::crash, Kind::disk_full};
/// What members log while there is no leader lock.
inline constexpr Kinds k_without_leader = {Kind::lock_free, Kind::declines, Kind::lags,
                                           Kind::paused, Kind::honors_request};
inline constexpr Kinds k_sightings = {Kind::sees_lock, Kind::leads, Kind::follows};
inline constexpr Kinds k_promotions = {Kind::promoted, Kind::promoting, Kind::ready,
                                       Kind::in_history};

/// A member becomes the primary.
struct Takeover {
    std::string member;  ///< Empty if only a new timeline shows it.
    const Event* first_sign;
    /// The first event that shows it as a primary; nullptr if there is none.
    const Event* writable = nullptr;
    std::int64_t timeline = 0;  ///< 0 if it is unknown, or has not changed.
    bool is_dated = false;      ///< Otherwise it can have been long before its first sign.

    WallTime time() const { return (writable != nullptr ? writable : first_sign)->time; }
};

/// Returns the takeover that begins with this event.
Takeover takeover_at(const Event& sign, std::string member, const Evidence& evidence);

/// The time from the first sign that a leader has failed until there is a primary again.
struct Outage {
    enum class Type : std::uint8_t {
        failure,
        stray_primary,      ///< `leader` became a primary, while the real leader went on.
        cluster_promotion,  ///< Of a standby cluster.
        standby_leader_change,
    };

    Type type = Type::failure;
    std::string leader = {};  ///< The old one; empty if it is unknown.
    const Event* first_sign = nullptr;
    WallTime previous_end = WallTime::min();  ///< Earlier events belong to another outage.
    std::int64_t timeline = 0;                ///< That of the old leader is at least this.
    std::optional<Takeover> takeover = {};
    /// The next primary that the logs show, if they miss what happened until then.
    std::optional<Takeover> after_gap = {};
    WallTime next_begin = WallTime::max();   ///< Of the next failure that has a takeover.
    WallTime leads_again = WallTime::max();  ///< When the old leader takes over again.

    /// Returns nullopt if it is unknown.
    std::optional<bool> has_leader_changed(const Evidence& evidence) const;
};

/// The result refers to the evidence.
std::vector<Outage> find_outages(const Evidence& evidence);

/// Sets `next_begin` and `leads_again`.
void link_with_later_ones(std::vector<Outage>& outages);

/// True if no leader can have gone unnoticed in this time. `leader` had the lock before it.
bool is_watched(Span span, const std::string& leader, const Evidence& evidence);

/// True if a standby switches to a higher timeline. The first and last `k_echo` are ignored.
bool has_later_timeline(Span span, std::int64_t timeline, const Evidence& evidence);

/// True if one of its logs shows that the PostgreSQL of this leader has stopped in that time.
bool has_stopped(const std::string& leader, Span span, const Evidence& evidence);

/// Returns where a standby streams again, so that the failed leader may be running; or nullptr. A
/// stream at the end of the span can be from its successor.
const Event* resumed_stream(Span since_failure, const std::string& leader,
                            const Evidence& evidence);

/// False if a failed leader may have run again while it `held` its lock, and its logs do not show
/// what it did then.
bool is_one_failure(Span held, const std::string& leader, const Evidence& evidence);

/// True if a member sees its own lock, but does not act as a leader. A node of the DCS that is cut
/// off can report a lock that has expired.
bool is_unconfirmed_own_lock(const Event& sighting, const Evidence& evidence);

/// True if the member that has the lock with this event gives it up before its promotion.
bool is_of_cancelled_promotion(const Event& event, const Evidence& evidence);

/// True if the leader has heartbeats before and after that time, and stays in its role.
bool keeps_lock(const std::string& leader, WallTime time, const Evidence& evidence);

/// True if the log of the member that is seen with the lock shows no takeover after `since`.
bool is_denied_by_holder(const Event& sighting, WallTime since, const Evidence& evidence);

/// True if the member sees another holder of the lock at once. After a restart, a node of Consul
/// can report any earlier leader for a moment.
bool is_retracted(const Event& sighting, const Evidence& evidence);

/// True if the standby has started shortly before this event, and may still be replaying old WAL.
bool may_be_catching_up(const Event& event, const Evidence& evidence);

/// True if the next heartbeat after this switch to a new timeline is that of a standby cluster.
bool is_of_other_site(const Event& new_timeline, const Evidence& evidence);

/// True if the HA loop that has seen this lock ends as one of a standby cluster.
bool is_of_standby_leader(const Event& sighting, const Evidence& evidence);

bool ends_standby_cluster(const Event& event, const Evidence& evidence);

/// False if the cluster can have been promoted unnoticed before this event.
bool was_standby_cluster_until(const Event& event, const Evidence& evidence);

/// True if systemd stops a Patroni with this event, and no pause keeps PostgreSQL running.
bool stops_postgres_too(const Event& event, const Evidence& evidence);

/// True if the logs prove that this stop was one of a standby.
bool stops_standby(const Event& stop, const Evidence& evidence);

/// True if the logs prove that this stop was one of a primary.
bool stops_primary(const Event& stop, const Evidence& evidence);

/// True if the old leader has streamed from a primary that no log shows, before this takeover.
bool has_followed_another(const Outage& outage, const Takeover& takeover, const Evidence& evidence);

/// Returns the member that shows around this takeover that it was the primary; else it is empty.
std::string former_primary(const Outage& outage, const Evidence& evidence);

}  // namespace patroni::postmortem
