#include "transport/stream.hpp"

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

Stream::~Stream() {
    if (socket_.is_open()) {
        ::shutdown(socket_.native_handle(), SHUT_RDWR);
    }
}

/// A received byte cannot belong to a request that was not sent yet.
bool Stream::is_idle() {
    char byte = 0;
    const ssize_t count =
        ::recv(socket_.native_handle(), &byte, 1, MSG_PEEK | MSG_DONTWAIT | MSG_NOSIGNAL);
    return count < 0 && (errno == EAGAIN || errno == EWOULDBLOCK);
}

void Stream::enable_keepalive() {
    using namespace std::chrono_literals;
    patroni::enable_keepalive(socket_.native_handle(),
                              {.idle = 6s, .interval = 3s, .probes = 3, .unacknowledged = 15s});
}

Descriptor Stream::release() {
    send_close_notify();
    boost::system::error_code ignored;
    return Descriptor(socket_.release(ignored));
}

IoResult PlainStream::read_some(char* data, std::size_t size) {
    IoResult result =
        result_of(::recv(socket().native_handle(), data, size, MSG_DONTWAIT), Io::want_read);
    if (result.state == Io::done && result.bytes == 0) {
        result.state = Io::eof;
    }
    return result;
}

IoResult PlainStream::write_some(std::string_view bytes) {
    return result_of(
        ::send(socket().native_handle(), bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL),
        Io::want_write);
}

}  // namespace patroni::transport
