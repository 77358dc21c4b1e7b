#include "base/clock.hpp"
#include "base/host.hpp"
#include "monitor/hung_poolers.hpp"
#include "monitor/monitor_impl.hpp"
#include "monitor/read_moves.hpp"
#include "monitor/read_servers.hpp"
#include "pool/error_meaning.hpp"
#include "pool/member_ip.hpp"
#include "pool/pool_guard_access.hpp"
#include "routing/member_address.hpp"
#include "routing/selection.hpp"

#include <patroni/pool_guard.hpp>

#include <algorithm>
#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace patroni {
namespace {

using std::chrono::steady_clock;

/// A shutdown ends all sessions with 57P01, pg_terminate_backend only one. Two within this time
/// count as a shutdown.
constexpr std::chrono::seconds k_shutdown_time{10};
constexpr std::size_t k_max_ended = 1000;

/// Where a connection to the server at `endpoint` goes: to a pooler, or to `endpoint` itself.
HostPort address_of(const TopologyMember* member, const HostPort& endpoint,
                    const Selector& selector) {
    if (member == nullptr) {
        return endpoint;
    }
    const HostPort address = routing::session_address(*member, selector);
    return has_same_name(address, endpoint) ? endpoint : address;
}

}  // namespace

/// Shared by the guard and its callbacks. The generations of one server from `first` to `last` are
/// current. Without `generation_per_connection`, that is always one generation.
class PoolGuard::State final : public ReadPool, public std::enable_shared_from_this<State> {
public:
    State(Monitor::Impl& monitor, Selector selector, PoolGuardOptions options)
        : monitor_(monitor),
          selector_(std::move(selector)),
          options_(options),
          moves_(options.generation_per_connection) {}

    std::uint64_t generation(const HostPort& named, const Selector& selector, std::uint64_t count) {
        const std::lock_guard lock(mutex_);
        const auto topology = monitor_.topology(selector_.scope, selector_.group);
        const HostPort endpoint = with_ip(topology.get(), named);
        const TopologyMember* member = find(topology.get(), endpoint);
        const bool is_draining = member != nullptr && !member->draining.empty();
        if (is_draining || (is_for_writes() && (member == nullptr || !member->writable))) {
            return 0;
        }
        const HostPort address = address_of(member, endpoint, selector);
        if (reads_.is_hung(endpoint) || reads_.is_hung(address) || forgotten.stop_requested()) {
            return 0;
        }
        Connections& connections = connections_to(member, endpoint);
        skip_generations_of_former_pods(connections);
        std::uint64_t first = connections.last;
        if (options_.generation_per_connection) {
            first = connections.last + 1;
            connections.last += count;
        }
        if (is_for_writes()) {
            connections.last_by_ip[endpoint.ip] = connections.last;
        } else if (member != nullptr) {
            add_read_connection(endpoint, address, connections.last, selector);
        }
        return first;
    }

    bool is_current(const HostPort& named, std::uint64_t generation) {
        const std::lock_guard lock(mutex_);
        const auto topology = monitor_.topology(selector_.scope, selector_.group);
        const HostPort endpoint = with_ip(topology.get(), named);
        const Connections* connections = find_connections(endpoint, generation);
        if (connections == nullptr || connections->ended.contains(generation)) {
            return false;
        }
        if (is_for_writes()) {  // A statement in autocommit mode has no later check.
            return monitor_.watcher().may_write(selector_.scope, selector_.group);
        }
        reads_.on_used(endpoint, steady_now());
        return !topology || moves_.why_unusable(endpoint, *topology).empty();
    }

    /// Unlike a stale connection, a cut one must not even finish its transaction.
    bool is_cut(const HostPort& named, std::uint64_t generation) {
        const std::lock_guard lock(mutex_);
        const auto topology = monitor_.topology(selector_.scope, selector_.group);
        const HostPort endpoint = with_ip(topology.get(), named);
        const TopologyMember* member = find(topology.get(), endpoint);
        return member == nullptr || forgotten.stop_requested() ||
               generation <= connections_to(member, endpoint).last_cut;
    }

