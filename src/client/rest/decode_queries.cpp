#include "rest/decode_queries.hpp"

#include "base/text.hpp"
#include "codec/dcs_values.hpp"
#include "codec/member_decoder.hpp"
#include "codec/metrics_decoder.hpp"
#include "rest/failure_page.hpp"

#include <patroni/types/capability.hpp>

#include <optional>
#include <string>
#include <utility>

namespace patroni::rest {
namespace {

/// The error for a path that this version of Patroni does not have.
Error not_known(const Capability& row, std::string_view version,
                const http_protocol::Response& response) {
    Error error = answered_error(ErrorKind::unsupported, response,
                                 std::string(row.method).append(" ").append(row.path) +
                                     " needs Patroni " + to_string(row.since) + " or later");
    if (!version.empty()) {
        error.message += "; this is " + escape_untrusted(version, 40);
    }
    return error;
}

/// Explains a response without the requested document. `decoding`: the decoder's error, if any.
Error refusal(std::string_view path, const http_protocol::Response& response, Error decoding = {},
              std::string_view method = "GET") {
    const std::string what = std::string(method).append(" ").append(path);
    const std::string status = std::to_string(response.status);
    if (response.status == 401 || response.status == 403) {
        return answered_error(ErrorKind::unauthorized, response,
                              what + ": refused with HTTP " + status, response.body);
    }
    if (response.status >= 300 && response.status < 400) {
        return answered_error(ErrorKind::http_status, response,
                              what + ": HTTP " + status +
                                  ". Redirects are not followed: use the member's own address",
                              response.header("Location").value_or(""));
    }
    if (is_failure_page(response)) {
        return answered_error(
            ErrorKind::http_status, response,
            what + ": HTTP 503. Patroni cannot read its DCS, or is shutting down. Check its log");
    }
    if (const Capability* row = find_capability("GET", path); row && path != "/patroni") {
        if (response.status == 501) {
            return not_known(*row, {}, response);
        }
        // Patroni never responds to a GET with 404. An unknown path is a health check that fails
        // with 503 and the status document.
        if (response.status == 503) {
            if (const auto status_document = codec::decode_member_status(response.body)) {
                return not_known(*row, status_document->patroni_version, response);
            }
        }
    }
    if (response.status != 200) {
        const bool is_gateway = response.status == 502 || response.status == 504;
        return answered_error(ErrorKind::http_status, response,
                              what + ": HTTP " + status + " without a Patroni document: " +
                                  (is_gateway ? "a proxy got no response from the server behind it"
                                              : "is this Patroni's REST API?"),
                              response.body);
    }
    decoding.message = decoding.kind == ErrorKind::limit
                           ? what + ": " + decoding.message
                           : what + ": the response is not from Patroni (" + decoding.message + ")";
    return answered_error(decoding.kind, response, decoding.message, response.body);
}

template <class T>
Result<T> document(std::string_view path, const http_protocol::Response& response,
                   Result<T> (*decode_body)(std::string_view)) {
    if (response.status != 200) {
        return refusal(path, response);
    }
    auto decoded = decode_body(response.body);
    if (!decoded) {
        return refusal(path, response, std::move(decoded).error());
    }
    return decoded;
}

/// Patroni responds with 502 and an HTML page of Python's HTTP server if the DCS does not have the
/// key.
std::optional<Error> missing_key(const char* message, const http_protocol::Response& response) {
    if (response.status != 502 || !response.header("Server") ||
        !response.header("Content-Length")) {
        return std::nullopt;
    }
    return answered_error(ErrorKind::not_found, response, message);
}

/// For `/liveness` and `/readiness`, which respond with a status only.
Result<CheckLiveness::Data> bare_check(std::string_view path,
                                       const http_protocol::Response& response) {
    if (response.status != 200 && response.status != 503) {
        return refusal(path, response);
    }
    if (!response.body.empty()) {
        // Patroni before 2.0.0 treats the path as another health check, so its status is not valid
        // here.
        if (const auto status = codec::decode_member_status(response.body)) {
            return not_known(*find_capability("GET", path), status->patroni_version, response);
        }
        return refusal(
            path, response,
            Error{.kind = ErrorKind::decode, .message = "expected a status without a body"});
    }
    return CheckLiveness::Data{response.status == 200};
}

}  // namespace

Result<MemberStatus> decode(const GetStatus&, const http_protocol::Response& response) {
    // The status does not matter if the document is from Patroni.
    auto status = codec::decode_member_status(response.body);
    if (!status) {
        status = refusal("/patroni", response, std::move(status).error());
    }
    return status;
}

Result<ClusterOverview> decode(const GetCluster&, const http_protocol::Response& response) {
    return document("/cluster", response, &codec::decode_cluster_overview);
}

Result<History> decode(const GetHistory&, const http_protocol::Response& response) {
    return document("/history", response, &codec::decode_history);
}

Result<Value> decode(const GetConfig&, const http_protocol::Response& response) {
    if (auto missing = missing_key("GET /config: the DCS has no dynamic configuration", response)) {
        return std::move(*missing);
    }
    return document("/config", response, &codec::decode_config);
}

Result<Metrics> decode(const GetMetrics&, const http_protocol::Response& response) {
    return document("/metrics", response, &codec::decode_metrics);
}

Result<GetFailsafe::Data> decode(const GetFailsafe&, const http_protocol::Response& response) {
    if (auto missing =
            missing_key("GET /failsafe: the DCS has no list of failsafe members", response)) {
        return std::move(*missing);
    }
    return document("/failsafe", response, &codec::decode_failsafe);
}

Result<CheckHealth::Data> decode(const CheckHealth& request,
                                 const http_protocol::Response& response) {
    const bool has_body = request.method == CheckHealth::Method::get;
    const bool is_head = request.method == CheckHealth::Method::head;
    const std::string_view method = has_body ? "GET" : is_head ? "HEAD" : "OPTIONS";
    // HEAD exists since 2.1.5, OPTIONS since 1.0.
    if (!has_body && response.status == 501) {
        return not_known(*find_capability(method, "/"), {}, response);
    }
    if (response.status != 200 && response.status != 503) {
        return refusal(path_of(request.check), response, {}, method);
    }
    CheckHealth::Data data{response.status == 200, std::nullopt};
    if (!has_body) {
        return data;
    }
    auto status = codec::decode_member_status(response.body);
    if (!status) {
        return refusal(path_of(request.check), response, std::move(status).error());
    }
    data.status = std::move(*status);
    // A check that is newer than the member always fails.
    const Capability* row = find_capability("GET", path_of(request.check));
    if (!data.healthy && data.status->version && !row->works_in(*data.status->version)) {
        return not_known(*row, data.status->patroni_version, response);
    }
    return data;
}

Result<CheckLiveness::Data> decode(const CheckLiveness&, const http_protocol::Response& response) {
    return bare_check("/liveness", response);
}

Result<CheckReadiness::Data> decode(const CheckReadiness&,
                                    const http_protocol::Response& response) {
    return bare_check("/readiness", response);
}

}  // namespace patroni::rest
