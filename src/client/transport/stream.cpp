#include "transport/stream.hpp"

#include "base/descriptor.hpp"
#include "base/system.hpp"

#include <cerrno>
#include <sys/socket.h>

namespace patroni::transport {
namespace {

IoResult result_of(ssize_t count, Io when_blocked) {
    if (count >= 0) {
        return {Io::done, static_cast<std::size_t>(count), {}};
    }
    if (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR) {
        return {when_blocked, 0, {}};
    }
    return {Io::failed, 0, std::error_code(errno, std::system_category())};
}

}  // namespace

SocketStream::~SocketStream() {
    if (socket_.is_open() && !has_peer_ended_) {
        ::shutdown(socket_.native_handle(), SHUT_RDWR);
    }
}

void SocketStream::wait(Io direction, Callback<void()> ready) {
    using Socket = boost::asio::ip::tcp::socket;
    socket_.async_wait(
        direction == Io::want_read ? Socket::wait_read : Socket::wait_write,
        [ready = std::move(ready)](const boost::system::error_code&) mutable { ready(); });
}

void SocketStream::cancel_waits() {
    boost::system::error_code ignored;
    socket_.cancel(ignored);
}

void SocketStream::write_last(std::string_view bytes) {
    ::send(socket_.native_handle(), bytes.data(), bytes.size(),
           MSG_DONTWAIT | MSG_NOSIGNAL | MSG_MORE);
    boost::system::error_code ignored;
    socket_.shutdown(boost::asio::socket_base::shutdown_send, ignored);
}

/// A received byte cannot belong to a request that was not sent yet.
bool SocketStream::is_idle() {
    char byte = 0;
    const ssize_t count =
        ::recv(socket_.native_handle(), &byte, 1, MSG_PEEK | MSG_DONTWAIT | MSG_NOSIGNAL);
    return count < 0 && (errno == EAGAIN || errno == EWOULDBLOCK);
}

void SocketStream::enable_keepalive() {
    using namespace std::chrono_literals;
    patroni::enable_keepalive(socket_.native_handle(),
                              {.idle = 6s, .interval = 3s, .probes = 3, .unacknowledged = 15s});
}

Callback<std::error_code()> SocketStream::release() {
    send_close_notify();
    boost::system::error_code ignored;
    return [socket = Descriptor(socket_.release(ignored))] {
        const bool is_sent = ::send(socket.number(), "\n", 1, MSG_DONTWAIT | MSG_NOSIGNAL) == 1;
        return std::error_code(is_sent ? 0 : errno, std::system_category());
    };
}

IoResult PlainStream::read_some(char* data, std::size_t size) {
    IoResult result =
        result_of(::recv(socket().native_handle(), data, size, MSG_DONTWAIT), Io::want_read);
    if (result.state == Io::done && result.bytes == 0) {
        result.state = Io::eof;
        on_end_of_data();
    }
    return result;
}

IoResult PlainStream::write_some(std::string_view bytes) {
    return result_of(
        ::send(socket().native_handle(), bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL),
        Io::want_write);
}

}  // namespace patroni::transport
