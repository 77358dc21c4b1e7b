// Logins that are refused again and again: those of applications, and those for failsafe_mode.
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_errors.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace patroni::doctor {
namespace {

/// One attempt is logged twice, with and without TLS. A person who mistypes tries a few times.
constexpr int k_min_refusals = 10;
constexpr std::chrono::minutes k_recent_refusal{5};

/// The test logins of this program have their own findings.
bool is_test_user(const std::string& user, const ServerFacts& server, const ClusterFacts& cluster) {
    const HostFacts* host = cluster.any_configured_host();
    return user == "patctl_probe" || user == server.user ||
           (host != nullptr && (user == host->user("superuser") || user == host->user("rewind")));
}

void add_refused_application(const ClusterFacts& cluster, const ServerFacts& server,
                             std::vector<Finding>& findings) {
    for (const LogError& error : cluster.log_of(server.member)) {
        if (error.known->area != LogArea::login || error.count < k_min_refusals ||
            !is_recent(error, server, k_recent_refusal) ||
            is_test_user(error.values.back(), server, cluster)) {
            continue;
        }
        Finding finding = finding_of(error, server.member, cluster);
        finding.effect = "It has logged " + std::to_string(error.count) + " such refusals";
        finding.remedy =
            "If that client should connect, add a line for it to postgresql.pg_hba. If there is no "
            "such list yet, first copy all lines of pg_hba.conf into it";
        findings.push_back(std::move(finding));
        return;
    }
}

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
    const Value* mode = cluster.dynamic_value("failsafe_mode");
    if (mode == nullptr || settings::parse_bool(*mode) != true) {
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

void add_failsafe_logins(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const HostFacts& host : cluster.hosts) {
        for (const LogError& error : cluster.log_of(host.member)) {
            if (error.known->area == LogArea::failsafe) {
                Finding& finding = findings.emplace_back(finding_of(error, host.member, cluster));
                finding.effect = "So the primary is demoted while the DCS is down";
                return;
            }
        }
    }
    if (auto risk = different_logins(cluster)) {
        findings.push_back(*std::move(risk));
    }
}

}  // namespace

std::vector<Finding> login_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    for (const ServerFacts& server : cluster.servers) {
        add_refused_application(cluster, server, findings);
    }
    add_failsafe_logins(cluster, findings);
    return findings;
}

}  // namespace patroni::doctor
