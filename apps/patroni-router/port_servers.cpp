#include "patroni-router/port_servers.hpp"

#include "daemon_support/listener.hpp"
#include "patroni-router/greeting.hpp"
#include "transport/loop_timer.hpp"

#include <algorithm>
#include <sys/socket.h>
#include <utility>

namespace patroni::route {
namespace {

constexpr std::chrono::seconds k_avoid_time{10};
constexpr std::chrono::seconds k_cancel_limit{10};
/// A single mistyped password must not move the clients.
constexpr int k_failed_logins_of_full_server = 3;

/// The server closes the connection after reading the request.
struct CancelRequest : std::enable_shared_from_this<CancelRequest> {
    CancelRequest(boost::asio::io_context& context, Descriptor connection,
                  std::shared_ptr<void> on_end)
        : socket(daemon_support::socket_of(context, std::move(connection))),
          timer(context),
          done(std::move(on_end)) {}

    void send(const std::string& packet) {
        ::send(socket.native_handle(), packet.data(), packet.size(), MSG_NOSIGNAL);
        socket.async_wait(daemon_support::Socket::wait_read,
                          [self = shared_from_this()](const auto&) { self->timer.stop(); });
        timer.start(k_cancel_limit, [this] { socket.cancel(); });
    }

    daemon_support::Socket socket;
    transport::LoopTimer timer;
    std::shared_ptr<void> done;
};

}  // namespace

PortServers::PortServers(Poller& poller, std::shared_ptr<transport::Resolver> resolver,
                         const PortSetup& setup, const PortRoute& route)
    : poller_(poller), resolver_(std::move(resolver)), setup_(setup), route_(route) {}

void PortServers::on_setup_changed() {
    guard_.emplace(*setup_.monitor, setup_.settings.selector);
    is_current_ = std::make_shared<bool>(true);
}

std::shared_ptr<const Server> PortServers::server_for(const Selection& selection) {
    const TopologyMember& member = selection.member;
    Server server{member.name, selection.postgres, setup_.settings.address_of(member)};
    if (const Server* other = is_avoided(member.name) ? alternative_to(member.name) : nullptr) {
        server = *other;
    }
    std::erase_if(in_use_, [](const auto& known) { return known.expired(); });
    for (const auto& known : in_use_) {
        if (auto same = known.lock(); same && *same == server) {
            return same;
        }
    }
    auto added = std::make_shared<const Server>(std::move(server));
    in_use_.push_back(added);
    return added;
}

void PortServers::connect(const Server& server, Callback<void(Result<Descriptor>)> done) {
    route::connect(poller_, resolver_, server.address, setup_.tcp, std::move(done));
}

void PortServers::check_health() {
    for (const Server& server : route_.state().servers) {
        connect(server, [this, server, current = std::weak_ptr(is_current_)](
                            const Result<Descriptor>& connection) {
            if (!connection && !current.expired()) {
                on_unreachable(server, connection.error());
            }
        });
    }
}

void PortServers::cancel_query(const std::string& packet, const std::shared_ptr<void>& done) {
    for (const auto& known : in_use_) {
        if (const auto server = known.lock()) {
            connect(*server,
                    [&context = poller_.context(), packet, done](Result<Descriptor> connection) {
                        if (connection) {
                            std::make_shared<CancelRequest>(context, *std::move(connection), done)
                                ->send(packet);
                        }
                    });
        }
    }
}

bool PortServers::is_avoided(const std::string& member) const {
    const auto found = avoided_until_.find(member);
    return found != avoided_until_.end() && found->second > std::chrono::steady_clock::now();
}

const Server* PortServers::alternative_to(const std::string& member) const {
    const auto& servers = route_.state().servers;
    const auto found = std::ranges::find_if(servers, [&](const Server& server) {
        return server.member != member && !is_avoided(server.member);
    });
    return found != servers.end() ? &*found : nullptr;
}

bool PortServers::on_no_response(const Server& server) {
    const auto now = std::chrono::steady_clock::now();
    std::erase_if(avoided_until_, [&](const auto& known) { return known.second < now; });
    avoided_until_[server.member] = now + k_avoid_time;
    return alternative_to(server.member) != nullptr;
}

void PortServers::on_unreachable(const Server& server, const Error& why) {
    if (why.kind == ErrorKind::limit) {
        return;  // This process has no descriptor left.
    }
    const bool is_silent = why.kind == ErrorKind::timeout || why.kind == ErrorKind::unreachable;
    on_refused(server, is_silent ? "08001" : "");
}

void PortServers::on_refused(const Server& server, std::string_view sqlstate) {
    // The failure of a pooler is not one of PostgreSQL.
    if (server.address == server.published) {
        guard_->report_error(server.published, 0, sqlstate);
    }
}

void PortServers::on_full(const Server& server) {
    guard_->report_error(server.published, 0, k_too_many_connections);
}

void PortServers::on_login_ended(const Server& server, bool is_full) {
    if (is_full) {
        return on_full(server);
    }
    failed_logins_.erase(server.member);
}

void PortServers::on_encrypted_login_failed(const Server& server) {
    int& failed = failed_logins_[server.member];
    failed = std::min(failed + 1, k_failed_logins_of_full_server);
    if (failed == k_failed_logins_of_full_server) {
        on_full(server);
    }
}

void PortServers::on_disconnected(const Server& server) {
    guard_->report_error(server.published, guard_->generation(server.published), "");
}

}  // namespace patroni::route
