#pragma once

#include <patroni/types/cluster.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// How a replica keeps up with its leader. A Monitor counts a replica as standing still if it does
/// not stream, or has not received or replayed the missing WAL for two `loop_wait`. A cascading
/// replica stands still or has diverged if its upstream replica does.
enum class ReplicaProgress {
    unknown,       ///< There is no evidence, or the member is no standby.
    follows,       ///< It soon reaches the position that the leader had.
    behind,        ///< It advances, but does not keep pace.
    stands_still,  ///< It does not stream, or its received or replayed position is stuck.
    diverged,      ///< Its history differs from the leader's, so it can have discarded data.
};

/// "unknown", "follows", "behind", "stands_still", "diverged".
std::string_view to_string(ReplicaProgress progress) noexcept;

/// One member of a Topology. Its facts are published ones, completed by the queries of the Monitor.
struct TopologyMember {
    std::string name;
    /// The published role. The holder of the leader lock is the leader, even before its promotion
    /// is complete.
    Role role = Role::unknown;
    std::string state;                 ///< As published: "running", "streaming", "stopped", ...
    std::optional<HostPort> postgres;  ///< The address for PostgreSQL clients.
    std::optional<Origin> api;
    bool holds_lock = false;  ///< It holds the leader lock.
    bool writable = false;    ///< True for `Topology::writable`.
    std::optional<std::int64_t> timeline;
    /// Bytes behind an earlier position of the leader: the receive lag or the replay lag, whichever
    /// is larger. For a standby leader, it is the WAL that it has received but not replayed. It can
    /// be one HA loop old (`loop_wait`, 10 s by default). nullopt if a position is unknown, or the
    /// member has diverged.
    std::optional<std::uint64_t> lag;
    /// The age of its data at its last sample; see `MemberHealth::lag_seconds`. Before Patroni 4.1,
    /// it is known only to a Monitor that selects replicas, or that has no DCS.
    std::optional<double> lag_seconds = {};
    /// The lower bound of that age, right to one sample. A limit refuses by this one.
    double lag_seconds_at_least = 0;
    /// It lacks WAL from before this Monitor began. So it can be much older than the lower bound.
    bool lacks_earlier_wal = false;
    /// No WAL arrives, although it has had the time to connect to the leader.
    bool has_lost_stream = false;
    Value tags;  ///< An object, or null.
    /// The average response time of its REST API. If that does not respond, it is the time to
    /// connect to PostgreSQL. nullopt until a client has requested such a member.
    std::optional<std::chrono::microseconds> round_trip;
    bool unreachable = false;  ///< The last connection to its PostgreSQL failed.
    /// Increases when write connections to this member become stale, because it may no longer be
    /// writable. Close connections of earlier generations; see `PoolGuard`.
    std::uint64_t generation = 1;
    /// `PublishedMember::pooler`. Known only with a DCS.
    std::optional<HostPort> pooler = {};
    /// Why no new work should start on this member: "a switchover is announced for
    /// 2030-01-31T03:00:00Z". Running transactions can still write. Empty if no stop is imminent.
    /// See `MonitorOptions::planned_hold`.
    std::string draining = {};
    /// Its name in Patroni, which differs from `name` with registrator. Empty if it is unknown.
    std::string patroni_name = {};
    /// The name that registrator has for it; empty with any other source.
    std::string alias = {};
    /// A diverged replica is never selected, and one that stands still only if no other matches.
    ReplicaProgress progress = ReplicaProgress::unknown;

    friend bool operator==(const TopologyMember&, const TopologyMember&) = default;
};

/// The state of one cluster in a Monitor. Immutable, so it can be kept and shared between threads.
/// The Monitor creates a new one for each change, so keep it while you use a pointer into it.
struct Topology {
    enum class Kind {
        unknown,              ///< Nothing is known about the cluster yet, or it does not exist.
        no_leader,            ///< No member holds the leader lock.
        with_leader,          ///< A member holds the leader lock. It may not be writable yet.
        with_standby_leader,  ///< A member of a standby cluster holds the leader lock.
    };
    Kind kind = Kind::unknown;
    std::uint64_t version = 0;  ///< Increases by 1 with each group of events.
    std::string scope;
    std::optional<int> group;      ///< The group of a Citus cluster (Patroni >= 3.0.0).
    bool standby_cluster = false;  ///< It replicates from another cluster and is read-only.
    bool paused = false;           ///< Maintenance mode.
    /// The primary continues without the leader lock, in Patroni's failsafe mode.
    bool failsafe = false;
    bool store_lost = false;  ///< The DCS does not respond. Members are queried instead.
    /// Two members run as a primary, and the lock holder is unknown.
    bool split = false;
    std::optional<std::string> writable;  ///< The member that accepts writes.
    std::string why_not_writable;         ///< The reason if there is none, otherwise empty.
    std::optional<ScheduledSwitchover> scheduled_switchover;
    std::vector<TopologyMember> members;  ///< Sorted by name.

