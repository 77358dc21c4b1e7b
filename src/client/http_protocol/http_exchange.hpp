#pragma once

#include "http_protocol/http_message.hpp"
#include "http_protocol/response_parser.hpp"

#include <patroni/types/result.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <system_error>

namespace patroni::http_protocol {

/// An event on the connection. `bytes` must be valid during `resume`.
struct ExchangeEvent {
    enum class Kind { sent, received, ended };

    static ExchangeEvent sent(std::size_t count) { return {Kind::sent, count, {}, {}, {}}; }
    static ExchangeEvent received(std::string_view bytes) {
        return {Kind::received, 0, bytes, {}, {}};
    }
    static ExchangeEvent ended(StreamEnd end, std::error_code code = {}) {
        return {Kind::ended, 0, {}, end, code};
    }

    Kind kind = Kind::sent;
    std::size_t sent_bytes = 0;  ///< Accepted by the kernel.
    std::string_view bytes;
    StreamEnd end = StreamEnd::eof;
    std::error_code code;
};

/// One request and its response as a state machine without I/O. The caller performs `action` and
/// reports the result to `resume`, until the action is `done` or `failed`. A response ends the
/// exchange even if the request was not sent completely.
class HttpExchange {
public:
    enum class Action { write, read, done, failed };

    /// `host`: value of the Host header. Errors: see request_text().
    static Result<HttpExchange> create(const Request& request, std::string_view host,
                                       bool keep_alive, const ResponseLimits& limits);

    Action action() const noexcept { return action_; }
    Action resume(const ExchangeEvent& event);

    std::string_view unsent() const { return std::string_view(text_).substr(sent_bytes_); }

    /// Decides whether a write can be repeated.
    Delivery delivery() const;
    /// 0 until the status line is complete.
    int status() const { return parser_.status(); }
    std::size_t received_bytes() const { return parser_.received_bytes(); }

    /// See ResponseParser.
    const Response* head() const { return parser_.head(); }
    std::string take_body() { return parser_.take_body(); }

    /// True if the connection can serve another request.
    bool reusable() const;
    Response take_response() { return parser_.take_response(); }
    /// After `failed`; without an endpoint.
    Error take_error() { return std::move(error_); }
    /// Returns the Error for a failure outside the exchange, such as a timeout.
    Error failure(ErrorKind kind, std::string message) const;

private:
    HttpExchange(std::string text, ResponseParser parser, bool keep_alive)
        : text_(std::move(text)), parser_(std::move(parser)), keep_alive_(keep_alive) {}

    std::string text_;
    std::size_t sent_bytes_ = 0;
    ResponseParser parser_;
    bool keep_alive_;
    Action action_ = Action::write;
    Error error_;
};

}  // namespace patroni::http_protocol
