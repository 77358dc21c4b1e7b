#include "http_protocol/request_text.hpp"

#include "base/build_version.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace patroni::http_protocol {
namespace {

// By RFC 9110.
bool is_token_character(char c) {
    constexpr std::string_view k_extra = "!#$%&'*+-.^_`|~";
    return is_digit(c) || is_letter(c) || k_extra.find(c) != std::string_view::npos;
}

bool is_token(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, is_token_character);
}

// A space or line end would let a path or a host add headers or a second request.
bool is_visible(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return c > ' ' && c < '\x7f'; });
}

bool is_target(std::string_view text, std::string_view method) {
    const bool is_for_proxy = method == "CONNECT" || text.starts_with("http://");
    const bool has_form = text == "*" || text.starts_with('/') || is_for_proxy;
    return has_form && is_visible(text);
}

bool is_field_value(std::string_view text) {
    return std::ranges::all_of(text, [](char c) {
        const auto byte = static_cast<unsigned char>(c);
        return byte == '\t' || (byte >= ' ' && byte != 0x7f);
    });
}

// Headers that only the exchange may set.
bool is_ours(std::string_view name) {
    constexpr std::array<std::string_view, 5> k_ours = {"Content-Length", "Transfer-Encoding",
                                                        "Connection", "Keep-Alive", "Expect"};
    return std::ranges::any_of(k_ours, [&](auto ours) { return equals_ignoring_case(ours, name); });
}

void append_header(std::string& text, std::string_view name, std::string_view value) {
    text.append(name).append(": ").append(value).append("\r\n");
}

// Patroni responds with 411 to a POST without Content-Length, even without a body.
bool needs_length(const Request& request) {
    return !request.body.empty() || request.method == "POST" || request.method == "PUT" ||
           request.method == "PATCH";
}

/// Returns what is wrong with a request, or an empty text.
std::string defect_of(const Request& request, std::string_view host) {
    if (!is_token(request.method)) {
        return "the HTTP method is invalid";
    }
    if (!is_target(request.target, request.method)) {
        return "the request path does not start with '/', or contains a space, control or "
               "non-ASCII character";
    }
    if (host.empty() || !is_visible(host)) {
        return "the host name contains a space, control or non-ASCII character";
    }
    for (const auto& [name, value] : request.headers) {
        if (!is_token(name)) {
            return "a request header has an invalid name";
        }
        if (!is_field_value(value)) {
            return "the request header " + name + " contains a control character";
        }
        if (is_ours(name)) {
            return "the request header " + name + " cannot be set by the caller";
        }
    }
    return {};
}

}  // namespace

Result<std::string> request_text(const Request& request, std::string_view host, bool keep_alive) {
    if (std::string defect = defect_of(request, host); !defect.empty()) {
        return Error{.kind = ErrorKind::config, .message = std::move(defect)};
    }
    std::string text;
    text.reserve(256 + request.target.size() + request.body.size());
    text.append(request.method).append(" ").append(request.target).append(" HTTP/1.1\r\n");
    if (!find_header(request.headers, "Host")) {
        append_header(text, "Host", host);
    }
    if (!find_header(request.headers, "User-Agent")) {
        text.append("User-Agent: libpatroni/").append(build_version()).append("\r\n");
    }
    append_header(text, "Connection", keep_alive ? "keep-alive" : "close");
    for (const auto& [name, value] : request.headers) {
        append_header(text, name, value);
    }
    if (needs_length(request)) {
        append_header(text, "Content-Length", std::to_string(request.body.size()));
    }
    text.append("\r\n").append(request.body);
    return text;
}

std::string host_header(const HostPort& address) {
    std::string text = address.text();
    if (const auto zone = text.find('%'); zone != std::string::npos) {
        text.erase(zone, text.find(']') - zone);
    }
    return text;
}

}  // namespace patroni::http_protocol
