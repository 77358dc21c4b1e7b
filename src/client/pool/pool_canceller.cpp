#include "pool/pool_canceller.hpp"

#include "base/start_thread.hpp"

#include <algorithm>
#include <condition_variable>
#include <cstdint>
#include <map>
#include <mutex>
#include <sys/socket.h>

namespace patroni {

struct PoolCanceller::Requests {
    void send(std::uint64_t number, const std::function<void()>& cancel,
              const std::weak_ptr<Descriptor>& socket) {
        try {
            cancel();
        } catch (const std::exception&) {  // NOLINT(bugprone-empty-catch): only closing is left.
        }
        if (const auto open = socket.lock()) {
            ::shutdown(open->number(), SHUT_RDWR);
        }
        const std::lock_guard lock(mutex);
        running.erase(number);
        ended.notify_all();
    }

    std::mutex mutex;
    std::condition_variable ended;
    std::uint64_t last_number = 0;
    std::map<std::uint64_t, HostPort> running;
};

PoolCanceller::PoolCanceller(std::size_t max_per_server)
    : max_per_server_(max_per_server), requests_(std::make_shared<Requests>()) {}

bool PoolCanceller::cancel(PoolEntry& entry, std::optional<Time> deadline) noexcept {
    if (!entry.cancel) {
        return false;
    }
    std::unique_lock lock(requests_->mutex);
    auto& running = requests_->running;
    const auto is_to_server = [&](const auto& one) { return one.second == entry.endpoint; };
    if (static_cast<std::size_t>(std::ranges::count_if(running, is_to_server)) >= max_per_server_) {
        return false;
    }
    const std::uint64_t number = ++requests_->last_number;
    entry.has_cancel_request = true;
    try {
        running.emplace(number, entry.endpoint);
        start_thread([requests = requests_, number, cancel = entry.cancel,
                      socket = std::weak_ptr(entry.duplicate)] {
            requests->send(number, cancel, socket);
        }).detach();
    } catch (const std::exception&) {
        running.erase(number);
        return false;
    }
    if (deadline) {
        requests_->ended.wait_until(lock, *deadline, [&] { return !running.contains(number); });
    }
    return true;
}

}  // namespace patroni