    /// Returns the member with this `name`, or else the only one with this as its other name or
    /// as `host:port` of its REST API; or nullptr.
    const TopologyMember* find(std::string_view member) const& noexcept;
    /// The holder of the leader lock; nullptr if there is none.
    const TopologyMember* lock_holder() const& noexcept;

    /// @cond
    void find(std::string_view) const&& = delete;
    void lock_holder() const&& = delete;
    /// @endcond

    friend bool operator==(const Topology&, const Topology&) = default;
};

/// "unknown", "no_leader", "with_leader", "with_standby_leader".
std::string_view to_string(Topology::Kind kind) noexcept;

/// A change reported by a Monitor. The events of one change arrive together. A change of the leader
/// lock comes first, then `cut`, and `writable` last. So you can close the old connections before
/// you open new ones.
struct TopologyEvent {
    enum class Kind {
        current,       ///< The first event of each cluster. `now` is its state.
        lock_moved,    ///< `member` has acquired the leader lock. It will become writable soon.
        lock_lost,     ///< `member` has lost the leader lock, and no member holds it.
        split,         ///< See `Topology::split`.
        cut,           ///< Write connections to `member` are stale. It has a new generation.
        not_writable,  ///< `member` is no longer writable.
        writable,      ///< `member` is now writable.
        member_joined,
        member_left,
        role,
        state,
        tags,
        timeline,
        paused,
        resumed,
        failsafe,              ///< Failsafe mode has started or ended.
        switchover_scheduled,  ///< A switchover was scheduled, changed or cancelled.
        store_lost,            ///< The DCS does not respond. Further events come from members.
        store_back,
        ended,     ///< The last event. The Monitor has stopped for the reason in `why`.
        draining,  ///< `why` is the new `TopologyMember::draining`, or "over" when it has ended.
        /// See `Monitor::forget_cluster`. `now` has no members. A new cluster begins with
        /// `current`.
        forgotten,
    };
    Kind kind = Kind::current;
    /// The cluster before and after the event; never nullptr. Simultaneous events share both.
    std::shared_ptr<const Topology> before;
    std::shared_ptr<const Topology> now;  ///< The cluster after the event; never nullptr.
    std::string member;                   ///< Empty for events of the whole cluster.
    std::string why;                      ///< For people, safe to print; may be empty.
};

/// The name of the kind: "lock_moved".
std::string_view to_string(TopologyEvent::Kind kind) noexcept;

/// The requirements for a member.
struct Selector {
    enum class Target {
        primary,         ///< The member that accepts writes.
        replica,         ///< Any running replica, synchronous or not.
        sync,            ///< A synchronous standby. In quorum mode, it can still lack a commit.
        async,           ///< A replica that is not synchronous.
        standby_leader,  ///< The leader of a standby cluster.
        any,             ///< Any running member.
    };
    Target target = Target::primary;
    /// The maximum lag of a replica or standby leader in bytes, including WAL that it has not
    /// replayed. Those with unknown lag are excluded. nullopt: no limit.
    std::optional<std::uint64_t> max_lag_bytes = std::nullopt;
    /// The maximum age of the data on a replica or standby leader. Those with an unknown age are
    /// excluded. `INFINITY` means no limit.
    ///
    /// Without it, a standby that is known to be more than 60 s behind is selected only if no other
    /// member matches. That default does not apply with `names`.
    std::optional<double> max_lag_seconds = std::nullopt;
    /// The member must have all of these tags, compared as text.
    std::vector<std::pair<std::string, std::string>> tags = {};
    /// Only these members, by either of their names; empty: all.
    std::vector<std::string> names = {};
    /// Selects the primary or standby leader if no replica is suitable. Only for `replica`.
    bool or_primary = true;
    /// The cluster, if the Monitor watches several; empty: the only one.
    std::string scope = {};
    /// The group of a Citus cluster; nullopt: the coordinator.
    std::optional<int> group = std::nullopt;
    /// Connects to the pooler that the member publishes (`postgresql.proxy_address`), if it has
    /// one. Only a DCS has that address, and an entry in `Seeds::addresses` takes precedence.
    bool pooler = false;
    /// Connects to this port of the member, on which a pooler listens. 0: the published port.
    std::uint16_t backend_port = 0;
};

/// "primary", "replica", "sync", "async", "standby_leader", "any".
std::string_view to_string(Selector::Target target) noexcept;

/// The result of `Monitor::select`. The member was suitable at that time, so connect soon, and
/// select again for the next connection.
struct Selection {
    TopologyMember member;                     ///< The selected member.
    HostPort postgres;                         ///< Its PostgreSQL; see `HostPort::ip`.
    std::shared_ptr<const Topology> topology;  ///< The cluster at the time of the selection.
    /// Where to connect. It differs from `postgres` only with `Selector::pooler` or `backend_port`.
    HostPort address = {};
};

}  // namespace patroni
