#pragma once

#include "observe/contacts.hpp"
#include "requests/need.hpp"
#include "routing/live_cluster.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::monitoring {

/// States what a Monitor must know from the members of one cluster:
///
/// - It *probes* the leader when RouteRules ask for that, and regularly if no watch covers it.
/// - It *searches* the other members while the leader is in doubt, unless it watches the DCS.
/// - It *polls* them for a program that observes the cluster, unless it watches the DCS.
/// - It *measures* the members that a selection may return.
/// - It *samples* the position of a replica for a program that reads, when LiveReplicas lacks it.
///
/// No I/O and no clock: call `update` after each event, and at `due`.
class MemberNeeds {
public:
    struct Facts {
        const topology::LiveCluster& live;
        const topology::Contacts& contacts;
        const Addresses& addresses;  ///< Of all possible members. Empty while the DCS responds.
        Interest interest;
        bool is_awaited = false;  ///< A selection finds no matching member.
        Time poll_affordable_at;  ///< From then on, the budget is enough to query all members.
    };

    std::vector<Need> update(const Facts& facts, Time now);
    std::optional<Time> due() const noexcept { return due_; }

    void measure(const TopologyMember& member, Time now);
    /// A hung server gets no connections: its kernel would accept them, so it would look reachable.
    void set_hung(const HostPort& postgres, bool is_hung);

    /// Until then, what the Monitor knows about the replicas may be hours old. nullopt: it is not.
    std::optional<Time> first_poll_until() const noexcept { return first_poll_until_; }
    /// An earlier result of a replica is from a time without polls.
    Time polls_from() const noexcept { return polls_from_; }
    /// True for a moment while a replica may turn out to be within the lag limit.
    bool awaits_first_samples() const noexcept { return awaits_first_samples_; }

private:
    using Needs = std::vector<Need>;

    /// The leader comes first, so that no replica's position is older than the leader's.
    struct Poll {
        std::optional<Time> leader_from;  ///< Set while the leader's result is missing.
        std::optional<Time> others_from;
        Time next_at{};
        bool is_routine = false;  ///< No event has set `next_at`.
    };

    void on_source_changed(topology::RouteRules::Source source, Time now);
    void add_probes(const Facts& facts, Time now, Needs& needs);
    Need probe_after_event(const TopologyMember& member, Time now) const;
    void add_routine_probes(const Facts& facts, const TopologyMember& leader, Needs& needs) const;
    void add_search(const Facts& facts, Time now, Needs& needs);
    void add_poll(const Facts& facts, Time now, Needs& needs);
    void add_routine_polls_of_reader(const Facts& facts, Needs& needs) const;
    void start_polls(const Facts& facts, Time now);
    void add_samples(const Facts& facts, Time now, Needs& needs);
    void add_measurements(const Facts& facts, Time now, Needs& needs);
    void add_port_check(const Facts& facts, const TopologyMember& member, Time since,
                        Needs& needs) const;
    void add_recheck(const Facts& facts, const TopologyMember& member, Needs& needs) const;
    void add_connection(const TopologyMember& member, Need need, Needs& needs) const;
    bool is_watched() const noexcept { return source_ == topology::RouteRules::Source::store; }

    std::optional<topology::RouteRules::Source> source_;
    Time changed_at_{};                     ///< Of `source_`.
    Time lost_at_{};                        ///< When the DCS was lost.
    std::optional<topology::Probe> probe_;  ///< Its `since` stays until a request was sent.
    Time reason_since_{};                   ///< Of `probe_`.
    std::optional<Time> search_from_;
    std::optional<Poll> poll_;
    Time polls_from_{};
    std::optional<Time> first_poll_until_;
    std::map<std::string, Time> measured_from_;  ///< By member.
    bool awaits_first_samples_ = false;
    std::set<HostPort> hung_;
    std::optional<Time> due_;
};

/// False if writes wait, or a standby cluster has no running leader.
bool has_working_leader(const Topology& topology);

}  // namespace patroni::monitoring
