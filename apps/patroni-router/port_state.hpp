#pragma once

#include "patroni-router/router_settings.hpp"

#include <patroni/types/topology.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::router {

/// A member that a port routes to.
struct Server {
    std::string member;
    HostPort published;  ///< By the member.
    HostPort address;    ///< For the router.

    bool is_pooler() const { return address != published; }

    friend bool operator==(const Server&, const Server&) = default;
};

struct PortState {
    enum class Kind {
        hold,    ///< Clients wait.
        open,    ///< Clients are connected to one of `servers`.
        refuse,  ///< Waiting would not help.
    };
    Kind kind = Kind::hold;
    std::vector<Server> servers = {};
    /// Why the port is not open, with a line for each member. Fit for a terminal.
    std::string why = "the state of the cluster is not known yet";
    bool is_planned = false;  ///< The hold is announced or by hand.

    /// Compares everything but the reason.
    friend bool operator==(const PortState& a, const PortState& b) {
        return a.kind == b.kind && a.servers == b.servers && a.is_planned == b.is_planned;
    }
};

PortState port_state(const Topology& topology, const PortSettings& settings);

std::string_view to_string(PortState::Kind kind) noexcept;

/// "pg1 (10.0.0.1:5432), pg2 (10.0.0.2:5432)", fit for a terminal.
std::string names_of(const std::vector<Server>& servers);

/// "2 sessions".
std::string counted(std::size_t count, std::string_view noun);

/// "2.4 s".
std::string seconds_text(double seconds);

std::string first_line(std::string_view text);

}  // namespace patroni::router
