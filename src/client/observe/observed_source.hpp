// The step that routing and the report share: it groups the members of a source into clusters, and
// describes each member. No I/O and no clock.
#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"
#include "observe/observed_cluster.hpp"
#include "observe/published_view.hpp"

#include <patroni/types/history.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

namespace patroni::observe {

struct OverviewAnswer {
    std::size_t member = 0;  ///< Index into Census::members.
    Result<ClusterOverview> overview;
    std::optional<Error> config_error = {};  ///< Of `GET /config`.
    bool has_unknown_recent_leader = false;  ///< By `GET /history`.
    bool names_previous_leader = false;      ///< Also by `GET /history`.
    std::vector<HistoryEntry> history = {};
};

/// An ObservedCluster and what it was made of. It must not outlive its ObservedSource.
struct ClusterDescription {
    /// A server that the source lists under two addresses has a row only for the lower one.
    struct Duplicate {
        const RosterEntry* dropped;
        const RosterEntry* kept;
    };

    ObservedCluster cluster;
    PublishedView published;
    /// The usable response to `GET /cluster`, or its last error. nullptr if there is neither, or if
    /// the DCS was read.
    const OverviewAnswer* overview = nullptr;
    /// The running leader: a row of `cluster`, or nullptr.
    const MemberHealth* leader = nullptr;
    std::vector<Duplicate> duplicates;
    bool lists_all_published = true;  ///< Each member of `published` belongs to a listed one.
};

class ObservedSource {
public:
    /// `observations` has one element for each member of `census`. The arguments must outlive this
    /// object. See `group_members` for `has_other_clusters`.
    ObservedSource(const Census& census, const std::vector<Observation>& observations,
                   const std::vector<OverviewAnswer>& overviews, bool has_other_clusters);

    /// With the names of `set_names_by_address`.
    const Census& census() const noexcept { return named_ ? *named_ : census_; }
    /// After `assign_responses`.
    const std::vector<Observation>& observations() const noexcept {
        return assigned_ ? *assigned_ : observations_;
    }
    const std::vector<Group>& groups() const noexcept { return groups_; }

    /// True for containers without a response that can belong to several clusters. Such a group is
    /// no cluster.
    bool is_unplaced(const Group& group) const;
    ClusterDescription describe(const Group& group) const;

private:
    const OverviewAnswer* overview_of(const Group& group) const;

    const Census& census_;
    const std::vector<Observation>& observations_;
    std::optional<Census> named_;
    std::optional<std::vector<Observation>> assigned_;
    std::map<std::size_t, const OverviewAnswer*> overviews_;  ///< By member.
    std::vector<Group> groups_;
};

struct ObservedClusters {
    std::vector<ObservedCluster> clusters;  ///< Sorted by scope, then system identifier.
    /// True if registrator lists a container that is in none of them, and may belong to any.
    bool lacks_container = false;
};

/// Describes all clusters. The arguments are those of ObservedSource.
ObservedClusters observe_clusters(const Census& census,
                                  const std::vector<Observation>& observations,
                                  const std::vector<OverviewAnswer>& overviews = {},
                                  bool has_other_clusters = false);

}  // namespace patroni::observe
