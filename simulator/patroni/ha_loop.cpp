#include "simulator/patroni/ha_loop.hpp"

#include "simulator/patroni/failover_request.hpp"
#include "simulator/patroni/restart_filter.hpp"
#include "simulator/patroni/transitions.hpp"

#include <algorithm>
#include <utility>

namespace patroni::simulation {
namespace {

/// Nothing wakes Patroni when a standby stops or begins to stream. So its key can show an old state
/// and timeline for `loop_wait`.
bool waits_for_loop(const ClusterState& cluster, const MemberState& member) {
    return cluster.has_exact_timing && !member.primary && cluster.lock != member.name &&
           member.interim == Interim::none && !member.published.is_null();
}

/// Takes back a promotion by hand. The archive keeps the history file of the abandoned timeline.
void rewind(const ClusterState& cluster, const MemberState& leader, MemberState& member) {
    member.primary = false;
    member.interim = Interim::demoted;
    member.timeline = leader.timeline;
    member.location = std::min(member.location, leader.location);
    member.seeks_foreign_timeline = cluster.has_restore_command;
}

}  // namespace

using std::chrono::milliseconds;

HaLoop::HaLoop(ClusterState& cluster, Clock& clock, Store store, QueryPeers query_peers)
    : cluster_(cluster),
      clock_(clock),
      store_(std::move(store)),
      query_peers_(std::move(query_peers)) {}

// Order of a member's decisions: `loop` checks the DCS, and `cycle` the PostgreSQL state and the
// leader lock. Then `recover`, `without_leader`, `lead` or `follow` acts.

void HaLoop::wake(const MemberState& member) {
    schedule(member.name, SimulatedMoment{0});
}

void HaLoop::wake_all() {
    // The loops never run at the same time, so their order is deterministic.
    milliseconds delay{0};
    for (const MemberState& member : cluster_.members) {
        if (member.alive) {
            schedule(member.name, delay += milliseconds(20));
        }
    }
}

void HaLoop::changed(MemberState& member) {
    stream(cluster_);
    // A member publishes in its own HA loop, and only the leader publishes the position. Without
    // automatic failover, a test expects to see changes immediately.
    if (!cluster_.automatic) {
        publish_all(cluster_);
    } else if (member.alive && member.reaches_store && !waits_for_loop(cluster_, member)) {
        if (cluster_.lock == member.name) {
            publish_leader(cluster_);
        }
        member.published = member_key(cluster_, member);
    }
    store_.write();
}

void HaLoop::refresh() {
    cluster_.time = clock_.time();
    const auto lock = cluster_.lock;
    if (store_.read() && cluster_.lock != lock) {
        wake_all();
    }
}

void HaLoop::hear(const std::vector<EtcdChange>& changes) {
    // With etcd 3 Patroni watches all keys of its cluster, so a new configuration wakes it. With
    // etcd 2 it watches only the leader key and reads the rest in its next HA loop.
    const std::string leader = cluster_.prefix() + "leader";
    const std::string config = cluster_.prefix() + "config";
    for (const EtcdChange& change : changes) {
        if (change.key == leader || (change.directory && leader.starts_with(change.key + "/"))) {
            refresh();
        } else if (change.key == config && cluster_.store == SimulatedStore::etcd3) {
            refresh();
            wake_all();
        }
    }
}

void HaLoop::schedule(const std::string& name, SimulatedMoment delay) {
    MemberState* due = cluster_.find(name);
    if (due == nullptr || due->is_loop_blocked()) {
        return;
    }
    due->next_run = clock_.time() + delay;
    // The number cancels the loop that was scheduled before.
    const unsigned number = ++loops_[name];
    clock_.after(delay, [this, name, number] {
        MemberState* member = cluster_.find(name);
        if (member != nullptr && member->alive && !member->is_loop_blocked() &&
            loops_[name] == number) {
            schedule(name, cluster_.loop_wait);
            loop(*member);
        }
    });
}

/// The keys expire after the ttl unless they are renewed.
void HaLoop::expire_later(const MemberState& member) {
    clock_.at(member.renewed + cluster_.ttl, [this, name = member.name] {
        MemberState* expired = cluster_.find(name);
        cluster_.time = clock_.time();
        if (expired == nullptr || !expired->has_key || !cluster_.store_decides ||
            cluster_.time < expired->renewed + cluster_.ttl) {
            return;
        }
        const bool led = cluster_.lock == name;
        drop_keys(cluster_, *expired);
        store_.write();
        if (led) {
            wake_all();
        }
    });
}

void HaLoop::hang(MemberState& member, bool on) {
    member.hangs = on;
    on ? stop_renewing(member) : wake(member);
}

void HaLoop::stop_renewing(MemberState& member) {
    if (!cluster_.automatic) {
        member.renewed = cluster_.time;
    }
    expire_later(member);
}

void HaLoop::loop(MemberState& member) {
    refresh();
    if (!member.reaches_store) {
        without_store(member);
        return;
    }
    member.renewed = cluster_.time;
    member.seen = clock_.wall();
    member.has_key = member.has_view = true;
    expire_later(member);
    cycle(member);
    if (cluster_.has_exact_timing && cluster_.lock == member.name) {
        member.failsafe_until.reset();
    }
    if (waits_for_loop(cluster_, member)) {
        member.published = member_key(cluster_, member);
    }
    changed(member);
}

void HaLoop::cycle(MemberState& member) {
    if (!member.action.empty()) {
        return;  // the lock is renewed during the action
    }
    if (member.state != Postgres::running) {
        recover(member);
        return;
    }
    if (!cluster_.lock) {
        without_leader(member);
    } else if (cluster_.lock == member.name) {
        lead(member);
    } else {
        follow(member);
    }
    if (member.action.empty()) {
        run_scheduled_restart(member);
    }
}

/// PostgreSQL is not running. In maintenance mode Patroni does not start it, and releases its
/// leader lock.
void HaLoop::recover(MemberState& member) {
    if (member.state == Postgres::creating_replica) {
        if (cluster_.automatic && cluster_.source() != nullptr) {
            begin(member, "bootstrap from leader '" + *cluster_.lock + "'");
            step(member, cluster_.timings.copy, [this](MemberState& copy) {
                start_postgres(copy, [this](MemberState& started) { connect(started); });
            });
        }
        return;
    }
    if (cluster_.paused) {
        if (member.state == Postgres::crashed) {
            member.state = Postgres::stopped;
        }
        if (cluster_.lock == member.name) {
            release(member);
        }
        return;
    }
    // Without the leader lock it starts as a standby, even if it was the primary.
    member.primary = member.primary && cluster_.lock == member.name;
    member.interim = Interim::none;
    begin(member, "restarting after failure");
    start_postgres(member, [this](MemberState& started) {
        if (!started.primary) {
            connect(started);
        }
        wake(started);
    });
}

/// The leader maintains the `config` key and the list of failsafe members, and acts on failover
/// requests.
void HaLoop::lead(MemberState& member) {
    if (cluster_.paused && !member.primary && !cluster_.standby_of &&
        !(cluster_.failover && cluster_.failover->candidate == member.name)) {
        release(member);
        return;
    }
    cluster_.has_config = true;  // if deleted, it is written again
    if (cluster_.since(3)) {
        Value known;
        if (config_flag(cluster_, "failsafe_mode")) {
            known = Value::object();
            for (const MemberState& each : cluster_.members) {
                if (each.has_key) {
                    known.set(each.name, cluster_.api_url(each));
                }
            }
        }
        cluster_.failsafe = std::move(known);
    }
    act_on_request(member);
    if (member.action.empty() && !member.primary && !cluster_.standby_of) {
        promote(member);
    }
}

/// Another member holds the lock. A second primary is demoted, except in maintenance mode.
void HaLoop::follow(MemberState& member) {
    if (member.primary) {
        if (!cluster_.paused) {
            step_down(member);
        }
    } else if (!member.connected && cluster_.source() != nullptr) {
        connect(member);
    }
}

/// The lock is free: the member acquires it if it is eligible, and is promoted. A standby leader
/// remains a standby.
void HaLoop::without_leader(MemberState& member) {
    if (!cluster_.automatic && !cluster_.failover && !cluster_.paused) {
        return;  // the test chooses the leader
    }
    if (member.primary) {
        return race_for_lock(member);
    }
    if (cluster_.has_exact_timing && cluster_.failsafe_active(member)) {
        return;  // `Failsafe.update_cluster`: the sender of `POST /failsafe` counts as the leader
    }
    if (cluster_.failover && cluster_.failover->candidate == member.name) {
        return race_for_lock(member);
    }
    after_querying_peers(member, PeerRequest::status, [this](MemberState& standby) {
        if (!cluster_.lock && standby.reaches_store) {
            race_for_lock(standby);
        }
    });
}

void HaLoop::race_for_lock(MemberState& member) {
    if (!is_healthiest(member)) {
        if (member.primary && !cluster_.paused) {
            step_down(member);
        }
        return;
    }
    cluster_.lock = member.name;
    if (cluster_.failover) {
        const FailoverRequest& asked = *cluster_.failover;
        const bool goes_on = cluster_.paused && !asked.leader.empty() && !asked.candidate.empty();
        set_failover(cluster_, goes_on ? failover_text("", asked.candidate, asked.at_text) : "{}");
    }
    changed(member);
    wake_all();
    if (cluster_.standby_of) {
        member.receive_lag = member.replay_lag = 0;
        member.replay_paused = false;
    } else if (!member.primary) {
        promote(member);
    }
}

/// A scheduled restart is dropped if PostgreSQL has restarted since, and skipped if its filters no
/// longer match.
void HaLoop::run_scheduled_restart(MemberState& member) {
    if (!member.scheduled_restart) {
        return;
    }
    const ScheduledRestart planned = *member.scheduled_restart;
    const auto forget = [&member] { member.scheduled_restart.reset(); };
    if (planned.postmaster_started != member.started_at) {
        forget();  // it has restarted since
    } else if (is_time_for(planned.at, forget, member)) {
        forget();
        if (restart_matches(cluster_, member, planned.request)) {
            restart(member, restart_timeout(cluster_, planned.request),
                    [](bool, const std::string&) {});
        }
    }
}

void HaLoop::step_down(MemberState& member) {
    begin(member, "demote");
    if (const MemberState* leader = cluster_.source();
        leader != nullptr && member.timeline > leader->timeline) {
        rewind(cluster_, *leader, member);
    }
    member.state = Postgres::stopping;
    step(member, cluster_.timings.stop, [this](MemberState& stopped) {
        stopped.primary = false;
        start_postgres(stopped, [this](MemberState& started) {
            connect(started);
            wake(started);
        });
    });
}

void HaLoop::release(MemberState& member) {
    cluster_.lock.reset();
    changed(member);
    wake_all();
}

}  // namespace patroni::simulation
