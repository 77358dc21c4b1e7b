#include "postmortem/event.hpp"

#include "base/text.hpp"

#include <array>

namespace patroni::postmortem {
namespace {

// In the words of Patroni 2 to 4, PostgreSQL 10 to 18, and systemd. The scanner refines heartbeats
// and failed requests.
constexpr auto k_messages = std::to_array<Message>({
    {"Lock owner: ", Kind::name},
    {"no action. I am (", Kind::follows},
    {"no action.  i am the leader", Kind::leads},
    {"acquired session lock as a leader", Kind::leads},
    {"because i am not the healthiest node", Kind::lock_free},
    {"because I am not allowed to promote", Kind::lock_free},
    {"My wal position exceeds maximum", Kind::lags},
    {"PAUSE: removed leader lock", Kind::paused},
    {"promoted self to leader", Kind::promoted},
    {"received switchover request", Kind::switchover_request},
    {"received failover request", Kind::failover_request},
    {"switchover: demot", Kind::switchover},
    {"manual failover: demot", Kind::manual_failover},
    {"Demoting self (demote-cluster)", Kind::demotes_cluster},
    {"Request to server ", Kind::dcs_endpoint},
    {"Error communicating with DCS", Kind::dcs_lost},
    {"failed to update leader lock", Kind::dcs_lost},
    {"demoting self because DCS is not", Kind::demotes_without_dcs},
    {"Demoting self (offline)", Kind::demotes_without_dcs},
    {"Demoting self (immediate-nolock)", Kind::demotes_without_lock},
    {"Request failed to ", Kind::api_failed},
    {"Postgresql is not running", Kind::postgres_down},
    {"starting primary after failure", Kind::postgres_down},
    {"failing to start postgres", Kind::start_failed},
    {"failed to start postgres", Kind::start_failed},
    {"thread_stack_size = ", Kind::patroni_start},
    {"Started patroni", Kind::patroni_start},
    {"Stopping patroni", Kind::patroni_stop},
    {".service: Main process exited, code=killed", Kind::patroni_killed},
    {"doing crash recovery in a single user mode", Kind::recovers},
    {"pg_rewind exit code=0", Kind::rewound},
    {"on_diverged_timelines is set", Kind::rewound},
    {"replica has been created using", Kind::copied},
    {"Reloading PostgreSQL configuration", Kind::reloads},
    {"database system is ready to accept connections", Kind::ready},
    {"received promote request", Kind::promoting},
    {"received fast shutdown request", Kind::shutdown},
    {"received smart shutdown request", Kind::shutdown},
    {"received immediate shutdown request", Kind::shutdown},
    {"database system is shut down", Kind::shut_down},
    {"terminating connection due to unexpected postmaster exit", Kind::crash},
    {"terminating any other active server processes", Kind::crash},
    {"could not write to file \"pg_wal", Kind::disk_full},
    {"could not write to file \\\"pg_wal", Kind::disk_full},  // jsonlog
    {"could not write to file \"\"pg_wal", Kind::disk_full},  // csvlog
    {"database system was interrupted", Kind::interrupted},
    {"last completed transaction was at log time", Kind::last_commit},
    {"replication terminated by primary server", Kind::stream_ended},
    {"could not receive data from WAL stream", Kind::stream_broken},
    {"started streaming WAL from primary", Kind::streaming},
    {"new timeline ", Kind::diverged},
    {"received SIGHUP, reloading", Kind::reloaded},
});

}  // namespace

std::span<const Message> messages() {
    return k_messages;
}

std::string description_of(const Event& event) {
    const std::string subject = shown_word(event.subject);
    switch (event.kind) {
        case Kind::leads:
            return "last heartbeat as the leader";
        case Kind::lock_free:
            return "sees no leader, and does not take over";
        case Kind::lags:
            return "is too far behind to be promoted";
        case Kind::paused:
            return "sees no leader, but the cluster is paused";
        case Kind::promoted:
            return "takes the leader lock, and promotes itself";
        case Kind::switchover_request:
            return "receives a request for a switchover";
        case Kind::failover_request:
            return "receives a request for a failover";
        case Kind::switchover:
        case Kind::manual_failover:
            return "demotes itself on request";
        case Kind::demotes_cluster:
            return "demotes itself, because this is now a standby cluster";
        case Kind::dcs_endpoint:
            return "a request to the DCS at " + subject + " fails";
        case Kind::dcs_lost:
            return "cannot use the DCS";
        case Kind::demotes_without_dcs:
            return "cannot renew the leader lock, and demotes itself";
        case Kind::demotes_without_lock:
            return "has lost the leader lock, and demotes itself";
        case Kind::api_unreachable:
            return "cannot connect to the host of " + subject;
        case Kind::api_refused:
            return "finds no Patroni on the host of " + subject;
        case Kind::api_silent:
            return "connects to the Patroni of " + subject + ", which does not respond";
        case Kind::postgres_down:
            return "Patroni finds PostgreSQL stopped";
        case Kind::start_failed:
            return "PostgreSQL does not start";
        case Kind::patroni_start:
            return "Patroni starts";
        case Kind::patroni_stop:
            return "systemd stops Patroni";
        case Kind::patroni_killed:
            return "Patroni is killed";
        case Kind::out_of_memory:
            return "its container is OOMKilled";
        case Kind::recovers:
        case Kind::interrupted:
            return "begins crash recovery";
        case Kind::rewound:
            return "discards its own WAL to follow the new leader";
        case Kind::copied:
            return "gets a new copy of the data";
        case Kind::ready:
            return "accepts writes";
        case Kind::shutdown:
            return "PostgreSQL shuts down";
        case Kind::crash:
            return "PostgreSQL crashes";
        case Kind::disk_full:
            return "cannot write WAL to its disk";
        case Kind::last_commit:
            return "last transaction received from the old leader";
        default:
            return {};
    }
}

}  // namespace patroni::postmortem
