#include "daemon_support/unix_request.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace patroni::daemon_support {
namespace {

using std::chrono::steady_clock;

constexpr std::size_t k_max_response_bytes = 16 * 1024 * 1024;

Result<std::string> exchange(int socket, const std::string& path, std::string_view text,
                             steady_clock::time_point end) {
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    std::ranges::copy(path.substr(0, sizeof address.sun_path - 1), address.sun_path);
    if (::connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) < 0) {
        return Error{.kind = ErrorKind::unreachable,
                     .message = "cannot connect to " + path + ": " + std::strerror(errno)};
    }
    if (::send(socket, text.data(), text.size(), MSG_NOSIGNAL) < 0) {
        return Error{
            .kind = ErrorKind::reset,
            .message = path +
                       " closed the connection immediately; look in the log of its program (no "
                       "file descriptor left?)"};
    }
    ::shutdown(socket, SHUT_WR);  // PgBouncer and others wait for the end of the request.
    std::string response;
    std::array<char, 65536> piece{};
    while (response.size() <= k_max_response_bytes) {
        const auto size = ::recv(socket, piece.data(), piece.size(), 0);
        if (size == 0) {
            return response;
        }
        if (size < 0 || steady_clock::now() > end) {
            return Error{.kind = ErrorKind::timeout,
                         .message = path + " did not complete its response in time"};
        }
        response.append(piece.data(), static_cast<std::size_t>(size));
    }
    return Error{.kind = ErrorKind::limit, .message = "the response of " + path + " is too long"};
}

}  // namespace

Result<std::string> send_unix_request(const std::string& path, std::string_view text,
                                      std::chrono::seconds limit) {
    const int socket = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const timeval seconds{limit.count(), 0};
    ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &seconds, sizeof seconds);
    ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &seconds, sizeof seconds);
    auto response = exchange(socket, path, text, steady_clock::now() + limit);
    ::close(socket);
    return response;
}

}  // namespace patroni::daemon_support
