#pragma once

#include "patroni-router/connect.hpp"
#include "patroni-router/port_route.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/pool_guard.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::router {

/// Connects to the servers of a port, and reports their failures to the monitor.
class PortServers {
public:
    using OnHung = std::function<void(const PoolClear&)>;

    /// `on_route_changed` is called when a pooler has failed or come back, and `on_hung` when a
    /// server with read sessions is hung.
    PortServers(Poller& poller, std::shared_ptr<transport::Resolver> resolver,
                const PortSetup& setup, PortRoute& route, std::function<void()> on_route_changed,
                OnHung on_hung);

    /// The previous monitor must still exist.
    void on_setup_changed();

    /// Returns another server if the selected one did not respond recently.
    std::shared_ptr<const Server> server_for(const Selection& selection);
    void connect(const Server& server, Callback<void(Result<Descriptor>)> done);
    /// Like `connect`, for a session. It reports a failure, and fails too if another cluster has
    /// the address. `done` may be dropped when the setup changes.
    void open(const Server& server, Callback<void(Result<Descriptor>)> done);
    /// Finds unreachable servers, which a port without clients would not notice.
    void check_health();
    /// Sends a cancel request to every server with sessions, because only one knows the key. `done`
    /// is released when all of them have received it.
    void cancel_query(const std::string& packet, const std::shared_ptr<void>& done);

    /// New clients avoid this server for a while. Returns false if there is no other one.
    bool on_no_response(const Server& server);
    /// `sqlstate`: empty if there was no response.
    void on_refused(const Server& server, std::string_view sqlstate);
    void on_disconnected(const Server& server);
    /// New reads prefer other members for a while.
    void on_full(const Server& server);
    void on_login_ended(const Server& server, bool is_full);
    /// The error is not visible, so several failures in a row count as a full server.
    void on_encrypted_login_failed(const Server& server);

private:
    void watch_for_hang(const Server& server);
    void check_identity(const Server& server, Descriptor connection,
                        Callback<void(Result<Descriptor>)> done) const;
    void on_unreachable(const Server& server, const Error& why);
    void set_pooler_error(const Server& server, const std::string& error);
    void check_failed_poolers();
    const Server* alternative_to(const std::string& member) const;
    bool is_avoided(const std::string& member) const;

    Poller& poller_;
    std::shared_ptr<transport::Resolver> resolver_;
    const PortSetup& setup_;
    PortRoute& route_;
    std::function<void()> on_route_changed_;
    OnHung on_hung_;
    transport::LoopTimer pooler_timer_;
    std::vector<std::weak_ptr<const Server>> in_use_;
    std::map<std::string, std::chrono::steady_clock::time_point> avoided_until_;  ///< By member.
    std::map<std::string, int> failed_logins_;  ///< In a row, by member.
    std::optional<PoolGuard> guard_;
    std::shared_ptr<const bool> is_current_;  ///< Late results of `open` are ignored.
};

}  // namespace patroni::router
