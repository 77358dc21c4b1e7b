#pragma once

#include "base/by_address.hpp"
#include "transport/resolver.hpp"
#include "transport/tls_context_cache.hpp"
#include "transport/unanswered_calls.hpp"

#include <patroni/types/url.hpp>

#include <boost/asio/io_context.hpp>

#include <list>
#include <memory>
#include <span>
#include <vector>

namespace patroni::transport {

class KeptStreams;

/// What all HttpClients of one io_context share: resolver, TLS contexts, read buffer, and the
/// queues for each host. A member never gets two requests of one program at a time, because Patroni
/// has only five workers since 3.3.9, 4.0.8 and 4.1.1.
class SharedParts {
public:
    class Waiter {
    public:
        virtual ~Waiter() = default;
        /// Call `acquire` from within if the host is still needed. Otherwise the next waiter is
        /// called.
        virtual void on_host_free(const HostPort& host) = 0;
    };

    static std::shared_ptr<SharedParts> of(boost::asio::io_context& context);
    explicit SharedParts(boost::asio::io_context& context) : context_(context) {}

    /// Returns true if the host is free: it is then reserved until `release`. Otherwise calls
    /// `on_host_free` later, first come, first served.
    bool acquire(const HostPort& host, std::weak_ptr<Waiter> waiter);
    void release(const HostPort& host);

    std::shared_ptr<Resolver> resolver();
    TlsContextCache& tls_contexts() noexcept { return tls_contexts_; }
    UnansweredCalls& unanswered() noexcept { return unanswered_; }
    /// Those of all open clients.
    std::vector<KeptStreams*>& kept() noexcept { return kept_; }
    /// See ClientCore::read_buffer().
    std::span<char> read_buffer();

private:
    struct Queue {
        bool is_busy = false;
        std::list<std::weak_ptr<Waiter>> waiting;  ///< An empty deque would allocate.
    };

    boost::asio::io_context& context_;
    ByAddress<Queue> queues_;  ///< Only hosts in use.
    std::shared_ptr<Resolver> resolver_;
    TlsContextCache tls_contexts_;
    UnansweredCalls unanswered_;
    std::vector<KeptStreams*> kept_;
    std::vector<char> read_buffer_;
};

}  // namespace patroni::transport
