#include "patroni-router/router_settings.hpp"

#include "routing/member_address.hpp"

#include <cstdlib>
#include <unistd.h>

namespace patroni::router {

HostPort PortSettings::address_of(const TopologyMember& member) const {
    return routing::session_address(member, selector);
}

const PortSettings* RouterSettings::find_port(const std::string& name) const {
    for (const ClusterSettings& cluster : clusters) {
        for (const PortSettings& port : cluster.ports) {
            if (port.name == name) {
                return &port;
            }
        }
    }
    return nullptr;
}

std::vector<PortSettings> default_ports(const std::string& cluster) {
    PortSettings primary;
    primary.name = cluster + "/primary";
    primary.scope = cluster;
    primary.listen = {{{"127.0.0.1", 5000}, ""}};
    PortSettings replica;
    replica.name = cluster + "/replica";
    replica.scope = cluster;
    replica.listen = {{{"127.0.0.1", 5001}, ""}};
    replica.selector.target = Selector::Target::replica;
    return {primary, replica};
}

std::string default_control() {
    constexpr const char* name = "/control";
    if (const char* directory = std::getenv("RUNTIME_DIRECTORY")) {
        return directory + std::string(name);
    }
    if (::geteuid() == 0) {
        return k_service_control;
    }
    if (const char* directory = std::getenv("XDG_RUNTIME_DIR")) {
        return directory + std::string("/patroni-router") + name;
    }
    return "/tmp/patroni-router-" + std::to_string(::geteuid()) + name;
}

}  // namespace patroni::router
