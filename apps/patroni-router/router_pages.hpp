#pragma once

#include "http_protocol/http_message.hpp"
#include "patroni-router/port.hpp"

#include <patroni/types/result.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::router {

struct ClusterView {
    std::string name;
    std::vector<const Port*> ports;
    bool store_lost = false;
    bool has_members = false;
};
using Views = std::vector<ClusterView>;

/// `name`: a port or a member. `leaving`: ports that are no longer configured, but have sessions.
http_protocol::Response page(std::string_view word, const std::string& name, const Views& clusters,
                             const std::vector<std::shared_ptr<Port>>& leaving,
                             const std::vector<std::shared_ptr<Driver>>& drivers);

/// Where the port routes, and why each member is used or not.
std::string why_text(const Port& port);

/// Accepts "demo/primary", or "primary" if that is unique. Error: config.
Result<const Port*> find_port(const Views& clusters, const std::string& name);

}  // namespace patroni::router
