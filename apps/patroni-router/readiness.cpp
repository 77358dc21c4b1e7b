#include "patroni-router/readiness.hpp"

#include "base/text.hpp"
#include "daemon_support/embedded_http_server.hpp"
#include "patroni-router/router_pages.hpp"

#include <memory>
#include <string>
#include <utility>

namespace patroni::router {
namespace {

using daemon_support::respond;

struct ServerOfPort {
    Port* port;
    Server server;
};

/// Replies with `ready` after the first connection, or with 503 when all attempts have failed. The
/// error of each attempt is then added to `why_not`.
void try_servers(const std::vector<ServerOfPort>& candidates, http_protocol::Response ready,
                 std::string why_not, Reply reply) {
    if (candidates.empty()) {
        return reply(respond(503, std::move(why_not)));
    }
    struct Check {
        std::size_t pending;
        http_protocol::Response ready;
        std::string why_not;
        Reply reply;  ///< Empty after the response.
    };
    const auto check = std::make_shared<Check>(
        Check{candidates.size(), std::move(ready), std::move(why_not), std::move(reply)});
    for (const auto& [port, server] : candidates) {
        const std::string name = port->settings().name + ": " + shown_word(server.member);
        port->servers().connect(server, [check, name](const Result<Descriptor>& connection) {
            if (!check->reply) {
                return;
            }
            if (connection) {
                return std::exchange(check->reply, nullptr)(check->ready);
            }
            check->why_not += "  " + name + ": " + to_line(connection.error()) + "\n";
            if (--check->pending == 0) {
                std::exchange(check->reply, nullptr)(respond(503, check->why_not));
            }
        });
    }
}

}  // namespace

http_protocol::Response ready_router() {
    return respond(200, "the router has reached a member\n");
}

void check_router(const std::vector<Port*>& ports, Reply reply) {
    std::vector<ServerOfPort> candidates;
    std::string why_not = "the router has reached no member yet\n";
    for (Port* port : ports) {
        port->update();
        if (const std::string problem = port->route().source_problem(); !problem.empty()) {
            why_not += "  " + port->settings().name + ": " + first_line(problem) + "\n";
            continue;
        }
        const std::vector<Server> servers = port->route().all_servers();
        if (servers.empty()) {
            why_not +=
                "  " + port->settings().name + ": " + first_line(port->route().state().why) + "\n";
        }
        for (const Server& server : servers) {
            candidates.push_back({port, server});
        }
    }
    try_servers(candidates, ready_router(), std::move(why_not), std::move(reply));
}

void check_port(Port& port, Reply reply) {
    const PortState& state = port.route().state();
    if (state.kind != PortState::Kind::open) {
        return reply(respond(503, why_text(port)));
    }
    std::vector<ServerOfPort> candidates;
    candidates.reserve(state.servers.size());
    for (const Server& server : state.servers) {
        candidates.push_back({&port, server});
    }
    try_servers(candidates, respond(200, why_text(port)),
                port.settings().name + " reaches none of its members\n", std::move(reply));
}

}  // namespace patroni::router
