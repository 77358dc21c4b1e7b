#pragma once

#include "daemon_support/embedded_http_server.hpp"
#include "daemon_support/listener.hpp"
#include "patroni-router/readiness.hpp"
#include "patroni-router/router_pages.hpp"
#include "patroni-router/router_settings.hpp"
#include "transport/loop_timer.hpp"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::router {

/// The status page, and the control socket, which also accepts commands.
class ControlServer {
public:
    struct Router {
        std::function<Views()> views;
        std::function<Result<void>()> reload;
        const bool& is_ending;
        const bool& has_reached_member;
        const std::map<std::string, std::shared_ptr<Port>>& ports;
        const std::vector<std::shared_ptr<Port>>& leaving;
        const std::vector<std::shared_ptr<Driver>>& drivers;
    };

    ControlServer(boost::asio::io_context& context, Port::Log log, Router router);

    /// A failure is logged and retried: a previous router may still have sessions.
    void open(const RouterSettings& settings);

private:
    struct Place {
        std::string name;  ///< For the log.
        daemon_support::ListenAddress address;
        daemon_support::HttpServer* server;
    };
    Result<void> open(const Place& place);
    void open_missing();
    void serve(const daemon_support::HttpExchange& exchange, bool accepts_commands);
    /// `name`: a port, or empty for the whole router.
    void check_readiness(const std::string& name, const Reply& reply);
    http_protocol::Response show(std::string_view word, const std::string& name);
    http_protocol::Response run_command(std::string_view command, const std::string& name);
    http_protocol::Response hold(bool on, const std::string& name);
    http_protocol::Response terminate_sessions(const std::string& member);
    bool has_member(std::string_view member) const;

    boost::asio::io_context& context_;
    Port::Log log_;
    Router router_;
    daemon_support::HttpServer status_server_;
    daemon_support::HttpServer command_server_;
    std::map<std::string, std::unique_ptr<daemon_support::Listener>> listeners_;  ///< By address.
    std::vector<Place> missing_;                                                  ///< Not open yet.
    transport::LoopTimer retry_timer_;
};

}  // namespace patroni::router
