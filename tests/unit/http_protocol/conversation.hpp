#pragma once

#include "http_protocol/http_exchange.hpp"

#include <ostream>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::http_protocol::test {

/// A server's response to one request, and the expected result.
struct Conversation {
    std::string name;
    std::string bytes;
    enum class End { open, eof, tls_truncated, reset } end = End::open;
    /// See summary().
    std::string outcome;
    std::string method = "GET";
    ResponseLimits limits = {};
};

inline void PrintTo(const Conversation& conversation, std::ostream* out) {
    *out << conversation.name;
}

HttpExchange exchange_for(const Conversation& conversation);

HttpExchange play(const Conversation& conversation, const std::vector<std::string_view>& pieces,
                  Conversation::End end);

/// "200 OK; 1 headers; body {}; close", "failed reset 0 may_have_been_sent: message" or "read".
std::string summary(HttpExchange exchange);

const std::vector<Conversation>& conversations();

}  // namespace patroni::http_protocol::test
