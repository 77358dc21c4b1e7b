#pragma once

#include "patroni-router/port_state.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::router {

// These run on the thread of a Driver. They return what failed.

/// Members whose sessions must end.
using Cut = std::set<std::string>;

/// Runs the program of `exec` with the state in its environment.
std::optional<std::string> run_hook(const DriverSettings& settings, const PortState& state,
                                    const Cut& cut);

/// Sets the servers of a HAProxy to the members.
class Haproxy {
public:
    explicit Haproxy(const DriverSettings& settings) : settings_(settings) {}
    std::optional<std::string> apply(const PortState& state, const Cut& cut);

private:
    void find_stale_servers(const PortState& state, const Cut& cut, std::string_view response);
    std::optional<std::string> end_sessions() const;
    std::optional<std::string> end_sessions_of_old_workers() const;

    const DriverSettings& settings_;
    std::map<std::string, std::string> members_;  ///< The last member of each HAProxy server.
    std::set<std::string> stale_servers_;         ///< HAProxy servers whose sessions must end.
    bool is_first_ = true;
};

/// HAProxy accepts no host names here.
std::vector<std::string> haproxy_commands(const std::vector<std::string>& servers,
                                          const std::vector<HostPort>& addresses);

/// Returns the error in a response, or an empty text. HAProxy does not mark errors.
std::string_view haproxy_error(std::string_view response);

/// Returns process IDs from `show proc`. Old workers keep their sessions after a reload.
std::vector<std::string> old_workers(std::string_view response);

/// Returns the sessions on a "backend/server" from `show sess`.
std::vector<std::string> sessions_on(std::string_view server, std::string_view response);

}  // namespace patroni::router
