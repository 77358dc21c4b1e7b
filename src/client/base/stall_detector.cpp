#include "base/stall_detector.hpp"

#include "base/clock.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

namespace patroni {
namespace {

bool misses_acknowledgement([[maybe_unused]] int socket) {
#ifdef __linux__
    tcp_info info{};
    socklen_t size = sizeof info;
    ::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size);
    // If the server's buffer is full, the kernel also retransmits, but gets acknowledgements.
    const bool is_unacknowledged =
        info.tcpi_retransmits > 0 && info.tcpi_last_data_sent < info.tcpi_last_ack_recv;
    if (!is_unacknowledged && info.tcpi_probes == 0) {
        return false;
    }
    int own_limit = 0;
    size = sizeof own_limit;
    ::getsockopt(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, &own_limit, &size);
    return own_limit == 0;
#else
    return false;
#endif
}

}  // namespace

bool StallDetector::is_stalled(int socket, std::chrono::milliseconds limit) {
    const auto now = steady_now();
    if (!misses_acknowledgement(socket)) {
        stalled_since_.reset();
    } else if (!stalled_since_) {
        stalled_since_ = now;
    }
    return stalled_since_ && now - *stalled_since_ >= limit;
}

}  // namespace patroni
