#pragma once

#include "transport/http_client.hpp"

#include <patroni/error.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <memory>
#include <string>
#include <string_view>

namespace patroni::transport {

/// A long-lived connection, plain or TLS, for protocols other than HTTP, such as ZooKeeper's.
/// Shares names, TLS contexts and log with the HttpClient.
///
/// Handlers run on the io_context, never within a call of this class, and not after the end of the
/// connection or the HttpClient. Each of them may destroy the connection.
class RawConnection {
public:
    struct Handlers {
        Callback<void()> opened;                    ///< After the TLS handshake.
        Callback<void(std::string_view)> received;  ///< The bytes are valid during the call.
        /// The connection failed (resolve connect_refused unreachable timeout reset tls limit
        /// config) or was closed later (reset tls). Not called when the owner closes it.
        Callback<void(Error)> ended;
    };

    /// Starts to connect. `step_limit` applies to each step (name, address, TLS handshake), and
    /// `total` to all of them.
    RawConnection(HttpClient& http, Origin origin, const std::shared_ptr<const TlsSettings>& tls,
                  std::chrono::milliseconds step_limit, SteadyTime total, Handlers handlers);
    ~RawConnection();
    RawConnection(const RawConnection&) = delete;
    RawConnection& operator=(const RawConnection&) = delete;

    /// Call it only after `opened`.
    void send(std::string_view bytes);
    /// The same for the last few bytes of a plain connection. The server then reads its end.
    void send_last(std::string_view bytes);
    void trace(std::string_view text);

    /// Ends the handlers, but leaves an open connection to `is_unanswered`. It needs no event loop.
    void keep_unanswered();
    /// True while the server has neither responded on such a connection nor closed it, for
    /// about two minutes.
    static bool is_unanswered(HttpClient& http, const HostPort& address);

private:
    class State;
    std::shared_ptr<State> state_;
};

}  // namespace patroni::transport
