#pragma once

#include "transport/http_client.hpp"
#include "transport/stream.hpp"

#include <cstddef>
#include <map>
#include <memory>
#include <utility>

namespace patroni::transport {

/// The connections of requests that timed out while the server may still work on them; see
/// `Call::occupies_server`. The next call with the same request continues to wait on that
/// connection. So a client that polls a hung server takes one of its threads, not one per attempt.
///
/// The connections need no event loop, and do not keep one running.
class UnansweredCalls {
public:
    /// The host, and a hash of the whole request.
    using Key = std::pair<HostPort, std::size_t>;

    /// Returns the connection on which the request was already sent, or nullptr if it must be sent.
    std::unique_ptr<Stream> take(const Key& key, const Call& call, SteadyTime now);
    /// The call has timed out before the first byte of the response.
    void put(const Key& key, const Call& call, std::unique_ptr<Stream> stream, SteadyTime now);
    /// The server has responded, or the connection has ended.
    void forget(const Key& key) { entries_.erase(key); }

    /// Keeps a connection of another protocol than HTTP, one for each address.
    void put_raw(const HostPort& address, std::unique_ptr<Stream> stream, SteadyTime now);
    /// True if that connection is still open and without a response. It is closed after two
    /// minutes.
    bool is_unanswered(const HostPort& address, SteadyTime now);

private:
    struct Entry {
        std::unique_ptr<Stream> stream;  ///< nullptr while a call waits on it.
        std::shared_ptr<const TlsSettings> tls;
        SteadyTime repeat_at{};  ///< Then the request is sent again.
        int sent = 0;            ///< Requests in a row without a response.
    };

    std::map<Key, Entry> entries_;
    std::map<HostPort, Entry> raw_;
};

}  // namespace patroni::transport
