#include "observe/unlisted_leader.hpp"

#include "observe/member_kind.hpp"

#include <algorithm>

namespace patroni::observe {

std::optional<std::string> unlisted_leader(const Group& cluster, const Census& census,
                                           const std::vector<Observation>& observations) {
    const auto responds_as_leader = [&](std::size_t index) {
        return observations[index].answer && runs_as_leader(*observations[index].answer);
    };
    if (std::ranges::any_of(cluster.members, responds_as_leader)) {
        return std::nullopt;
    }
    const auto name_of = [&](std::size_t index) -> const std::string& {
        return census.members[index].memory.patroni_name;
    };
    for (const std::size_t index : cluster.members) {
        const RosterEntry& member = census.members[index];
        const std::string& leader = member.memory.led_by;
        // The memory of a silent member is not updated.
        if (member.is_found_by_address() && observations[index].answer && !leader.empty() &&
            !std::ranges::contains(cluster.members, leader, name_of)) {
            return leader;
        }
    }
    return std::nullopt;
}

}  // namespace patroni::observe
