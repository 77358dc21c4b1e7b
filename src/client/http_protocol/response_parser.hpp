#pragma once

#include "http_protocol/http_message.hpp"

#include <patroni/error.hpp>

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace patroni::http_protocol {

class BeastParser;

/// How a connection ended.
enum class StreamEnd {
    eof,
    tls_truncated,  ///< EOF of the TCP connection without TLS close_notify.
    reset,
};

/// Returns the status of a complete "HTTP/1.x NNN ...\r\n" at the start of `head`, or 0.
int status_of_line(std::string_view head);

/// Parses one HTTP/1.x response. Call `put` for received bytes and `finish` when the connection has
/// ended, until the state is no longer `more`. The result does not depend on how the bytes were
/// split. Interim responses (1xx) are skipped.
class ResponseParser {
public:
    enum class State { more, done, failed };

    /// `head_request`: the response has no body, whatever its headers say.
    ResponseParser(bool head_request, ResponseLimits limits);
    ~ResponseParser();
    ResponseParser(ResponseParser&&) noexcept;
    ResponseParser& operator=(ResponseParser&&) noexcept;

    /// Bytes after a complete response are ignored.
    State put(std::string_view bytes);
    State finish(StreamEnd end);

    /// Returns the final response's status as soon as its status line is complete, before that 0.
    int status() const;
    std::size_t received_bytes() const noexcept { return received_bytes_; }

    /// Returns the final response without its body, or nullptr until its head is complete.
    const Response* head() const;
    /// Removes the part of the body that has arrived. The size limit applies to what is left.
    std::string take_body();

    /// In state `done`: true if the connection can serve another request.
    bool reusable() const;
    Response take_response();
    /// In state `failed`: kind (reset, protocol or limit) and message.
    Error take_error() { return std::move(error_); }

private:
    bool is_bare_status_line() const;
    std::string_view put_head(std::string_view bytes);
    void parse_head(std::string_view head);
    std::string_view put_body(std::string_view bytes);
    std::size_t feed(std::string_view bytes);
    State fail(ErrorKind kind, std::string message);

    bool head_request_;
    ResponseLimits limits_;
    State state_ = State::more;
    std::string head_;                     ///< The parts of a head that is not complete.
    std::string pending_;                  ///< Bytes of the body that the parser could not use yet.
    std::unique_ptr<BeastParser> parser_;  ///< Created when the head is complete.
    bool body_begun_ = false;              ///< The first bytes of a chunked body were parsed.
    std::size_t interim_bytes_ = 0;        ///< The heads of 1xx responses count as well.
    std::size_t received_bytes_ = 0;
    bool has_extra_bytes_ = false;
    Error error_;
};

}  // namespace patroni::http_protocol
