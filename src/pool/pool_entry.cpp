#include "pool/pool_entry.hpp"

#include <poll.h>
#include <sys/socket.h>

namespace patroni {

void PoolEntry::shut_down(Cut reason) noexcept {
    if (Cut none = Cut::none; cut.compare_exchange_strong(none, reason)) {
        ::shutdown(duplicate.number(), SHUT_RDWR);
    }
}

bool PoolEntry::has_received() const noexcept {
    pollfd events{duplicate.number(), POLLIN, 0};
    return ::poll(&events, 1, 0) > 0;
}

bool PoolEntry::has_hung_up() const noexcept {
    pollfd events{duplicate.number(), POLLIN, 0};
    if (::poll(&events, 1, 0) <= 0) {
        return false;
    }
    if ((events.revents & (POLLHUP | POLLERR)) != 0) {
        return true;
    }
    char byte = 0;
    return ::recv(duplicate.number(), &byte, 1, MSG_PEEK) <= 0;
}

}  // namespace patroni
