#pragma once

#include "observe/live_replicas.hpp"
#include "observe/observed_cluster.hpp"
#include "routing/announced_stops.hpp"
#include "routing/key_grace.hpp"
#include "routing/pod_evidence.hpp"
#include "routing/reported_lock.hpp"
#include "routing/route_rules.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/topology.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::routing {

inline constexpr const char* k_forgotten_reason = "the cluster was forgotten";

/// The current Topology of one cluster, with an event for each change. RouteRules decide which
/// member is writable.
///
/// No I/O and no clock: after each call, the caller takes the `events`, probes the member that
/// `probe` returns, and calls `on_timer` at the time that `due` returns.
class LiveCluster {
public:
    using Time = RouteRules::Time;

    struct Options {
        RouteRules::Options rules;
        AnnouncedStops::Options stops;
    };

    LiveCluster(std::string scope, std::optional<int> group, Options options = {});

    /// The DCS is Kubernetes. Call it before the first event.
    void use_pods() { pods_.emplace(); }
    using Addresses = std::map<std::string, HostPort>;  ///< Of PostgreSQL, by member name.
    /// From an earlier run, for a primary whose member key has already expired.
    void set_known_addresses(Addresses addresses) { known_addresses_ = std::move(addresses); }
    /// See `ClusterChoice::is_outlived`. It only explains why no member is writable.
    void set_outlived(bool is_outlived) { is_outlived_ = is_outlived; }
    void set_clock(WallTime clock, Time now);
    void set_source(RouteRules::Source source, Time now);
    /// From now on the leader is probed in time, so that its silence holds writes.
    void protect_writes(Time now);
    void set_limits(const observe::LagLimits& limits, Time now);
    /// The DCS has new data; nullptr: it has no key of this cluster.
    /// Why the DCS does not show the leader lock; empty: it does. It takes effect with the next
    /// event.
    void set_missing_state(std::string reason) { missing_state_ = std::move(reason); }
    /// Empty while the members are queried instead of the DCS.
    std::string missing_state() const {
        return source_ == RouteRules::Source::store ? missing_state_ : "";
    }
    void on_cluster_changed(const Cluster* cluster, Time now);
    /// The last call: all sessions are stale, and no member is writable.
    void on_forgotten(Time now);
    void on_watch_gap() { rules_.on_watch_gap(); }

    /// What the members' own responses show. Ignored while the DCS responds. A member becomes
    /// writable only in the `on_contacts` that follows.
    void on_observed(const observe::ObservedCluster& observed, observe::OverviewFacts overview,
                     const observe::Contacts& contacts, Time now);
    /// Applies the results of its members that are new since the last call.
    void on_contacts(const observe::Contacts& contacts, Time now);
    void on_connect(std::string_view member, std::optional<ErrorKind> failure, Time started_at,
                    Time now);
    void on_session_lost(std::string_view member, Time now) { rules_.on_session_lost(member, now); }
    void on_timer(Time now);
    void on_thawed(Time now);

    /// Starts the events with one of the kind `current`.
    void start_events();
    bool has_events() const noexcept { return has_events_; }
    std::vector<TopologyEvent> take_events() { return std::exchange(events_, {}); }

    /// Never nullptr.
    const std::shared_ptr<const Topology>& topology() const noexcept { return topology_; }
    std::optional<Probe> probe() const;
    std::optional<Time> due() const;
    const LockExpiry& lock_expiry() const noexcept { return rules_.lock_expiry(); }
    bool awaits_confirmation() const { return rules_.awaits_confirmation(); }
    const observe::LiveReplicas& replicas() const noexcept { return replicas_; }
    /// nullopt unless the DCS is Kubernetes.
    const std::optional<PodEvidence>& pods() const noexcept { return pods_; }
    RouteRules::Source source() const noexcept { return source_; }
    /// The last one that was known; empty: none.
    const std::string& system_identifier() const noexcept { return system_identifier_; }

private:
    void set_config(Value config);
    void set_members_of_pods(const Cluster& cluster, Time now);
    void on_member_keys(const Cluster& cluster, Time now);
    void check_pod_of_leader(Time now);
    void find_failsafe_leader(const Cluster& cluster);
    void update_system_identifier(const std::string& identifier);
    void set_members(const observe::ObservedCluster& observed);
    bool is_premature(const LockReport& report, const observe::Contacts& contacts, Time now);
    void update_pause(const observe::Contacts& contacts, Time now);
    void update_succession(const observe::Contacts& contacts, Time now);
    void on_contact(TopologyMember& member, const observe::Contact& contact, Time now);
    std::string other_identity(const TopologyMember& member, const MemberStatus& response) const;
    const observe::Contact& contact_of_leader(const observe::Contacts& contacts);
    template <class Members>
    void set_announced_stops(const Members& members, const Value& config, Time now);
    void set_members(std::vector<TopologyMember> members);
    TopologyMember* find(std::string_view member);
    bool is_listed(std::string_view member) const;
    void update(Time now);
    void update_topology();
    Topology build() const;
    void add_unlisted_members(Topology& topology) const;

    std::string scope_;
    std::optional<int> group_;
    RouteRules rules_;
    AnnouncedStops stops_;
    observe::LiveReplicas replicas_;
    KeyGrace key_grace_;
    std::optional<PodEvidence> pods_;
    RouteRules::Source source_ = RouteRules::Source::store;
    std::string missing_state_;
    std::string system_identifier_;
    Value config_;  ///< The dynamic configuration; null: unknown.
    bool protects_writes_ = false;
    bool exists_ = false;
    bool is_outlived_ = false;
    bool is_standby_cluster_ = false;
    bool is_paused_ = false;
    std::optional<ScheduledSwitchover> scheduled_switchover_;
    std::vector<TopologyMember> members_;  ///< Sorted by name.
    /// Containers that are no longer listed and do not respond. They can still be promoted.
    std::vector<TopologyMember> missing_;
    Successor unlisted_successor_ = Successor::none;
    std::map<std::string, std::uint64_t> applied_;  ///< By member: `Contact::number`.
    ReportedLock reported_lock_;
    Addresses known_addresses_;
    /// The last leader. Its member key can expire while it remains primary: in failsafe mode, or
    /// when its Patroni was stopped in maintenance mode.
    std::optional<TopologyMember> leader_;
    std::shared_ptr<const Topology> topology_ = std::make_shared<const Topology>();
    std::vector<TopologyEvent> events_;
    bool has_events_ = false;
};

/// The events between two states of a cluster. `cut` and `not_writable` come before `writable`, so
/// that a pool closes its stale connections before it opens new ones.
std::vector<TopologyEvent> changes_between(const std::shared_ptr<const Topology>& before,
                                           const std::shared_ptr<const Topology>& now);

}  // namespace patroni::routing
