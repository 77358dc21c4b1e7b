#include "patroni-router/router.hpp"

#include "daemon_support/listener.hpp"
#include "daemon_support/systemd.hpp"
#include "entry_points/runtime_impl.hpp"
#include "patroni-router/control_server.hpp"
#include "patroni-router/port.hpp"
#include "patroni-router/watched_clusters.hpp"
#include "transport/loop_timer.hpp"
#include "transport/shared_parts.hpp"

#include <boost/asio/signal_set.hpp>

#include <algorithm>
#include <csignal>
#include <fcntl.h>
#include <map>
#include <ranges>
#include <set>
#include <sys/resource.h>
#include <tuple>
#include <unistd.h>
#include <utility>

namespace patroni::router {
namespace {

using daemon_support::Listener;
using std::chrono::steady_clock;

constexpr std::chrono::milliseconds k_drain_check_interval{100};
constexpr std::chrono::seconds k_sweep_interval{1};
/// As PostgreSQL's sockets.
constexpr int k_socket_mode = 0777;

Result<void> check_descriptors(const Limits& limits) {
    rlimit descriptors{};
    if (::getrlimit(RLIMIT_NOFILE, &descriptors) == 0 && descriptors.rlim_cur < limits.sessions) {
        return Error{.kind = ErrorKind::limit,
                     .message = "the limit of " + std::to_string(descriptors.rlim_cur) +
                                " file descriptors is too low even for half of max_sessions (" +
                                std::to_string(limits.sessions) +
                                "): each session needs two. Raise LimitNOFILE, or lower "
                                "max_sessions"};
    }
    return {};
}

Descriptor open_terminal() {
    return Descriptor(::open("/dev/tty", O_RDONLY | O_NOCTTY | O_CLOEXEC));
}

/// Returns true if SIGHUP from this terminal would stop other programs.
bool belongs_to_terminal() {
    struct sigaction hangup{};
    ::sigaction(SIGHUP, nullptr, &hangup);
    const Descriptor terminal = open_terminal();
    return hangup.sa_handler != SIG_IGN && terminal.number() >= 0 &&
           ::tcgetpgrp(terminal.number()) == ::getpgrp();
}

}  // namespace

class Router::Impl {
public:
    Impl(Runtime& runtime, Read read, Log log, client_config::Environment environment)
        : runtime_(runtime),
          context_(impl_of(runtime).context),
          read_(std::move(read)),
          log_(std::move(log)),
          shared_parts_(transport::SharedParts::of(context_)),
          poller_(context_),
          relay_(poller_),
          clusters_(
              runtime, log_, [this] { return try_to_apply(settings_); }, std::move(environment)),
          control_(context_, log_,
                   {.views = [this] { return views(); },
                    .reload = [this] { return reload(); },
                    .is_ending = is_ending_,
                    .has_reached_member = has_reached_member_,
                    .ports = ports_,
                    .leaving = leaving_,
                    .drivers = drivers_}),
          signals_(context_),
          drain_timer_(context_),
          sweep_timer_(context_) {}

    Result<void> start() {
        for (const auto& [name, descriptor] : daemon_support::sockets_of_systemd()) {
            auto listener = std::make_unique<Listener>(context_, log_);
            listener->adopt(descriptor);
            inherited_[name].push_back(listener->address());
            listeners_[listener->address().text()] = std::move(listener);
        }
        return read_and_apply();
    }

    void run() {
        belongs_to_terminal_ = belongs_to_terminal();
        signals_.add(SIGTERM);
        signals_.add(SIGINT);
        signals_.add(SIGHUP);
        wait_for_signal();
        daemon_support::notify_systemd("READY=1");
        runtime_.run_until_stopped();
        std::ranges::for_each(drivers_, [](const auto& driver) { driver->end(); });
    }

private:
    void wait_for_signal() {
        signals_.async_wait([this](const auto& error, int number) {
            if (!error) {
                on_signal(number);
                wait_for_signal();
            }
        });
    }

    void on_signal(int number) {
        const bool is_terminal_closed =
            number == SIGHUP && belongs_to_terminal_ && open_terminal().number() < 0;
        if (number == SIGHUP && !is_terminal_closed) {
            std::ignore = reload();
        } else if (!is_ending_) {
            shut_down(number == SIGTERM);
        } else if (!is_terminal_closed) {  // The shell and the kernel may both send SIGHUP.
            runtime_.stop();
        }
    }

