#pragma once

#include "http_protocol/sent_secrets.hpp"

#include <patroni/error.hpp>
#include <patroni/types/secret.hpp>
#include <patroni/types/timestamp.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::http_protocol {

using Header = std::pair<std::string, std::string>;

/// Returns the first header of that name, in any case.
std::optional<std::string_view> find_header(const std::vector<Header>& headers,
                                            std::string_view name);

/// The exchange adds Host, Connection, User-Agent and Content-Length.
struct Request {
    std::string method = "GET";
    std::string target = "/";  ///< Path and query, percent-encoded.
    std::vector<Header> headers;
    std::string body;
    /// Credentials that are not in the headers.
    std::vector<Secret> secrets = {};
    /// It exchanges a password for a token. etcd needs a tenth of a second of CPU time for that.
    bool is_login = false;
};

/// A complete response with any status: Patroni's failed health checks have 503 and a document.
struct Response {
    int status = 0;
    std::string reason;
    std::vector<Header> headers;  ///< Empty for Patroni's status-only responses.
    std::string body;
    std::vector<Secret> secrets = {};  ///< See secrets_of().
    /// Of the server's certificate; nullopt without TLS.
    std::optional<ValidityPeriod> certificate = {};

    std::optional<std::string_view> header(std::string_view name) const {
        return find_header(headers, name);
    }

    /// Returns the beginning of a server's text for a message. A server may repeat the secrets that
    /// it received, so every Error and Outcome must use this.
    std::string quote(std::string_view text, std::size_t max_bytes = 200) const {
        return hide_secrets(text, secrets, max_bytes);
    }
    std::string quote() const { return quote(body); }
};

/// `said`: the part of the body that helps to identify the server.
Error answered_error(ErrorKind kind, const Response& response, std::string message,
                     std::string_view said = {});

/// Removes the request's secrets, except from a successful JSON document.
Response without_secrets(Response response);

/// Returns the Date header.
std::optional<WallTime> date_of(const Response& response);

/// More is an Error of kind `limit`.
struct ResponseLimits {
    std::size_t head_bytes = 64 * 1024;
    std::size_t body_bytes = 16 * 1024 * 1024;
};

}  // namespace patroni::http_protocol
