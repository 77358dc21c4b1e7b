#pragma once

#include "daemon_support/metrics_page.hpp"
#include "patroni-router/client_session.hpp"
#include "patroni-router/port_route.hpp"
#include "patroni-router/relay.hpp"
#include "transport/loop_timer.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace patroni::router {

struct PortCounters {
    using ByReason = std::map<std::string, std::uint64_t>;

    std::uint64_t sessions = 0;
    std::uint64_t connect_failures = 0;
    std::uint64_t retries = 0;
    std::uint64_t cancels = 0;
    Relay::Bytes bytes;
    std::uint64_t changes = 0;  ///< Of the route.
    ByReason refused;
    ByReason terminated;
    daemon_support::Histogram waited;  ///< From the client's request to the server's response.
    daemon_support::Histogram
        promoted;  ///< From a new leader lock until its holder accepts writes.
};

class PortSessions {
public:
    using Log = std::function<void(const std::string&)>;
    using Sessions = std::set<std::shared_ptr<ClientSession>>;

    PortSessions(boost::asio::io_context& context, const PortSetup& setup, const PortRoute& route,
                 PortCounters& counters, const Log& log);
    ~PortSessions();

    const Sessions& all() const noexcept { return sessions_; }
    void add(const std::shared_ptr<ClientSession>& session) { sessions_.insert(session); }
    void remove(const std::shared_ptr<ClientSession>& session) { sessions_.erase(session); }
    void restart_logins();

    /// `is_stale` is only called for sessions with a server. `kind`: for the metrics.
    std::size_t terminate_if(const std::function<bool(ClientSession&)>& is_stale,
                             const std::string& kind, const std::string& reason);
    std::size_t terminate_on(std::string_view member, const std::string& kind,
                             const std::string& reason);
    /// Terminates sessions on a member that is about to stop, between two transactions.
    void on_draining(const std::string& member);
    /// Implements `on_promote: cut`.
    void on_promoted(const std::string& member);

private:
    void terminate_idle();

    boost::asio::io_context& context_;
    const PortSetup& setup_;
    const PortRoute& route_;
    PortCounters& counters_;
    const Log& log_;
    Sessions sessions_;
    std::vector<std::weak_ptr<ClientSession>> draining_;
    transport::LoopTimer drain_timer_;
    std::map<std::string, transport::LoopTimer> promotion_timers_;  ///< By member.
};

}  // namespace patroni::router
