#include "pool/pool_entry.hpp"

#include <poll.h>
#include <sys/socket.h>

namespace patroni {

bool PoolEntry::mark_as_cut(Cut reason) noexcept {
    Cut none = Cut::none;
    return cut.compare_exchange_strong(none, reason);
}

void PoolEntry::shut_down(Cut reason) noexcept {
    mark_as_cut(reason);
    ::shutdown(duplicate->number(), SHUT_RDWR);
}

void PoolEntry::check_link() noexcept {
    constexpr std::chrono::seconds k_max_stall{9};  // The first check can be a second late.
    if (!stall_detector.is_stalled(duplicate->number(), k_max_stall)) {
        return;
    }
    // Unsent data is discarded. Otherwise a COMMIT could arrive when the link is repaired.
    constexpr linger k_discard{.l_onoff = 1, .l_linger = 0};
    ::setsockopt(duplicate->number(), SOL_SOCKET, SO_LINGER, &k_discard, sizeof k_discard);
    ::shutdown(duplicate->number(), SHUT_RDWR);
}

bool PoolEntry::has_received() const noexcept {
    pollfd events{duplicate->number(), POLLIN, 0};
    return ::poll(&events, 1, 0) > 0;
}

bool PoolEntry::has_hung_up() const noexcept {
    pollfd events{duplicate->number(), POLLIN, 0};
    if (::poll(&events, 1, 0) <= 0) {
        return false;
    }
    if ((events.revents & (POLLHUP | POLLERR)) != 0) {
        return true;
    }
    char byte = 0;
    return ::recv(duplicate->number(), &byte, 1, MSG_PEEK) <= 0;
}

}  // namespace patroni