    /// `may_restart`: a service manager sends SIGTERM for a restart, too.
    void shut_down(bool may_restart) {
        is_ending_ = true;
        log_("shutting down: new clients are refused, and sessions have time to end");
        daemon_support::notify_systemd("STOPPING=1");
        if (may_restart) {
            std::ranges::for_each(drivers_, &Driver::pause_for_restart);
        }
        drain(steady_clock::now() + settings_.limits.drain);
    }

    void drain(steady_clock::time_point end) {
        // PgBouncer passes a refused connection on to its clients, so it is paused first.
        const bool is_pausing = std::ranges::any_of(drivers_, &Driver::is_pausing);
        if (!is_pausing) {
            listeners_.clear();
        }
        const auto has_sessions = [](const auto& port) { return !port->sessions().empty(); };
        const bool is_busy = is_pausing || std::ranges::any_of(leaving_, has_sessions) ||
                             std::ranges::any_of(ports_ | std::views::values, has_sessions);
        if (!is_busy || steady_clock::now() >= end) {
            return runtime_.stop();
        }
        drain_timer_.start(k_drain_check_interval, [this, end] { drain(end); });
    }

    // ---------------------------------------------------------------- configuration

    Result<void> reload() {
        daemon_support::notify_systemd("RELOADING=1");
        auto reloaded = read_and_apply();
        daemon_support::notify_systemd("READY=1");
        log_(reloaded ? "the configuration was reloaded"
                      : "the configuration was not changed: " + to_line(reloaded.error()));
        return reloaded;
    }

    Result<void> read_and_apply() {
        auto settings = read_();
        if (!settings) {
            return std::move(settings).error();
        }
        return try_to_apply(*std::move(settings));
    }

    Result<void> try_to_apply(RouterSettings settings) {
        if (is_ending_) {
            return Error{.kind = ErrorKind::config, .message = "the router is shutting down"};
        }
        try {
            return apply(std::move(settings));
        } catch (const Failure& failure) {
            return failure.error();
        } catch (const std::exception& failure) {
            return Error{.kind = ErrorKind::limit, .message = failure.what()};
        }
    }

    /// An invalid configuration must change nothing, so everything that can fail comes first.
    Result<void> apply(RouterSettings settings) {
        if (auto checked = check_descriptors(settings.limits); !checked) {
            return checked;
        }
        use_inherited_sockets(settings);
        auto opened = open_listeners(settings);
        if (!opened) {
            return std::move(opened).error();
        }
        auto clusters = clusters_.prepare(settings.clusters);
        auto drivers = make_drivers(settings.drivers);

        listeners_.merge(*opened);
        clusters_.use(std::move(clusters));
        use_ports(settings);
        use_drivers(std::move(drivers));
        control_.open(settings);
        for (const std::string& warning : settings.warnings) {
            log_("warning: " + warning);
        }
        settings_ = std::move(settings);
        return {};
    }

    /// Sockets that systemd has opened for a port replace its addresses.
    void use_inherited_sockets(RouterSettings& settings) {
        for (ClusterSettings& cluster : settings.clusters) {
            for (PortSettings& port : cluster.ports) {
                const auto slash = port.name.rfind('/') + 1;
                const auto found = inherited_.find(port.name.substr(slash));
                if (found != inherited_.end()) {
                    port.listen = found->second;
                }
            }
        }
    }

    using Listeners = std::map<std::string, std::unique_ptr<Listener>>;  ///< By address.

    Result<Listeners> open_listeners(const RouterSettings& settings) {
        Listeners opened;
        std::set<std::string> addresses;
        for (const ClusterSettings& cluster : settings.clusters) {
            for (const PortSettings& port : cluster.ports) {
                for (const auto& address : port.listen) {
                    if (!addresses.insert(address.text()).second) {
                        return Error{.kind = ErrorKind::config,
                                     .message = "port " + port.name +
                                                ": another port already uses " + address.text()};
                    }
                    if (listeners_.contains(address.text())) {
                        continue;
                    }
                    auto listener = std::make_unique<Listener>(context_, log_);
                    if (auto open = listener->open(address, k_socket_mode); !open) {
                        Error error = std::move(open).error();
                        error.message = "port " + port.name + " " + error.message;
                        return error;
                    }
                    opened[address.text()] = std::move(listener);
                }
            }
        }
        return opened;
    }

