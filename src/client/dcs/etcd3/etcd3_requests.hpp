#pragma once

#include "dcs/dialogues.hpp"

#include <patroni/types/value.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace patroni::dcs::etcd3 {

// etcd's v3 API through its gateway, which accepts JSON over HTTP, like Patroni does. The form and
// the HTTP status of its errors differ between releases.

/// The error for users, for any release from 3.2 to 3.7. `what` is the request: "read
/// /service/demo/".
Refusal explain(const http_protocol::Response& response, std::string_view what);
/// True if a write may have been executed although the response is an error.
bool may_have_acted(const http_protocol::Response& response);
/// True if etcd no longer has the requested revision.
bool is_compacted(const http_protocol::Response& response);
/// True if etcd has not reached the requested revision.
bool is_future_revision(const http_protocol::Response& response);
/// etcd refuses a watch within the stream, after status 200. Returns the `reason` as an ordinary
/// error response.
http_protocol::Response refused_watch(std::string_view reason);
Error undecodable(const http_protocol::Response& response, const std::string& detail);

/// A 64-bit integer, which the gateway writes as a string. 0 if it is missing.
std::uint64_t number_of(const Value& row, std::string_view field);
/// The first key after all those with the prefix: "/service/demo0" for "/service/demo/".
std::string range_end(std::string prefix);

/// The login and the URL prefix of the gateway, which differs between releases. Each dialogue has
/// one: it gets its requests from start() and next(), and passes every response to handle() first.
class Session {
public:
    explicit Session(Credentials credentials) : credentials_(std::move(credentials)) {}

    /// The first request to an endpoint. `path` follows the URL prefix: "/kv/range".
    http_protocol::Request start(std::string_view path, Value body);
    /// A further request to the same endpoint.
    http_protocol::Request next(std::string_view path, Value body);

    using Detour = std::variant<http_protocol::Request, Refusal>;
    /// nullopt if the response belongs to the dialogue, and not to a login or a wrong URL prefix.
    /// `what` is for error messages.
    std::optional<Detour> handle(const http_protocol::Response& response, std::string_view what);

    /// A new login, for a watch whose token was refused within the stream. nullopt without a user,
    /// or if it was tried already.
    std::optional<http_protocol::Request> renew();

    /// True if the last request is a login.
    bool is_login() const noexcept { return is_login_; }

private:
    http_protocol::Request begin();
    http_protocol::Request login();
    http_protocol::Request request();
    Detour on_login(const http_protocol::Response& response, std::string_view what);
    bool may_fall_back(const http_protocol::Response& response) const;

    Credentials credentials_;
    std::string path_;
    Value body_;
    Secret token_;
    std::size_t gateway_ = 0;  ///< The index of the URL prefix.
    bool is_gateway_known_ = false;
    bool is_login_ = false;
    bool is_renewed_ = false;
};

/// A detour as the step of any dialogue.
template <class AnyStep>
AnyStep step_of(Session::Detour detour) {
    return std::visit([](auto& next) -> AnyStep { return std::move(next); }, detour);
}

}  // namespace patroni::dcs::etcd3
