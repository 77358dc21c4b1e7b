#pragma once

#include "http_protocol/http_message.hpp"
#include "patroni-router/port.hpp"

#include <functional>
#include <vector>

/// The pages below /ready. The source of a cluster cannot show whether a firewall lets this router
/// through. Only a connection to a server is evidence. So these functions connect before they
/// reply. They select no member, because that would make the monitor poll from then on.
namespace patroni::router {

using Reply = std::function<void(http_protocol::Response)>;

/// The response of a router that has reached a member.
http_protocol::Response ready_router();

/// For a router that has reached no member yet. One member of any cluster is enough, in any role.
void check_router(const std::vector<Port*>& ports, Reply reply);

/// A port is ready if it is open, and one of its servers accepts a connection.
void check_port(Port& port, Reply reply);

}  // namespace patroni::router
