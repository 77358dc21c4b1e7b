#include "dcs/etcd3/etcd3_requests.hpp"

#include "base/clock.hpp"
#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <array>

namespace patroni::dcs::etcd3 {
namespace {

/// The gRPC status codes in the gateway's errors.
constexpr std::int64_t k_cancelled = 1;
constexpr std::int64_t k_unknown = 2;
constexpr std::int64_t k_deadline_exceeded = 4;
constexpr std::int64_t k_permission_denied = 7;
constexpr std::int64_t k_failed_precondition = 9;
constexpr std::int64_t k_aborted = 10;
constexpr std::int64_t k_out_of_range = 11;
constexpr std::int64_t k_internal = 13;
constexpr std::int64_t k_unavailable = 14;
constexpr std::int64_t k_data_loss = 15;
constexpr std::int64_t k_unauthenticated = 16;

/// The same for all releases. Code -1: not from etcd's gateway.
struct GatewayError {
    std::int64_t code = -1;
    std::string message;
};

/// `{"error":T,"message":T,"code":N}` up to etcd 3.5, `{"code":N,"message":T}` since 3.6. Within
/// streams it is `{"error":{"grpc_code":N,"message":T}}`, since 3.6 with `code`.
GatewayError read_error(const http_protocol::Response& response) {
    GatewayError result;
    const auto document = codec::parse_json(response.body);
    if (!document) {
        return result;
    }
    const Value* source = &*document;
    if (const Value* nested = source->find("error"); nested != nullptr && nested->if_object()) {
        source = nested;
    }
    for (const auto* field : {"code", "grpc_code"}) {
        const Value* code = source->find(field);
        if (code != nullptr && code->if_int() != nullptr) {
            result.code = *code->if_int();
        }
    }
    for (const auto* field : {"error", "message"}) {
        const Value* message = source->find(field);
        if (message != nullptr && message->if_string() != nullptr) {
            result.message = *message->if_string();
        }
    }
    return result;
}

/// The URL prefixes of the gateway, newest first: etcd 3.4 and later serve the first two, 3.3
/// serves the second and 3.2 the third.
constexpr std::array<std::string_view, 3> k_gateways = {"/v3", "/v3beta", "/v3alpha"};

http_protocol::Request post(std::string_view gateway, std::string_view path, const Value& body,
                            const Secret& password) {
    http_protocol::Request request;
    request.secrets = {password};
    request.method = "POST";
    request.target = std::string(gateway) + std::string(path);
    request.headers.emplace_back("Content-Type", "application/json");
    request.body = codec::to_json(body);
    return request;
}

bool authentication_is_off(const http_protocol::Response& response) {
    const auto error = read_error(response);
    return error.code == k_failed_precondition &&
           contains(error.message, "authentication is not enabled");
}

// Not all of these errors have their own code.
bool token_is_stale(const http_protocol::Response& response) {
    if (response.status == 200) {
        return false;
    }
    const auto error = read_error(response);
    return contains(error.message, "invalid auth token") ||
           contains(error.message, "revision of auth store is old") ||
           (error.code == k_unauthenticated && response.status == 401);
}

/// A node without a leader then refuses immediately. Otherwise it waits for seven seconds.
void require_leader(http_protocol::Request& request) {
    request.headers.emplace_back("Grpc-Metadata-hasleader", "true");
}

/// A restored etcd does not reject a token from before the restore, but leaves its requests
/// unanswered. A new login after each timeout would overload an etcd that was only hung. So a token
/// is kept until it would have expired with the default `--auth-token-ttl`.
Secret usable_token(const Credentials& credentials) {
    constexpr std::chrono::minutes k_token_ttl{5};
    const auto& last = credentials.last_token;
    if (!last || last->user != credentials.user || steady_now() - last->accepted_at > k_token_ttl) {
        return {};
    }
    return last->text;
}

}  // namespace

bool is_compacted(const http_protocol::Response& response) {
    const auto error = read_error(response);
    return error.code == k_out_of_range && contains(error.message, "compacted");
}

bool is_future_revision(const http_protocol::Response& response) {
    const auto error = read_error(response);
    return error.code == k_out_of_range && contains(error.message, "future revision");
}

bool may_have_acted(const http_protocol::Response& response) {
    const auto error = read_error(response);
    switch (error.code) {
        // Requests carry `Grpc-Metadata-hasleader`. With it, a node without a leader refuses before
        // it does anything; all other errors of this code can come after the write was passed on.
        case k_unavailable:
            return !contains(error.message, "etcdserver: no leader");
        case k_cancelled:
        case k_unknown:
        case k_deadline_exceeded:
        case k_aborted:
        case k_internal:
        case k_data_loss:
            return true;
        // Perhaps from a proxy, which does not know what etcd has done.
        case -1:
            return dcs::may_have_acted(response);
        default:
            return false;
    }
}

Refusal explain(const http_protocol::Response& response, std::string_view what) {
    const auto gateway = read_error(response);
    Refusal refusal;
    Error& error = refusal.error;
    error = failed_request("etcd", response, what);
    error.server_text = response.quote(gateway.message.empty() ? response.body : gateway.message);
    refusal.is_other_service = gateway.code < 0;
    // With authentication, etcd responds like this to a request without a token.
    if (contains(gateway.message, "user name is empty")) {
        error.kind = ErrorKind::unauthorized;
        error.message = "etcd requires a user and password. " + std::string(k_login_advice);
    } else if (gateway.code == k_unauthenticated ||
               contains(gateway.message, "authentication failed")) {
        error.kind = ErrorKind::unauthorized;
        error.message = "the etcd user or password is wrong";
    } else if (gateway.code == k_permission_denied) {
        error.kind = ErrorKind::unauthorized;
        error.message = "this etcd user is not allowed to " + std::string(what);
    } else if (gateway.code == k_unavailable || gateway.code == k_deadline_exceeded) {
        error.message = "this etcd node has no leader: etcd is electing one, or lacks a quorum";
        refusal.try_next = true;
    } else if (response.status == 401 && gateway.code < 0) {
        error.kind = ErrorKind::unauthorized;
        error.message = "a proxy in front of etcd rejected the user or password";
    } else if (response.status == 404 && gateway.code < 0) {
        error.kind = ErrorKind::unsupported;
        error.message =
            "there is no etcd v3 JSON gateway here. etcd is older than 3.2, the gateway is off "
            "(--enable-grpc-gateway=false), or this is not etcd";
    } else {
        refusal.try_next = response.status >= 500;
    }
    return refusal;
}

http_protocol::Response refused_watch(std::string_view reason) {
    const auto has = [&](std::string_view part) { return contains(reason, part); };
    const bool is_denied = has("permission denied");
    const bool needs_login = has("invalid auth token") || has("revision of auth store is old") ||
                             has("user name is empty");
    http_protocol::Response response;
    response.status = is_denied ? 403 : needs_login ? 401 : 503;
    response.body = codec::to_json(Value::object({{"code", is_denied     ? k_permission_denied
                                                           : needs_login ? k_unauthenticated
                                                                         : k_unavailable},
                                                  {"message", std::string(reason)}}));
    return response;
}

std::uint64_t number_of(const Value& row, std::string_view field) {
    const std::string* text = codec::find_text(row, field);
    return text != nullptr ? parse_integer<std::uint64_t>(*text).value_or(0) : 0;
}

Error undecodable(const http_protocol::Response& response, const std::string& detail) {
    return answered_error(ErrorKind::decode, response,
                          "not a response of etcd's v3 gateway: " + detail);
}

// The end of a range is exclusive: the last byte is incremented. A byte of 0xff is dropped.
std::string range_end(std::string prefix) {
    while (!prefix.empty()) {
        if (static_cast<unsigned char>(prefix.back()) < 0xff) {
            prefix.back() = static_cast<char>(static_cast<unsigned char>(prefix.back()) + 1);
            return prefix;
        }
        prefix.pop_back();
    }
    return std::string(1, '\0');
}

http_protocol::Request Session::start(std::string_view path, Value body) {
    gateway_ = 0;
    is_gateway_known_ = false;
    is_renewed_ = false;
    credentials_ = credentials_.current();
    token_ = usable_token(credentials_);
    return next(path, std::move(body));
}

http_protocol::Request Session::next(std::string_view path, Value body) {
    path_ = path;
    body_ = std::move(body);
    return begin();
}

http_protocol::Request Session::begin() {
    return !is_gateway_known_ && token_.empty() && !credentials_.user.empty() ? login() : request();
}

http_protocol::Request Session::login() {
    is_login_ = true;
    auto request = post(
        k_gateways[gateway_], "/auth/authenticate",
        Value::object({{"name", credentials_.user}, {"password", credentials_.password.reveal()}}),
        credentials_.password);
    request.is_login = true;
    require_leader(request);
    return request;
}

http_protocol::Request Session::request() {
    is_login_ = false;
    auto request = post(k_gateways[gateway_], path_, body_, credentials_.password);
    require_leader(request);
    // etcd 3.4 refuses a token with "Bearer".
    if (!token_.empty()) {
        request.headers.emplace_back("Authorization", token_.reveal());
    }
    return request;
}

bool Session::may_fall_back(const http_protocol::Response& response) const {
    // A 404 without JSON comes from etcd's web server, which does not know the URL prefix.
    return response.status == 404 && !is_gateway_known_ && gateway_ + 1 < k_gateways.size() &&
           !codec::parse_json(response.body);
}

std::optional<Session::Detour> Session::handle(const http_protocol::Response& response,
                                               std::string_view what) {
    if (may_fall_back(response)) {
        ++gateway_;
        token_ = Secret();
        return begin();
    }
    if (is_login_) {
        return on_login(response, what);
    }
    is_gateway_known_ = true;
    if (response.status == 200 && credentials_.last_token) {
        credentials_.last_token->accepted_at = steady_now();
    }
    // Tokens expire, even between two pages.
    if (token_is_stale(response) && !token_.empty()) {
        if (auto again = renew()) {
            return *std::move(again);
        }
    }
    return std::nullopt;
}

std::optional<http_protocol::Request> Session::renew() {
    if (credentials_.user.empty() || is_renewed_) {
        return std::nullopt;
    }
    is_renewed_ = true;
    token_ = Secret();
    return login();
}

Session::Detour Session::on_login(const http_protocol::Response& response, std::string_view what) {
    if (response.status != 200) {
        // A user is configured, but authentication is off.
        if (authentication_is_off(response)) {
            return request();
        }
        return explain(response, what);
    }
    const auto document = codec::parse_json(response.body);
    const std::string* token = document ? codec::find_text(*document, "token") : nullptr;
    if (token == nullptr) {
        return Refusal{undecodable(response, "no token after the login"), false, true};
    }
    token_ = Secret(*token);
    if (credentials_.last_token) {
        *credentials_.last_token = {credentials_.user, token_, steady_now()};
    }
    return request();
}

}  // namespace patroni::dcs::etcd3
