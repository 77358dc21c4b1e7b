#pragma once

#include "monitor/cluster_watcher.hpp"
#include "monitor/hang_rules.hpp"
#include "monitor/read_moves.hpp"
#include "monitor/read_servers.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/types/topology.hpp>

#include <map>
#include <memory>
#include <set>
#include <vector>

namespace patroni {

/// The guard of a read pool, as a HangWatch calls it on the Monitor's loop.
class ReadPool {
public:
    ReadPool() = default;
    virtual ~ReadPool() = default;
    ReadPool(const ReadPool&) = delete;
    ReadPool& operator=(const ReadPool&) = delete;

    virtual const Selector& selector() const noexcept = 0;
    /// Clears the connections that have become stale, and returns the servers of the pool.
    virtual std::vector<ServerUse> review(const Topology& cluster,
                                          const monitor::ReadMoves::FindDestinations& find) = 0;
    /// Called again and again, also for the servers and poolers of other pools.
    virtual void set_hung(const HostPort& address, bool is_hung) = 0;
};

/// Finds the hung servers among those with read connections. All pools of a Monitor share the
/// probes. The pools cut their connections to a hung server, and the Monitor does not select it.
/// A pooler is probed like a server, and beside its own: each can hang while the other responds.
///
/// It reviews the pools every second, because a change of the lag has no event.
class HangWatch : public std::enable_shared_from_this<HangWatch> {
public:
    /// `has_dcs`: the source of the Monitor is a DCS.
    HangWatch(boost::asio::io_context& context, std::shared_ptr<ClusterWatcher> watcher,
              bool has_dcs);

    /// Watches the servers of the pool while it exists. Call it again for each new server.
    void add(const std::weak_ptr<ReadPool>& pool);
    /// No callback runs after this. A callback may call it.
    void stop();

private:
    /// What listens on an address.
    struct Listener {
        Selector pool;  ///< Names its cluster.
        bool is_pooler = false;
    };
    struct Server {
        Listener listener;
        HangRules rules;
        std::optional<requests::Need> probe;  ///< The last one.
    };
    struct Use {
        Listener listener;
        HangRules::Facts facts;
    };

    void review();
    std::map<HostPort, Use> review_pools();
    void forget_unused(const std::map<HostPort, Use>& used);
    void state_needs();
    void on_response(const HostPort& endpoint, PortResponse response);
    void withhold(const Listener& listener, const HostPort& endpoint);
    void report(const Listener& listener, const HostPort& endpoint, bool is_hung);
    void inform_pools(const HostPort& endpoint, bool is_hung);
    KeyState key_of(const Listener& listener, const HostPort& endpoint) const;

    std::shared_ptr<ClusterWatcher> watcher_;
    requests::OwnerId owner_;
    bool has_dcs_;
    bool is_stopped_ = false;
    transport::LoopTimer timer_;
    std::set<std::weak_ptr<ReadPool>, std::owner_less<>> pools_;
    std::map<HostPort, Server> servers_;
};

}  // namespace patroni
