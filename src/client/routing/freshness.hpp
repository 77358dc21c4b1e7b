// Which standbys have data that is fresh enough for a selector.
#pragma once

#include <patroni/types/topology.hpp>

#include <string>

namespace patroni::routing {

/// Among the members that meet a selector, only those of the best rank get reads.
enum class ReadRank {
    first,
    second,    ///< It reads an archive, or a query may be delaying its replay.
    leader,    ///< Where the leader comes if it competes with replicas.
    doubtful,  ///< It has stopped replicating, or may be beyond the default limit.
    outdated,  ///< It is known to be beyond the default limit.
    last,      ///< The same, and it stands still.
};

ReadRank read_rank(const TopologyMember& member, const Selector& selector);
/// Explains a rank other than `first`: "is 75 s behind".
std::string rank_reason(const TopologyMember& member, const Selector& selector);

/// "16 s" or "up to 42 s". Empty if the age of its data is unknown.
std::string age_text(const TopologyMember& member);

/// True if the standby is known to be beyond the selector's limit in seconds, or the default one.
bool is_outdated(const TopologyMember& member, const Selector& selector);
/// Returns why the standby fails a limit that the selector sets itself. Empty: it does not.
std::string limit_mismatch(const TopologyMember& member, const Selector& selector);

}  // namespace patroni::routing
