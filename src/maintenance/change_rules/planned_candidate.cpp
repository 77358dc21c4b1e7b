#include "change_rules/planned_candidate.hpp"

#include "observe/member_notes.hpp"

#include <string>

namespace patroni::change_rules {

Result<MemberHealth> planned_candidate(const ClusterStatus& cluster,
                                       const advice::MemberFilter& filter) {
    auto best = advice::choose_candidate(cluster, filter);
    const MemberHealth* leader = cluster.leader();
    const std::string site = leader != nullptr ? observe::notes_of(*leader).site : "";
    if (!best || site.empty()) {
        return best;
    }
    const auto stops_standby = [&](const MemberHealth& member) {
        return !advice::standby_with_lower_limits(cluster, member).empty();
    };
    auto local = advice::choose_candidate(cluster, [&](const MemberHealth& member) {
        return observe::notes_of(member).site == site && (!filter || filter(member)) &&
               !member.has_reason(problem_kind::not_streaming) &&
               (!member.replays_late() || best->replays_late()) &&
               (!stops_standby(member) || stops_standby(*best));
    });
    return local ? local : best;
}

}  // namespace patroni::change_rules
