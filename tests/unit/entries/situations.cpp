#include "unit/entries/situations.hpp"

#include <patroni/member.hpp>

namespace patroni::testing {
namespace {

void healthy(Simulator&) {}

void exclude_pg2(Simulator& sim) {
    sim.tags("pg2", Value::object({{"nofailover", true}}));
}

void exclude_replicas(Simulator& sim) {
    exclude_pg2(sim);
    sim.tags("pg3", Value::object({{"nofailover", true}}));
}

void kill_pg2(Simulator& sim) {
    sim.kill("pg2");
}

void stall_pg2(Simulator& sim) {
    sim.stall_replication("pg2");
    sim.write(160U << 10U);
}

void delay_replay_of_pg2(Simulator& sim) {
    sim.lag("pg2", 0, 1U << 30U);
}

void use_sync_mode(Simulator& sim) {
    sim.sync_mode(SimulatedSync::sync);
}

void kill_leader(Simulator& sim) {
    sim.kill("pg1");
}

void remove_leader(Simulator& sim) {
    sim.kill("pg1");
    sim.expire();
}

void stop_patroni_of_leader(Simulator& sim) {
    sim.fault("pg1", Fault::refuse());
}

void pause_cluster(Simulator& sim) {
    sim.maintenance();
}

void remove_leader_in_a_pause(Simulator& sim) {
    pause_cluster(sim);
    remove_leader(sim);
}

void change_setting_of_leader(Simulator& sim) {
    sim.pending_restart("pg1", "shared_buffers", "128MB", "1GB");
}

void raise_limits(Simulator& sim) {
    const auto patch = Value::parse(R"({"postgresql": {"parameters": {"max_connections": 200}}})");
    Member("http://" + sim.api("pg1").text()).call(PatchConfig{patch.value()});
    sim.pending_restart("pg1");
    sim.pending_restart("pg2");
}

void lower_limits(Simulator& sim) {
    sim.pending_restart("pg1", "max_connections", "200", "100");
    sim.pending_restart("pg2", "max_connections", "200", "100");
}

void schedule_switchover(Simulator& sim) {
    sim.put(SimulatedStore::etcd3, "/service/demo/failover",
            R"({"leader":"pg1","scheduled_at":"2099-01-01T00:00:00+00:00"})");
}

}  // namespace

std::vector<Situation> situations() {
    using enum Situation::Decision;
    return {
        {"SwitchoverOfAHealthyCluster", healthy, "switchover", "pg2", allowed,
         "all connections to the leader"},
        {"SwitchoverWithoutACandidate", healthy, "switchover", "", allowed,
         "all connections to the leader"},
        {"SwitchoverToAnExcludedMember", exclude_pg2, "switchover", "pg2", refused,
         "has the nofailover tag"},
        {"SwitchoverToADeadMember", kill_pg2, "switchover", "pg2", allowed,
         "does not respond to this host"},
        {"SwitchoverToAStalledReplica", stall_pg2, "switchover", "pg2", refused,
         "has not received 160 kB"},
        {"SwitchoverBesideAStalledReplica", stall_pg2, "switchover", "", allowed,
         "has not caught up"},
        {"SwitchoverToASlowReplay", delay_replay_of_pg2, "switchover", "pg2", allowed,
         "must replay"},
        {"SwitchoverToAnAsynchronousReplica", use_sync_mode, "switchover", "pg3", refused,
         "is not a synchronous standby"},
        {"SwitchoverFromADeadLeader", kill_leader, "switchover", "pg2", refused,
         "needs a running leader"},
        {"SwitchoverToADeadLeader", kill_leader, "switchover", "pg1", refused, "leader"},
        {"SwitchoverWithoutALeader", remove_leader, "switchover", "pg2", refused,
         "no leader to switch from"},
        {"SwitchoverInAPauseWithoutACandidate", pause_cluster, "switchover", "", refused,
         "needs a candidate"},
        {"SwitchoverInAPause", pause_cluster, "switchover", "pg2", allowed,
         "all connections to the leader"},
        {"SwitchoverWithPendingSettings", change_setting_of_leader, "switchover", "pg2", allowed,
         "restarts with its pending settings"},
        {"SwitchoverInsteadOfAScheduledOne", schedule_switchover, "switchover", "pg2", allowed,
         "replaces the switchover"},
        {"FailoverBesideARunningLeader", healthy, "failover", "pg2", allowed, "is the safer way"},
        {"FailoverWithoutACandidate", healthy, "failover", "", refused, "needs a candidate"},
        {"FailoverToAnExcludedMember", exclude_pg2, "failover", "pg2", refused,
         "has the nofailover tag"},
        {"FailoverToAnAsynchronousReplica", use_sync_mode, "failover", "pg3", allowed,
         "is not a synchronous standby"},
        {"FailoverWithoutALeader", remove_leader, "failover", "pg2", allowed,
         "has not received are lost"},
        {"FailoverBesideAnUnfencedLeader", stop_patroni_of_leader, "failover", "pg2", allowed,
         "may still accept writes"},
        {"RestartOfAReplica", healthy, "restart", "pg2", allowed,
         "all connections to these members"},
        {"RestartOfADeadReplica", kill_pg2, "restart", "pg2", allowed, "is not responding"},
        {"RestartOfTheLeaderBesideADeadReplica", kill_pg2, "restart", "pg1", allowed,
         "wal_sender_timeout"},
        {"RestartOfTheLeaderWithRaisedLimits", raise_limits, "restart", "pg1", allowed,
         "Restart the replicas first"},
        {"RestartOfAReplicaWithLoweredLimits", lower_limits, "restart", "pg2", allowed,
         "Restart the leader first"},
        {"ReinitOfAReplica", healthy, "reinit", "pg2", allowed, "deleted and rebuilt"},
        {"ReinitOfTheLeader", healthy, "reinit", "pg1", refused, "is the leader"},
        {"ReinitOfNoMember", healthy, "reinit", "", refused, "name the replicas"},
        {"ReinitOfADeadReplica", kill_pg2, "reinit", "pg2", refused,
         "could delete its data at any later time"},
        {"ReinitOfTheLastCandidate", exclude_pg2, "reinit", "pg3", allowed,
         "no failover candidate until"},
        {"ReinitWithoutALeader", remove_leader, "reinit", "pg2", refused,
         "no leader to copy the data from"},
        {"PauseOfAHealthyCluster", healthy, "pause", "", allowed, "failover"},
        {"ResumeOfAHealthyCluster", pause_cluster, "resume", "", allowed, ""},
        {"ResumeWithoutALeader", remove_leader_in_a_pause, "resume", "", allowed,
         "Patroni promotes a failover candidate"},
        {"RollingRestartOfAHealthyCluster", healthy, "restart", "", allowed,
         "all connections to the leader"},
        {"RollingRestartInAPause", pause_cluster, "restart", "", allowed, "the cluster is paused"},
        {"RollingRestartBesideADeadReplica", kill_pg2, "restart", "", refused,
         "would stop a second member"},
        {"RollingRestartWithoutACandidate", exclude_replicas, "restart", "", refused,
         "no failover candidate"},
    };
}

}  // namespace patroni::testing
