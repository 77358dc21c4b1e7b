#include "postmortem/event.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <tuple>

namespace patroni::postmortem {

bool Event::is(Kinds kinds) const {
    return std::ranges::find(kinds, kind) != kinds.end();
}

std::string_view Event::holder() const {
    if (kind == Kind::leads) {
        return member;
    }
    if (is({Kind::sees_lock, Kind::follows, Kind::in_standby_cluster, Kind::rewinding})) {
        return subject;
    }
    return {};
}

WallTime Event::latest_time() const {
    const bool has_whole_seconds = time == std::chrono::floor<std::chrono::seconds>(time);
    return has_whole_seconds ? time + std::chrono::microseconds(999'999) : time;
}

bool is_earlier(const Event& one, const Event& other) {
    return std::tie(one.time, one.log, one.line) < std::tie(other.time, other.log, other.line);
}

std::string description_of(const Event& event) {
    const std::string subject = shown_word(event.subject);
    const std::string timeline = std::to_string(event.timeline);
    switch (event.kind) {
        case Kind::sees_lock:
        case Kind::follows:
            return "sees that " + subject + " has the leader lock";
        case Kind::leads:
            return "heartbeat as the leader";
        case Kind::in_standby_cluster:
            return subject.empty() ? "is in a standby cluster"
                                   : "sees that " + subject + " is the standby leader";
        case Kind::on_timeline:
        case Kind::streaming:
            return "is on timeline " + timeline;
        case Kind::lock_free:
            return "sees no leader";
        case Kind::declines:
            return "sees no leader, and does not take over";
        case Kind::lags:
            return "is too far behind to be promoted";
        case Kind::paused:
            return "sees no leader, but the cluster is paused";
        case Kind::bootstraps:
            return "takes part in the bootstrap of a new cluster";
        case Kind::api_responds:
            return "gets a response from the Patroni of " + subject;
        case Kind::api_unreachable:
            return "cannot connect to the host of " + subject;
        case Kind::api_refused:
            return "finds no Patroni on the host of " + subject;
        case Kind::api_silent:
            return "connects to the Patroni of " + subject + ", which does not respond";
        case Kind::promoted:
            return "has the leader lock, and promotes itself";
        case Kind::promotion_cancelled:
            return "releases the leader lock, because its pre_promote script has failed";
        case Kind::switchover_request:
            return "receives a request for a switchover";
        case Kind::failover_request:
            return "receives a request for a failover";
        case Kind::honors_request:
            return "acts on a request for a leader change";
        case Kind::restarts:
            return "restarts PostgreSQL on request";
        case Kind::switchover:
        case Kind::manual_failover:
        case Kind::demotes_on_request:
            return "demotes itself on request";
        case Kind::demotes_cluster:
            return "demotes itself, because this is now a standby cluster";
        case Kind::demotes_without_dcs:
        case Kind::demoted_without_dcs:
            return "cannot reach the DCS, and demotes itself";
        case Kind::lock_not_renewed:
            return "cannot renew the leader lock";
        case Kind::demotes_without_lock:
            return "has lost the leader lock, and demotes itself";
        case Kind::demotes_otherwise:
            return "is demoted";
        case Kind::dcs_error:
            return "a request to the DCS" + (subject.empty() ? "" : " at " + subject) + " fails";
        case Kind::dcs_lost:
            return "cannot use the DCS";
        case Kind::failsafe_holds:
            return "remains the leader through failsafe mode";
        case Kind::failsafe_refused:
            return "its failsafe request is refused by " + subject;
        case Kind::failsafe_unanswered:
            return "its failsafe request to " + subject + " fails";
        case Kind::patroni_start:
            return "Patroni starts";
        case Kind::config_loaded:
            return "Patroni loads its configuration";
        case Kind::postgres_down:
            return "Patroni finds PostgreSQL stopped";
        case Kind::starts_postgres:
            return "Patroni starts PostgreSQL";
        case Kind::start_failed:
            return "PostgreSQL does not start";
        case Kind::recovers:
        case Kind::unclean:
            return "begins crash recovery";
        case Kind::rewinding:
            return "starts pg_rewind" + (subject.empty() ? "" : " from " + subject);
        case Kind::rewound:
        case Kind::removes_diverged:
            return "discards its own WAL to follow the new leader";
        case Kind::removes_data:
            return "removes its data directory";
        case Kind::copied:
            return "gets a new copy of the data";
        case Kind::patroni_stop:
            return "systemd stops Patroni";
        case Kind::stop_timeout:
            return "the stop of Patroni runs into the timeout of systemd";
        case Kind::patroni_killed:
            return "Patroni is killed, or fails";
        case Kind::in_history:
        case Kind::selects_timeline:
            return "begins timeline " + timeline;
        case Kind::out_of_memory:
            return "its container is OOMKilled";
        case Kind::ready:
            return "accepts writes";
        case Kind::promoting:
            return "PostgreSQL receives a promote request";
        case Kind::shutdown:
        case Kind::halt:
            return "PostgreSQL shuts down";
        case Kind::crash:
            return "PostgreSQL crashes";
        case Kind::disk_full:
            return "PostgreSQL stops, because it cannot write to its disk";
        case Kind::interrupted:
            return "PostgreSQL starts without a clean shutdown";
        case Kind::last_commit:
            return "last transaction received from the old leader";
        case Kind::stream_ended:
            return "its replication ends with a shutdown of the sender";
        case Kind::stream_broken:
            return "its replication connection breaks";
        case Kind::new_timeline:
            return "switches to timeline " + timeline;
        case Kind::diverged:
            return "has WAL that timeline " + timeline + " lacks";
        default:
            return {};
    }
}

}  // namespace patroni::postmortem
