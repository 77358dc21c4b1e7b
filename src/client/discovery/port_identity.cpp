#include "discovery/port_identity.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/postgres_requests.hpp"
#include "base/text.hpp"
#include "codec/member_decoder.hpp"
#include "transport/raw_connection.hpp"
#include "transport/tls_error.hpp"

#include <utility>

namespace patroni::discovery {
namespace {

/// Go and nginx send this status in plain text to a plain request on a port with TLS.
constexpr int k_bad_request = 400;

bool shows_scheme(const Origin& origin, const Result<http_protocol::Response>& response) {
    if (response) {
        return origin.tls || response->status != k_bad_request;
    }
    const TlsCause cause = response.error().tls_cause;
    return cause == TlsCause::untrusted || cause == TlsCause::other_name ||
           cause == TlsCause::expired || transport::is_client_rejected(response.error().code);
}

/// Patroni treats the unknown path `/version` as a health check.
PortIdentity program_of(const http_protocol::Response& version) {
    if (contains(version.body, "\"etcdserver\"")) {
        return PortIdentity::etcd;
    }
    const auto status = codec::decode_member_status(version.body);
    return status && status->version ? PortIdentity::patroni : PortIdentity::unknown;
}

class PortSearch : public std::enable_shared_from_this<PortSearch> {
public:
    PortSearch(transport::HttpClient& http, transport::Call version,
               Callback<void(PortIdentity)> done)
        : http_(http), version_(std::move(version)), done_(std::move(done)) {}

    void check_program() {
        step_ = http_.start(
            version_, [self = shared_from_this()](const Result<http_protocol::Response>& response) {
                self->done_(response ? program_of(*response) : PortIdentity::unknown);
            });
    }

    /// PostgreSQL is first, because since version 17 it also accepts a TLS handshake.
    void check_protocol() {
        const transport::SteadyTime deadline = version_.deadlines.total;
        const auto limit =
            std::chrono::ceil<std::chrono::milliseconds>(deadline - steady_now()) / 2;
        step_ = http_.wait(limit, [self = shared_from_this()] { self->on_postgres_checked(); });
        connection_ = std::make_unique<transport::RawConnection>(
            http_, Origin{false, version_.origin.address}, nullptr, limit, deadline,
            transport::RawConnection::Handlers{
                .opened = [this] { connection_->send_last(k_postgres_tls_request); },
                .received = [this](std::string_view reply) { on_reply(reply); },
                .ended = [this](const Error&) { step_.cancel(); }});
    }

    void cancel() {
        result_ = PortIdentity::unknown;
        step_.cancel();
    }

private:
    void on_reply(std::string_view reply) {
        if (reply == "S" || reply == "N") {
            result_ = PortIdentity::postgres;
        }
        step_.cancel();
    }

    void on_postgres_checked() {
        connection_.reset();
        if (result_) {
            return done_(*result_);
        }
        version_.origin.tls = !version_.origin.tls;
        step_ = http_.start(
            version_, [self = shared_from_this()](const Result<http_protocol::Response>& response) {
                const bool has_scheme = shows_scheme(self->version_.origin, response);
                self->done_(has_scheme ? PortIdentity::other_scheme : PortIdentity::unknown);
            });
    }

    transport::HttpClient& http_;
    transport::Call version_;
    Callback<void(PortIdentity)> done_;
    std::unique_ptr<transport::RawConnection> connection_;
    Operation step_;  ///< A cancelled timer continues with the next step.
    std::optional<PortIdentity> result_;
};

}  // namespace

Operation identify_port(transport::HttpClient& http, Origin origin, const Error& failure,
                        std::shared_ptr<const TlsSettings> tls, transport::SteadyTime deadline,
                        Callback<void(PortIdentity)> done) {
    transport::Call version;
    version.origin = std::move(origin);
    version.request.target = "/version";
    version.deadlines.total = deadline;
    version.limits.body_bytes = std::size_t{1024} * 1024;
    version.tls = std::move(tls);
    const auto search = std::make_shared<PortSearch>(http, std::move(version), std::move(done));
    if (failure.delivery == Delivery::answered && failure.http_status != k_bad_request) {
        search->check_program();
    } else {
        search->check_protocol();
    }
    return operation_of(search);
}

}  // namespace patroni::discovery
