#pragma once

#include "codec/roster_types.hpp"
#include "listing/key_search.hpp"
#include "observe/observed_source.hpp"
#include "roster/container_names.hpp"
#include "roster/placement.hpp"
#include "roster/roster.hpp"
#include "roster/wanted_clusters.hpp"

#include <patroni/seeds.hpp>

#include <span>
#include <vector>

namespace patroni {

/// What the source and the members have returned to a status or a Monitor.
struct Findings {
    const Seeds& source;
    Census& discovery;
    roster::Observations& observations;  ///< One for each member.
    std::vector<observe::OverviewAnswer>& overviews;
    const std::vector<Discovery>& stored;  ///< Patroni's keys beside those of registrator.
    const KeySearch& keys;
    /// Containers of other clusters, which were not queried.
    std::span<const RosterEntry> skipped = {};

    bool has_other_clusters() const;
    std::vector<observe::Group> clusters() const;
    std::vector<observe::Group> wanted_clusters(const IsWantedCluster& is_wanted) const;
};

/// `roster::place_by_responses` for members that can have mapped addresses.
void place_listed_addresses(const Seeds& source, roster::Members& members,
                            roster::Observations& observations);

/// Finds the cluster and the names of each member, and remembers them. No I/O.
void update_roster(const Findings& found, roster::ContainerNames& names, roster::Roster& roster);

}  // namespace patroni
