#include "transport/kept_streams.hpp"

#include "base/clock.hpp"
#include "transport/tls_context_cache.hpp"

#include <iterator>
#include <utility>

namespace patroni::transport {

std::unique_ptr<Stream> KeptStreams::take(const Call& call) {
    // The newest one, so that connections beyond the need expire.
    const auto [first, end] = by_address_.equal_range(call.origin.address);
    if (first == end) {
        return nullptr;
    }
    const auto found = std::prev(end);
    Entry entry = std::move(*found->second);
    entries_.erase(found->second);
    by_address_.erase(found);
    const bool same_trust = !call.origin.tls || is_same_trust(entry.tls, call.tls);
    const bool fits = call.keep_alive && entry.origin == call.origin &&
                      entry.origin.way == call.origin.way && same_trust;
    if (fits && steady_now() < entry.until && entry.stream->is_idle()) {
        return std::move(entry.stream);
    }
    entry.stream->send_close_notify();
    return nullptr;
}

void KeptStreams::put(const Call& call, std::unique_ptr<Stream> stream) {
    if (limit_.count() <= 0) {
        stream->send_close_notify();
        return;
    }
    // If an allocation fails, both containers must stay as they are.
    Entries added;
    added.push_back({call.origin, call.tls, std::move(stream), steady_now() + limit_});
    by_address_.emplace(call.origin.address, added.begin());
    entries_.splice(entries_.end(), added);
    start_timer();
}

void KeptStreams::shrink_to(std::size_t count) {
    while (entries_.size() > count) {
        close_first();
    }
}

void KeptStreams::close_first() {
    entries_.front().stream->send_close_notify();
    by_address_.erase(by_address_.lower_bound(entries_.front().origin.address));
    entries_.pop_front();
}

void KeptStreams::start_timer() {
    timer_.start(entries_.front().until, [this] {
        while (!entries_.empty() && entries_.front().until <= steady_now()) {
            close_first();
        }
        if (!entries_.empty()) {
            start_timer();
        }
    });
}

}  // namespace patroni::transport
