#pragma once

#include "http_protocol/http_message.hpp"
#include "http_protocol/response_parser.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::http_protocol {

/// True if requests to this host go to an HTTP proxy, and not through a tunnel.
bool uses_forward_proxy(const Origin& host);

/// Returns nullopt if the URL has no credentials.
std::optional<Header> proxy_authorization(const Url& proxy);

Error proxy_error(const Url& proxy, const Request& request, const Response& answer);

/// Opens a connection through a proxy, with CONNECT or SOCKS 5 (RFC 1928, RFC 1929). A state
/// machine without I/O. The proxy resolves the host name.
class Tunnel {
public:
    /// `host` must have a proxy with the scheme http, https or socks5.
    static Result<Tunnel> create(const Origin& host);

    /// Empty: wait for the proxy.
    std::string_view unsent() const { return unsent_; }
    void sent(std::size_t count) { unsent_.erase(0, count); }
    /// Returns true when the tunnel is open.
    Result<bool> receive(std::string_view bytes);

private:
    enum class Step { connect, socks_method, socks_login, socks_connect };

    Tunnel(const Url& proxy, HostPort host) : proxy_(proxy), host_(std::move(host)) {}
    Result<bool> on_connect_response(std::string_view bytes);
    Result<bool> on_socks_choice();
    Result<bool> on_socks_reply();
    std::string socks_login() const;
    std::string socks_connect() const;

    Url proxy_;
    HostPort host_;
    Step step_ = Step::connect;
    Request request_;
    ResponseParser parser_{true, {}};  ///< A response to CONNECT has no body.
    std::string unsent_;
    std::string received_;  ///< An incomplete SOCKS reply.
};

}  // namespace patroni::http_protocol
