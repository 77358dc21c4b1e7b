#include "report/last_leader.hpp"

#include <algorithm>
#include <set>

namespace patroni::report {

void mark_last_leader(Cluster& cluster, const std::string& last_leader, const Census& polled,
                      const std::vector<observe::Observation>& observations) {
    const auto has_answer = [](const observe::Observation& seen) {
        return seen.answer.has_value();
    };
    if (cluster.leader || std::ranges::any_of(observations, has_answer) ||
        std::ranges::count(cluster.gone, last_leader, &GoneMember::name) == 0) {
        return;
    }
    std::set<std::string> running;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        if (observations[index].postgres_listens == true) {
            running.insert(polled.members[index].display_name());
        }
    }
    for (GoneMember& gone : cluster.gone) {
        gone.may_have_led =
            gone.name == last_leader || (gone.may_have_led && running.contains(gone.name));
    }
}

}  // namespace patroni::report
