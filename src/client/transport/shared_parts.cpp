#include "transport/shared_parts.hpp"

#include "transport/system_resolver.hpp"
#include "transport/virtual_io.hpp"

#include <utility>

namespace patroni::transport {
namespace {

/// Attaches the parts to the io_context. They end with the last HttpClient.
class SharedPartsService final : public boost::asio::execution_context::service {
public:
    // NOLINTNEXTLINE(bugprone-throwing-static-initialization)
    static inline boost::asio::execution_context::id id;

    explicit SharedPartsService(boost::asio::execution_context& context)
        : boost::asio::execution_context::service(context) {}

    std::weak_ptr<SharedParts> parts;

private:
    void shutdown() override {}
};

}  // namespace

std::shared_ptr<SharedParts> SharedParts::of(boost::asio::io_context& context) {
    auto& known = boost::asio::use_service<SharedPartsService>(context).parts;
    auto parts = known.lock();
    if (!parts) {
        parts = std::make_shared<SharedParts>(context);
        known = parts;
    }
    return parts;
}

bool SharedParts::acquire(const HostPort& host, std::weak_ptr<Waiter> waiter) {
    Queue& queue = queues_[host];
    if (queue.is_busy) {
        queue.waiting.push_back(std::move(waiter));
        return false;
    }
    return queue.is_busy = true;
}

void SharedParts::release(const HostPort& host) {
    queues_[host].is_busy = false;
    // on_host_free() may acquire and release the host, or not want it any longer. So find the queue
    // again each time.
    for (auto queue = queues_.find(host); queue != queues_.end() && !queue->second.is_busy;
         queue = queues_.find(host)) {
        if (queue->second.waiting.empty()) {
            queues_.erase(queue);
            return;
        }
        const auto next = queue->second.waiting.front().lock();
        queue->second.waiting.pop_front();
        if (next) {
            next->on_host_free(host);
        }
    }
}

std::shared_ptr<Resolver> SharedParts::resolver() {
    if (!resolver_) {
        VirtualIo* const io = VirtualIo::current();
        resolver_ = io != nullptr ? io->make_resolver(context_)
                                  : std::make_shared<SystemResolver>(context_);
    }
    return resolver_;
}

std::span<char> SharedParts::read_buffer() {
    constexpr std::size_t k_read_bytes = 32 * 1024;
    read_buffer_.resize(k_read_bytes);
    return read_buffer_;
}

}  // namespace patroni::transport
