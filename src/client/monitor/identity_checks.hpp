#pragma once

#include "monitor/cluster_watcher.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/log.hpp>

#include <list>
#include <memory>
#include <optional>
#include <string>

namespace patroni::monitor {

/// What a new connection knows about its server.
struct ConnectedServer {
    Selector pool;
    HostPort postgres;  ///< As in the Selection.
    /// From `pg_control_system()`. Anything but a number means that it could not be read.
    std::string system_identifier = {};
};

/// Applies IdentityRules to the new connections of a Monitor, and sends the requests that they
/// need. It reports a refused server as a failed connection. Used on the Monitor's loop.
class IdentityChecks : public std::enable_shared_from_this<IdentityChecks> {
public:
    using Done = Callback<void(Result<void>)>;

    IdentityChecks(boost::asio::io_context& context, std::shared_ptr<ClusterWatcher> watcher,
                   Log log);

    void add(ConnectedServer server, Done done);
    /// No callback runs after this.
    void stop();
    void set_log(Log log) { log_ = std::move(log); }

private:
    struct Check {
        ConnectedServer server;
        requests::Time connected_at;
        Done done;
        Origin api = {};  ///< Set while it waits.
    };

    void review();
    std::optional<Result<void>> judge(Check& check);
    void state_needs();
    void warn(const std::string& message);

    std::shared_ptr<ClusterWatcher> watcher_;
    Log log_;
    transport::LoopTimer timer_;
    requests::OwnerId owner_;
    bool is_stopped_ = false;
    std::list<Check> waiting_;  ///< The oldest comes first.
    std::string last_warning_;
};

}  // namespace patroni::monitor