    std::vector<ServerUse> review(
        const Topology& cluster,
        const monitor::ReadMoves::FindDestinations& destinations) override {
        std::vector<PoolClear> cleared;
        std::vector<ServerUse> servers;
        {
            const std::lock_guard lock(mutex_);
            const auto now = steady_now();
            for (auto& [endpoint, generation, reason] :
                 moves_.mark_stale(cluster, destinations, now)) {
                clear(connections_to(nullptr, endpoint), generation);
                cleared.push_back({endpoint, generation, false, std::move(reason)});
            }
            reads_.forget_former(cluster, now);
            servers = reads_.servers();
        }
        for (const PoolClear& clear : cleared) {
            notify(clear);
        }
        return servers;
    }

    void set_hung(const HostPort& address, bool is_hung) override {
        std::vector<PoolClear> cleared;
        {
            const std::lock_guard lock(mutex_);
            for (const auto& [endpoint, generation] : reads_.set_hung(address, is_hung)) {
                Connections& connections = connections_to(nullptr, endpoint);
                if (generation >= connections.first) {
                    clear(connections, generation);
                }
                cleared.push_back({endpoint, generation, true,
                                   address == endpoint
                                       ? "PostgreSQL at " + endpoint.text() + " is not responding"
                                       : monitor::hung_pooler_text(address)});
            }
        }
        for (const PoolClear& clear : cleared) {
            notify(clear);
        }
    }

    void on_failure(const HostPort& endpoint) {
        const std::lock_guard lock(mutex_);
        reads_.on_failed(endpoint, steady_now());
    }

    /// The previous callback is not running when this function returns.
    void set_clear(Callback<void(const PoolClear&)> clear) {
        const std::lock_guard lock(calling_);
        clear_ = std::move(clear);
    }

    void on_event(const TopologyEvent& event) {
        if (forgotten.stop_requested()) {
            return;
        }
        if (event.kind == TopologyEvent::Kind::forgotten &&
            event.now->scope == monitor_.watcher().resolve(selector_.scope)) {
            return on_forgotten();
        }
        const bool is_cut = event.kind == TopologyEvent::Kind::cut && is_for_writes();
        const TopologyMember* member = event.now->find(event.member);
        if (member == nullptr || !is_watched(*event.now)) {
            return;
        }
        if (is_cut) {
            cut_former_address(*member, event);
        }
        if (!member->postgres) {
            return;
        }
        const bool is_draining =
            event.kind == TopologyEvent::Kind::draining && !member->draining.empty();
        if (!is_draining && !is_cut) {
            return;
        }
        std::uint64_t cleared = 0;
        {
            const std::lock_guard lock(mutex_);
            const auto newest = monitor_.topology(selector_.scope, selector_.group);
            const TopologyMember* now = find(newest.get(), *member->postgres);
            Connections& connections =
                connections_to(now != nullptr ? now : member, *member->postgres);
            if (is_draining) {
                clear(connections, connections.last);
            }
            cleared = connections.first - 1;
        }
        notify({*member->postgres, cleared, is_cut, event.why});
    }

    /// Returns the last stale generation if the error affects more than its own connection. Errors
    /// of stale connections are ignored.
    std::optional<std::uint64_t> on_error(const HostPort& endpoint, std::uint64_t generation,
                                          ErrorMeaning meaning) {
        const std::lock_guard lock(mutex_);
        Connections* connections = find_connections(endpoint, generation);
        if (connections == nullptr) {
            return std::nullopt;
        }
        if (!options_.generation_per_connection) {
            clear(*connections, generation);
            return generation;
        }
        const bool is_first_error = connections->ended.insert(generation).second;
        bool is_server_down = meaning == ErrorMeaning::lost && is_first_error;
        std::uint64_t stale = connections->last;
        if (meaning == ErrorMeaning::terminated) {
            // A session is terminated only once, so the second error comes from another session,
            // even with the same generation.
            auto& before = connections->terminated;
            const auto now = steady_now();
            if (before && generation <= before->last && now - before->at < k_shutdown_time) {
                is_server_down = true;
                stale = before->last;  // Later connections were opened after the shutdown.
            } else {
                before = {now, connections->last};
            }
        }
        if (!is_server_down && connections->ended.size() <= k_max_ended) {
            return std::nullopt;
        }
        clear(*connections, stale);
        return stale;
    }

