#pragma once

#include "codec/roster_types.hpp"
#include "listing/overview_needs.hpp"
#include "observe/contacts.hpp"

#include <patroni/seeds.hpp>

namespace patroni::listing {

/// The members of a source of member URLs (`Seeds::api`).
struct SeedList {
    Census discovery;
    /// Seeds that are no members of `discovery`, but can lead to one that this host does not reach.
    requests::Addresses spare;
};

/// The members are those of the last overview, or else the `known` ones, or else the seeds.
///
/// A seed that no member publishes is usually a host name or a load balancer. It counts as a member
/// only if it is the only way to that member: a tunnel, or a primary without a member key.
SeedList list_by_seeds(const Seeds& seeds, const OverviewNeeds& overview, const RosterState& known,
                       const observe::Contacts& contacts);

}  // namespace patroni::listing
