#include "report/container_problems.hpp"

#include "observe/member_identity.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace patroni::report {

void add_unplaced(const RosterEntry& container, const observe::Observation& observation,
                  std::vector<Problem>& problems) {
    if (container.seen_at) {
        return;
    }
    std::string message =
        "the cluster of this container is unknown, because Patroni does not respond at " +
        container.api->address.text() + " (" + observation.answer.error().message + "). ";
    if (observation.postgres_listens == true && container.postgres) {
        message += "Its PostgreSQL accepts connections at " + container.postgres->text() +
                   ". Make sure that it is not a second primary";
    } else {
        message +=
            "If it was removed for good, delete its key, or run patctl status with --forget " +
            container.api->address.text();
    }
    problems.push_back({"unplaced_container", container.registrator_id, std::move(message)});
}

void add_unlisted_containers(StatusReport& report) {
    std::vector<const DiscoveredMember*> unlisted;
    for (const ClusterStatus& cluster : report.clusters) {
        for (const MemberHealth& member : cluster.members) {
            if (observe::is_container(member) && member.discovered.seen_at && member.observed_at) {
                unlisted.push_back(&member.discovered);
            }
        }
    }
    if (unlisted.empty()) {
        return;
    }
    std::string message = "this container responds, but is no longer listed. ";
    if (unlisted.size() > 1) {
        message = "this container and " + std::to_string(unlisted.size() - 1) +
                  " more respond, but are no longer listed. ";
    }
    report.problems.push_back(
        {"unlisted_container", unlisted.front()->registrator_id,
         message + "Check that registrator is running, or new clients will miss members"});
}

bool hides_container(const Problem& problem) {
    return problem.kind == "unplaced_container" || problem.kind == "local_address";
}

}  // namespace patroni::report
