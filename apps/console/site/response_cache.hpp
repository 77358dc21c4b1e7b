#pragma once

#include "http_protocol/http_message.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace console {

/// Keeps pages for a second: after a change all open browsers request the same page at once.
class ResponseCache {
public:
    using Response = patroni::http_protocol::Response;

    /// Differs after `clear`, so that a response that was begun before a change is not found later.
    std::string key_of(const patroni::http_protocol::Request& request) const;
    std::optional<Response> find(const std::string& key) const;
    void store(const std::string& key, const Response& response);
    /// Called when the pages change.
    void clear();

private:
    struct Entry {
        Response response;
        std::chrono::steady_clock::time_point at;
    };
    std::map<std::string, Entry> entries_;
    std::uint64_t changes_ = 0;
};

}  // namespace console
