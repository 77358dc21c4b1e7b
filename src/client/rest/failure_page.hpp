// Patroni cannot handle a request if it cannot read its DCS. Up to 4.1.5, it then closes the
// connection. Later versions send the error page of Python's HTTP server, also during a shutdown.
#pragma once

#include "base/text.hpp"
#include "http_protocol/http_message.hpp"

#include <patroni/error.hpp>

namespace patroni::rest {

inline constexpr int k_service_unavailable = 503;

inline bool is_failure_page(const http_protocol::Response& response) {
    return response.status == k_service_unavailable &&
           contains(response.body, "<p>Error code: 503</p>");
}

/// For the error of a request that needs the DCS, such as `GET /cluster`.
inline bool may_lack_dcs(const Error& error) {
    return error.kind == ErrorKind::reset || error.http_status == k_service_unavailable;
}

}  // namespace patroni::rest
