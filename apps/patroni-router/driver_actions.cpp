#include "patroni-router/driver_actions.hpp"

#include "base/start_program.hpp"
#include "base/text.hpp"
#include "daemon_support/unix_request.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <netdb.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <thread>

namespace patroni::router {
namespace {

using std::chrono::steady_clock;

constexpr std::chrono::seconds k_hook_limit{10};
constexpr std::chrono::seconds k_haproxy_limit{2};

// ---------------------------------------------------------------- a program

std::vector<std::string> environment_for(const DriverSettings& settings, const PortState& state,
                                         const Cut& cut) {
    std::vector<std::string> variables = own_environment();
    std::erase_if(variables, [](const auto& one) { return one.starts_with("PATRONI_"); });
    const auto add = [&](const char* name, std::string_view value) {
        variables.push_back(std::string("PATRONI_") + name + "=" + escape_untrusted(value, 4000));
    };
    const auto add_of_all = [&](const char* name, auto text_of) {
        add(name, joined(state.servers, ",", text_of));
    };
    add("PORT", settings.port);
    add("STATE", to_string(state.kind));
    add("CUT", joined(cut, ","));
    add_of_all("MEMBER", [](const Server& server) { return server.member; });
    add_of_all("HOST", [](const Server& server) { return server.address.host; });
    const auto ip_of = [](const Server& server) { return server.address.ip; };
    if (!std::ranges::all_of(state.servers, &std::string::empty, ip_of)) {
        add_of_all("HOSTADDR", ip_of);
    }
    add_of_all("PGPORT", [](const Server& server) { return std::to_string(server.address.port); });
    add("REASON", first_line(state.why));
    return variables;
}

// ---------------------------------------------------------------- HAProxy

std::optional<std::string> send_to_haproxy(const std::string& path, const std::string& commands,
                                           std::string& response) {
    auto received = daemon_support::send_unix_request(path, commands, k_haproxy_limit);
    if (!received) {
        return "HAProxy: " + received.error().message;
    }
    response = *std::move(received);
    return std::nullopt;
}

std::optional<HostPort> numeric_address(const HostPort& address) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    if (::getaddrinfo(address.ip_or_host().c_str(), nullptr, &hints, &found) != 0) {
        return std::nullopt;
    }
    std::array<char, NI_MAXHOST> text{};
    const int error = ::getnameinfo(found->ai_addr, found->ai_addrlen, text.data(), text.size(),
                                    nullptr, 0, NI_NUMERICHOST);
    ::freeaddrinfo(found);
    return error != 0 ? std::nullopt : std::optional(HostPort{text.data(), address.port});
}

}  // namespace

