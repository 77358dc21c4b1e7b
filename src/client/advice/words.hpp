#pragma once

#include <patroni/status.hpp>

#include <string>
#include <string_view>

namespace patroni::advice {

/// Returns "sync standby". An unknown role is printed as reported.
std::string role_text(const MemberHealth& member);
/// Returns "etcd", "Consul", "ZooKeeper" or "Kubernetes".
std::string store_name(std::string_view source);
/// Returns a command such as "patctl failover --etcd3 10.0.0.1 demo --group 1". `options` begin
/// with a blank each. `cluster` is SCOPE or SCOPE/GROUP, and may be empty.
std::string command_text(std::string_view command, const std::string& options,
                         const std::string& cluster);

}  // namespace patroni::advice
