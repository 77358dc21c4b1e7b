#pragma once

#include "transport/http_client.hpp"
#include "transport/loop_timer.hpp"
#include "transport/stream.hpp"

#include <chrono>
#include <list>
#include <map>
#include <memory>

namespace patroni::transport {

/// Idle connections of keep_alive calls, at most one for each host and port. The next call to the
/// same origin then needs no TLS handshake.
class KeptStreams {
public:
    /// `limit`: how long a connection is kept.
    KeptStreams(boost::asio::io_context& context, std::chrono::milliseconds limit)
        : timer_(context, LoopTimer::Kind::background), limit_(limit) {}
    ~KeptStreams() { clear(); }
    KeptStreams(const KeptStreams&) = delete;
    KeptStreams& operator=(const KeptStreams&) = delete;

    /// Returns an open connection for the call, or nullptr. A connection to the same host and port
    /// that doesn't fit is closed.
    std::unique_ptr<Stream> take(const Call& call);
    void put(const Call& call, std::unique_ptr<Stream> stream);
    /// Closes the oldest connections until only `count` are left.
    void shrink_to(std::size_t count);
    void clear() { shrink_to(0); }

private:
    struct Entry {
        Origin origin;
        std::shared_ptr<const TlsSettings> tls;
        std::unique_ptr<Stream> stream;
        std::chrono::steady_clock::time_point until;
    };
    using Entries = std::list<Entry>;

    void close_first();
    void start_timer();

    LoopTimer timer_;
    std::chrono::milliseconds limit_;
    Entries entries_;  ///< The first one expires first.
    std::multimap<HostPort, Entries::iterator> by_address_;
};

}  // namespace patroni::transport
