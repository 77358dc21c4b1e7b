#pragma once

#include <patroni/simulator.hpp>

#include <string>

namespace demo {

/// Starts three clusters whose containers have one image, and so share one key of registrator.
/// Returns the URL of that key.
inline std::string start_directory(patroni::Simulator& simulator) {
    simulator.add_cluster({.scope = "batman", .patroni_version = "0.90"});
    simulator.add_cluster({.scope = "joker", .members = {"node1", "node2"}});
    simulator.add_cluster({.scope = "robin", .members = {"db1", "db2", "db3"}});
    simulator.sync_mode(patroni::SimulatedSync::sync, "robin");
    simulator.lag("db3", 5U << 20U);
    for (const char* scope : {"batman", "joker", "robin"}) {
        simulator.register_in_etcd("patroni", scope);
    }
    return "etcd://" + simulator.etcd().text() + "/patroni-8008";
}

}  // namespace demo
