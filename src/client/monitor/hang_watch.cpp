#include "monitor/hang_watch.hpp"

#include "base/clock.hpp"
#include "base/random_engine.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace patroni {
namespace {

/// With its jitter, it also spreads the probes of many programs.
constexpr std::chrono::milliseconds k_review_interval{1000};
/// TCP repeats a lost SYN after one second.
constexpr std::chrono::milliseconds k_port_connect_timeout{2500};
constexpr std::chrono::milliseconds k_port_response_timeout{3000};

requests::Need probe_of(const HostPort& endpoint, PortRequest request, requests::Time now) {
    using requests::Query;
    return {.server = Origin{false, endpoint},
            .query = request == PortRequest::gss ? Query::probe_gss : Query::probe_tls,
            .since = now,
            .timeout = k_port_response_timeout,
            .connect_timeout = k_port_connect_timeout};
}

}  // namespace

HangWatch::HangWatch(boost::asio::io_context& context, std::shared_ptr<ClusterWatcher> watcher,
                     bool has_dcs)
    : watcher_(std::move(watcher)), has_dcs_(has_dcs), timer_(context) {
    owner_ = watcher_->dispatcher().add_owner(
        [this](const requests::Request& request, const requests::Answer& answer) {
            if (const auto* response = std::get_if<PortResponse>(&answer)) {
                shared_from_this()->on_response(request.need.server.address, *response);
            }
        });
}

void HangWatch::add(const std::weak_ptr<ReadPool>& pool) {
    if (!is_stopped_) {
        pools_.insert(pool);
        review();
    }
}

void HangWatch::stop() {
    is_stopped_ = true;
    timer_.stop();
    watcher_->dispatcher().remove_owner(owner_);
}

void HangWatch::review() {
    const auto self = shared_from_this();  // A callback may destroy the Monitor.
    std::erase_if(pools_, [](const auto& pool) { return pool.expired(); });
    if (!pools_.empty()) {
        timer_.start(with_jitter(k_review_interval), [this] { review(); });
    }
    const auto used = review_pools();
    forget_unused(used);
    for (const auto& [endpoint, use] : used) {
        if (is_stopped_) {
            return;
        }
        Server& server = servers_[endpoint];
        server.listener = use.listener;
        if (const auto now = steady_now(); server.rules.is_due(use.facts, now)) {
            server.probe = probe_of(endpoint, server.rules.on_probe(now), now);
        }
        // For a new pool, and for a member that has joined again.
        if (server.rules.is_hung()) {
            withhold(use.listener, endpoint);
        }
    }
    state_needs();
}

std::map<HostPort, HangWatch::Use> HangWatch::review_pools() {
    std::map<HostPort, Use> used;
    for (const auto& weak : pools_) {
        const auto pool = is_stopped_ ? nullptr : weak.lock();
        if (!pool) {
            continue;
        }
        const Selector& selector = pool->selector();
        const auto cluster = watcher_->topology(selector.scope, selector.group);
        if (!cluster) {
            continue;
        }
        const auto find = [&](const Selector& wanted) {
            return watcher_->destinations(*cluster, wanted);
        };
        const std::vector<ServerUse> servers = pool->review(*cluster, find);
        const auto add_use = [&](const HostPort& address, const ServerUse& server) {
            Use& use = used[address];
            use.listener = {.pool = {.scope = cluster->scope, .group = cluster->group},
                            .is_pooler = address != server.endpoint};
            use.facts = {.key = key_of(use.listener, address),
                         .used_at = std::max(use.facts.used_at, server.used_at),
                         .failed_at = std::max(use.facts.failed_at, server.failed_at),
                         .servers = std::max(use.facts.servers, servers.size())};
        };
        for (const ServerUse& server : servers) {
            add_use(server.endpoint, server);
            for (const HostPort& pooler : server.poolers) {
                add_use(pooler, server);
            }
        }
    }
    return used;
}

void HangWatch::forget_unused(const std::map<HostPort, Use>& used) {
    for (const auto& [endpoint, server] : servers_) {
        if (!is_stopped_ && !used.contains(endpoint) && server.rules.is_hung()) {
            report(server.listener, endpoint, false);
        }
    }
    std::erase_if(servers_, [&](const auto& entry) { return !used.contains(entry.first); });
}

void HangWatch::state_needs() {
    requests::Demand demand;
    for (const auto& [endpoint, server] : servers_) {
        if (server.probe) {
            demand.needs.push_back(*server.probe);
        }
    }
    watcher_->dispatcher().set_demand(owner_, std::move(demand));
}

void HangWatch::on_response(const HostPort& endpoint, PortResponse response) {
    const auto found = servers_.find(endpoint);
    if (is_stopped_ || found == servers_.end()) {
        return;
    }
    auto& [listener, rules, probe] = found->second;
    const bool was_hung = rules.is_hung();
    rules.on_response(response, key_of(listener, endpoint), steady_now());
    if (rules.is_hung()) {
        withhold(listener, endpoint);
    } else if (was_hung) {
        inform_pools(endpoint, false);  // The Monitor can select it for them immediately.
        report(listener, endpoint, false);
    }
}

/// The Monitor comes first, so that the pools replace their connections on another member.
void HangWatch::withhold(const Listener& listener, const HostPort& endpoint) {
    report(listener, endpoint, true);
    inform_pools(endpoint, true);
}

void HangWatch::report(const Listener& listener, const HostPort& endpoint, bool is_hung) {
    if (listener.is_pooler) {
        return watcher_->report_hung_pooler(endpoint, is_hung);
    }
    const Selector& pool = listener.pool;
    watcher_->report_hung(pool, endpoint, is_hung);
    const auto cluster = watcher_->topology(pool.scope, pool.group);
    const TopologyMember* member = cluster ? routing::member_at(*cluster, endpoint) : nullptr;
    if (is_hung && member != nullptr && !member->unreachable) {
        watcher_->report_refused(pool, endpoint, ErrorKind::timeout);
    }
}

void HangWatch::inform_pools(const HostPort& endpoint, bool is_hung) {
    for (const auto& weak : pools_) {
        if (const auto pool = weak.lock(); pool && !is_stopped_) {
            pool->set_hung(endpoint, is_hung);
        }
    }
}

KeyState HangWatch::key_of(const Listener& listener, const HostPort& endpoint) const {
    if (listener.is_pooler) {
        return KeyState::unknown;  // Patroni renews the member key without it.
    }
    const Selector& pool = listener.pool;
    const routing::LiveCluster* live = watcher_->live_cluster(pool.scope, pool.group);
    return live != nullptr ? key_state_of(*live->topology(), endpoint, has_dcs_, live->pods())
                           : KeyState::unknown;
}

}  // namespace patroni
