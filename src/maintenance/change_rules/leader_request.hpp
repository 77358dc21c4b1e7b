// The formats of a switchover or failover request, for the REST API and for the DCS. They are those
// of patronictl, which every Patroni can read. Nothing here does I/O.
#pragma once

#include "transport/http_client.hpp"

#include <patroni/leader_change.hpp>

#include <string>
#include <variant>

namespace patroni::change_rules {

/// `POST /switchover` or `POST /failover`. `old`: for Patroni before 1.4, where `/failover` with a
/// leader is a switchover.
http_protocol::Request to_http(const LeaderRequest& request, bool old = false);

/// True if this Patroni has no `/switchover`, so that the `old` request must be sent.
bool is_too_old(const LeaderRequest& request, const http_protocol::Response& response);

/// The value of the key `failover` in the DCS.
std::string failover_value(const LeaderRequest& request);

struct NoWrite {
    Reason reason = Reason::none;
    std::string message;
};
/// Returns the write to the DCS after a member has not responded, or why there must be none. The
/// leader must still be the same, and the key `failover` must have no newer request. `{}` in that
/// key is none: Patroni writes it after each request.
std::variant<StoreWrite, NoWrite> decide_write(const LeaderRequest& request, const Cluster& now);

}  // namespace patroni::change_rules
