#pragma once

#include "simulator/http/channel.hpp"
#include "simulator/http/http_server.hpp"
#include "simulator/http/send_plan.hpp"

#include <boost/asio/steady_timer.hpp>

#include <array>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::simulation {

class HttpConnection;

/// State shared by a server and its connections. It outlives the server while a handler is queued.
struct HttpService {
    HttpServer::DeferredHandler handler;
    bool held = false;
    std::optional<Fault> fault;
    std::shared_ptr<boost::asio::ssl::context> tls;
    SimulatedTraffic traffic;
    std::set<std::shared_ptr<HttpConnection>> connections;
    std::size_t workers = 0;  ///< 0: one for each connection.
    std::size_t busy = 0;     ///< Workers with a connection or a running handler.
    std::deque<std::weak_ptr<HttpConnection>> waiting;
    /// Connections, open or closed, whose handler has not responded. Empty with unlimited workers.
    std::set<std::shared_ptr<HttpConnection>> handling;
    std::size_t handled = 0;  ///< The number of connections that have left `handling`.

    void start_waiting();

    bool has_fault(Fault::Kind kind) const { return fault && fault->kind == kind; }
    const Fault* fault_for(const HttpRequest& request) const;
    /// Counts down a fault that is limited to a number of requests.
    void spend_fault();
};

/// One accepted connection of an `HttpServer`. The `SendPlanner` applies faults to its responses.
class HttpConnection final : public ResponseSink,
                             public std::enable_shared_from_this<HttpConnection> {
public:
    HttpConnection(boost::asio::ip::tcp::socket socket, std::shared_ptr<HttpService> service);

    void start();
    /// Continues, unless another hold or fault still applies.
    void resume();
    void reset() override;
    void close();
    /// Stops waiting for the handler of the current request.
    void end_handler();

    bool answers(std::uint64_t answer) const override {
        return answering_ && answer == answer_ && !over_;
    }
    void answer(std::uint64_t answer, std::vector<std::string> segments,
                SendPlan::End end) override;
    void when_gone(std::function<void()> gone) override { gone_ = std::move(gone); }

private:
    void read();
    void take();
    bool is_held(const HttpRequest& request) const;
    std::shared_ptr<void> begin_handler();
    void release_worker();
    void send_next();
    void sent();
    void finish();
    void leave();

    Channel channel_;
    std::shared_ptr<HttpService> service_;
    boost::asio::steady_timer timer_;
    std::array<char, 4096> chunk_{};
    std::string received_;
    std::optional<HttpRequest> pending_;  ///< Complete, but not yet handled.
    HttpRequest current_;
    std::uint64_t answer_ = 0;
    SendPlanner planner_;
    std::deque<std::string> segments_;
    std::chrono::milliseconds pause_{0};
    SendPlan::End end_ = SendPlan::End::more;
    std::function<void()> gone_;
    bool reading_ = false;
    bool answering_ = false;
    bool over_ = false;     ///< The current response is complete.
    bool sending_ = false;  ///< Also true between two segments.
    bool used_ = false;
    bool has_worker_ = false;
};

}  // namespace patroni::simulation
