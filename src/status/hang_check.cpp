#include "status/hang_check.hpp"

#include "base/operation_of.hpp"
#include "transport/raw_connection.hpp"

#include <memory>
#include <string_view>
#include <utility>

namespace patroni {
namespace {

using namespace std::string_view_literals;
using std::chrono::milliseconds;
using transport::RawConnection;

std::string_view bytes_of(PortRequest request) {
    return request == PortRequest::gss ? "\0\0\0\x08\x04\xd2\x16\x30"sv
                                       : "\0\0\0\x08\x04\xd2\x16\x2f"sv;
}

/// "E" begins an error message, and "S" accepts TLS.
PortResponse port_response(std::string_view reply) {
    const bool is_logged = reply.starts_with('E') || reply.starts_with('S');
    return is_logged ? PortResponse::logged : PortResponse::responded;
}

PortResponse port_response(const Error& error) {
    switch (error.kind) {
        case ErrorKind::connect_refused:
            return PortResponse::refused;
        case ErrorKind::reset:
            return PortResponse::responded;
        case ErrorKind::timeout:
        case ErrorKind::unreachable:
            return error.step == ErrorStep::tcp ? PortResponse::host_silent : PortResponse::unknown;
        default:
            return PortResponse::unknown;
    }
}

/// Owned by its timer, which the HttpClient owns.
class PortProbe : public std::enable_shared_from_this<PortProbe> {
public:
    explicit PortProbe(Callback<void(Result<PortResponse>)> done) : done_(std::move(done)) {}

    void start(transport::HttpClient& http, const HostPort& address, PortRequest request,
               milliseconds connect_timeout, transport::SteadyTime deadline) {
        const auto on_end = [self = shared_from_this()] { self->end(); };
        if (RawConnection::is_unanswered(http, address)) {
            response_ = PortResponse::unanswered;
            timer_ = http.wait(milliseconds(0), on_end);
            return;
        }
        const auto now = std::chrono::steady_clock::now();
        timer_ = http.wait(std::chrono::ceil<milliseconds>(deadline - now), on_end);
        // The connection calls no handler after its owner has gone.
        connection_ = std::make_unique<RawConnection>(
            http, Origin{false, address}, nullptr, connect_timeout, now + connect_timeout,
            RawConnection::Handlers{
                .opened =
                    [this, request] {
                        response_ = PortResponse::unanswered;
                        connection_->send_last(bytes_of(request));
                    },
                .received = [this](std::string_view reply) { end_early(port_response(reply)); },
                .ended = [this](const Error& error) { end_early(port_response(error)); }});
    }

    void cancel() {
        is_cancelled_ = true;
        timer_.cancel();
    }

private:
    void end_early(PortResponse response) {
        response_ = response;
        connection_.reset();
        timer_.cancel();
    }

    void end() {
        if (connection_ && response_ == PortResponse::unanswered && !is_cancelled_) {
            connection_->keep_unanswered();
        }
        connection_.reset();
        if (is_cancelled_) {
            return done_(Error{.kind = ErrorKind::cancelled, .message = "cancelled"});
        }
        done_(response_);
    }

    Callback<void(Result<PortResponse>)> done_;
    std::unique_ptr<RawConnection> connection_;
    Operation timer_;
    PortResponse response_ = PortResponse::unknown;  ///< So far.
    bool is_cancelled_ = false;
};

Error hung_postgres(const HostPort& address) {
    return {.kind = ErrorKind::timeout,
            .message = "its PostgreSQL at " + address.text() +
                       " is hung. Patroni was not queried, because the request would block its "
                       "REST API",
            .endpoint = address.text()};
}

}  // namespace

Operation probe_port(transport::HttpClient& http, const HostPort& postgres, PortRequest request,
                     milliseconds connect_timeout, transport::SteadyTime deadline,
                     Callback<void(Result<PortResponse>)> done) {
    const auto probe = std::make_shared<PortProbe>(std::move(done));
    probe->start(http, postgres, request, connect_timeout, deadline);
    return operation_of(probe);
}

Operation check_for_hang(transport::HttpClient& http, const HostPort& postgres,
                         milliseconds connect_timeout, transport::SteadyTime deadline,
                         Callback<void(Result<void>)> done) {
    return probe_port(http, postgres, PortRequest::gss, connect_timeout, deadline,
                      [postgres, done = std::move(done)](Result<PortResponse> response) mutable {
                          if (!response) {
                              return done(std::move(response).error());
                          }
                          if (*response == PortResponse::unanswered) {
                              return done(hung_postgres(postgres));
                          }
                          done({});
                      });
}

}  // namespace patroni
