#pragma once

#include "transport/stream.hpp"

#include <openssl/bio.h>

#include <system_error>

namespace patroni::transport {

/// OpenSSL hides why its socket failed. TlsStream reads it here. Must outlive the BIO.
struct SocketBioState {
    int fd = -1;
    Stream* below = nullptr;  ///< TLS to a proxy, used instead of `fd`.
    bool is_eof = false;
    std::error_code code;  ///< From recv() or send().
};

/// Returns a BIO for a non-blocking socket, or nullptr without memory. OpenSSL's own BIO raises
/// SIGPIPE when the peer has closed the connection, and does not set TCP_QUICKACK, without which a
/// TLS handshake waits 40 ms. `state.fd` or `state.below` must be set. The BIO does not close the
/// socket.
BIO* new_socket_bio(SocketBioState& state);

}  // namespace patroni::transport
