#include "unit/directories/forwarder.hpp"

#include <cerrno>
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <system_error>
#include <unistd.h>
#include <vector>

namespace patroni::testing::directories {
namespace {

int checked(int result) {
    if (result < 0) {
        throw std::system_error(errno, std::generic_category(), "Forwarder");
    }
    return result;
}

sockaddr_in loopback(std::uint16_t port) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(port);
    return address;
}

int new_socket() {
    return checked(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
}

void share_port(int socket) {
    const int on = 1;
    checked(::setsockopt(socket, SOL_SOCKET, SO_REUSEPORT, &on, sizeof on));
}

void bind_port(int socket, std::uint16_t port) {
    const sockaddr_in address = loopback(port);
    checked(::bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address));
}

pollfd readable(int descriptor) {
    return {.fd = descriptor, .events = POLLIN, .revents = 0};
}

/// Returns false at the end of the connection. The messages are too small to block.
bool copy_bytes(const pollfd& from, const pollfd& to) {
    if (from.revents == 0) {
        return true;
    }
    std::array<char, 8192> bytes{};
    const ssize_t size = ::recv(from.fd, bytes.data(), bytes.size(), 0);
    return size > 0 &&
           ::send(to.fd, bytes.data(), static_cast<std::size_t>(size), MSG_NOSIGNAL) == size;
}

void accept_client(int listener, std::uint16_t target, std::vector<pollfd>& polled) {
    const int client = ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);
    if (client < 0) {
        return;
    }
    const int server = new_socket();
    const sockaddr_in address = loopback(target);
    if (::connect(server, reinterpret_cast<const sockaddr*>(&address), sizeof address) < 0) {
        ::close(client);
        ::close(server);
        return;
    }
    polled.push_back(readable(client));
    polled.push_back(readable(server));
}

void forward_until(int stop, int listener, std::uint16_t target) {
    // After these two, each connection has a pair of sockets.
    std::vector<pollfd> polled{readable(stop), readable(listener)};
    while (polled[0].revents == 0) {
        if (::poll(polled.data(), polled.size(), -1) < 0) {
            continue;
        }
        for (auto pair = polled.begin() + 2; pair != polled.end();) {
            if (copy_bytes(pair[0], pair[1]) && copy_bytes(pair[1], pair[0])) {
                pair += 2;
                continue;
            }
            ::close(pair[0].fd);
            ::close(pair[1].fd);
            pair = polled.erase(pair, pair + 2);
        }
        if (polled[1].revents != 0) {
            accept_client(listener, target, polled);
        }
    }
    for (const pollfd& entry : polled) {
        ::close(entry.fd);
    }
}

}  // namespace

Forwarder::Forwarder() : reservation_(new_socket()) {
    bind_port(reservation_, 0);
    share_port(reservation_);
    sockaddr_in bound{};
    socklen_t size = sizeof bound;
    checked(::getsockname(reservation_, reinterpret_cast<sockaddr*>(&bound), &size));
    port_ = ntohs(bound.sin_port);
}

Forwarder::~Forwarder() {
    close();
    ::close(reservation_);
}

void Forwarder::open(std::uint16_t target) {
    close();
    const int listener = new_socket();
    share_port(listener);
    bind_port(listener, port_);
    checked(::listen(listener, SOMAXCONN));
    checked(::pipe2(stop_pipe_.data(), O_CLOEXEC));
    thread_ = std::thread(forward_until, stop_pipe_[0], listener, target);
}

void Forwarder::close() {
    if (thread_.joinable()) {
        ::close(stop_pipe_[1]);
        thread_.join();
    }
}

}  // namespace patroni::testing::directories
