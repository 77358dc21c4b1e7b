#include "requests/route_attempt.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/proxy.hpp"
#include "requests/port_connection.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using transport::RawConnection;

/// Most clients have reached the REST API by then, and need no connection. The detour begins later.
constexpr milliseconds k_delay{20};

class RouteAttempt : public std::enable_shared_from_this<RouteAttempt> {
public:
    RouteAttempt(Origin api, HostPort postgres)
        : api_(std::move(api)), postgres_(std::move(postgres)) {}

    void start(transport::HttpClient& http, transport::SteadyTime deadline) {
        timer_ = http.wait(
            is_behind_proxy(api_) ? milliseconds(0) : k_delay,
            [&http, self = shared_from_this(), deadline] { self->connect(http, deadline); });
    }

    void cancel() {
        is_cancelled_ = true;
        timer_.cancel();
        connection_.reset();
    }

private:
    void connect(transport::HttpClient& http, transport::SteadyTime deadline) {
        const auto left = std::chrono::ceil<milliseconds>(deadline - steady_now());
        if (is_cancelled_ || left <= milliseconds(0) || !api_.proxy->is_network_unconfirmed()) {
            return;
        }
        // The timer keeps this object, and with it the connection, until the end of the attempt.
        timer_ = http.wait(left, [self = shared_from_this()] { self->connection_.reset(); });
        connection_ = connect_to_port(http, Origin{false, postgres_}, left, deadline,
                                      [this](std::optional<ErrorKind> failure) {
                                          if (!failure) {
                                              note_postgres_reached(api_);
                                          }
                                          cancel();
                                      });
    }

    Origin api_;
    HostPort postgres_;
    Operation timer_;
    std::unique_ptr<RawConnection> connection_;
    bool is_cancelled_ = false;
};

}  // namespace

Operation try_route_to_postgres(transport::HttpClient& http, const Origin& api,
                                const HostPort& postgres, transport::SteadyTime deadline) {
    const auto attempt = std::make_shared<RouteAttempt>(api, postgres);
    attempt->start(http, deadline);
    return operation_of(attempt);
}

}  // namespace patroni
