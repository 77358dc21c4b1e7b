// The logins with which members send each other the requests of failsafe_mode.
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_errors.hpp"

#include <optional>
#include <utility>

namespace patroni::doctor {
namespace {

/// Returns the user and the password of a section; nullopt if it has none.
std::optional<std::pair<std::string, std::string>> login_in(const MemberConfig& config,
                                                            const std::string& section) {
    std::string user = config.text(section + ".authentication.username");
    if (user.empty()) {
        return std::nullopt;
    }
    return std::pair(std::move(user), config.text(section + ".authentication.password"));
}

/// Patroni sends the login of `ctl`, or else that of its own REST API.
bool is_refused(const MemberConfig& sender, const MemberConfig& receiver) {
    const auto needed = login_in(receiver, "restapi");
    const auto own = login_in(sender, "ctl");
    return needed && needed != (own ? own : login_in(sender, "restapi"));
}

std::optional<Finding> different_logins(const ClusterFacts& cluster) {
    if (!cluster_settings::is_truthy(cluster.dynamic_value("failsafe_mode"))) {
        return std::nullopt;
    }
    for (const HostFacts& sender : cluster.hosts) {
        for (const HostFacts& receiver : cluster.hosts) {
            if (&sender == &receiver || sender.config.whole() == nullptr ||
                receiver.config.whole() == nullptr ||
                !is_refused(*sender.config.whole(), *receiver.config.whole())) {
                continue;
            }
            return as_risk(
                {.kind = "failsafe_refused",
                 .cause = "failsafe_mode cannot work, because the members have different logins "
                          "for the REST API",
                 .evidence = "the login of " + escape_untrusted(sender.member) +
                             " is not that in restapi.authentication of " +
                             escape_untrusted(receiver.member),
                 .effect = "If the DCS fails, the primary is demoted anyway",
                 .remedy = "Give all members the same restapi.authentication, and reload Patroni"});
        }
    }
    return std::nullopt;
}

}  // namespace

std::vector<Finding> login_findings(const ClusterFacts& cluster) {
    for (const HostFacts& host : cluster.hosts) {
        for (const LogError& error : cluster.log_of(host.member)) {
            if (error.known->area == LogArea::failsafe) {
                Finding finding = finding_of(error, host.member, cluster);
                finding.effect = "So the primary is demoted while the DCS is down";
                return {std::move(finding)};
            }
        }
    }
    if (auto risk = different_logins(cluster)) {
        return {*std::move(risk)};
    }
    return {};
}

}  // namespace patroni::doctor
