// What each incident does to the servers.
#include "simulation/servers.hpp"
#include "simulator/patroni/failover_request.hpp"
#include "simulator/patroni/transitions.hpp"
#include "simulator/time_text.hpp"

#include <algorithm>

namespace patroni::many_clients {
namespace {

std::optional<TlsCause> certificate_fault(Incident::Kind kind, bool is_active) {
    using enum Incident::Kind;
    if (!is_active) {
        return std::nullopt;
    }
    const bool is_expired = kind == expired_certificate || kind == expired_dcs_certificate;
    return is_expired ? TlsCause::expired : TlsCause::untrusted;
}

}  // namespace

void Servers::set(const Incident& incident, bool is_active) {
    using enum Incident::Kind;
    catch_up();
    timeline_.note((is_active ? "BEGIN " : "END ") + describe(incident));
    if (incident.kind == expired_dcs_certificate || incident.kind == changed_dcs_certificate) {
        set_dcs_certificate(certificate_fault(incident.kind, is_active));
    } else if (incident.is_dcs_outage()) {
        set_dcs_outage(incident, is_active);
    } else if (is_active &&
               (incident.kind == switchover || incident.kind == scheduled_switchover)) {
        request_switchover(incident);
    } else if (is_active && incident.kind == resume) {
        std::erase_if(*cluster_.config.if_object(),
                      [](const Value::Field& field) { return field.first == "pause"; });
        apply_config(cluster_);
        ha_.wake_all();
    } else if (is_active && incident.kind == new_member) {
        MemberState& member = add_member(cluster_, "pg4", clock_.wall());
        add_host(member);
        ha_.changed(member);
        ha_.wake(member);
    } else {
        for (MemberState& member : cluster_.members) {
            if (is_target(member, incident.target)) {
                set_on_member(member, incident.kind, is_active);
            }
        }
    }
    publish();
}

bool Servers::is_target(const MemberState& member, Incident::Target target) const {
    using enum Incident::Target;
    const auto& members = scenario_.cluster.members;
    if (member.name == members[0].name) {
        return target == all || target == primary;
    }
    return target == all || target == replicas ||
           (target == replica && member.name == members[1].name) ||
           (target == other_replica && member.name == members[2].name);
}

void Servers::set_on_member(MemberState& member, Incident::Kind kind, bool is_active) {
    using enum Incident::Kind;
    using Packets = MemberHost::Packets;
    MemberHost& host = hosts_.at(member.name);
    switch (kind) {
        case killed_patroni:
            if (!is_active) {
                return restart_patroni(member);
            }
            host.patroni.set_killed(true);
            return ha_.hang(member, true);
        case hung_patroni:
            host.patroni.set_hung(is_active);
            return ha_.hang(member, is_active);
        case dead_host:
            host.patroni.set_killed(is_active);
            if (!is_active) {
                return ha_.boot(member);
            }
            simulation::kill(cluster_, member);
            return ha_.stop_renewing(member);
        case crashed_postgres:
            if (is_active) {
                ha_.crash(member);
            }
            return;
        case slow_member: {
            const int factor = k_supported_clients / 2 / std::max(scenario_.clients, 5);
            return host.patroni.slow_down_to(is_active ? factor * k_tls_request_cost : 0s);
        }
        case very_slow_member:
            return host.patroni.slow_down_to(is_active ? k_peer_timeout + 500ms : 0s);
        case dropping_firewall:
            host.api_firewall = is_active ? Packets::drop : Packets::pass;
            return;
        case rejecting_firewall:
            host.api_firewall = is_active ? Packets::reject : Packets::pass;
            return;
        case expired_certificate:
        case changed_certificate:
            host.patroni.port.certificate_fault = certificate_fault(kind, is_active);
            return;
        case backup_connection:
            member.has_backup_connection = is_active;
            return;
        case restart:
            if (is_active) {
                ha_.restart(member, 1min, [](bool, const std::string&) {});
            }
            return;
        case promotion_by_hand:
            if (is_active) {
                end_recovery(member);
            } else if (member.seeks_foreign_timeline) {
                ha_.reinitialize(member);
            }
            return;
        case restore:
            if (is_active) {
                restore_primary(member);
            }
            return;
        default:
            return set_on_replication(member, kind, is_active);
    }
}

void Servers::set_on_replication(MemberState& member, Incident::Kind kind, bool is_active) {
    using enum Incident::Kind;
    using Replay = Workload::Replay;
    switch (kind) {
        case failed_rewind:
            if (!is_active) {
                rebuild_with_followers(member);
            }
            [[fallthrough]];
        case closed_stream:
            member.is_stream_refused = is_active;
            break;
        case silent_stream:
            ha_.stall_replication(member, is_active);
            break;
        case paused_replay:
            member.replay_paused = is_active;
            break;
        case blocked_replay:
            workload_.set_replay(member, is_active ? Replay::blocked : Replay::normal);
            break;
        case slow_replay:
            workload_.set_replay(member, is_active ? Replay::slow : Replay::normal);
            break;
        default:
            return;
    }
    stream(cluster_);
}

void Servers::rebuild_with_followers(MemberState& member) {
    for (MemberState& other : cluster_.members) {
        if (cluster_.upstream(other) == &member) {
            ha_.reinitialize(other);
        }
    }
    ha_.reinitialize(member);
}

/// A busy primary soon passes the position of a replica that has the discarded WAL.
void Servers::restore_primary(MemberState& primary) {
    const std::uint64_t discarded = (scenario_.wal == Wal::bulk ? 64 : 1) * k_mebibyte;
    const std::uint64_t target = primary.location - discarded;
    ha_.restart(primary, 1min, [](bool, const std::string&) {});
    for (MemberState& member : cluster_.members) {
        const MemberState* sender = cluster_.sender(member);
        const bool keeps_data =
            member.is_stream_refused || (sender != nullptr && sender->is_stream_refused);
        if (!member.primary && !keeps_data) {
            ha_.reinitialize(member);
        }
    }
    // Just before PostgreSQL runs again, so that Patroni never publishes the old timeline for it.
    clock_.after(cluster_.timings.stop + cluster_.timings.start,
                 [this, target, name = primary.name] {
                     MemberState& restored = *cluster_.find(name);
                     restored.location = target;
                     begin_timeline(cluster_, restored, clock_.wall());
                 });
}

/// Patroni opens its REST API only after it has reached the DCS.
void Servers::restart_patroni(MemberState& member) {
    if (!member.reaches_store) {
        return clock_.after(1s,
                            [this, name = member.name] { restart_patroni(*cluster_.find(name)); });
    }
    member.failsafe_until.reset();
    hosts_.at(member.name).patroni.set_killed(false);
    if (!member.primary || !cluster_.lock || cluster_.lock == member.name) {
        return ha_.hang(member, false);
    }
    // Until its demotion, a former primary reports its role, a leader lock and a fresh
    // `dcs_last_seen`. That takes 0.1 s on an idle machine.
    member.seen = clock_.wall();
    member.has_view = true;
    clock_.after(1s, [this, name = member.name] { ha_.hang(*cluster_.find(name), false); });
}

void Servers::set_dcs_outage(const Incident& incident, bool is_active) {
    using Packets = MemberHost::Packets;
    const bool is_hung = incident.kind == Incident::Kind::hung_dcs;
    const bool is_stopped = incident.kind == Incident::Kind::stopped_dcs;
    const bool is_etcd3 = cluster_.store == SimulatedStore::etcd3;
    if (incident.target == Incident::Target::clients) {
        const Packets blocked = is_hung ? Packets::drop : Packets::reject;
        etcd_firewall_ = is_active ? blocked : Packets::pass;
        return;
    }
    for (MemberState& member : cluster_.members) {
        if (!is_target(member, incident.target)) {
            continue;
        }
        member.has_stale_cache = is_active && is_etcd3 && !is_stopped;
        if (incident.target != Incident::Target::all) {
            is_active ? ha_.partition(member) : ha_.heal(member);
        }
    }
    if (incident.target != Incident::Target::all) {
        return;
    }
    etcd_.set_quorum(!is_active);
    is_active ? ha_.store_lost() : ha_.store_back(is_etcd3);
    for (HttpProcess& node : etcd_nodes_) {
        node.set_hung(is_active && is_hung);
        node.set_killed(is_active && is_stopped);
    }
}

void Servers::set_dcs_certificate(std::optional<TlsCause> fault) {
    for (HttpProcess& node : etcd_nodes_) {
        node.port.certificate_fault = fault;
        node.set_killed(true);
        node.set_killed(false);
    }
}

void Servers::request_switchover(const Incident& incident) {
    const auto& members = scenario_.cluster.members;
    const std::string candidate =
        incident.target == Incident::Target::replica ? members[1].name : "";
    std::string due;
    if (incident.kind == Incident::Kind::scheduled_switchover) {
        due = simulation::iso_time(
            std::chrono::floor<std::chrono::seconds>(clock_.wall() + incident.length));
    }
    set_failover(cluster_, simulation::failover_text(members[0].name, candidate, due));
    ha_.wake(*cluster_.find(members[0].name));
}

}  // namespace patroni::many_clients
