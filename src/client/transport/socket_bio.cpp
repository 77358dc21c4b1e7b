#include "transport/socket_bio.hpp"

#include "base/system.hpp"

#include <cerrno>
#include <sys/socket.h>

namespace patroni::transport {
namespace {

SocketBioState& state_of(BIO* bio) {
    return *static_cast<SocketBioState*>(BIO_get_data(bio));
}

bool is_temporary(int error) {
    return error == EAGAIN || error == EWOULDBLOCK || error == EINTR;
}

/// Translates a result of the stream below for OpenSSL.
int bio_result(const IoResult& result, BIO* bio) {
    SocketBioState& state = state_of(bio);
    switch (result.state) {
        case Io::done:
            return static_cast<int>(result.bytes);
        case Io::want_read:
            BIO_set_retry_read(bio);
            return -1;
        case Io::want_write:
            BIO_set_retry_write(bio);
            return -1;
        case Io::eof:
        case Io::truncated:
            state.is_eof = true;
            return 0;
        case Io::failed:
            break;
    }
    state.code = result.code;
    return -1;
}

int read_socket(BIO* bio, char* data, int size) {
    SocketBioState& state = state_of(bio);
    BIO_clear_retry_flags(bio);
    if (state.below != nullptr) {
        return bio_result(state.below->read_some(data, static_cast<std::size_t>(size)), bio);
    }
    acknowledge_at_once(state.fd);  // The kernel resets this option on its own.
    const ssize_t count = ::recv(state.fd, data, static_cast<std::size_t>(size), MSG_DONTWAIT);
    if (count > 0) {
        return static_cast<int>(count);
    }
    if (count == 0) {
        state.is_eof = true;
        return 0;
    }
    if (is_temporary(errno)) {
        BIO_set_retry_read(bio);
    } else {
        state.code = std::error_code(errno, std::system_category());
    }
    return -1;
}

int write_socket(BIO* bio, const char* data, int size) {
    SocketBioState& state = state_of(bio);
    BIO_clear_retry_flags(bio);
    if (state.below != nullptr) {
        return bio_result(state.below->write_some({data, static_cast<std::size_t>(size)}), bio);
    }
    const ssize_t count =
        ::send(state.fd, data, static_cast<std::size_t>(size), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (count >= 0) {
        return static_cast<int>(count);
    }
    if (is_temporary(errno)) {
        BIO_set_retry_write(bio);
    } else {
        state.code = std::error_code(errno, std::system_category());
    }
    return -1;
}

/// OpenSSL fails if a flush is not supported.
long control(BIO* bio, int command, long, void*) {
    switch (command) {
        case BIO_CTRL_FLUSH:
            return 1;
        case BIO_CTRL_EOF:
            return state_of(bio).is_eof ? 1 : 0;
        default:
            return 0;
    }
}

BIO_METHOD* make_method() {
    BIO_METHOD* method = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "patroni socket");
    if (method != nullptr) {
        BIO_meth_set_read(method, read_socket);
        BIO_meth_set_write(method, write_socket);
        BIO_meth_set_ctrl(method, control);
    }
    return method;
}

}  // namespace

BIO* new_socket_bio(SocketBioState& state) {
    static BIO_METHOD* const method = make_method();
    BIO* bio = method != nullptr ? BIO_new(method) : nullptr;
    if (bio != nullptr) {
        BIO_set_data(bio, &state);
        BIO_set_init(bio, 1);
    }
    return bio;
}

}  // namespace patroni::transport
