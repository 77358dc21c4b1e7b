// Members that cannot reach the DCS, and failsafe mode.
#include "simulator/http/http_server.hpp"
#include "simulator/patroni/ha_loop.hpp"
#include "simulator/patroni/transitions.hpp"

#include <algorithm>
#include <chrono>

namespace patroni::simulation {
namespace {

/// The timeout in `call_failsafe_member`. urllib3 does not repeat a POST after a read timeout.
constexpr std::chrono::seconds k_failsafe_timeout{2};

}  // namespace

void HaLoop::partition(MemberState& member) {
    member.cut_off = true;
    if (member.reaches_store) {
        lose_store(member);
        stop_renewing(member);
        changed(member);
    }
}

/// A leader continues until its requests to the DCS have failed.
void HaLoop::lose_store(MemberState& member) {
    member.reaches_store = false;
    member.leads_alone = cluster_.lock == member.name;
}

/// Without a quorum, keys do not expire either.
void HaLoop::store_lost() {
    cluster_.store_decides = false;
    for (MemberState& member : cluster_.members) {
        if (member.reaches_store) {
            lose_store(member);
        }
    }
}

void HaLoop::store_back(bool renewed) {
    cluster_.store_decides = true;
    for (MemberState& member : cluster_.members) {
        if (renewed && member.has_key) {
            member.renewed = cluster_.time;
        }
        expire_later(member);  // its keys can expire before it renews them
        if (!member.cut_off) {
            heal(member);
        }
    }
    store_.write();
    wake_all();
}

/// A member can only reconnect to a DCS that has a quorum.
void HaLoop::heal(MemberState& member) {
    member.cut_off = false;
    member.reaches_store = cluster_.store_decides;
    if (!member.reaches_store) {
        return;
    }
    member.leads_alone = false;
    member.has_stale_cache = false;
    if (!cluster_.has_exact_timing) {
        member.failsafe_until.reset();
    }
    wake(member);
}

/// A primary that cannot renew its lock must step down before another member may acquire it. With
/// failsafe mode (3.0) it remains primary if all other members agree.
void HaLoop::without_store(MemberState& member) {
    if (!member.action.empty()) {
        return;
    }
    const bool has_read = member.has_stale_cache;
    if (has_read) {
        // The renewal then times out at the first of three etcd servers, which restarts the watch.
        member.seen = clock_.wall();
        clock_.after(SimulatedMoment(cluster_.retry_timeout) / 3,
                     [this, name = member.name] { cluster_.find(name)->has_stale_cache = false; });
    }
    if (cluster_.has_exact_timing) {
        schedule(member.name, std::max(cluster_.loop_wait, cluster_.retry_timeout));
    }
    // `_handle_dcs_error`, after the requests to the DCS have timed out.
    step(member, cluster_.retry_timeout, [this, has_read](MemberState& lonely) {
        if (lonely.reaches_store || !lonely.action.empty()) {
            return;
        }
        lonely.has_view = lonely.has_view && has_read;
        if (cluster_.paused || lonely.state != Postgres::running || !lonely.primary) {
            return;
        }
        send_failsafe(lonely);
    });
}

/// `POST /failsafe` waits for a thread like any other request.
void HaLoop::send_failsafe(MemberState& member) {
    QueuePlaces places;
    for (const MemberState& other : cluster_.members) {
        if (&other != &member && cluster_.failsafe.find(other.name) != nullptr &&
            other.server != nullptr && other.server->is_blocked()) {
            places.emplace(other.name, other.server->queue_place());
        }
    }
    const auto decide = [this, places](MemberState& primary) {
        if (!primary.postgres_hung_since && !keeps_lead_by_failsafe(primary, places)) {
            primary.leads_alone = false;
            primary.failsafe_until.reset();
            step_down(primary);
        }
    };
    if (places.empty()) {
        after_querying_peers(member, PeerRequest::failsafe, decide);
    } else {
        step(member, k_failsafe_timeout, decide);
    }
}

/// Every member in the `failsafe` key must respond, and none may be a primary
/// (`check_failsafe_topology`). All of them are then in failsafe mode for one ttl.
bool HaLoop::keeps_lead_by_failsafe(MemberState& member, const QueuePlaces& places) {
    const bool on = cluster_.since(3) && config_flag(cluster_, "failsafe_mode");
    const Value::Object* known = cluster_.failsafe.if_object();
    if (!on || known == nullptr || cluster_.failsafe.find(member.name) == nullptr) {
        return false;
    }
    const auto got_thread = [this](const auto& place) {
        return cluster_.find(place.first)->server->has_reached(place.second);
    };
    if (!std::ranges::all_of(places, got_thread)) {
        return false;
    }
    const bool all = std::ranges::all_of(*known, [&](const Value::Field& field) {
        const MemberState* other = cluster_.find(field.first);
        return other == &member || (other != nullptr && other->alive && other->answers &&
                                    !(other->running() && other->primary));
    });
    if (all) {
        const SimulatedMoment until = cluster_.time + cluster_.ttl;
        for (MemberState& each : cluster_.members) {
            if (cluster_.failsafe.find(each.name) != nullptr) {
                each.failsafe_until = until;
            }
        }
        member.leads_alone = true;
    }
    return all;
}

}  // namespace patroni::simulation
