#pragma once

#include "base/warning_causes.hpp"
#include "http_protocol/http_message.hpp"
#include "transport/budget.hpp"

#include <patroni/log.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/tls_settings.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace boost::asio {
class io_context;
}

namespace patroni::transport {

class ClientCore;
class HostWitness;
class RawConnection;
class Resolver;
class SpentConnection;

/// Time limits of one call. The first one to expire ends the call with the Error `timeout`.
struct Deadlines {
    /// Includes the time in the queue. An earlier deadline of Call::budget takes precedence.
    SteadyTime total = SteadyTime::max();
    /// For each step: name resolution, connecting to one address, TLS handshake; 0: no limit.
    std::chrono::milliseconds connect{1000};
    std::chrono::milliseconds first_byte{0};  ///< After the request was sent; 0: no limit.
    /// The maximum time in which less than 4 KiB of a response arrive; 0: no limit.
    std::chrono::milliseconds next_byte{0};
    /// Replaces `connect` only for connecting to one address; 0: it does not. Until then, the
    /// server has done no work that a new attempt would waste.
    std::chrono::milliseconds tcp{0};
    std::chrono::milliseconds name{0};  ///< The same for name resolution.
};

/// Receives a response with status 200 while it arrives, for streams of events that never end. Any
/// other response is returned whole. Both functions may cancel the call.
struct BodySink {
    Callback<void(const http_protocol::Response& head)> head;  ///< Called once, without a body.
    Callback<void(std::string_view)> body;                     ///< Never called with an empty part.
};

struct Call {
    Origin origin;
    /// The host behind `origin` if that forwards the request: calls queue for this host.
    std::optional<HostPort> behind = std::nullopt;
    http_protocol::Request request;
    Deadlines deadlines;
    http_protocol::ResponseLimits limits;
    std::shared_ptr<const TlsSettings> tls;  ///< nullptr: the defaults.
    std::shared_ptr<Budget> budget;          ///< Shared by all calls of one operation, or nullptr.
    /// Keeps the connection for the next call, for etcd and Consul. Patroni closes it after each
    /// response.
    bool keep_alive = false;
    /// True if the request can be repeated when a kept connection turns out to be closed. GET and
    /// HEAD always can.
    bool idempotent = false;
    /// True if the server responds only after seconds, as Patroni does to a restart or switchover.
    /// Calls of other clients to this host don't wait for it.
    bool takes_long = false;
    /// True if the server continues to work on the request after a timeout. The same request is
    /// then not sent again: the next call waits for the first response. Only for reads and logins.
    bool occupies_server = false;
    /// If set, `limits.body_bytes` applies to each part, and the final response has no body.
    std::shared_ptr<BodySink> sink;
    /// Calls in different lanes don't wait for each other. Not for Patroni, which has few workers.
    unsigned lane = 0;
    /// Called when the host has accepted a new connection, before the TLS handshake.
    std::function<void()> on_reached = {};
    /// Called when a new connection is ready. If it returns false, the call is cancelled unsent.
    std::function<bool()> may_send = {};
    /// If set, it gets the socket of a direct connection after a complete response.
    std::shared_ptr<SpentConnection> spent = nullptr;

    const HostPort& host() const { return behind ? *behind : origin.address; }
    /// Calls with the same queue run one at a time.
    HostPort queue() const {
        return lane == 0 ? host() : HostPort{host().host + "#" + std::to_string(lane), host().port};
    }
};

/// One SRV record.
struct ServiceRecord {
    std::string host;
    std::uint16_t port = 0;
    std::uint16_t priority = 0;  ///< Lower ones first.
    std::uint16_t weight = 0;    ///< Among the same priority: higher ones first.

    friend bool operator==(const ServiceRecord&, const ServiceRecord&) = default;
};
using ServiceRecords = std::vector<ServiceRecord>;

/// Sends all HTTP requests of the library, to members and to the DCS.
///
/// One call runs at a time for each host and port; the others wait in order. Patroni has only five
/// workers since 3.3.9, 4.0.8 and 4.1.1, and monitoring must not use them up. All clients of one
/// io_context share this limit, name resolution and TLS contexts.
///
/// Used on the thread of the io_context, which must outlive the client.
class HttpClient {
public:
    struct Options {
        std::size_t max_connections = 256;
        Log log = {};
        /// How long to keep an idle connection. io_context::run() does not return before that.
        std::chrono::milliseconds idle_limit{5000};
        /// False: calls of this client and of others don't wait for each other.
        bool shares_hosts = true;
        std::shared_ptr<Resolver> resolver = nullptr;  ///< nullptr: the hosts file and DNS.
        /// Clients with a copy of these options warn only once of the same failure.
        std::shared_ptr<WarningCauses> warning_causes = std::make_shared<WarningCauses>();
    };

    explicit HttpClient(boost::asio::io_context& context);
    HttpClient(boost::asio::io_context& context, Options options);
    /// Drops all calls. No callback runs after this.
    ~HttpClient();
    HttpClient(const HttpClient&) = delete;
    HttpClient& operator=(const HttpClient&) = delete;

    /// `done` is called once, never from within start(). Errors: resolve connect_refused
    /// unreachable timeout reset tls protocol limit cancelled config.
    Operation start(Call call, Callback<void(Result<http_protocol::Response>)> done);

    /// See Resolver::find_services.
    Operation find_services(std::string name, Callback<void(Result<ServiceRecords>)> done);

    /// Resolves a host name to IP addresses, at least one.
    Operation find_addresses(std::string host,
                             Callback<void(Result<std::vector<std::string>>)> done);

    /// See Resolver::add_witness.
    void add_witness(const std::weak_ptr<HostWitness>& witness);

    /// Calls `done` after that time, or as soon as the Operation is cancelled.
    Operation wait(std::chrono::milliseconds time, Callback<void()> done);

    /// A client with the same options whose calls don't wait for those of others. For long polls,
    /// which would block their host for minutes.
    std::unique_ptr<HttpClient> another() const;

    boost::asio::io_context& context() const;
    const Log& log() const;
    std::size_t max_connections() const;
    /// For a request that does not use HTTP.
    void log_request(RequestEvent request) const;

    /// An activity that must end with the client.
    class Companion {
    public:
        virtual ~Companion() = default;
        virtual void on_client_end() = 0;
    };
    void add(std::weak_ptr<Companion> companion);

private:
    friend class RawConnection;

    std::shared_ptr<ClientCore> core_;
};

}  // namespace patroni::transport
