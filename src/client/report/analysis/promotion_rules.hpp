#pragma once

#include "observe/member_notes.hpp"
#include "observe/published_view.hpp"

#include <patroni/status.hpp>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::report {

/// Predicts which member Patroni would promote if the leader lock were free. Each Patroni decides
/// this for itself, in `is_healthiest_node` of its ha.py. tests/servers/predictions compares the
/// results.
class PromotionRules {
public:
    /// The lags of the members must be known. All arguments must outlive this object.
    PromotionRules(const ClusterStatus& cluster, const observe::PublishedView& published,
                   std::uint64_t max_lag);

    /// Returns why the member is not eligible: "has the nofailover tag". Empty: it is.
    std::string obstacle(const MemberHealth& member) const;
    /// True if the member would acquire the lock. This can be true for several equal members.
    bool is_next_leader(const MemberHealth& member) const;
    /// True if Patroni accepts a switchover to this candidate, or without one: the rules of
    /// `is_failover_possible` in Patroni's api.py and ha.py.
    bool accepts_switchover(const MemberHealth& candidate) const;
    bool accepts_switchover() const;

private:
    /// Each member is compared with all competitors, so their values are calculated once.
    struct Competitor {
        const MemberHealth* member;
        std::uint64_t position;
        std::int64_t priority;
        bool was_leader;
        std::string site;
    };

    bool is_synchronous(const std::string& member) const;
    bool is_last_leader(const std::string& member) const;

    bool may_compete(const MemberHealth& member) const;
    bool is_competitor(const MemberHealth& member) const;
    bool is_healthy_competitor(const MemberHealth& member) const;
    bool is_switchover_candidate(const MemberHealth& member) const;
    bool has_switchover_quorum(std::int64_t candidates, bool has_named_candidate) const;
    bool lacks_synchronous_place(const MemberHealth& member) const;
    bool is_second_primary(const MemberHealth& member) const;
    bool has_quorum(const MemberHealth& member) const;
    bool wins_request(const MemberHealth& member, const ScheduledSwitchover& request) const;
    bool wins_race(const MemberHealth& member) const;
    int rank_of_site(const std::string& site, const MemberHealth& judge) const;

    std::uint64_t lag_of(const MemberHealth& member) const;
    bool is_lagging(const MemberHealth& member) const { return lag_of(member) > max_lag_; }
    bool is_on_old_timeline(const MemberHealth& member) const {
        return observe::own_timeline(member).value_or(0) < min_timeline_;
    }

    const ClusterStatus& cluster_;
    const Cluster* stored_;  ///< nullptr: only the members' own reports are known.
    std::uint64_t max_lag_;
    /// Only members of `sync_names_` can be promoted.
    bool is_synchronous_ = false;
    bool is_quorum_ = false;
    std::int64_t quorum_ = 0;
    // From the `sync` key, in lower case, because Patroni ignores the case.
    std::string last_leader_;
    std::set<std::string> sync_names_;
    std::int64_t min_timeline_;
    std::optional<ScheduledSwitchover> request_;
    std::optional<std::string> current_site_;  ///< That of the last leader; nullopt: unknown.
    std::vector<Competitor> competitors_;      ///< By position and priority, the best one first.
    bool has_sites_ = false;                   ///< A competitor has one.
    const MemberHealth* second_primary_ = nullptr;
};

}  // namespace patroni::report
