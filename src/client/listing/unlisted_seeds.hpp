#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"

#include <patroni/types/url.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace patroni {

/// What earlier polls have shown about the member URLs of the source. A poll also queries those
/// that no member publishes. Usually they are host names of members that publish IP addresses, or
/// belong to a member whose key has expired.
class UnlistedSeeds {
public:
    /// `observations` has one element for each member.
    void note(const std::vector<Origin>& seeds, const std::vector<RosterEntry>& members,
              const std::vector<observe::Observation>& observations);

    /// True if the seed's server has last responded at one of these addresses too.
    bool is_alias(const Origin& seed, const std::set<Origin>& listed) const;
    /// The address of its PostgreSQL when it was last listed.
    std::optional<HostPort> postgres(const Origin& seed) const;

private:
    struct Known {
        std::optional<Origin> published;
        std::optional<HostPort> postgres;
    };

    std::map<Origin, Known> known_;
};

}  // namespace patroni
