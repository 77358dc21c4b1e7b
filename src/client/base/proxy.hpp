#pragma once

#include <patroni/callback.hpp>
#include <patroni/operation.hpp>
#include <patroni/result.hpp>
#include <patroni/url.hpp>

#include <optional>

namespace patroni {

namespace protocol {
struct Response;
}
namespace transport {
struct Call;
class HttpClient;
}  // namespace transport

/// Finds a way to a host that this client may be unable to reach itself. Set in Origin::proxy.
/// Several threads can use it.
class Proxy {
public:
    Proxy() = default;
    virtual ~Proxy() = default;
    Proxy(const Proxy&) = delete;
    Proxy& operator=(const Proxy&) = delete;

    /// Like `HttpClient::start`, for a call without a proxy in its origin.
    virtual Operation start(transport::HttpClient& http, transport::Call call,
                            Callback<void(Result<protocol::Response>)> done) const = 0;
    /// False while the host is called directly.
    virtual bool is_in_use() const = 0;
};

/// True if only the REST API of this member can be reached, and not by a connection of this client.
inline bool is_behind_proxy(const std::optional<Origin>& api) {
    return api && api->proxy && api->proxy->is_in_use();
}

/// True if the request was not sent, because this user may not take any way to the host.
inline bool is_out_of_reach(const Error& error) {
    return error.http_status == 403 && error.delivery == Delivery::not_sent;
}

}  // namespace patroni
