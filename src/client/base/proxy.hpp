#pragma once

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <optional>

namespace patroni {

namespace http_protocol {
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
                            Callback<void(Result<http_protocol::Response>)> done) const = 0;
    /// False while the host is called directly.
    virtual bool is_in_use() const = 0;

    /// True until this client has connected to a host of this network, on any port.
    virtual bool is_network_unconfirmed() const { return false; }
    /// The port of a PostgreSQL has accepted a connection of this client.
    virtual void on_postgres_reached() const {}
};

/// True if this client has found no direct way to the REST API of this member. That says nothing
/// about PostgreSQL's port, because a NetworkPolicy often allows only that one.
inline bool is_behind_proxy(const std::optional<Origin>& api) {
    return api && api->proxy && api->proxy->is_in_use();
}

/// True while nothing shows that this client can connect to the PostgreSQL of this member at all,
/// as on a laptop. A connection that fails then proves nothing about the server.
inline bool may_lack_route_to_postgres(const std::optional<Origin>& api) {
    return is_behind_proxy(api) && api->proxy->is_network_unconfirmed();
}

inline void note_postgres_reached(const std::optional<Origin>& api) {
    if (api && api->proxy) {
        api->proxy->on_postgres_reached();
    }
}

/// True if the request was not sent, because this user may not take any way to the host.
inline bool is_out_of_reach(const Error& error) {
    return error.http_status == 403 && error.delivery == Delivery::not_sent;
}

}  // namespace patroni
