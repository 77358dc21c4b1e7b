#include "patroni-router/port.hpp"

#include "base/text.hpp"
#include "monitor/monitor_impl.hpp"
#include "routing/freshness.hpp"
#include "routing/member_address.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <utility>

namespace patroni::router {
namespace {

using std::chrono::steady_clock;

constexpr std::chrono::seconds k_health_check_interval{5};
/// Clients beyond `max_sessions` that still get an error message.
constexpr std::size_t k_max_refused_sessions = 64;

double seconds_since(steady_clock::time_point begin) {
    return std::chrono::duration<double>(steady_clock::now() - begin).count();
}

}  // namespace

Port::Port(Relay& relay, std::shared_ptr<transport::Resolver> resolver, PortSetup setup, Log log)
    : relay_(relay),
      log_(std::move(log)),
      servers_(
          relay.poller(), std::move(resolver), setup_, route_, [this] { update(); },
          [this](const PoolClear& hung) { terminate_hung_sessions(hung); }),
      sessions_(context(), setup_, route_, counters_, log_),
      health_timer_(context()) {
    change(std::move(setup));
    schedule_health_check();
}

Port::~Port() {
    events_.cancel();
    driver_selection_.cancel();
}

void Port::change(PortSetup setup) {
    const PortSetup before = std::exchange(setup_, std::move(setup));
    servers_.on_setup_changed();
    if (before.monitor != setup_.monitor) {
        needs_revalidation_ = true;
        start_events();
    }
    sessions_.restart_logins();
    update();
}

void Port::start_events() {
    events_.cancel();
    is_listening_ = std::make_shared<bool>(true);
    events_ = setup_.monitor->start_events(
        [this, listening = std::weak_ptr(is_listening_)](const TopologyEvent& event) {
            if (!listening.expired()) {
                on_event(event);
            }
        });
}

void Port::accept(Descriptor client) {
    const std::string reason = "too_many_sessions";
    const std::string why = "too many clients are connected";
    const std::size_t limit = setup_.limits.sessions;
    if (sessions().size() >= limit + k_max_refused_sessions) {
        return on_refusal(reason, why);
    }
    const auto session = std::make_shared<ClientSession>(*this, std::move(client));
    sessions_.add(session);
    session->start();
    if (sessions().size() > limit) {
        session->refuse(reason, why);
    }
}

void Port::schedule_health_check() {
    health_timer_.start(k_health_check_interval, [this] {
        update();  // A member's address and lag change without an event.
        wait_for_drivers();
        terminate_stalled_sessions();
        terminate_sessions_on_wrong_data();
        servers_.check_health();
        schedule_health_check();
    });
}

// ---------------------------------------------------------------- the route

void Port::on_event(const TopologyEvent& event) {
    using Kind = TopologyEvent::Kind;
    const auto newest = route_.topology();
    if (newest && newest->group != event.now->group) {
        return;  // It is about another group of a Citus cluster.
    }
    if (event.kind == Kind::lock_moved) {
        lock_moved_at_ = steady_clock::now();
    } else if (event.kind == Kind::writable && lock_moved_at_) {
        counters_.promoted.add(seconds_since(*std::exchange(lock_moved_at_, std::nullopt)));
        sessions_.on_promoted(event.member);
    } else if (event.kind == Kind::cut) {
        // Sessions of a replica port can also write on a former primary.
        sessions_.terminate_on(event.member, "lead_moved",
                               event.why.empty() ? "another member may be the primary" : event.why);
        for (const auto& driver : drivers_) {
            driver->cut(event.member);
        }
    } else if (event.kind == Kind::draining && !event.now->find(event.member)->draining.empty()) {
        sessions_.on_draining(event.member);
    }
    update();
}

void Port::update() {
    const PortState before = route_.update();
    if (needs_revalidation_ && route_.state().kind == PortState::Kind::open) {
        revalidate_sessions();
    }
    if (before == route_.state()) {
        return;
    }
    log_change(before);
    for (const auto& driver : drivers_) {
        driver->apply(route_.state());
    }
    wait_for_drivers();
}

/// Clients wait at a driver, where the router does not see them. A pending selection makes the
/// monitor look for the primary more often.
void Port::wait_for_drivers() {
    std::exchange(driver_selection_, {}).cancel();
    if (!drivers_.empty() && route_.state().kind == PortState::Kind::hold) {
        driver_selection_ = setup_.monitor->start_select(
            settings().selector, 2 * k_health_check_interval, [](const Result<Selection>&) {});
    }
}

/// A new monitor does not know earlier leaders. So sessions for writes only stay on the primary.
void Port::revalidate_sessions() {
    needs_revalidation_ = false;
    if (settings().selector.target == Selector::Target::primary) {
        const HostPort primary = route_.state().servers.front().published;
        sessions_.terminate_if(
            [&](const ClientSession& session) {
                return !routing::is_same_server(session.server()->published, primary);
            },
            "lead_moved", "another member is the primary");
    }
}

void Port::log_change(const PortState& before) {
    ++counters_.changes;
    const std::uint64_t refused = std::exchange(refused_since_change_, 0);
    const PortState& state = route_.state();
    if (state.kind != PortState::Kind::open) {
        no_route_since_ = steady_clock::now();
        const bool is_hold = state.kind == PortState::Kind::hold;
        return log_(settings().name + (is_hold ? ": clients wait: " : ": clients are refused: ") +
                    first_line(state.why));
    }
    const bool is_reopened = before.kind != PortState::Kind::open && counters_.changes > 1;
    const auto cluster = route_.topology();
    const std::string old_replica =
        cluster ? routing::outranked_replica(*cluster, settings().selector) : "";
    log_(settings().name + " now routes to " + names_of(state.servers) +
         (old_replica.empty() ? "" : "; " + old_replica) + (is_reopened ? released_clients() : "") +
         (refused == 0 ? "" : "; refused " + counted(refused, "client")));
}

std::string Port::released_clients() const {
    if (waiting() == 0) {
        return "; no clients were waiting";
    }
    double longest = 0;
    for (const auto& session : sessions()) {
        longest = std::max(longest, seconds_since(session->waits_since()));
    }
    return "; released " + counted(waiting(), "waiting client") + " after at most " +
           seconds_text(longest);
}

std::chrono::seconds Port::time_without_route() const {
    return std::chrono::floor<std::chrono::seconds>(steady_clock::now() - no_route_since_);
}

void Port::hold(bool on) {
    route_.hold(on);
    update();
    logins_.start_next();
}

void Port::set_drivers(std::vector<std::shared_ptr<Driver>> drivers) {
    for (const auto& driver : drivers) {
        if (std::ranges::find(drivers_, driver) == drivers_.end()) {
            driver->apply(route_.state());
        }
    }
    drivers_ = std::move(drivers);
}

// ---------------------------------------------------------------- the sessions

void Port::terminate_stalled_sessions() {
    sessions_.terminate_if(
        [this](ClientSession& session) {
            const bool is_lost = session.has_lost_server();
            if (is_lost) {
                servers_.on_disconnected(*session.server());
            }
            return is_lost;
        },
        "silent", "the server does not acknowledge data");
}

/// They would read discarded or ever older data until the replica is repaired.
void Port::terminate_sessions_on_wrong_data() {
    const auto cluster = route_.topology();
    if (!cluster) {
        return;
    }
    for (const TopologyMember& member : cluster->members) {
        if (member.progress == ReplicaProgress::diverged && !member.writable) {
            sessions_.terminate_on(member.name, "diverged", "it has diverged from the primary");
        } else if (routing::is_left_behind(*cluster, member, settings().selector)) {
            sessions_.terminate_on(
                member.name, "outdated",
                "it has stopped replicating, and is " + routing::age_text(member) + " behind");
        }
    }
}

/// Its kernel acknowledges all data, so a running statement would wait indefinitely.
void Port::terminate_hung_sessions(const PoolClear& hung) {
    sessions_.terminate_if(
        [&](const ClientSession& session) { return session.server()->published == hung.endpoint; },
        "silent", hung.reason);
}

std::size_t Port::terminate_sessions(const std::string& name) {
    const auto topology = monitor().topology();
    const TopologyMember* found = topology ? topology->find(name) : nullptr;
    const std::string& member = found != nullptr ? found->name : name;  // It can be its other name.
    for (const auto& driver : drivers_) {
        driver->cut(member);
    }
    return sessions_.terminate_on(member, "by_hand", "requested by `patroni-router cut`");
}

bool Port::may_forward() const {
    const Selector& selector = settings().selector;
    return selector.target != Selector::Target::primary ||
           impl_of(monitor())->watcher().may_write(selector.scope, selector.group);
}

std::size_t Port::waiting() const noexcept {
    return static_cast<std::size_t>(std::ranges::count_if(
        sessions(), [](const auto& session) { return session->is_waiting(); }));
}

void Port::cancel_query(const std::string& packet, const std::shared_ptr<void>& done) {
    ++counters_.cancels;
    servers_.cancel_query(packet, done);
}

void Port::on_refusal(const std::string& reason, const std::string& why) {
    ++counters_.refused[reason];
    if (++refused_since_change_ == 1) {  // The next change logs the number of the others.
        log_(settings().name + ": a client was refused: " + first_line(why));
    }
}

}  // namespace patroni::router
