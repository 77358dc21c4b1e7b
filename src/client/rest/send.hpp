#pragma once

#include "http_protocol/http_message.hpp"
#include "rest/member_access.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

namespace patroni::rest {

/// Sends a request to a member, with credentials, retries and redirects. Any status is a result. If
/// all attempts fail, returns the last Error, with the `delivery` of the attempt that got furthest.
///
/// `done` is called from the loop, and not after the end of the HttpClient.
Operation send(transport::HttpClient& http, const MemberAccess& access,
               http_protocol::Request request,
               Callback<void(Result<http_protocol::Response>)> done);

}  // namespace patroni::rest
