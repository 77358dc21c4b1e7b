#include "client/hang_check.hpp"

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

/// PostgreSQL 12 and later respond to it without a line in their log. They would log a TLS request
/// that no handshake follows.
constexpr std::string_view k_gssenc_request = "\0\0\0\x08\x04\xd2\x16\x30"sv;

/// Owned by its timer, which the HttpClient owns.
class HangCheck : public std::enable_shared_from_this<HangCheck> {
public:
    HangCheck(HostPort address, Callback<void(Result<void>)> done)
        : address_(std::move(address)), done_(std::move(done)) {}

    void start(transport::HttpClient& http, milliseconds connect_timeout,
               transport::SteadyTime deadline) {
        const auto now = std::chrono::steady_clock::now();
        is_waiting_ = RawConnection::is_unanswered(http, address_);
        timer_ = http.wait(
            is_waiting_ ? milliseconds(0) : std::chrono::ceil<milliseconds>(deadline - now),
            [self = shared_from_this()] { self->end(); });
        if (is_waiting_) {
            return;
        }
        // The connection calls no handler after its owner has gone.
        const auto on_sign_of_life = [this] {
            is_waiting_ = false;
            connection_.reset();
            timer_.cancel();
        };
        connection_ = std::make_unique<RawConnection>(
            http, Origin{false, address_}, nullptr, connect_timeout, now + connect_timeout,
            RawConnection::Handlers{.opened =
                                        [this] {
                                            is_waiting_ = true;
                                            connection_->send_last(k_gssenc_request);
                                        },
                                    .received = [=](std::string_view) { on_sign_of_life(); },
                                    .ended = [=](const Error&) { on_sign_of_life(); }});
    }

    void cancel() {
        is_cancelled_ = true;
        timer_.cancel();
    }

private:
    void end() {
        if (connection_ && is_waiting_ && !is_cancelled_) {
            connection_->keep_unanswered();
        }
        connection_.reset();
        if (is_cancelled_) {
            return done_(Error{.kind = ErrorKind::cancelled, .message = "cancelled"});
        }
        if (is_waiting_) {
            return done_(Error{.kind = ErrorKind::timeout,
                               .message = "its PostgreSQL at " + address_.text() +
                                          " is hung. Patroni was not queried, because the request "
                                          "would block its REST API",
                               .endpoint = address_.text()});
        }
        done_({});
    }

    HostPort address_;
    Callback<void(Result<void>)> done_;
    std::unique_ptr<RawConnection> connection_;
    Operation timer_;
    bool is_waiting_ = false;  ///< The server has the request, and has not responded.
    bool is_cancelled_ = false;
};

}  // namespace

Operation check_for_hang(transport::HttpClient& http, const HostPort& postgres,
                         milliseconds connect_timeout, transport::SteadyTime deadline,
                         Callback<void(Result<void>)> done) {
    const auto check = std::make_shared<HangCheck>(postgres, std::move(done));
    check->start(http, connect_timeout, deadline);
    return operation_of(check);
}

}  // namespace patroni
