#pragma once

#include "support/scripted_server.hpp"

#include <patroni/seeds.hpp>
#include <patroni/simulator.hpp>

#include <initializer_list>
#include <string>

namespace patroni::testing {

/// Seeds with the members of a simulated cluster.

inline Seeds listed(std::initializer_list<const ScriptedServer*> servers) {
    std::string list;
    for (const auto* server : servers) {
        list += server->text() + ",";
    }
    return Seeds::members(list).value();
}

inline Seeds listed(const Simulator& sim, std::initializer_list<const char*> names) {
    std::string list;
    for (const char* name : names) {
        list += sim.api(name).text() + ",";
    }
    return Seeds::members(list).value();
}

}  // namespace patroni::testing
