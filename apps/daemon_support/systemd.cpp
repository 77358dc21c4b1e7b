#include "daemon_support/systemd.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace patroni::daemon_support {

void notify_systemd(std::string_view state) {
    const char* given = std::getenv("NOTIFY_SOCKET");
    const std::string_view path = given != nullptr ? given : "";
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    if (path.empty() || path.size() >= sizeof address.sun_path) {
        return;
    }
    std::ranges::copy(path, address.sun_path);
    if (path.front() == '@') {  // An abstract socket has no file.
        address.sun_path[0] = '\0';
    }
    const int socket = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    ::sendto(socket, state.data(), state.size(), MSG_NOSIGNAL,
             reinterpret_cast<const sockaddr*>(&address),
             static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size()));
    ::close(socket);
}

std::vector<std::pair<std::string, int>> sockets_of_systemd() {
    constexpr int k_first = 3;
    const auto pop = [](const char* name) {
        const char* found = std::getenv(name);
        const std::string value = found != nullptr ? found : "";
        ::unsetenv(name);
        return value;
    };
    const std::string process = pop("LISTEN_PID");
    const int count = parse_integer<int>(pop("LISTEN_FDS")).value_or(0);
    const std::string all_names = pop("LISTEN_FDNAMES");
    std::vector<std::pair<std::string, int>> sockets;
    if (process != std::to_string(::getpid())) {
        return sockets;
    }
    const auto names = split(all_names, ':');
    for (int i = 0; i < count; ++i) {
        const auto index = static_cast<std::size_t>(i);
        sockets.emplace_back(index < names.size() ? names[index] : "", k_first + i);
    }
    return sockets;
}

}  // namespace patroni::daemon_support
