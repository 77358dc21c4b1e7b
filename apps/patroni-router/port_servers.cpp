#include "patroni-router/port_servers.hpp"

#include "daemon_support/listener.hpp"
#include "monitor/monitor_impl.hpp"
#include "patroni-router/greeting.hpp"
#include "transport/loop_timer.hpp"

#include <algorithm>
#include <sys/socket.h>
#include <tuple>
#include <utility>

namespace patroni::router {
namespace {

constexpr std::chrono::seconds k_avoid_time{10};
constexpr std::chrono::seconds k_cancel_limit{10};
constexpr std::chrono::seconds k_failed_pooler_interval{1};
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
                         const PortSetup& setup, PortRoute& route,
                         std::function<void()> on_route_changed, OnHung on_hung)
    : poller_(poller),
      resolver_(std::move(resolver)),
      setup_(setup),
      route_(route),
      on_route_changed_(std::move(on_route_changed)),
      on_hung_(std::move(on_hung)),
      pooler_timer_(poller.context()) {}

void PortServers::on_setup_changed() {
    guard_.emplace(*setup_.monitor, setup_.settings.selector);
    is_current_ = std::make_shared<bool>(true);
    if (setup_.settings.selector.target == Selector::Target::primary) {
        return;
    }
    guard_->on_clear([this](const PoolClear& clear) {
        if (clear.cut_in_use) {
            on_hung_(clear);
        }
    });
    for (const auto& known : in_use_) {
        if (const auto server = known.lock()) {
            watch_for_hang(*server);
        }
    }
}

/// A guard for reads probes the servers for which it has given out a generation.
void PortServers::watch_for_hang(const Server& server) {
    std::ignore = guard_->generation(server.published);
}

std::shared_ptr<const Server> PortServers::server_for(const Selection& selection) {
    const TopologyMember& member = selection.member;
    Server server{member.name, selection.postgres, setup_.settings.address_of(member)};
    if (const Server* other = is_avoided(member.name) ? alternative_to(member.name) : nullptr) {
        server = *other;
    }
    watch_for_hang(server);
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
    router::connect(poller_, resolver_, server.address, setup_.tcp,
                    [this, current = std::weak_ptr(is_current_),
                     done = std::move(done)](Result<Descriptor> connection) mutable {
                        if (connection && !current.expired() && route_.source_problem().empty()) {
                            setup_.on_server_reached();
                        }
                        done(std::move(connection));
                    });
}

void PortServers::open(const Server& server, Callback<void(Result<Descriptor>)> done) {
    connect(server, [this, server, current = std::weak_ptr(is_current_),
                     done = std::move(done)](Result<Descriptor> connection) mutable {
        if (current.expired()) {
            return;
        }
        if (!connection) {
            on_unreachable(server, connection.error());
            return done(std::move(connection));
        }
        set_pooler_error(server, "");
        check_identity(server, *std::move(connection), std::move(done));
    });
}

void PortServers::check_identity(const Server& server, Descriptor connection,
                                 Callback<void(Result<Descriptor>)> done) const {
    auto on_checked = [current = std::weak_ptr(is_current_), connection = std::move(connection),
                       done = std::move(done)](Result<void> checked) mutable {
        if (!current.expired()) {
            done(checked ? Result<Descriptor>(std::move(connection)) : std::move(checked).error());
        }
    };
    impl_of(*setup_.monitor)
        ->start_identity_check({setup_.settings.selector, server.published}, std::move(on_checked));
}

void PortServers::check_health() {
    for (const Server& server : route_.state().servers) {
        open(server, [](const Result<Descriptor>&) {});
    }
}

void PortServers::set_pooler_error(const Server& server, const std::string& error) {
    if (server.is_pooler() && route_.set_pooler_error(server.address, error)) {
        pooler_timer_.start(k_failed_pooler_interval, [this] { check_failed_poolers(); });
        on_route_changed_();
    }
}

void PortServers::check_failed_poolers() {
    for (const Server& server : route_.failed_poolers()) {
        open(server, [](const Result<Descriptor>&) {});
    }
    if (!route_.failed_poolers().empty()) {
        pooler_timer_.start(k_failed_pooler_interval, [this] { check_failed_poolers(); });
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
    if (std::ranges::count(route_.failed_poolers(), member, &Server::member) > 0) {
        return true;
    }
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
    set_pooler_error(server, why.message);
}

void PortServers::on_refused(const Server& server, std::string_view sqlstate) {
    if (server.is_pooler()) {  // Its failure is not one of PostgreSQL.
        impl_of(*setup_.monitor)->report_dropped(setup_.settings.selector, server.published);
    } else {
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

}  // namespace patroni::router
