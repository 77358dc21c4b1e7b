#pragma once

#include "simulation/scenario.hpp"
#include "simulator/http/http_server.hpp"
#include "support/virtual_world.hpp"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace patroni::many_clients {

/// What a server has done since the last call of `take_text`.
struct Load {
    std::map<std::string, int> requests;  ///< By path.
    Duration worst_wait{0};

    std::string take_text();
};

/// An HTTP server in virtual time, with one processor. A connection keeps its thread from the TLS
/// handshake to the end of the response, even if the client has left.
class HttpProcess {
public:
    struct Limits {
        int threads = 0;             ///< 0: one for each connection.
        Duration handshake_cost{0};  ///< 0: no TLS.
        Duration request_cost{0};
    };

    HttpProcess(testing::VirtualPort& port, Limits limits,
                simulation::HttpServer::DeferredHandler handler);
    HttpProcess(const HttpProcess&) = delete;
    HttpProcess& operator=(const HttpProcess&) = delete;

    void set_killed(bool is_killed);
    void set_hung(bool is_hung);
    /// Scales the costs, so that a whole request takes this long. 0 restores them.
    void slow_down_to(Duration cost);
    bool is_slow() const { return slow_cost_ > 0s; }
    /// True if only its clients can have delayed a response beyond `k_peer_timeout` since that
    /// time.
    bool was_able_to_respond(Duration since) const;
    /// True if a new request would get its response in time, judged by the work that is waiting.
    bool would_respond_within(Duration limit) const;

    testing::VirtualPort& port;
    Load load;

private:
    class Connection;

    void assign_threads();
    void compute(Duration cost, std::function<void()> then);
    void compute_next();
    void unless_hung(std::function<void()> work);

    struct Job {
        Duration cost;
        std::function<void()> then;
    };

    testing::VirtualWorld& world_;
    Limits limits_;
    simulation::HttpServer::DeferredHandler handler_;
    std::deque<std::shared_ptr<Connection>> without_thread_;
    int busy_threads_ = 0;
    std::deque<Job> jobs_;  ///< The first one has the processor.
    std::vector<std::function<void()>> after_hang_;
    bool is_hung_ = false;
    Duration slow_cost_{0};
    Duration impaired_until_{0};
};

/// How long one Patroni waits for another.
constexpr Duration k_peer_timeout = 2s;

}  // namespace patroni::many_clients
