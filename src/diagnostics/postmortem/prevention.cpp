#include "base/text.hpp"
#include "postmortem/statements.hpp"

namespace patroni::postmortem {
namespace {

/// What the logs or the present configuration show to be in use.
struct Measures {
    bool failsafe_mode = false;
    bool synchronous_mode = false;
    bool watchdog = false;
};

Measures measures_in_use(const Course& course, const ClusterPast& cluster) {
    const Evidence& evidence = course.evidence;
    const bool has_asked =
        course.own({Kind::failsafe_refused, Kind::failsafe_unanswered}) != nullptr;
    return {
        .failsafe_mode =
            cluster.has_failsafe_mode || has_asked ||
            evidence.first({Kind::failsafe_holds, Kind::failsafe_accepted}, {}) != nullptr,
        .synchronous_mode = uses_synchronous_mode(course, cluster),
        .watchdog = evidence.first({Kind::uses_watchdog}, {}, of(course.outage.leader)) != nullptr};
}

std::string against_loss_of_dcs(const Course& course, const Measures& in_use) {
    if (const Event* refusal = course.own({Kind::failsafe_refused})) {
        return "Let " + shown_word(refusal->subject) +
               " accept the failsafe request: compare restapi.authentication, the allowlist and "
               "the certificates of the members.";
    }
    if (in_use.failsafe_mode) {
        return "Failsafe mode keeps a leader only while every member responds to it.";
    }
    return "If failsafe_mode is off, turn it on: a leader that reaches all members then keeps its "
           "role without the DCS.";
}

/// Can be empty.
std::string measure_against(Cause cause, const Course& course, const Measures& in_use) {
    std::string watchdog =
        in_use.watchdog
            ? ""
            : "If there is no watchdog, use one: it resets the host before the leader lock "
              "expires, so that there is no second primary.";
    switch (cause) {
        case Cause::dcs_unreachable:
        case Cause::dcs_down:
            return against_loss_of_dcs(course, in_use);
        case Cause::isolated:
            return "Check the network of that host. A lower ttl shortens such an outage.";
        case Cause::host_lost:
            return "The system log of that host may show why. A lower ttl shortens such an outage.";
        case Cause::out_of_memory:
            return "Raise its memory limit, or let PostgreSQL use less memory.";
        case Cause::stalled:
            return "Check swap, the disk, a paused VM, and a hung PostgreSQL." +
                   (watchdog.empty() ? "" : " " + watchdog);
        case Cause::killed:
            return watchdog;
        case Cause::stopped:
            return "Before you stop a leader, run patctl drain.";
        case Cause::crashed:
            return course.has_leader_changed == false
                       ? "The logs of PostgreSQL and of the system may show why. With a lower "
                         "primary_start_timeout, Patroni fails over instead of waiting for crash "
                         "recovery."
                       : "The logs of PostgreSQL and of the system may show why.";
        case Cause::stopped_by_hand:
            return "Use patctl restart or patctl drain. If postgresql.service is enabled, disable "
                   "it.";
        case Cause::start_failed:
            return "Before a restart, patctl doctor names settings that prevent a start.";
        case Cause::disk_full:
            return "Monitor the free space of its disks. patctl doctor names what retains WAL.";
        case Cause::restarted:
            return "patctl restart --rolling switches over first.";
        case Cause::paused:
            return "Run patctl resume after maintenance.";
        case Cause::lag:
            return in_use.synchronous_mode ? "Alert on lag."
                                           : "Alert on lag, or turn on synchronous_mode.";
        default:
            return {};
    }
}

}  // namespace

void advise(const Course& course, const Diagnosis& diagnosis, const ClusterPast& cluster,
            Draft& draft) {
    const Measures in_use = measures_in_use(course, cluster);
    auto& prevention = draft.incident.prevention;
    if (diagnosis.obstacle) {
        prevention.push_back(measure_against(*diagnosis.obstacle, course, in_use));
    }
    if (diagnosis.causes.size() == 1) {
        prevention.push_back(measure_against(diagnosis.causes.front(), course, in_use));
    }
    if (draft.incident.wal_discarded == true && course.has_leader_changed == true &&
        !in_use.synchronous_mode) {
        prevention.emplace_back(
            "If synchronous_mode is off, turn it on: commits then wait for a standby.");
    }
    std::erase(prevention, "");
}

}  // namespace patroni::postmortem