std::optional<std::string> run_hook(const DriverSettings& settings, const PortState& state,
                                    const Cut& cut) {
    const std::string& name = settings.exec.front();
    const auto process = start_program(settings.exec, environment_for(settings, state, cut));
    if (!process) {
        return process.error().message;
    }
    const auto end = steady_clock::now() + k_hook_limit;
    int status = 0;
    pid_t ended = 0;
    while ((ended = ::waitpid(*process, &status, WNOHANG)) == 0) {
        if (steady_clock::now() > end) {
            ::kill(-*process, SIGKILL);
            ::waitpid(*process, &status, 0);
            return name + " was killed because it did not finish within 10 s";
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    if (ended < 0) {
        return "the exit status of " + name + " is unknown";
    }
    if (!WIFEXITED(status)) {
        return name + " was terminated by signal " + std::to_string(WTERMSIG(status));
    }
    return WEXITSTATUS(status) == 0
               ? std::nullopt
               : std::optional(name + " exited with status " + std::to_string(WEXITSTATUS(status)));
}

std::vector<std::string> haproxy_commands(const std::vector<std::string>& servers,
                                          const std::vector<HostPort>& addresses) {
    std::vector<std::string> commands;
    const auto set = [&](const std::string& server, const std::string& what) {
        commands.push_back("set server " + server + " " + what);
    };
    const auto set_address = [&](const std::string& server, const HostPort& address) {
        set(server, "addr " + address.host + " port " + std::to_string(address.port));
    };
    if (servers.size() == 1) {
        // Nothing listens on port 1, so HAProxy lets clients wait. In maintenance it refuses them.
        set_address(servers.front(),
                    addresses.empty() ? HostPort{"127.0.0.1", 1} : addresses.front());
    } else {
        for (std::size_t i = 0; i < servers.size(); ++i) {
            if (i < addresses.size()) {
                set_address(servers[i], addresses[i]);
            }
            set(servers[i], i < addresses.size() ? "state ready" : "state maint");
        }
    }
    return commands;
}

std::string_view haproxy_error(std::string_view response) {
    for (const std::string_view line : split(response, '\n')) {
        if (!trim(line).empty() && line.find("changed") == line.npos &&
            line.find("no need to change") == line.npos) {
            return trim(line);
        }
    }
    return {};
}

std::vector<std::string> old_workers(std::string_view response) {
    std::vector<std::string> workers;
    bool is_old = false;
    for (const std::string_view line : split(response, '\n')) {
        if (line.starts_with('#')) {
            is_old = line.starts_with("# old workers");
        } else if (const auto process =
                       parse_integer<int>(line.substr(0, line.find_first_of(" \t")));
                   is_old && process) {
            workers.push_back(std::to_string(*process));
        }
    }
    return workers;
}

std::vector<std::string> sessions_on(std::string_view server, std::string_view response) {
    const std::size_t slash = std::min(server.find('/'), server.size());
    const std::string backend = " be=" + std::string(server.substr(0, slash)) + " ";
    const std::string name =
        " srv=" + std::string(server.substr(std::min(slash + 1, server.size()))) + " ";
    std::vector<std::string> sessions;
    for (const std::string_view line : split(response, '\n')) {
        if (line.starts_with("0x") && line.find(backend) != line.npos &&
            line.find(name) != line.npos) {
            sessions.emplace_back(line.substr(0, line.find(':')));
        }
    }
    return sessions;
}

std::optional<std::string> Haproxy::apply(const PortState& state, const Cut& cut) {
    std::vector<HostPort> addresses;
    std::optional<std::string> unresolved;
    for (const Server& server : state.servers) {
        if (const auto address = numeric_address(server.address)) {
            addresses.push_back(*address);
        } else {
            unresolved = "the host name " + server.address.host + " cannot be resolved";
        }
    }
    std::string response;
    const auto commands = haproxy_commands(settings_.servers, addresses);
    if (auto failure =
            send_to_haproxy(settings_.haproxy, joined(commands, "; ") + "\n", response)) {
        return failure;
    }
    if (const auto error = haproxy_error(response); !error.empty()) {
        return "HAProxy reports: " + std::string(error);
    }
    find_stale_servers(state, cut, response);
    if (auto failure = stale_servers_.empty() ? std::nullopt : end_sessions()) {
        return failure;
    }
    stale_servers_.clear();
    return unresolved;
}

void Haproxy::find_stale_servers(const PortState& state, const Cut& cut,
                                 std::string_view response) {
    for (std::size_t i = 0; i < settings_.servers.size(); ++i) {
        const std::string& server = settings_.servers[i];
        const auto known = members_.find(server);
        if (known != members_.end() && cut.contains(known->second)) {
            stale_servers_.insert(server);
        }
        if (i < state.servers.size()) {
            members_[server] = state.servers[i].member;
        }
    }
    // The leader may have changed before the router started.
    const bool has_changed = response.find("changed from '") != response.npos &&
                             response.find("port changed from '1'") == response.npos;
    if (std::exchange(is_first_, false) && settings_.servers.size() == 1 && has_changed) {
        stale_servers_.insert(settings_.servers.front());
    }
}

std::optional<std::string> Haproxy::end_sessions() const {
    const std::string commands = joined(stale_servers_, "; ", [](const auto& server) {
        return "shutdown sessions server " + server;
    });
    std::string ignored;
    auto failure = send_to_haproxy(settings_.haproxy, commands + "\n", ignored);
    return failure || settings_.master.empty() ? failure : end_sessions_of_old_workers();
}

/// An old worker has disabled its proxies, so it only ends sessions one by one.
std::optional<std::string> Haproxy::end_sessions_of_old_workers() const {
    std::string processes;
    if (auto failure = send_to_haproxy(settings_.master, "show proc\n", processes)) {
        return failure;
    }
    for (const std::string& worker : old_workers(processes)) {
        const std::string to_worker = "@!" + worker + " ";
        std::string response;
        if (auto failure = send_to_haproxy(settings_.master, to_worker + "show sess\n", response)) {
            return failure;
        }
        std::string commands;
        for (const std::string& server : stale_servers_) {
            for (const std::string& session : sessions_on(server, response)) {
                commands += to_worker + "shutdown session " + session + "\n";
            }
        }
        std::string ignored;
        if (auto failure = commands.empty()
                               ? std::nullopt
                               : send_to_haproxy(settings_.master, commands, ignored)) {
            return failure;
        }
    }
    return std::nullopt;
}

}  // namespace patroni::router
