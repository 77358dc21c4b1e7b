#pragma once

#include "http_protocol/http_message.hpp"

#include <patroni/types/member_queries.hpp>
#include <patroni/types/result.hpp>

namespace patroni::rest {

// Decode the response to each request of member_queries.hpp, from any version of Patroni.
//
// The body decides, not the status: a failed health check has 503 and a status document. Errors
// (unsupported not_found unauthorized http_status decode) have no endpoint.

Result<MemberStatus> decode(const GetStatus&, const http_protocol::Response& response);
Result<ClusterOverview> decode(const GetCluster&, const http_protocol::Response& response);
Result<History> decode(const GetHistory&, const http_protocol::Response& response);
Result<Value> decode(const GetConfig&, const http_protocol::Response& response);
Result<Metrics> decode(const GetMetrics&, const http_protocol::Response& response);
Result<GetFailsafe::Data> decode(const GetFailsafe&, const http_protocol::Response& response);
Result<CheckHealth::Data> decode(const CheckHealth& request,
                                 const http_protocol::Response& response);
Result<CheckLiveness::Data> decode(const CheckLiveness&, const http_protocol::Response& response);
Result<CheckReadiness::Data> decode(const CheckReadiness&, const http_protocol::Response& response);

}  // namespace patroni::rest
