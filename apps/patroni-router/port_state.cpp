#include "patroni-router/port_state.hpp"

#include "base/text.hpp"
#include "routing/selection.hpp"

#include <cmath>

namespace patroni::router {

PortState port_state(const Topology& topology, const PortSettings& settings) {
    if (!routing::may_match_later(topology, settings.selector)) {
        return {PortState::Kind::refuse, {}, topology.why_not_writable};
    }
    PortState state;
    for (const auto* member : routing::matching_members(topology, settings.selector)) {
        state.servers.push_back({member->name, *member->postgres, settings.address_of(*member)});
    }
    if (state.servers.empty()) {
        state.why = routing::no_match_reason(topology, settings.selector);
        return state;
    }
    state.kind = PortState::Kind::open;
    state.why.clear();
    return state;
}

std::string_view to_string(PortState::Kind kind) noexcept {
    switch (kind) {
        case PortState::Kind::hold:
            return "hold";
        case PortState::Kind::open:
            return "open";
        case PortState::Kind::refuse:
            break;
    }
    return "refuse";
}

std::string names_of(const std::vector<Server>& servers) {
    return joined(servers, ", ", [](const Server& server) {
        return shown_word(server.member) + " (" + server.address.text() + ")";
    });
}

std::string counted(std::size_t count, std::string_view noun) {
    return std::to_string(count) + " " + std::string(noun) + (count == 1 ? "" : "s");
}

std::string seconds_text(double seconds) {
    const auto tenths = std::lround(seconds * 10);
    return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s";
}

std::string first_line(std::string_view text) {
    return std::string(text.substr(0, text.find('\n')));
}

}  // namespace patroni::router
