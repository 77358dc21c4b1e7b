#include "base/system.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <cstring>
#include <fcntl.h>
#include <linux/tcp.h>
#include <netinet/in.h>
#include <new>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

namespace patroni {
namespace {

/// Returns memory that is zero in each child process, or nullptr. It is never freed.
std::atomic<pid_t>* map_wiped_on_fork() noexcept {
    constexpr std::size_t k_size = sizeof(std::atomic<pid_t>);
    void* page =
        ::mmap(nullptr, k_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (page == MAP_FAILED) {
        return nullptr;
    }
    // An emulator that ignores all advice accepts an invalid one too.
    if (::madvise(page, k_size, -1) == 0 || ::madvise(page, k_size, MADV_WIPEONFORK) != 0) {
        ::munmap(page, k_size);
        return nullptr;
    }
    return new (page) std::atomic<pid_t>(0);
}

}  // namespace

char**& environment_of_process() noexcept {
    return environ;
}

pid_t process_id() noexcept {
    // Not a static with a guard, which another thread could hold during `fork`.
    static constinit std::atomic<bool> is_requested = false;
    static constinit std::atomic<std::atomic<pid_t>*> cache = nullptr;
    std::atomic<pid_t>* const known = cache;
    if (known == nullptr) {
        if (!is_requested.exchange(true)) {
            cache = map_wiped_on_fork();
        }
        return ::getpid();
    }
    if (*known == 0) {
        *known = ::getpid();
    }
    return *known;
}

Descriptor open_stream_socket(int family) {
    return Descriptor(::socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0));
}

Pipe open_pipe() {
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
        return {};
    }
    return {Descriptor(ends[0]), Descriptor(ends[1])};
}

Pipe open_socket_pair() {
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
        return {};
    }
    return {Descriptor(ends[0]), Descriptor(ends[1])};
}

Descriptor open_private_file() {
    return Descriptor(::memfd_create("private", MFD_CLOEXEC));
}

std::string path_of(const Descriptor& file) {
    return "/proc/self/fd/" + std::to_string(file.number());
}

void close_other_descriptors(posix_spawn_file_actions_t& actions) {
#if defined(__GLIBC__) && __GLIBC_MINOR__ >= 34
    // It fails in a packaged program that runs with an older glibc.
    if (posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1) == 0) {
        return;
    }
#endif
    constexpr long k_max_checked = 65536;  // The limit can be a billion, or unknown.
    const long limit = ::sysconf(_SC_OPEN_MAX);
    const long end = limit < 0 ? k_max_checked : std::min(limit, k_max_checked);
    for (int number = STDERR_FILENO + 1; number < end; ++number) {
        if (::fcntl(number, F_GETFD) == 0) {
            posix_spawn_file_actions_addclose(&actions, number);
        }
    }
}

void enable_keepalive(int socket, const Keepalive& times) {
    const auto set = [socket](int level, int option, auto number) {
        const int value = static_cast<int>(number);
        static_cast<void>(::setsockopt(socket, level, option, &value, sizeof value));
    };
    set(SOL_SOCKET, SO_KEEPALIVE, 1);
    set(IPPROTO_TCP, TCP_KEEPIDLE, times.idle.count());
    set(IPPROTO_TCP, TCP_KEEPINTVL, times.interval.count());
    set(IPPROTO_TCP, TCP_KEEPCNT, times.probes);
    set(IPPROTO_TCP, TCP_USER_TIMEOUT, times.unacknowledged.count());
}

void acknowledge_at_once(int socket) {
    constexpr int k_on = 1;
    static_cast<void>(::setsockopt(socket, IPPROTO_TCP, TCP_QUICKACK, &k_on, sizeof k_on));
}

std::optional<std::uint64_t> received_bytes(int socket) {
    tcp_info traffic{};
    socklen_t size = sizeof traffic;
    if (::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &traffic, &size) != 0) {
        return std::nullopt;
    }
    return traffic.tcpi_bytes_received;
}

void wipe_memory(void* memory, std::size_t size) noexcept {
    ::explicit_bzero(memory, size);
}

bool is_static_program() {
    return ::getauxval(AT_BASE) == 0;
}

}  // namespace patroni
