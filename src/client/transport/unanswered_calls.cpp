#include "transport/unanswered_calls.hpp"

#include "base/random_engine.hpp"
#include "transport/tls_context_cache.hpp"

#include <algorithm>
#include <array>
#include <chrono>

namespace patroni::transport {
namespace {

/// The waits before a request is sent again. A proxy can lose a request and keep the connection.
constexpr std::array<std::chrono::seconds, 3> k_repeat_delays{
    std::chrono::seconds(15), std::chrono::minutes(2), std::chrono::minutes(15)};
/// Limits the file descriptors.
constexpr std::size_t k_max_unanswered = 128;

bool has_no_response_yet(Stream& stream) {
    char byte = 0;
    return stream.read_some(&byte, 1).state == Io::want_read;
}

}  // namespace

std::unique_ptr<Stream> UnansweredCalls::take(const Key& key, const Call& call, SteadyTime now) {
    const auto found = entries_.find(key);
    if (found == entries_.end() || !found->second.stream) {
        return nullptr;
    }
    Entry& entry = found->second;
    // A response that has already arrived may be old, which only a login tolerates.
    const bool is_usable = call.request.is_login || has_no_response_yet(*entry.stream);
    if (!is_usable || (call.origin.tls && !is_same_trust(entry.tls, call.tls))) {
        entries_.erase(found);
        return nullptr;
    }
    if (now >= entry.repeat_at) {
        entry.stream.reset();
        return nullptr;
    }
    return std::move(entry.stream);
}

void UnansweredCalls::put(const Key& key, const Call& call, std::unique_ptr<Stream> stream,
                          SteadyTime now) {
    // Since 2.1.5 a worker of Patroni is blocked until a TLS client sends close_notify. The
    // response can still be read. etcd would drop the request.
    if (!call.keep_alive) {
        stream->send_close_notify();
    }
    std::erase_if(entries_, [&](const auto& entry) {
        return now - entry.second.repeat_at > k_repeat_delays.back();
    });
    if (entries_.size() >= k_max_unanswered && !entries_.contains(key)) {
        return;
    }
    Entry& entry = entries_[key];
    if (now >= entry.repeat_at) {
        const auto last = static_cast<int>(k_repeat_delays.size()) - 1;
        const auto index = static_cast<std::size_t>(std::min(entry.sent++, last));
        entry.repeat_at = now + with_jitter(k_repeat_delays.at(index));
    }
    stream->enable_keepalive();  // Ends the wait if the host is gone.
    entry.stream = std::move(stream);
    entry.tls = call.tls;
}

void UnansweredCalls::put_raw(const HostPort& address, std::unique_ptr<Stream> stream,
                              SteadyTime now) {
    std::erase_if(raw_, [&](const auto& entry) { return now >= entry.second.repeat_at; });
    if (raw_.size() < k_max_unanswered) {
        stream->enable_keepalive();
        raw_.try_emplace(address, Entry{.stream = std::move(stream),
                                        .tls = nullptr,
                                        .repeat_at = now + with_jitter(k_repeat_delays[1])});
    }
}

bool UnansweredCalls::is_unanswered(const HostPort& address, SteadyTime now) {
    const auto found = raw_.find(address);
    if (found == raw_.end()) {
        return false;
    }
    if (now < found->second.repeat_at && has_no_response_yet(*found->second.stream)) {
        return true;
    }
    raw_.erase(found);
    return false;
}

}  // namespace patroni::transport