    void notify(const PoolClear& cleared) {
        const std::set<std::string> ips = take_ips_of(cleared);
        const std::lock_guard lock(calling_);
        PoolClear one = cleared;
        for (const std::string& ip : ips) {
            one.endpoint.ip = ip;
            if (clear_) {
                clear_(one);
            }
        }
    }

    bool is_for_writes() const { return selector_.target == Selector::Target::primary; }
    const OwningProcess& owner() const noexcept { return owner_; }
    const Selector& selector() const noexcept override { return selector_; }

    Operation events;
    std::stop_source forgotten;  ///< No connection is current after that.
    /// In a child process, the state owns itself so that it is never destroyed.
    std::shared_ptr<State> abandoned;

private:
    struct Termination {
        steady_clock::time_point at;
        std::uint64_t last;
    };

    struct Connections {
        HostPort endpoint;
        std::optional<std::string> member;    ///< Only in a guard for writes.
        std::uint64_t member_generation = 1;  ///< When `first` was opened.
        std::uint64_t first = 1;              ///< Earlier ones are stale.
        std::uint64_t last = 0;
        std::uint64_t last_cut = 0;     ///< Only in a guard for writes.
        std::set<std::uint64_t> ended;  ///< Since `first` was opened.
        std::optional<Termination> terminated;
        /// Only in a guard for writes: the last generation for each `HostPort::ip` that was used.
        std::map<std::string, std::uint64_t> last_by_ip;
    };

    /// Write sessions continue when the IP address becomes known or unknown. After a real move, the
    /// member has a new generation.
    HostPort key_of(const HostPort& endpoint) const {
        return is_for_writes() ? HostPort{endpoint.host, endpoint.port} : endpoint;
    }

    /// A pool knows each connection by the address with which it was opened. So it gets one
    /// PoolClear for each IP address, until the connections with that address are cut.
    std::set<std::string> take_ips_of(const PoolClear& cleared) {
        const std::lock_guard lock(mutex_);
        std::set<std::string> ips{cleared.endpoint.ip};
        if (const auto known = connections_.find(key_of(cleared.endpoint));
            known != connections_.end()) {
            auto& last_by_ip = known->second.last_by_ip;
            for (const auto& [ip, last] : last_by_ip) {
                ips.insert(ip);
            }
            if (cleared.cut_in_use) {
                std::erase_if(last_by_ip,
                              [&](const auto& one) { return one.second <= cleared.generation; });
            }
        }
        return ips;
    }

    void on_forgotten() {
        forgotten.request_stop();
        std::vector<PoolClear> cleared;
        {
            const std::lock_guard lock(mutex_);
            for (const auto& [endpoint, connections] : connections_) {
                cleared.push_back(
                    {endpoint, clear_all(endpoint), true, routing::k_forgotten_reason});
            }
            reads_ = {};
        }
        for (const PoolClear& clear : cleared) {
            notify(clear);
        }
    }

    /// No generation is used twice for one name, because programs may not keep the IP address.
    void skip_generations_of_former_pods(Connections& connections) {
        const HostPort& endpoint = connections.endpoint;
        for (auto other = connections_.lower_bound({endpoint.host, endpoint.port});
             other != connections_.end() && has_same_name(other->first, endpoint); ++other) {
            const std::uint64_t used = other->second.last;
            if (other->first != endpoint && used >= std::max(connections.first, connections.last)) {
                clear(connections, used);
                connections.last = options_.generation_per_connection ? used : connections.first;
            }
        }
    }

    /// The sessions of a member whose host or port has changed are on the old one.
    void cut_former_address(const TopologyMember& member, const TopologyEvent& event) {
        const TopologyMember* before = event.before->find(member.name);
        if (before == nullptr || !before->postgres) {
            return;
        }
        if (member.postgres && has_same_name(*before->postgres, *member.postgres)) {
            return;
        }
        std::uint64_t stale = 0;
        {
            const std::lock_guard lock(mutex_);
            const auto known = connections_.find(key_of(*before->postgres));
            if (known == connections_.end() || known->second.member != member.name) {
                return;
            }
            stale = clear_all(*before->postgres);
        }
        notify({*before->postgres, stale, true, event.why});
    }

