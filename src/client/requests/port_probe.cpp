#include "requests/port_probe.hpp"

#include "base/clock.hpp"
#include "base/host.hpp"
#include "base/operation_of.hpp"
#include "base/postgres_requests.hpp"
#include "base/text.hpp"
#include "observe/member_identity.hpp"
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
    switch (request) {
        case PortRequest::gss:
            return "\0\0\0\x08\x04\xd2\x16\x30"sv;
        case PortRequest::tls:
            return k_postgres_tls_request;
        case PortRequest::login:
            break;
    }
    return "\0\0\0\x2d\0\x03\0\0user\0patctl_probe\0database\0postgres\0\0"sv;
}

/// "E" begins an error message, and "S" accepts TLS. 57P03 is `cannot_connect_now`.
PortResponse port_response(std::string_view reply) {
    if (reply.starts_with('E') && contains(reply, "\0C57P03\0"sv)) {
        return PortResponse::not_ready;
    }
    const bool is_logged = reply.starts_with('E') || reply.starts_with('S');
    return is_logged ? PortResponse::logged : PortResponse::responded;
}

PortResponse port_response(const Error& error) {
    switch (error.kind) {
        case ErrorKind::connect_refused:
            return PortResponse::refused;
        case ErrorKind::reset:
            return PortResponse::closed;
        case ErrorKind::timeout:
        case ErrorKind::unreachable:
            return error.step == ErrorStep::tcp ? PortResponse::host_silent : PortResponse::unknown;
        default:
            return PortResponse::unknown;
    }
}

/// What becomes of a connection without a response; see `probe_port`.
enum class Unanswered { kept, closed };

/// Owned by its timer, which the HttpClient owns.
class PortProbe : public std::enable_shared_from_this<PortProbe> {
public:
    PortProbe(Unanswered unanswered, Callback<void(Result<PortResponse>)> done)
        : unanswered_(unanswered), done_(std::move(done)) {}

    void start(transport::HttpClient& http, const HostPort& address, PortRequest request,
               milliseconds connect_timeout, transport::SteadyTime deadline) {
        const auto on_end = [self = shared_from_this()] { self->end(); };
        if (unanswered_ == Unanswered::kept && RawConnection::is_unanswered(http, address)) {
            response_ = PortResponse::unanswered;
            timer_ = http.wait(milliseconds(0), on_end);
            return;
        }
        const auto now = steady_now();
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
        if (unanswered_ == Unanswered::kept && connection_ &&
            response_ == PortResponse::unanswered && !is_cancelled_) {
            connection_->keep_unanswered();
        }
        connection_.reset();
        if (is_cancelled_) {
            return done_(Error{.kind = ErrorKind::cancelled, .message = "cancelled"});
        }
        done_(response_);
    }

    Unanswered unanswered_;
    Callback<void(Result<PortResponse>)> done_;
    std::unique_ptr<RawConnection> connection_;
    Operation timer_;
    PortResponse response_ = PortResponse::unknown;  ///< So far.
    bool is_cancelled_ = false;
};

std::optional<bool> listens(PortResponse response) {
    switch (response) {
        case PortResponse::responded:
        case PortResponse::logged:
        case PortResponse::not_ready:
            return true;
        case PortResponse::refused:
            return false;
        default:
            return std::nullopt;
    }
}

Operation probe_once(transport::HttpClient& http, const HostPort& address, PortRequest request,
                     milliseconds timeout, Callback<void(Result<PortResponse>)> done) {
    const auto probe = std::make_shared<PortProbe>(Unanswered::closed, std::move(done));
    probe->start(http, address, request, timeout, steady_now() + timeout);
    return operation_of(probe);
}

}  // namespace

milliseconds port_timeout_until(transport::SteadyTime deadline) {
    const auto left = std::chrono::ceil<milliseconds>(deadline - steady_now());
    return std::clamp(left / 2, milliseconds(1), k_port_timeout);
}

PortDepth port_depth_for(const RosterEntry& member) {
    const bool may_have_led = member.memory.led_by.empty() || member.was_primary();
    return member.seen_at && may_have_led ? PortDepth::login : PortDepth::listener;
}

Operation probe_port(transport::HttpClient& http, const HostPort& postgres, PortRequest request,
                     milliseconds connect_timeout, transport::SteadyTime deadline,
                     Callback<void(Result<PortResponse>)> done) {
    const auto probe = std::make_shared<PortProbe>(Unanswered::kept, std::move(done));
    probe->start(http, postgres, request, connect_timeout, deadline);
    return operation_of(probe);
}

Operation check_postgres_port(transport::HttpClient& http, const HostPort& address, PortDepth depth,
                              milliseconds timeout, Callback<void(PostgresPort)> done) {
    const auto found = std::make_shared<PostgresPort>();
    Operation lookup;
    if (!address_bytes(address.ip_or_host()).empty()) {
        found->addresses = {address.ip_or_host()};
    } else {  // The probe resolves the name after this, so it is known by its end.
        lookup = http.find_addresses(address.host, [found](Result<std::vector<std::string>> all) {
            if (all) {
                found->addresses = *std::move(all);
            }
        });
    }
    const auto step = std::make_shared<Operation>();
    auto on_listener = [&http, address, depth, timeout, found, lookup, step,
                        done = std::move(done)](const Result<PortResponse>& response) mutable {
        lookup.cancel();
        found->listens = response ? listens(*response) : std::nullopt;
        if (depth == PortDepth::listener || found->listens != true) {
            return done(*found);
        }
        *step =
            probe_once(http, address, PortRequest::login, timeout,
                       [found, done = std::move(done)](const Result<PortResponse>& login) mutable {
                           found->refuses_logins = login && *login == PortResponse::not_ready;
                           done(*found);
                       });
    };
    *step = probe_once(http, address, PortRequest::tls, timeout, std::move(on_listener));
    return Operation([step] { step->cancel(); });
}

}  // namespace patroni