    void use_ports(const RouterSettings& settings) {
        std::map<std::string, std::shared_ptr<Port>> ports;
        std::set<std::string> addresses;
        for (const ClusterSettings& cluster : settings.clusters) {
            for (const PortSettings& wanted : cluster.ports) {
                PortSetup setup{clusters_.all().at(cluster.name).monitor, wanted, settings.limits,
                                settings.tcp, [this] { has_reached_member_ = true; }};
                auto port = ports_.extract(wanted.name);
                if (port) {
                    port.mapped()->change(std::move(setup));
                    ports.insert(std::move(port));
                } else {
                    ports[wanted.name] = std::make_shared<Port>(relay_, shared_parts_->resolver(),
                                                                std::move(setup), log_);
                }
                for (const auto& address : wanted.listen) {
                    addresses.insert(address.text());
                    listeners_[address.text()]->set_handler(
                        [port = ports[wanted.name].get()](Descriptor client) {
                            port->accept(std::move(client));
                        });
                }
            }
        }
        std::erase_if(listeners_, [&](const auto& one) { return !addresses.contains(one.first); });
        for (auto& [name, port] : std::exchange(ports_, std::move(ports))) {
            port->set_drivers({});
            port->hold(false);
            leaving_.push_back(std::move(port));
        }
        remove_unused_ports();
    }

    void remove_unused_ports() {
        std::erase_if(leaving_, [](const auto& port) { return port->sessions().empty(); });
        if (!leaving_.empty()) {
            sweep_timer_.start(k_sweep_interval, [this] { remove_unused_ports(); });
        }
    }

    std::vector<std::shared_ptr<Driver>> make_drivers(const std::vector<DriverSettings>& wanted) {
        std::vector<std::shared_ptr<Driver>> drivers;
        for (const DriverSettings& one : wanted) {
            const auto known = std::ranges::find(
                drivers_, one, [](const auto& driver) { return driver->settings(); });
            drivers.push_back(known != drivers_.end() ? *known
                                                      : std::make_shared<Driver>(one, log_));
        }
        return drivers;
    }

    void use_drivers(std::vector<std::shared_ptr<Driver>> drivers) {
        for (const auto& [name, port] : ports_) {
            std::vector<std::shared_ptr<Driver>> own;
            std::ranges::copy_if(drivers, std::back_inserter(own), [&](const auto& driver) {
                return driver->settings().port == name;
            });
            port->set_drivers(std::move(own));
        }
        drivers_ = std::move(drivers);
    }

    // ---------------------------------------------------------------- pages

    std::vector<const Port*> ports_of(const Monitor& monitor) const {
        std::vector<const Port*> ports;
        for (const auto& [name, port] : ports_) {
            if (&port->monitor() == &monitor) {
                ports.push_back(port.get());
            }
        }
        return ports;
    }

    Views views() const {
        for (const auto& [name, port] : ports_) {
            port->update();
        }
        Views views;
        for (const auto& [name, cluster] : clusters_.all()) {
            const auto topology = cluster.monitor->topology();
            views.push_back({name, ports_of(*cluster.monitor), topology && topology->store_lost,
                             topology && !topology->members.empty()});
        }
        return views;
    }

    Runtime& runtime_;
    boost::asio::io_context& context_;
    Read read_;
    Log log_;
    /// The ports use the resolver of the Monitors, which confirm the last address of a name.
    std::shared_ptr<transport::SharedParts> shared_parts_;
    RouterSettings settings_;
    std::map<std::string, std::vector<daemon_support::ListenAddress>>
        inherited_;  ///< From systemd.
    Poller poller_;
    Relay relay_;
    std::vector<std::shared_ptr<Driver>> drivers_;
    WatchedClusters clusters_;
    std::map<std::string, std::shared_ptr<Port>> ports_;
    std::vector<std::shared_ptr<Port>> leaving_;  ///< No longer configured, but with sessions.
    Listeners listeners_;
    ControlServer control_;
    boost::asio::signal_set signals_;
    bool belongs_to_terminal_ = false;
    bool is_ending_ = false;
    bool has_reached_member_ = false;  ///< Since the start. A reload does not reset it.
    transport::LoopTimer drain_timer_;
    transport::LoopTimer sweep_timer_;
};

Router::Router(Runtime& runtime, Read read, Log log, client_config::Environment environment)
    : impl_(std::make_unique<Impl>(runtime, std::move(read), std::move(log),
                                   std::move(environment))) {}
Router::~Router() = default;

Result<void> Router::start() {
    return impl_->start();
}

void Router::run() {
    impl_->run();
}

}  // namespace patroni::router