    void clear(Connections& connections, std::uint64_t stale) {
        moves_.on_cleared(connections.endpoint, stale);
        connections.first = stale + 1;
        connections.ended.erase(connections.ended.begin(), connections.ended.upper_bound(stale));
        connections.terminated.reset();
    }

    /// Returns the last stale generation.
    std::uint64_t clear_all(const HostPort& endpoint) {
        Connections& connections = connections_to(nullptr, endpoint);
        clear(connections, connections.last);
        return connections.last;
    }

    void add_read_connection(const HostPort& endpoint, const HostPort& address,
                             std::uint64_t generation, const Selector& selector) {
        moves_.on_opened(endpoint, generation, selector, steady_now());
        if (reads_.on_opened(endpoint, address, generation, steady_now())) {
            monitor_.watch_for_hangs(weak_from_this());
        }
    }

    /// All connections are stale if the address has another member, or that has a new generation.
    Connections& connections_to(const TopologyMember* member, const HostPort& endpoint) {
        const auto [entry, is_new] = connections_.try_emplace(key_of(endpoint));
        Connections& connections = entry->second;
        if (is_new) {
            connections.endpoint = entry->first;
        }
        if (is_for_writes() && member != nullptr) {
            follow_member(connections, *member);
        }
        if (!options_.generation_per_connection) {
            connections.last = connections.first;
        }
        return connections;
    }

    void follow_member(Connections& connections, const TopologyMember& member) {
        const bool is_other = connections.member && connections.member != member.name;
        connections.member = member.name;
        const std::uint64_t now = member.generation;
        const std::uint64_t before = std::exchange(connections.member_generation, now);
        if (now == before && !is_other) {
            return;
        }
        if (options_.generation_per_connection) {
            connections.last_cut = connections.last;
        } else {
            // Keeps in step with the member. Its generation starts over in a recreated cluster.
            const std::uint64_t steps = now > before ? now - before : 1;
            connections.last_cut = connections.first + steps - 1;
        }
        clear(connections, connections.last_cut);
    }

    /// nullptr: all connections of this generation are stale.
    Connections* find_connections(const HostPort& endpoint, std::uint64_t generation) {
        const auto topology = monitor_.topology(selector_.scope, selector_.group);
        const TopologyMember* member = find(topology.get(), endpoint);
        // Without a writable member, the last primary may only be restarting.
        if (is_for_writes() &&
            (member == nullptr || (topology->writable && topology->writable != member->name))) {
            return nullptr;
        }
        Connections& connections = connections_to(member, endpoint);
        const bool is_known = generation >= connections.first && generation <= connections.last;
        return is_known ? &connections : nullptr;
    }

    bool is_watched(const Topology& topology) const {
        const auto watched = monitor_.topology(selector_.scope, selector_.group);
        return watched && watched->scope == topology.scope && watched->group == topology.group;
    }

    /// Several members can publish one address. Until another one of them is writable, write
    /// connections stay with the member for which they were opened, even if it has lost the lock.
    const TopologyMember* find(const Topology* cluster, const HostPort& endpoint) const {
        if (cluster == nullptr) {
            return nullptr;
        }
        const TopologyMember* member = routing::member_at(*cluster, endpoint);
        if (member == nullptr || member->writable) {
            return member;
        }
        const auto known = connections_.find(key_of(endpoint));
        if (known == connections_.end() || !known->second.member) {
            return member;
        }
        const TopologyMember* earlier = cluster->find(*known->second.member);
        return earlier != nullptr && routing::is_same_server(earlier->postgres, endpoint) ? earlier
                                                                                          : member;
    }

    OwningProcess owner_;
    Monitor::Impl& monitor_;  ///< No owner, because the state can end on the monitor's thread.
    const Selector selector_;
    const PoolGuardOptions options_;
    std::mutex mutex_;
    std::map<HostPort, Connections> connections_;
    ReadServers reads_;         ///< Empty in a guard for writes.
    monitor::ReadMoves moves_;  ///< Empty in a guard for writes.
    std::mutex calling_;        ///< Held while `clear_` is called.
    Callback<void(const PoolClear&)> clear_;
};

