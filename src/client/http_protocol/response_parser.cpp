#include "http_protocol/response_parser.hpp"

#include "base/text.hpp"
#include "http_protocol/beast_parser.hpp"

namespace patroni::http_protocol {
namespace {

constexpr std::string_view k_head_end = "\r\n\r\n";
constexpr std::string_view k_http = "HTTP/";
constexpr std::size_t k_max_server_text = 200;

/// True if a response can be used although its connection was not closed in order. Patroni before
/// 2.1.5 closes TLS without close_notify. A server that responds without reading the request's body
/// resets the connection.
bool looks_complete(const Response& head, const BodyBuffer& body, StreamEnd end) {
    if (head.headers.empty() && body.size() == 0) {
        return true;  // A status line without anything else.
    }
    if (head.header("Content-Type").value_or("").find("json") != std::string_view::npos) {
        // Documents of Patroni and of the DCS are objects or arrays.
        const char last = body.last_character();
        return last == '}' || last == ']';
    }
    return head.status >= 400 || (end == StreamEnd::tls_truncated && body.size() != 0);
}

}  // namespace

int status_of_line(std::string_view head) {
    if (head.size() < 12 || head.find("\r\n") == std::string_view::npos ||
        !head.starts_with(k_http) || head[8] != ' ') {
        return 0;
    }
    int status = 0;
    for (const char c : head.substr(9, 3)) {
        if (!is_digit(c)) {
            return 0;
        }
        status = status * 10 + (c - '0');
    }
    return status;
}

ResponseParser::ResponseParser(bool head_request, ResponseLimits limits)
    : head_request_(head_request), limits_(limits) {}
ResponseParser::~ResponseParser() = default;
ResponseParser::ResponseParser(ResponseParser&&) noexcept = default;
ResponseParser& ResponseParser::operator=(ResponseParser&&) noexcept = default;

ResponseParser::State ResponseParser::put(std::string_view bytes) {
    received_bytes_ += bytes.size();
    while (state_ == State::more && !bytes.empty()) {
        bytes = parser_ ? put_body(bytes) : put_head(bytes);
    }
    has_extra_bytes_ = has_extra_bytes_ || !bytes.empty();
    return state_;
}

ResponseParser::State ResponseParser::finish(StreamEnd end) {
    // Patroni up to 1.6.5 responds to OPTIONS with a status line alone, without the empty line that
    // ends a head.
    if (state_ == State::more && !parser_ && end != StreamEnd::reset && is_bare_status_line()) {
        head_ += "\r\n";
        parse_head(head_);
    }
    if (state_ != State::more) {
        return state_;
    }
    if (!parser_ && received_bytes_ == 0) {
        return fail(ErrorKind::reset, "the server closed the connection without a response");
    }
    if (!parser_) {
        error_.server_text = head_.substr(0, k_max_server_text);
        return fail(ErrorKind::reset, "the connection ended in the middle of the response headers");
    }
    if (parser_->need_eof() &&
        (end == StreamEnd::eof || looks_complete(parser_->head(), parser_->body(), end))) {
        return state_ = State::done;
    }
    return fail(ErrorKind::reset,
                "the connection ended in the middle of the response body, after " +
                    std::to_string(parser_->body().size()) + " bytes");
}

int ResponseParser::status() const {
    const int status = parser_ ? parser_->head().status : status_of_line(head_);
    return status >= 200 ? status : 0;
}

const Response* ResponseParser::head() const {
    return parser_ && parser_->head().status >= 200 ? &parser_->head() : nullptr;
}

std::string ResponseParser::take_body() {
    return parser_ ? parser_->take_body() : std::string();
}

bool ResponseParser::reusable() const {
    return state_ == State::done && !has_extra_bytes_ && parser_->is_done() &&
           parser_->keep_alive();
}

Response ResponseParser::take_response() {
    return parser_->take_response();
}

bool ResponseParser::is_bare_status_line() const {
    return status_of_line(head_) != 0 && head_.find("\r\n") + 2 == head_.size();
}

/// Collects the head and returns the rest. A server that doesn't use HTTP may never end a head, so
/// the first bytes are checked immediately.
std::string_view ResponseParser::put_head(std::string_view bytes) {
    const std::size_t had = head_.size();
    const std::size_t room = limits_.head_bytes - interim_bytes_ - had;
    std::string_view head = bytes.substr(0, room);
    if (had > 0) {
        head = head_.append(head);
    }
    const std::string_view start = head.substr(0, k_http.size());
    if (start != k_http.substr(0, start.size())) {
        fail(ErrorKind::protocol,
             start[0] == '\x15'
                 ? "the server sent a TLS alert instead of HTTP: the port may require https"
                 : "the response is not HTTP/1.x");
        return {};
    }
    // The end can be split between two parts.
    const std::size_t end = head.find(k_head_end, had < 3 ? 0 : had - 3);
    if (end == std::string_view::npos) {
        if (had == 0) {
            head_ = head;
        }
        if (bytes.size() >= room) {
            fail(ErrorKind::limit, "the response headers are larger than " +
                                       std::to_string(limits_.head_bytes) + " bytes");
        }
        return {};
    }
    head = head.substr(0, end + k_head_end.size());
    bytes.remove_prefix(head.size() - had);
    parse_head(head);
    return bytes;
}

void ResponseParser::parse_head(std::string_view head) {
    parser_ = std::make_unique<BeastParser>(head_request_, limits_.body_bytes);
    feed(head);
    if (state_ == State::failed) {
        return;
    }
    const int status = parser_->head().status;
    // A status below 200 only announces the final response; 101 was never requested.
    if (status == 101) {
        fail(ErrorKind::protocol, "the server unexpectedly switched to another protocol");
    } else if (status < 200) {
        parser_.reset();
        interim_bytes_ += head.size();
    } else if (parser_->is_done()) {
        state_ = State::done;
    }
    head_.clear();
}

std::string_view ResponseParser::put_body(std::string_view bytes) {
    if (parser_->chunked() && !body_begun_) {
        // Beast 1.81 aborts (with assertions) if an empty body, "0\r
        // \r
        // ", is split.
        constexpr std::size_t k_smallest_chunked_body = 5;
        if (pending_.size() + bytes.size() < k_smallest_chunked_body) {
            pending_ += bytes;
            return {};
        }
        body_begun_ = true;
    }
    // The size line or trailer of a chunk is passed to the parser again until it is complete.
    if (pending_.empty()) {
        const std::string_view window = bytes.substr(0, limits_.head_bytes);
        const std::size_t used = feed(window);
        if (state_ == State::more) {
            pending_ = window.substr(used);
        }
        bytes.remove_prefix(state_ == State::more ? window.size() : used);
    } else {
        const std::string_view more = bytes.substr(0, limits_.head_bytes - pending_.size());
        pending_ += more;
        bytes.remove_prefix(more.size());
        pending_.erase(0, feed(pending_));
    }
    if (state_ == State::more && pending_.size() >= limits_.head_bytes) {
        fail(ErrorKind::limit, "a chunk header or trailer of the response is larger than " +
                                   std::to_string(limits_.head_bytes) + " bytes");
    }
    if (state_ == State::done) {
        has_extra_bytes_ = has_extra_bytes_ || !pending_.empty();
    }
    return bytes;
}

/// Returns the number of parsed bytes.
std::size_t ResponseParser::feed(std::string_view bytes) {
    std::size_t used = 0;
    while (used < bytes.size() && !parser_->is_done()) {
        BeastParser::ErrorCode ec;
        const std::size_t n = parser_->put({bytes.data() + used, bytes.size() - used}, ec);
        used += n;
        if (ec == boost::beast::http::error::need_more || (!ec && n == 0)) {
            break;
        }
        if (ec) {
            parser_->is_over_limit()
                ? fail(ErrorKind::limit, "the response body is larger than " +
                                             std::to_string(limits_.body_bytes) + " bytes")
                : fail(ErrorKind::protocol,
                       "the response is not valid HTTP (" + ec.message() + ")");
            return used;
        }
    }
    if (parser_->is_done() && parser_->head().status >= 200) {
        state_ = State::done;
    }
    return used;
}

ResponseParser::State ResponseParser::fail(ErrorKind kind, std::string message) {
    error_.kind = kind;
    error_.message = std::move(message);
    return state_ = State::failed;
}

}  // namespace patroni::http_protocol
