#pragma once

#include <patroni/error.hpp>

namespace patroni::observe {

/// What a failed request proves about Patroni. Only `refused` counts as its absence.
enum class LifeSign {
    none,     ///< The request has not reached Patroni's port.
    running,  ///< Patroni has shown a certificate, or has responded with an error.
    hung,     ///< Its port accepts connections, but Patroni is slow or hung.
    closed,   ///< Patroni has dropped the request, or a forwarder or proxy has not reached it.
    refused,  ///< Nothing listens on its port, or a firewall rejects this client.
};

LifeSign life_sign(const Error& error);

/// True if a Patroni that was killed looks like this.
constexpr bool may_be_killed(LifeSign sign) {
    return sign == LifeSign::refused || sign == LifeSign::closed;
}

}  // namespace patroni::observe