PoolGuard::PoolGuard(Monitor& monitor, Selector selector)
    : PoolGuard(monitor, std::move(selector), PoolGuardOptions()) {}

PoolGuard::PoolGuard(Monitor& monitor, Selector selector, PoolGuardOptions options)
    : monitor_(impl_of(monitor)),
      state_(std::make_shared<State>(*monitor_, std::move(selector), options)) {
    refuse_if_inherited(monitor_->owner());
    monitor_->post([pool = state_->selector()](ClusterWatcher& watcher) {
        watcher.add_interest(pool.scope, requests::interest_of(pool));
    });
    state_->events =
        monitor_->start_events([weak = std::weak_ptr(state_)](const TopologyEvent& event) {
            if (const auto state = weak.lock()) {
                state->on_event(event);
            }
        });
}

PoolGuard::~PoolGuard() {
    if (state_->owner().is_inherited()) {
        State& state = *state_;
        state.abandoned = std::move(state_);
        return;
    }
    state_->set_clear(nullptr);
    state_->events.cancel();
}

std::uint64_t PoolGuard::generation(const HostPort& endpoint) const {
    return PoolGuardAccess::generation(*this, endpoint, state_->selector());
}

std::uint64_t PoolGuardAccess::generation(const PoolGuard& guard, const HostPort& endpoint,
                                          const Selector& selector, std::uint64_t count) {
    PoolGuard::State& state = *guard.state_;
    return state.owner().is_inherited() ? 0 : state.generation(endpoint, selector, count);
}

std::stop_token PoolGuardAccess::forgotten(const PoolGuard& guard) {
    return guard.state_->forgotten.get_token();
}

bool PoolGuard::is_current(const HostPort& endpoint, std::uint64_t generation) const {
    return !state_->owner().is_inherited() && state_->is_current(endpoint, generation);
}

bool PoolGuard::may_commit(const HostPort& endpoint, std::uint64_t generation) const {
    if (!state_->is_for_writes()) {
        return true;
    }
    return !state_->owner().is_inherited() &&
           monitor_->await_write_permission(state_->selector()) &&
           !state_->is_cut(endpoint, generation);
}

void PoolGuard::on_clear(Callback<void(const PoolClear&)> clear) {
    if (!state_->owner().is_inherited()) {
        state_->set_clear(user_callback(monitor_->runtime(), std::move(clear)));
    }
}

void PoolGuard::report_error(const HostPort& endpoint, std::uint64_t generation,
                             std::string_view sqlstate) {
    const ErrorMeaning meaning = meaning_of(generation, sqlstate, state_->is_for_writes());
    if (meaning == ErrorMeaning::nothing || state_->owner().is_inherited() ||
        state_->forgotten.stop_requested()) {
        return;
    }
    const auto cluster = monitor_->topology(state_->selector().scope, state_->selector().group);
    const HostPort server = with_ip(cluster.get(), endpoint);
    if (meaning == ErrorMeaning::full) {
        return monitor_->post([pool = state_->selector(), server](ClusterWatcher& watcher) {
            watcher.report_full(pool, server);
        });
    }
    if (meaning != ErrorMeaning::session_ended) {
        state_->on_failure(server);
    }
    if (meaning == ErrorMeaning::cannot_connect) {
        const auto kind = sqlstate == "08001" ? ErrorKind::timeout : ErrorKind::connect_refused;
        return monitor_->post([pool = state_->selector(), server, kind](ClusterWatcher& watcher) {
            watcher.report_refused(pool, server, kind);
        });
    }
    const auto cleared = state_->on_error(server, generation, meaning);
    if (meaning == ErrorMeaning::session_ended && !cleared) {
        return;
    }
    monitor_->post([weak = std::weak_ptr(state_), pool = state_->selector(), server, cleared,
                    sqlstate = std::string(sqlstate)](ClusterWatcher& watcher) {
        if (const auto state = weak.lock(); state && cleared) {
            state->notify({server, *cleared, false,
                           sqlstate.empty() ? "a connection failed" : "SQLSTATE " + sqlstate});
        }
        watcher.report_lost_session(pool, server);
    });
}

}  // namespace patroni
