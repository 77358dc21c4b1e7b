#include "console/site/response_cache.hpp"

#include "console/site/responses.hpp"

#include <cstddef>

namespace console {
namespace {

using std::chrono::steady_clock;

constexpr std::chrono::seconds k_max_age{1};
constexpr std::size_t k_max_entries = 50;

}  // namespace

std::string ResponseCache::key_of(const patroni::http_protocol::Request& request) const {
    return std::to_string(changes_) + (wants_part(request) ? " part " : " ") +
           (accepts_gzip(request) ? "gzip " : "") + request.target;
}

std::optional<ResponseCache::Response> ResponseCache::find(const std::string& key) const {
    const auto found = entries_.find(key);
    return found != entries_.end() && steady_clock::now() - found->second.at < k_max_age
               ? std::optional(found->second.response)
               : std::nullopt;
}

void ResponseCache::store(const std::string& key, const Response& response) {
    const auto now = steady_clock::now();
    std::erase_if(entries_,
                  [now](const auto& entry) { return now - entry.second.at >= k_max_age; });
    if (response.status == 200 && entries_.size() < k_max_entries) {
        entries_[key] = {response, now};
    }
}

void ResponseCache::clear() {
    ++changes_;
    entries_.clear();
}

}  // namespace console
