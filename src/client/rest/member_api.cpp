#include "rest/member_api.hpp"

#include "base/wall_now.hpp"
#include "codec/member_decoder.hpp"
#include "rest/decode_queries.hpp"
#include "rest/encode.hpp"
#include "rest/send.hpp"

#include <chrono>

namespace patroni::rest {
namespace {

template <class Request>
Operation start_query(transport::HttpClient& http, const MemberAccess& access,
                      const Request& request,
                      Callback<void(Result<http_protocol::Response>)> done) {
    return send(http, access, encode(request, std::nullopt).value().request, std::move(done));
}

/// With a thousand standbys it has 300 kB. Parsing a larger one would block the loop for seconds.
constexpr std::size_t k_most_status_bytes = 1024 * 1024;

template <class T>
void set_endpoint(Result<T>& result, const Origin& origin) {
    if (!result) {
        result.error().endpoint = origin.text();
    }
}

}  // namespace

void correct_clock(MemberStatus& status, std::optional<WallTime> now_there) {
    constexpr std::chrono::seconds k_tolerated{2};
    if (!now_there) {
        return;
    }
    const auto behind = std::chrono::floor<std::chrono::seconds>(wall_now() - *now_there);
    status.clock_lag = std::chrono::abs(behind) > k_tolerated ? behind : std::chrono::seconds(0);
    if (status.dcs_last_seen.value_or(0) > 0) {
        *status.dcs_last_seen += status.clock_lag->count();
    }
}

Operation get_status(transport::HttpClient& http, const MemberAccess& access,
                     Callback<void(Result<MemberStatus>)> done) {
    return start_query(
        http, access, GetStatus{},
        [origin = access.origin, by_our_clock = access.by_our_clock,
         done = std::move(done)](Result<http_protocol::Response> result) mutable {
            if (!result) {
                return done(std::move(result).error());
            }
            if (result->body.size() > k_most_status_bytes) {
                return done(Error{.kind = ErrorKind::limit,
                                  .message = "the response to GET /patroni is larger than 1 MiB",
                                  .endpoint = origin.text(),
                                  .delivery = Delivery::answered});
            }
            auto status = decode(GetStatus{}, *result);
            set_endpoint(status, origin);
            if (status && by_our_clock) {
                correct_clock(*status, http_protocol::date_of(*result));
            }
            if (status) {
                status->certificate = result->certificate;
            }
            done(std::move(status));
        });
}

Operation get_cluster(transport::HttpClient& http, const MemberAccess& access,
                      Callback<void(Result<ClusterResponse>)> done) {
    return start_query(
        http, access, GetCluster{},
        [origin = access.origin,
         done = std::move(done)](Result<http_protocol::Response> result) mutable {
            if (!result) {
                Error error = std::move(result).error();
                // If Patroni cannot read its DCS, its handler crashes without a response.
                if (error.kind == ErrorKind::reset) {
                    error.message +=
                        ". Patroni does this when it cannot read its DCS, and PostgreSQL's "
                        "port does it too";
                }
                return done(std::move(error));
            }
            auto overview = decode(GetCluster{}, *result);
            set_endpoint(overview, origin);
            if (overview) {
                return done(ClusterResponse{std::move(*overview), std::nullopt});
            }
            // Before 1.6.1 the path is unknown, so it is a health check.
            if (auto status = codec::decode_member_status(result->body)) {
                return done(ClusterResponse{std::nullopt, std::move(*status)});
            }
            done(std::move(overview).error());
        });
}

Result<ClusterOverview> overview_of(Result<ClusterResponse> response) {
    if (!response) {
        return std::move(response).error();
    }
    if (response->overview) {
        return std::move(*response->overview);
    }
    return Error{.kind = ErrorKind::unsupported,
                 .message = "this version of Patroni does not support it",
                 .delivery = Delivery::answered};
}

}  // namespace patroni::rest
