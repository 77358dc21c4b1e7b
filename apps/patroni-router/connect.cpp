#include "patroni-router/connect.hpp"

#include "transport/network_error.hpp"

#include <boost/asio/steady_timer.hpp>

#include <cerrno>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <utility>

namespace patroni::router {
namespace {

void set_tcp_options(int socket, const TcpSettings& settings) {
    const auto set = [socket](int level, int name, int value) {
        ::setsockopt(socket, level, name, &value, sizeof value);
    };
    set(IPPROTO_TCP, TCP_NODELAY, 1);
    set(SOL_SOCKET, SO_KEEPALIVE, 1);
    set(IPPROTO_TCP, TCP_KEEPIDLE, static_cast<int>(settings.idle.count()));
    set(IPPROTO_TCP, TCP_KEEPINTVL, static_cast<int>(settings.interval.count()));
    set(IPPROTO_TCP, TCP_KEEPCNT, settings.probes);
}

/// Tries the addresses of a server one after another. The handler of its timer keeps it alive.
class Attempt final : public Watcher, public std::enable_shared_from_this<Attempt> {
public:
    Attempt(Poller& poller, HostPort server, const TcpSettings& settings,
            Callback<void(Result<Descriptor>)> done)
        : poller_(poller),
          timer_(poller.context()),
          server_(std::move(server)),
          settings_(settings),
          done_(std::move(done)) {}

    void start(transport::Resolver& resolver) {
        if (const auto address = transport::numeric_endpoint(server_.ip_or_host(), server_.port)) {
            addresses_ = {*address};
            return try_next();
        }
        start_timer(settings_.connect, ETIMEDOUT);
        lookup_ = resolver.resolve(server_.host, server_.port,
                                   [weak = weak_from_this()](Result<transport::Endpoints> found) {
                                       if (const auto self = weak.lock(); self && self->done_) {
                                           self->on_addresses(std::move(found));
                                       }
                                   });
    }

    /// A second call of connect() returns the result of the first one.
    void on_event(int, std::uint32_t) override {
        if (!done_) {
            return;
        }
        const auto& address = addresses_[next_];
        if (::connect(socket_.number(), address.data(), size_of(address)) == 0 ||
            errno == EISCONN) {
            return finish(std::move(socket_));
        }
        if (errno != EALREADY) {
            fail(errno);
        }
    }

private:
    static socklen_t size_of(const boost::asio::ip::tcp::endpoint& address) {
        return static_cast<socklen_t>(address.size());
    }

    void on_addresses(Result<transport::Endpoints> found) {
        if (!found) {
            return finish(std::move(found).error());
        }
        addresses_ = *std::move(found);
        try_next();
    }

    void try_next() {
        const auto& address = addresses_[next_];
        socket_ = Descriptor(
            ::socket(address.protocol().family(), SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
        if (socket_.number() >= 0) {
            set_tcp_options(socket_.number(), settings_);
            if (::connect(socket_.number(), address.data(), size_of(address)) == 0 ||
                errno == EINPROGRESS) {
                poller_.watch(socket_.number(), weak_from_this());
                return start_timer(settings_.connect, ETIMEDOUT);
            }
        }
        start_timer(std::chrono::milliseconds(0), errno);
    }

    /// `why`: the errno of this attempt if the timer expires.
    void start_timer(std::chrono::milliseconds limit, int why) {
        timer_.expires_after(limit);
        timer_.async_wait([self = shared_from_this(), why](const auto& cancelled) {
            if (!cancelled && self->done_ &&
                self->timer_.expiry() <= std::chrono::steady_clock::now()) {
                self->fail(why);
            }
        });
    }

    void fail(int why) {
        if (addresses_.empty()) {
            lookup_.cancel();
            return finish(
                Error{.kind = ErrorKind::timeout,
                      .message = "the host name " + server_.host + " was not resolved in time"});
        }
        if (++next_ < addresses_.size()) {
            return try_next();
        }
        finish(transport::connect_error({why, boost::system::system_category()}, server_.text()));
    }

    void finish(Result<Descriptor> result) {
        const auto self = shared_from_this();
        timer_.cancel();
        std::exchange(done_, nullptr)(std::move(result));
    }

    Poller& poller_;
    Descriptor socket_;
    boost::asio::steady_timer timer_;
    HostPort server_;
    const TcpSettings settings_;
    Callback<void(Result<Descriptor>)> done_;
    Operation lookup_;
    transport::Endpoints addresses_;
    std::size_t next_ = 0;
};

}  // namespace

void connect(Poller& poller, const std::shared_ptr<transport::Resolver>& resolver, HostPort server,
             const TcpSettings& settings, Callback<void(Result<Descriptor>)> done) {
    std::make_shared<Attempt>(poller, std::move(server), settings, std::move(done))
        ->start(*resolver);
}

}  // namespace patroni::router
