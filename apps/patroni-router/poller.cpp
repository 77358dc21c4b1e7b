#include "patroni-router/poller.hpp"

#include <boost/asio/io_context.hpp>

#include <algorithm>
#include <array>
#include <sys/epoll.h>
#include <utility>

namespace patroni::router {
namespace {

constexpr std::size_t k_max_events = 256;
/// Asking epoll again costs less than Asio's loop.
constexpr int k_max_rounds = 8;

}  // namespace

Poller::Poller(boost::asio::io_context& context)
    : context_(context), poll_(context, ::epoll_create1(EPOLL_CLOEXEC)) {
    wait();
}

void Poller::watch(int descriptor, std::weak_ptr<Watcher> watcher) {
    control(EPOLL_CTL_ADD, descriptor, std::move(watcher));
}

void Poller::hand_over(int descriptor, std::weak_ptr<Watcher> watcher) {
    control(EPOLL_CTL_MOD, descriptor, std::move(watcher));
}

void Poller::control(int operation, int descriptor, std::weak_ptr<Watcher> watcher) {
    const auto number = static_cast<std::size_t>(descriptor);
    watchers_.resize(std::max(watchers_.size(), number + 1));
    watchers_[number] = std::move(watcher);
    epoll_event event{};
    event.events = EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET;
    event.data.fd = descriptor;
    ::epoll_ctl(poll_.native_handle(), operation, descriptor, &event);
}

void Poller::wait() {
    poll_.async_wait(boost::asio::posix::stream_descriptor::wait_read,
                     [this, alive = std::weak_ptr(alive_)](const boost::system::error_code& error) {
                         if (!error && !alive.expired()) {
                             report_events();
                         }
                     });
}

void Poller::report_events() {
    std::array<epoll_event, k_max_events> events;
    int count = 1;
    for (int round = 0; count > 0 && round < k_max_rounds; ++round) {
        count = ::epoll_wait(poll_.native_handle(), events.data(), k_max_events, 0);
        for (int i = 0; i < count; ++i) {
            const epoll_event& event = events[static_cast<std::size_t>(i)];
            const int descriptor = event.data.fd;
            if (const auto watcher = watchers_[static_cast<std::size_t>(descriptor)].lock()) {
                watcher->on_event(descriptor, event.events);
            }
        }
    }
    wait();
}

}  // namespace patroni::router
