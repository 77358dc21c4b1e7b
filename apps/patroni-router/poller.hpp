#pragma once

#include <boost/asio/posix/stream_descriptor.hpp>

#include <cerrno>
#include <cstdint>
#include <memory>
#include <vector>

namespace patroni::router {

/// For a call that has failed.
inline bool would_block() {
    return errno == EAGAIN || errno == EWOULDBLOCK;
}

class Watcher {
public:
    /// `events`: of epoll. They can belong to an earlier socket with the same descriptor.
    virtual void on_event(int descriptor, std::uint32_t events) = 0;

protected:
    ~Watcher() = default;
};

/// Reports socket events with fewer system calls than Asio, because this is most of a router's
/// work. Each change is reported once, beginning with the present state. A watcher that stops
/// reading before `would_block()` can miss the end of the connection.
class Poller {
public:
    explicit Poller(boost::asio::io_context& context);
    Poller(const Poller&) = delete;
    Poller& operator=(const Poller&) = delete;

    void watch(int descriptor, std::weak_ptr<Watcher> watcher);
    /// Replaces the watcher. The new one also gets the present state.
    void hand_over(int descriptor, std::weak_ptr<Watcher> watcher);

    boost::asio::io_context& context() const noexcept { return context_; }

private:
    void control(int operation, int descriptor, std::weak_ptr<Watcher> watcher);
    void wait();
    void report_events();

    boost::asio::io_context& context_;
    boost::asio::posix::stream_descriptor poll_;
    std::vector<std::weak_ptr<Watcher>> watchers_;  ///< By descriptor.
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace patroni::router
