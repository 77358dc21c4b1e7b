#include "simulator/patroni/ha_loop.hpp"
#include "simulator/patroni/transitions.hpp"

#include <memory>
#include <utility>

namespace patroni::simulation {

std::string HaLoop::busy(const MemberState& member) const {
    return member.action.empty() ? std::string() : member.action + " already in progress";
}

void HaLoop::step(MemberState& member, SimulatedMoment delay,
                  std::function<void(MemberState&)> next) {
    clock_.after(delay, as_step(member, std::move(next)));
}

std::function<void()> HaLoop::as_step(const MemberState& member,
                                      std::function<void(MemberState&)> next) {
    return [this, name = member.name, number = member.action_count, next = std::move(next)] {
        MemberState* found = cluster_.find(name);
        if (found != nullptr && found->alive && found->action_count == number) {
            cluster_.time = clock_.time();
            next(*found);
            changed(*found);
        }
    };
}

void HaLoop::after_querying_peers(MemberState& member, PeerRequest request,
                                  std::function<void(MemberState&)> next) {
    if (!query_peers_) {
        return next(member);
    }
    if (member.hangs) {
        return;
    }
    query_peers_(member, request, as_step(member, [next = std::move(next)](MemberState& sender) {
                     if (!sender.hangs) {
                         next(sender);
                     }
                 }));
}

void HaLoop::begin(MemberState& member, std::string action) {
    member.action = std::move(action);
    ++member.action_count;
}

/// After a start no restart is pending, and a standby has replayed all received WAL.
void HaLoop::start_postgres(MemberState& member, std::function<void(MemberState&)> then) {
    member.state = Postgres::starting;
    member.connected = member.primary;
    step(member, cluster_.timings.start, [this, then = std::move(then)](MemberState& started) {
        started.action.clear();
        if (started.start_fails) {
            started.state = Postgres::start_failed;
            return;
        }
        started.state = Postgres::running;
        started.interim = Interim::none;
        started.pending_restart = {};
        started.replayed = started.location;
        restart_postgres(cluster_, started, clock_.wall());
        then(started);
    });
}

/// A standby receives nothing until its WAL receiver has connected to the primary.
void HaLoop::connect(MemberState& member) {
    member.connected = false;
    step(member, cluster_.timings.connect, [this](MemberState& standby) {
        // Several attempts can be pending. A failed one does not end the connection of another.
        if (standby.primary || cluster_.source() != nullptr) {
            standby.connected = true;
        }
    });
}

void HaLoop::restart(MemberState& member, std::chrono::milliseconds timeout, Done done) {
    begin(member, "restart");
    member.state = Postgres::restarting;
    const auto once = std::make_shared<Done>(std::move(done));
    const auto finish = [once](bool good, const std::string& text) {
        if (const Done call = std::exchange(*once, nullptr)) {
            call(good, text);
        }
    };
    step(member, cluster_.timings.stop, [this, timeout, finish](MemberState& stopped) {
        if (timeout < cluster_.timings.start) {
            step(stopped, timeout,
                 [finish](MemberState&) { finish(false, "postgres is still starting"); });
        }
        start_postgres(stopped, [this](MemberState& started) {
            if (!started.primary) {
                connect(started);
            }
        });
        // Runs after the step that ends the start, which was scheduled earlier for the same time.
        step(stopped, cluster_.timings.start, [this, finish](MemberState& started) {
            const bool good = started.state == Postgres::running;
            finish(good, good ? "restarted successfully" : "restart failed");
            wake(started);
        });
    });
    changed(member);
}

void HaLoop::reinitialize(MemberState& member) {
    begin(member, "reinitialize");
    member.state = Postgres::stopping;
    step(member, cluster_.timings.stop, [this](MemberState& stopped) {
        stopped.state = Postgres::creating_replica;
        stopped.seeks_foreign_timeline = false;
        step(stopped, cluster_.timings.copy, [this](MemberState& copied) {
            if (const MemberState* leader = cluster_.source()) {
                copied.location = leader->location;
                copied.timeline = leader->timeline;
            }
            start_postgres(copied, [this](MemberState& started) { connect(started); });
        });
    });
    changed(member);
}

void HaLoop::crash(MemberState& member) {
    member.state = Postgres::crashed;
    member.action.clear();
    ++member.action_count;
    resume_postgres(member);
    changed(member);
}

void HaLoop::hang_postgres(MemberState& member) {
    if (!member.postgres_hung_since) {
        member.postgres_hung_since = cluster_.time;
        stop_renewing(member);
        publish_replication_timeout(member);
    }
}

void HaLoop::resume_postgres(MemberState& member) {
    if (!member.postgres_hung_since) {
        return;
    }
    member.postgres_hung_since.reset();
    changed(member);
    wake(member);
    for (const auto& handler : std::exchange(member.blocked_handlers, {})) {
        handler();
    }
}

void HaLoop::stall_replication(MemberState& member, bool on) {
    if (!on) {
        member.stalled_since.reset();
    } else if (!member.stalled_since) {
        member.stalled_since = cluster_.time;
        publish_replication_timeout(member);
    }
}

/// Without automatic failover, members publish a change before their next HA loop.
void HaLoop::publish_replication_timeout(MemberState& member) {
    if (!cluster_.automatic) {
        step(member, cluster_.wal_receiver_timeout, [](MemberState&) {});
    }
}

void HaLoop::boot(MemberState& member) {
    member.alive = true;
    member.cut_off = false;
    member.reaches_store = cluster_.store_decides;
    member.has_view = true;
    member.leads_alone = false;
    member.scheduled_restart.reset();
    if (member.state != Postgres::creating_replica) {
        member.state = Postgres::stopped;
        member.primary = member.primary && cluster_.lock == member.name;
    }
    wake(member);
}

/// The new primary is "promoted" for a moment and then starts a new timeline. The standbys must
/// reconnect.
void HaLoop::promote(MemberState& member) {
    begin(member, "promote");
    if (cluster_.sync != SimulatedSync::off) {
        // The standbys must not count as synchronous before they have connected to the new primary.
        cluster_.sync_leader = member.name;
        std::erase(cluster_.sync_standbys, member.name);
        if (cluster_.sync == SimulatedSync::sync) {
            cluster_.sync_standbys.clear();
        }
    }
    step(member, cluster_.timings.promotion / 2,
         [](MemberState& promoted) { promoted.interim = Interim::promoted; });
    step(member, cluster_.timings.promotion, [this](MemberState& primary) {
        primary.action.clear();
        primary.interim = Interim::none;
        primary.connected = true;
        begin_timeline(cluster_, primary, clock_.wall());
        for (MemberState& other : cluster_.members) {
            if (&other != &primary && other.running() && !other.primary) {
                if (!cluster_.since(2)) {  // it must restart to follow another primary
                    restart_postgres(cluster_, other, clock_.wall());
                }
                other.connected = false;
            }
        }
        wake_all();
    });
}

/// On request a leader first stops PostgreSQL cleanly, so that the next leader has all WAL. Only
/// then does it release the lock.
void HaLoop::demote(MemberState& member) {
    // A second request gets this name and "already in progress". Up to 3.1 both names are equal.
    const bool switchover =
        cluster_.since(3, 2) && cluster_.failover && !cluster_.failover->leader.empty();
    begin(member, switchover ? "switchover: demote" : "manual failover: demote");
    member.state = Postgres::stopping;
    step(member, cluster_.timings.stop, [this](MemberState& stopped) {
        finish_wal(cluster_, stopped);
        stopped.state = Postgres::stopped;
        stopped.interim = Interim::demoted;
        stopped.primary = stopped.connected = false;
        stopped.action.clear();
        cluster_.lock.reset();
        changed(stopped);
        wake_all();
        // This gives the other members time to acquire the lock.
        schedule(stopped.name, std::chrono::seconds(2));
    });
    changed(member);
}

}  // namespace patroni::simulation
