#pragma once

#include "client_config/environment.hpp"
#include "client_config/settings.hpp"
#include "doctor/sudo.hpp"

#include <patroni/doctor.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

/// Separates the lines of several logs in the evidence of a finding.
inline constexpr std::string_view k_between_lines = " | ";

/// The kind of a finding that explains most others.
inline constexpr std::string_view k_quorum_lost = "dcs_quorum_lost";

/// The arguments of `run_doctor`, after the configuration was loaded.
struct Request {
    Seeds seeds;
    DoctorOptions options = {};
    /// Has a DCS and valid settings for the members.
    std::optional<client_config::Settings> configured = {};
    client_config::Environment environment = {};
    std::string source = {};  ///< The options of `patctl` that select the source, for commands.
    std::shared_ptr<SudoLogin> sudo = {};  ///< Set by `with_sudo`.
    /// Further time for the hosts. One that does not accept the connection of ssh gets none of it.
    std::chrono::seconds extra_host_time{0};
    /// Gets what the status has learned about registrator's containers. It can be empty.
    std::function<void(const Known&)> save_containers = {};
};

/// Returns `read(request)`, which may read hosts. If sudo demands a password on one of them, it
/// asks for that, and repeats the call. So the time of the user does not count for any deadline.
template <class Function>
auto with_sudo(Request request, Function read) {
    if (request.options.sudo_user.empty()) {
        return read(request);
    }
    request.sudo = std::make_shared<SudoLogin>();
    request.sudo->user = request.options.sudo_user;
    auto result = read(request);
    if (request.sudo->lacks_password && request.options.ask_sudo_password) {
        request.sudo->password = request.options.ask_sudo_password();
    }
    return request.sudo->password ? read(request) : std::move(result);
}

/// Loads the configuration file. Throws Failure (config).
Request request_for(const Seeds& seeds, const DoctorOptions& options);

/// Checks the endpoints of the DCS, the cluster, and each member.
DoctorReport run(const Request& request);

/// True for a primary without its Patroni. It precedes even a failure of the DCS.
bool is_most_urgent(const DoctorFinding& finding);

bool has_lost_quorum(const DoctorReport& report);

/// The first one that applies.
enum class Conclusion { failed, incomplete, at_risk, ok };

Conclusion conclusion_of(const DoctorReport& report);

/// Returns the configured values for the DCS and the members, with their places. `store` is the
/// section of the DCS. Secrets are "(set)".
std::vector<DoctorReport::Setting> used_settings(const client_config::Configuration& configuration,
                                                 const std::string& store);

}  // namespace patroni::doctor
