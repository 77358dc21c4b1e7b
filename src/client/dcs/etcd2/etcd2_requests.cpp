#include "dcs/etcd2/etcd2_requests.hpp"

#include "base/base64.hpp"
#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

namespace patroni::dcs::etcd2 {
namespace {

/// From 300 on, the errors come from the consensus between the nodes. The write may have been
/// forwarded before.
constexpr std::int64_t k_unauthorized = 110;
constexpr std::int64_t k_raft_internal = 300;
constexpr std::int64_t k_during_election = 301;

/// {"errorCode":N,"message":T,"cause":T,"index":N}
struct ApiError {
    std::optional<std::int64_t> code;
    std::string message;
};

ApiError read_error(const http_protocol::Response& response) {
    const auto document = codec::parse_json(response.body);
    if (!document) {
        return {};
    }
    return {codec::int_field(*document, "errorCode"), codec::text_field(*document, "message")};
}

}  // namespace

Snapshot store_state(const http_protocol::Response& response) {
    const auto number = [&](const char* header) {
        return parse_integer<std::uint64_t>(response.header(header).value_or("")).value_or(0);
    };
    Snapshot snapshot;
    snapshot.revision = number("X-Etcd-Index");
    snapshot.store = response.header("X-Etcd-Cluster-Id").value_or("");
    snapshot.raft_term = number("X-Raft-Term");
    return snapshot;
}

std::uint64_t revision_of(const Value& node) {
    return codec::natural_field(node, "modifiedIndex").value_or(0);
}

std::optional<std::int64_t> error_code(const http_protocol::Response& response) {
    return read_error(response).code;
}

Refusal explain(const http_protocol::Response& response, const std::string& path) {
    const auto [code, message] = read_error(response);
    if (!code) {
        // A missing key has an error document. A 404 without one comes from the web server of an
        // etcd without the v2 API, and must not look like a missing cluster.
        if (response.status == 404) {
            return {
                answered_error(ErrorKind::unsupported, response,
                               "this etcd has no v2 API (off by default since 3.4, removed in "
                               "3.6). Use etcd3:// as the source, or start etcd with --enable-v2"),
                false, true};
        }
        const bool is_login = response.status == 401;
        return {
            answered_error(is_login ? ErrorKind::unauthorized : ErrorKind::http_status, response,
                           "HTTP " + std::to_string(response.status) + " instead of a v2 response" +
                               (is_login ? ": the user or password is missing or wrong. " +
                                               std::string(k_login_advice)
                                         : ""),
                           response.body),
            response.status >= 500, true};
    }
    if (code == k_key_not_found) {
        return {
            answered_error(ErrorKind::not_found, response, "the key " + path + " does not exist"),
            false};
    }
    if (code == k_unauthorized) {
        return {answered_error(ErrorKind::unauthorized, response,
                               "the etcd user or password for " + path + " is missing or wrong. " +
                                   std::string(k_login_advice)),
                false};
    }
    const bool lacks_leader = code == k_raft_internal || code == k_during_election;
    return {
        answered_error(ErrorKind::http_status, response,
                       "etcd v2 error " + std::to_string(*code) + " for " + path +
                           (lacks_leader ? ": etcd is electing a leader, or lacks a quorum" : ""),
                       message),
        lacks_leader};
}

// Without an error document the response may come from a proxy. Then only a status that blames the
// request proves that nothing was written.
bool may_have_acted(const http_protocol::Response& response) {
    const auto code = error_code(response);
    if (code) {
        return *code >= k_raft_internal;
    }
    return dcs::may_have_acted(response);
}

http_protocol::Request key_request(std::string method, const std::string& path,
                                   std::string_view query, const Credentials& credentials) {
    return api_request(std::move(method),
                       "/v2/keys" + percent_encode_path(path) + std::string(query), credentials);
}

http_protocol::Request api_request(std::string method, std::string target,
                                   const Credentials& credentials) {
    http_protocol::Request request;
    request.method = std::move(method);
    request.target = std::move(target);
    if (const Credentials current = credentials.current(); !current.user.empty()) {
        request.headers.emplace_back("Authorization",
                                     basic_authorization(current.user, current.password.reveal()));
    }
    return request;
}

Error undecodable(const http_protocol::Response& response, const std::string& detail) {
    return answered_error(
        ErrorKind::decode, response,
        "not a response of etcd's v2 API" + (detail.empty() ? "" : ": " + detail));
}

}  // namespace patroni::dcs::etcd2
