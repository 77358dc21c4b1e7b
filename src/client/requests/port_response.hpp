#pragma once

#include <cstdint>

namespace patroni {

/// A request that PostgreSQL answers without a password.
enum class PortRequest : std::uint8_t {
    gss,    ///< PostgreSQL before 12 logs it as an error.
    tls,    ///< A server that accepts it logs that no handshake follows.
    login,  ///< The beginning of a login, as in pg_isready. A server can log its refusal.
};

/// The result of a probe of PostgreSQL's port.
enum class PortResponse : std::uint8_t {
    responded,    ///< The server has responded.
    closed,       ///< The connection was accepted, and then closed. A proxy does that too.
    logged,       ///< The server has responded, and has written the probe to its log.
    not_ready,    ///< The server refuses every login: it is shutting down or starting.
    refused,      ///< No server listens.
    unanswered,   ///< The kernel has accepted the connection, but the server has not responded.
    host_silent,  ///< The host is off, or a firewall drops the packets.
    unknown,      ///< The probe has failed on this host, for example in DNS.
};

}  // namespace patroni
