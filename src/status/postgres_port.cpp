#include "status/postgres_port.hpp"

#include "base/host.hpp"
#include "base/operation_of.hpp"
#include "transport/raw_connection.hpp"

#include <chrono>
#include <memory>
#include <string_view>
#include <utility>

namespace patroni {
namespace {

using namespace std::string_view_literals;

constexpr std::string_view k_ssl_request = "\0\0\0\x08\x04\xd2\x16\x2f"sv;

/// Owned by its timer, which the HttpClient owns.
class PortCheck : public std::enable_shared_from_this<PortCheck> {
public:
    explicit PortCheck(Callback<void(PostgresPort)> done) : done_(std::move(done)) {}

    void start(transport::HttpClient& http, const HostPort& address,
               std::chrono::milliseconds timeout) {
        timer_ = http.wait(timeout, [self = shared_from_this()] { self->end(std::nullopt); });
        const auto weak = weak_from_this();
        if (!address_bytes(address.host).empty()) {
            addresses_ = {address.host};
        } else {  // The channel resolves the name after this, so it is known by then.
            lookup_ = http.find_addresses(
                address.host, [weak](Result<std::vector<std::string>> addresses) {
                    if (const auto self = weak.lock(); self && addresses) {
                        self->addresses_ = *std::move(addresses);
                    }
                });
        }
        const auto end = [weak](std::optional<bool> listens) {
            if (const auto self = weak.lock()) {
                self->end(listens);
            }
        };
        channel_ = std::make_unique<transport::RawConnection>(
            http, Origin{false, address}, nullptr, timeout,
            std::chrono::steady_clock::now() + timeout,
            transport::RawConnection::Handlers{
                .opened = [weak] { weak.lock()->channel_->send(k_ssl_request); },
                .received = [end](std::string_view) { end(true); },
                .ended =
                    [end](const Error& error) {
                        end(error.kind == ErrorKind::connect_refused ? std::optional(false)
                                                                     : std::nullopt);
                    }});
    }

    void cancel() { timer_.cancel(); }

private:
    void end(std::optional<bool> listens) {
        channel_.reset();
        if (auto done = std::exchange(done_, nullptr)) {
            timer_.cancel();
            lookup_.cancel();
            done({listens, std::move(addresses_)});
        }
    }

    Callback<void(PostgresPort)> done_;
    std::vector<std::string> addresses_;
    std::unique_ptr<transport::RawConnection> channel_;
    Operation timer_;
    Operation lookup_;
};

}  // namespace

Operation check_postgres_port(transport::HttpClient& http, const HostPort& address,
                              std::chrono::milliseconds timeout,
                              Callback<void(PostgresPort)> done) {
    const auto check = std::make_shared<PortCheck>(std::move(done));
    check->start(http, address, timeout);
    return operation_of(check);
}

}  // namespace patroni
