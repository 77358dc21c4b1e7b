#include "patroni-router/control_server.hpp"

#include "base/text.hpp"
#include "base/url_encoding.hpp"

#include <algorithm>
#include <ranges>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace patroni::router {

using daemon_support::Listener;
using daemon_support::respond;
using http_protocol::Response;

namespace {

constexpr std::chrono::seconds k_open_retry{1};

/// No other user may own the directory, because he could respond in place of the router.
Result<void> make_directory(const std::string& file) {
    const auto slash = file.rfind('/');
    const std::string directory = slash == file.npos ? "." : file.substr(0, slash + 1);
    ::mkdir(directory.c_str(), 0755);
    struct stat found{};
    if (::stat(directory.c_str(), &found) != 0 ||
        (found.st_uid != ::geteuid() && found.st_uid != 0)) {
        return Error{.kind = ErrorKind::config,
                     .message = "cannot use " + directory + ": it is not a directory of this user"};
    }
    return {};
}

}  // namespace

ControlServer::ControlServer(boost::asio::io_context& context, Port::Log log, Router router)
    : context_(context),
      log_(std::move(log)),
      router_(std::move(router)),
      status_server_([this](const auto& asked) { serve(asked, false); }),
      command_server_([this](const auto& asked) { serve(asked, true); }),
      retry_timer_(context) {}

void ControlServer::open(const RouterSettings& settings) {
    auto before = std::exchange(listeners_, {});
    missing_.clear();
    const auto listen = [&](Place place) {
        if (auto listener = before.extract(place.address.text())) {
            listeners_.insert(std::move(listener));
        } else if (const auto opened = open(place); !opened) {
            log_(place.name + " " + opened.error().message +
                 "; the router tries again every second");
            missing_.push_back(std::move(place));
        }
    };
    if (settings.status) {
        listen({"the status page", *settings.status, &status_server_});
    }
    listen({"the control socket", {{}, settings.control}, &command_server_});
    retry_timer_.start(k_open_retry, [this] { open_missing(); });
}

Result<void> ControlServer::open(const Place& place) {
    if (!place.address.path.empty()) {
        if (auto made = make_directory(place.address.path); !made) {
            return made;
        }
    }
    auto listener = std::make_unique<Listener>(context_, log_);
    if (auto opened = listener->open(place.address); !opened) {
        return opened;
    }
    listener->set_handler([this, server = place.server](Descriptor client) {
        server->serve(daemon_support::socket_of(context_, std::move(client)));
    });
    listeners_[place.address.text()] = std::move(listener);
    return {};
}

void ControlServer::open_missing() {
    std::erase_if(missing_, [this](const Place& place) {
        const bool is_open = open(place).has_value();
        if (is_open) {
            log_(place.name + " is now listening on " + place.address.text());
        }
        return is_open;
    });
    if (!missing_.empty()) {
        retry_timer_.start(k_open_retry, [this] { open_missing(); });
    }
}

void ControlServer::serve(const daemon_support::HttpExchange& exchange, bool accepts_commands) {
    // "/why/demo/primary"
    std::string_view target = exchange.request.target;
    target = target.substr(0, target.find('?'));
    target.remove_prefix(target.starts_with('/') ? 1 : 0);
    const std::size_t slash = std::min(target.find('/'), target.size());
    const std::string_view word = target.substr(0, slash);
    const std::string name =
        percent_decode(target.substr(std::min(slash + 1, target.size())), false);
    if (exchange.request.method == "POST") {
        exchange.reply(accepts_commands
                           ? run_command(word, name)
                           : respond(403, "only the control socket accepts commands\n"));
    } else if (word == "ready") {
        check_readiness(name, exchange.reply);
    } else {
        exchange.reply(show(word, name));
    }
}

void ControlServer::check_readiness(const std::string& name, const Reply& reply) {
    if (router_.is_ending) {
        return reply(respond(503, "the router is shutting down and accepts no new clients\n"));
    }
    if (!name.empty()) {
        const auto found = find_port(router_.views(), name);
        if (!found) {
            return reply(respond(404, found.error().message + "\n"));
        }
        return check_port(*router_.ports.at((*found)->settings().name), reply);
    }
    if (router_.has_reached_member) {
        return reply(ready_router());
    }
    std::vector<Port*> ports;
    for (const auto& port : router_.ports | std::views::values) {
        ports.push_back(port.get());
    }
    check_router(ports, reply);
}

Response ControlServer::show(std::string_view word, const std::string& name) {
    if (word == "sessions" && !name.empty() && !has_member(name)) {
        return respond(404, "there is no member " + in_quotes(name) + "\n");
    }
    Response shown = page(word, name, router_.views(), router_.leaving, router_.drivers);
    if ((word.empty() || word == "status") && router_.is_ending) {
        shown.body +=
            "the router is shutting down. It accepts no new clients, and stops when the last "
            "session ends\n";
    }
    return shown;
}

Response ControlServer::run_command(std::string_view command, const std::string& name) {
    if (command == "hold" || command == "release") {
        return hold(command == "hold", name);
    }
    if (command == "cut") {
        return terminate_sessions(name);
    }
    if (command == "reload") {
        const auto reloaded = router_.reload();
        return reloaded ? respond(200, "the configuration was reloaded\n")
                        : respond(409, "the configuration was not changed: " +
                                           to_line(reloaded.error()) + "\n");
    }
    return respond(404, "unknown command. Use cut, hold, release or reload\n");
}

Response ControlServer::hold(bool on, const std::string& name) {
    const auto found = find_port(router_.views(), name);
    if (!found) {
        return respond(404, found.error().message + "\n");
    }
    Port& port = *router_.ports.at((*found)->settings().name);
    port.hold(on);
    const bool has_pooler = std::ranges::any_of(
        port.drivers(), [](const auto& driver) { return !driver->settings().pgbouncer.empty(); });
    return respond(200, port.settings().name +
                            (!on          ? ": clients are connected to their member\n"
                             : has_pooler ? ": new clients wait until `release`. Clients of "
                                            "PgBouncer get an error after its query_wait_timeout\n"
                                          : ": new clients wait until `release`\n"));
}

/// Also true for a former member that still has sessions.
bool ControlServer::has_member(std::string_view member) const {
    const auto has = [&](const std::shared_ptr<Port>& port) {
        const auto topology = port->monitor().topology();
        return (topology && topology->find(member) != nullptr) ||
               std::ranges::any_of(port->sessions(), [&](const auto& session) {
                   return session->server() && session->server()->member == member;
               });
    };
    return std::ranges::any_of(router_.ports | std::views::values, has) ||
           std::ranges::any_of(router_.leaving, has);
}

Response ControlServer::terminate_sessions(const std::string& member) {
    if (!has_member(member)) {
        return respond(404, "there is no member " + in_quotes(member) + "\n");
    }
    std::size_t count = 0;
    for (const auto& port : router_.ports | std::views::values) {
        count += port->terminate_sessions(member);
    }
    for (const auto& port : router_.leaving) {
        count += port->terminate_sessions(member);
    }
    return respond(200, "terminated " + counted(count, "session") + "\n");
}

}  // namespace patroni::router
