#pragma once

#include "transport/http_client.hpp"

#include <memory>

namespace patroni::discovery {

/// What a port has proved to be. A closed connection proves nothing, because Docker's proxy accepts
/// and closes connections while its container is starting.
enum class PortIdentity {
    unknown,
    postgres,
    other_scheme,  ///< It uses HTTPS instead of HTTP, or the reverse.
    etcd,
    patroni,
};

/// Finds out what listens at `origin`, after a request has ended with `failure`. It opens at most
/// two connections, and sends no password or token. After a cancel, the result is `unknown`.
Operation identify_port(transport::HttpClient& http, Origin origin, const Error& failure,
                        std::shared_ptr<const TlsSettings> tls, transport::SteadyTime deadline,
                        Callback<void(PortIdentity)> done);

}  // namespace patroni::discovery
