#pragma once

#include "base/descriptor.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <boost/asio/generic/stream_protocol.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <sys/types.h>
#include <utility>

namespace patroni::daemon_support {

using Socket = boost::asio::generic::stream_protocol::socket;

Socket socket_of(boost::asio::io_context& context, Descriptor connection);

struct ListenAddress {
    HostPort tcp;
    std::string path;

    /// "127.0.0.1:5000" or "unix:/run/patroni-router/.s.PGSQL.5000".
    std::string text() const;

    friend bool operator==(const ListenAddress&, const ListenAddress&) = default;
};

/// Reads the format of ListenAddress::text(), and the hosts "localhost" and "*". Error: config.
Result<ListenAddress> parse_listen_address(std::string_view text);

/// Accepts the clients of one address. A program that reloads its configuration keeps its listeners
/// and replaces their handlers, so no client is refused.
class Listener {
public:
    using Handler = std::function<void(Descriptor)>;

    Listener(boost::asio::io_context& context, std::function<void(const std::string&)> log);
    /// Removes the file of a unix socket that `open` has created.
    ~Listener();
    Listener(const Listener&) = delete;
    Listener& operator=(const Listener&) = delete;

    /// Clients can connect from now on, and wait for `set_handler`. `mode` is that of the file of a
    /// unix socket. Error config: also if the file exists and is not a stale socket of ours.
    Result<void> open(ListenAddress address, int mode = 0600);
    /// For a listening socket of systemd.
    void adopt(int descriptor);
    void set_handler(Handler handler);

    const ListenAddress& address() const noexcept { return address_; }

private:
    void open_tcp();
    void open_unix(int mode);
    void set_client_options();
    /// `work` is not called after the listener was destroyed.
    template <class Work>
    auto while_alive(Work work) {
        return [alive = std::weak_ptr(alive_), work](const boost::system::error_code& error = {}) {
            if (!error && !alive.expired()) {
                work();
            }
        };
    }
    void wait();
    void accept();
    bool reject_client();

    boost::asio::io_context& context_;
    ListenAddress address_;
    std::function<void(const std::string&)> log_;
    boost::asio::posix::stream_descriptor listening_;
    boost::asio::steady_timer pause_;
    int reserve_ = -1;  ///< Closed to accept and reject a client when no descriptor is left.
    std::chrono::steady_clock::time_point logged_at_;
    std::optional<std::pair<dev_t, ino_t>> file_;  ///< Of the unix socket that `open` has created.
    Handler handler_;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

/// The address of the client; without a host for a unix socket.
HostPort peer_address(int descriptor);

}  // namespace patroni::daemon_support
