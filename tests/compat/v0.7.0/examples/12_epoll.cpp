// Uses the library from a program's own epoll loop (Linux). It prints each new primary until
// standard input ends:
//   12_epoll etcd3://10.0.0.1 SCOPE
// The Monitor works on its own thread. Its callback queues each event, and wakes the loop.
#include <patroni/monitor.hpp>

#include <array>
#include <cerrno>
#include <iostream>
#include <mutex>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <system_error>
#include <unistd.h>
#include <utility>
#include <vector>

int checked(int result, const char* call) {
    if (result < 0) {
        throw std::system_error(errno, std::system_category(), call);
    }
    return result;
}

/// Its descriptor is readable while it has events.
class EventQueue {
public:
    EventQueue() = default;
    ~EventQueue() { close(descriptor_); }

    int descriptor() const { return descriptor_; }
    void push(const patroni::TopologyEvent& event) {
        const std::lock_guard lock(mutex_);
        events_.push_back(event);
        eventfd_write(descriptor_, 1);
    }
    std::vector<patroni::TopologyEvent> take_all() {
        const std::lock_guard lock(mutex_);
        eventfd_t count = 0;
        eventfd_read(descriptor_, &count);
        return std::exchange(events_, {});
    }

private:
    int descriptor_ = checked(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK), "eventfd");
    std::mutex mutex_;
    std::vector<patroni::TopologyEvent> events_;
};

void print(const patroni::TopologyEvent& event) {
    using Kind = patroni::TopologyEvent::Kind;
    if ((event.kind == Kind::current || event.kind == Kind::writable) && event.now->writable) {
        std::cout << "primary " << patroni::UntrustedText(*event.now->writable) << std::endl;
    } else if (event.kind == Kind::store_lost || event.kind == Kind::ended) {
        std::cerr << event.kind << ": " << event.why << '\n';
    }
}

void run_loop(EventQueue& queue) {
    const int epoll = checked(epoll_create1(EPOLL_CLOEXEC), "epoll_create1");
    for (const int descriptor : {STDIN_FILENO, queue.descriptor()}) {
        epoll_event wanted{.events = EPOLLIN, .data = {.fd = descriptor}};
        checked(epoll_ctl(epoll, EPOLL_CTL_ADD, descriptor, &wanted), "epoll_ctl");
    }
    for (bool has_input = true; has_input;) {
        epoll_event ready{};
        if (epoll_wait(epoll, &ready, 1, -1) != 1) {
            continue;  // A signal has interrupted it.
        }
        if (ready.data.fd == STDIN_FILENO) {
            std::array<char, 256> input{};
            has_input = read(STDIN_FILENO, input.data(), input.size()) > 0;
            continue;
        }
        for (const patroni::TopologyEvent& event : queue.take_all()) {
            print(event);
        }
    }
    close(epoll);
}

int main(int argc, char** argv) {
    if (argc != 3) {
        std::cerr << "usage: 12_epoll SOURCE SCOPE\n";
        return 2;
    }
    try {
        auto seeds = patroni::Seeds::from_url(argv[1]).value();
        seeds.scope = argv[2];
        EventQueue queue;  // It must outlive the monitor.
        patroni::Monitor monitor{seeds};
        monitor.start_events([&](const patroni::TopologyEvent& event) { queue.push(event); });
        run_loop(queue);
    } catch (const std::exception& error) {
        std::cerr << error.what() << '\n';
        return 1;
    }
}
