#include "base/text.hpp"

#include <patroni/error.hpp>

#include <array>
#include <iterator>

namespace patroni {

// The names are in the order of the enumerators.

std::string_view to_string(ErrorKind kind) noexcept {
    constexpr std::string_view k_names[] = {
        "resolve",   "connect_refused", "unreachable", "timeout",      "reset",     "tls",
        "protocol",  "decode",          "http_status", "unauthorized", "not_found", "conflict",
        "cancelled", "config",          "unsupported", "limit",        "internal"};
    static_assert(std::size(k_names) == static_cast<std::size_t>(ErrorKind::internal) + 1);
    return k_names[static_cast<std::size_t>(kind)];
}

std::string_view to_string(Delivery delivery) noexcept {
    constexpr std::string_view k_names[] = {"not_sent", "may_have_been_sent", "answered"};
    return k_names[static_cast<std::size_t>(delivery)];
}

std::string_view to_string(ErrorStep step) noexcept {
    constexpr std::array<std::string_view, 8> k_names{"unknown", "name",    "tcp",   "tls",
                                                      "proxy",   "session", "login", "response"};
    return k_names[static_cast<std::size_t>(step)];
}

std::string_view to_string(TlsCause cause) noexcept {
    constexpr std::array<std::string_view, 6> k_names{"none",      "not_tls",    "expired",
                                                      "untrusted", "other_name", "other"};
    return k_names[static_cast<std::size_t>(cause)];
}

// Escapes all text from outside, so the line is safe for terminals and logs.
std::string to_line(const Error& error) {
    std::string line;
    if (!error.endpoint.empty()) {
        line += error.endpoint.escaped() + ": ";
    }
    // Messages of the library can have several lines.
    line +=
        error.message.empty() ? std::string(to_string(error.kind)) : escape_lines(error.message);
    if (!error.server_text.empty()) {
        constexpr std::size_t max_server_text = 1024;
        line += ": \"" + error.server_text.escaped(max_server_text) + '"';
    }
    // Needed before a switchover or restart is repeated. In the last step, there is no doubt.
    if (error.delivery == Delivery::may_have_been_sent && error.step != ErrorStep::response) {
        line += " (the request may have been sent)";
    }
    return line;
}

}  // namespace patroni
