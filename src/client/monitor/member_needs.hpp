#pragma once

#include "observe/contacts.hpp"
#include "requests/need.hpp"
#include "routing/live_cluster.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::monitor {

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
        const routing::LiveCluster& live;
        const observe::Contacts& contacts;
        const requests::Addresses&
            addresses;  ///< Of all possible members. Empty while the DCS responds.
        requests::Interest interest;
        bool is_awaited = false;  ///< A selection finds no matching member.
        requests::Time
            poll_affordable_at;  ///< From then on, the budget is enough to query all members.
    };

    std::vector<requests::Need> update(const Facts& facts, requests::Time now);
    std::optional<requests::Time> due() const noexcept { return due_; }

    void measure(const TopologyMember& member, requests::Time now);
    /// A hung server gets no connections: its kernel would accept them, so it would look reachable.
    void set_hung(const HostPort& postgres, bool is_hung);

    /// Until then, what the Monitor knows about the replicas may be hours old. nullopt: it is not.
    std::optional<requests::Time> first_poll_until() const noexcept { return first_poll_until_; }
    /// An earlier result of a replica is from a time without polls.
    requests::Time polls_from() const noexcept { return polls_from_; }
    /// True for a moment while a replica may turn out to be within the lag limit.
    bool awaits_first_samples() const noexcept { return awaits_first_samples_; }

private:
    using Needs = std::vector<requests::Need>;

    /// The leader comes first, so that no replica's position is older than the leader's.
    struct Poll {
        std::optional<requests::Time> leader_from;  ///< Set while the leader's result is missing.
        std::optional<requests::Time> others_from;
        requests::Time next_at{};
        bool is_routine = false;  ///< No event has set `next_at`.
    };

    void on_source_changed(routing::RouteRules::Source source, requests::Time now);
    void add_probes(const Facts& facts, requests::Time now, Needs& needs);
    requests::Need probe_after_event(const TopologyMember& member, requests::Time now) const;
    void add_routine_probes(const Facts& facts, const TopologyMember& leader, Needs& needs) const;
    void add_search(const Facts& facts, requests::Time now, Needs& needs);
    void add_poll(const Facts& facts, requests::Time now, Needs& needs);
    void add_routine_polls_of_reader(const Facts& facts, Needs& needs) const;
    void start_polls(const Facts& facts, requests::Time now);
    void add_samples(const Facts& facts, requests::Time now, Needs& needs);
    void add_measurements(const Facts& facts, requests::Time now, Needs& needs);
    void add_port_check(const Facts& facts, const TopologyMember& member, requests::Time since,
                        Needs& needs) const;
    void add_recheck(const Facts& facts, const TopologyMember& member, Needs& needs) const;
    void add_connection(const TopologyMember& member, requests::Need need, Needs& needs) const;
    bool is_watched() const noexcept { return source_ == routing::RouteRules::Source::store; }

    std::optional<routing::RouteRules::Source> source_;
    requests::Time changed_at_{};          ///< Of `source_`.
    requests::Time lost_at_{};             ///< When the DCS was lost.
    std::optional<routing::Probe> probe_;  ///< Its `since` stays until a request was sent.
    requests::Time reason_since_{};        ///< Of `probe_`.
    std::optional<requests::Time> search_from_;
    std::optional<Poll> poll_;
    requests::Time polls_from_{};
    std::optional<requests::Time> first_poll_until_;
    std::map<std::string, requests::Time> measured_from_;  ///< By member.
    bool awaits_first_samples_ = false;
    std::set<HostPort> hung_;
    std::optional<requests::Time> due_;
};

/// False if writes wait, or a standby cluster has no running leader.
bool has_working_leader(const Topology& topology);

}  // namespace patroni::monitor
