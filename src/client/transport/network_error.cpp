#include "transport/network_error.hpp"

#include <cerrno>
#include <string>
#include <utility>

namespace patroni::transport {
namespace {

ErrorKind kind_of(int error) {
    switch (error) {
        case ECONNREFUSED:
            return ErrorKind::connect_refused;
        case ETIMEDOUT:
            return ErrorKind::timeout;
        case ECONNRESET:
            return ErrorKind::reset;
        case EMFILE:
        case ENFILE:
        case ENOBUFS:
        case ENOMEM:
            return ErrorKind::limit;
        default:
            return ErrorKind::unreachable;
    }
}

std::string_view message_start(ErrorKind kind) {
    switch (kind) {
        case ErrorKind::connect_refused:
            return "connection refused: nothing listens on ";
        case ErrorKind::limit:
            return "this process or system has no resources left for a connection to ";
        default:
            return "no connection to ";
    }
}

}  // namespace

Error connect_error(std::error_code code, std::string_view address) {
    Error error{.kind = kind_of(code.value()), .code = code};
    error.message = std::string(message_start(error.kind)).append(address);
    if (error.kind != ErrorKind::connect_refused) {
        error.message += " (" + code.message() + ")";
    }
    return error;
}

void locate(Error& error, std::string server) {
    if (error.kind != ErrorKind::config || error.endpoint.empty()) {
        error.endpoint = std::move(server);
    }
}

}  // namespace patroni::transport
