#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/findings.hpp"
#include "server_files/start_faults.hpp"
#include "setting_checks/config_rules.hpp"
#include "setting_checks/setting_places.hpp"

#include <algorithm>
#include <map>

namespace patroni::doctor {
namespace {

using server_files::SettingLine;

/// True if Patroni takes this parameter only from the dynamic configuration. Paths can be local.
bool is_dynamic_only(const std::string& name) {
    const auto* setting = cluster_settings::find_dynamic_setting("postgresql.parameters." + name);
    return setting != nullptr && setting->reading != cluster_settings::Reading::text;
}

bool is_altered(const SettingLine& line) {
    return contains(line.place, "postgresql.auto.conf:");
}

/// Returns the lines of each parameter. The last one is in effect.
std::map<std::string, std::vector<SettingLine>> lines_by_name(const ServerFacts& server) {
    std::map<std::string, std::vector<SettingLine>> lines;
    for (const auto& row : server.files.lines) {
        lines[row.name].push_back(row.line);
    }
    return lines;
}

void add_start_faults(const ServerFacts& server, std::vector<Finding>& findings) {
    if (const auto faults = server_files::start_faults(server.files); !faults.empty()) {
        findings.push_back({.kind = "invalid_setting",
                            .cause = "is running, but its PostgreSQL would not start again",
                            .member = server.member,
                            .evidence = joined(faults, "; "),
                            .remedy = "Correct the setting before any restart or switchover"});
    }
}

/// Values are not shown, because a command can contain a password.
void add_overrides(const ServerFacts& server, std::vector<Finding>& findings) {
    for (const auto& [name, lines] : lines_by_name(server)) {
        const SettingLine& last = lines.back();
        if (name == "default_transaction_read_only" && !server.is_standby &&
            cluster_settings::postgres_boolean(last.value) == true) {
            findings.push_back({.kind = "read_only",
                                .cause = "is the primary, but default_transaction_read_only is on",
                                .severity = Severity::critical,
                                .member = server.member,
                                .evidence = escape_untrusted(last.place),
                                .effect = "Writes fail, unless a session turns it off",
                                .remedy = "Remove the setting, and reload PostgreSQL"});
        } else if (lines.size() > 1 && is_altered(last) &&
                   lines[lines.size() - 2].value != last.value && !is_dynamic_only(name)) {
            findings.push_back(
                {.kind = "overridden_setting",
                 .cause = "overrides " + escape_untrusted(name) + " with ALTER SYSTEM",
                 .severity = std::nullopt,
                 .member = server.member,
                 .evidence = escape_untrusted(last.place),
                 .effect = "The configured value has no effect on this member",
                 .remedy = "If this is not intended, run ALTER SYSTEM RESET " +
                           escape_untrusted(name) + " there, and reload PostgreSQL"});
        }
    }
}

void add_ignored_parameters(const HostFacts& host, const ServerFacts& server,
                            std::vector<Finding>& findings) {
    for (const auto& [name, running] : server.files.settings) {
        const Value* value = host.parameter(name);
        if (value != nullptr && is_dynamic_only(name) && running.differs_from(*value)) {
            findings.push_back(as_risk(
                {.kind = "ignored_setting",
                 .cause =
                     "has " + name + " in " + host.config_file() + ", where Patroni ignores it",
                 .member = server.member,
                 .evidence = "the value in effect is " + escape_untrusted(running.text),
                 .remedy =
                     "Set " + name + " in the dynamic configuration with patctl edit-config"}));
        }
    }
}

/// A value that only the local configuration has overrides nothing.
void add_local_overrides(const ClusterFacts& cluster, const ServerFacts& server,
                         std::vector<Finding>& findings) {
    const HostFacts& host = cluster.host(server.member);
    const Value* parameters =
        value_at(host.dynamic_or_copy(cluster.dynamic), "postgresql.parameters");
    if (parameters == nullptr) {
        return;
    }
    for (const auto& [name, running] : server.files.settings) {
        const Value* local = host.parameter(name);
        const Value* dynamic = parameters->find(name);
        if (local == nullptr || dynamic == nullptr || is_dynamic_only(name) ||
            running.is_same(*local, *dynamic)) {
            continue;
        }
        findings.push_back(as_risk(
            {.kind = "overridden_setting",
             .cause = "overrides " + escape_untrusted(name) + " in " + host.config_file(),
             .member = server.member,
             .effect = "The value of patctl edit-config has no effect on this member",
             .remedy = "If this is not intended, remove it from that file, and reload Patroni"}));
    }
}

/// True if the value that Patroni uses instead is the same, so that nothing is missed.
bool is_in_effect(const HostFacts& host, const setting_checks::MisplacedSetting& wrong,
                  const Value& dynamic) {
    const Value* written = host.configured(wrong.name);
    const auto* setting = cluster_settings::find_dynamic_setting(wrong.dynamic_name);
    if (written == nullptr || setting == nullptr) {
        return false;
    }
    if (const Value* used = value_at(dynamic, wrong.dynamic_name)) {
        return cluster_settings::scalar_text(*used) == cluster_settings::scalar_text(*written);
    }
    const bool is_quorum =
        cluster_settings::is_quorum_mode(Value::object({{wrong.dynamic_name, *written}}));
    return !is_quorum &&
           cluster_settings::read_number(*setting, *written) == setting->default_value;
}

/// Patroni before 1.0 has no dynamic configuration, and reads everything from the file.
void add_misplaced_settings(const ClusterFacts& cluster, const HostFacts& host,
                            std::vector<Finding>& findings) {
    const Value& dynamic = host.dynamic_or_copy(cluster.dynamic);
    if (host.config.seen() == nullptr || dynamic.if_object() == nullptr) {
        return;
    }
    for (const auto& wrong :
         setting_checks::misplaced_in_file(host.config.seen()->configuration.value())) {
        // Without a place in a file, Patroni or the environment has derived it.
        const client_config::Place* place = host.config.seen()->configuration.place(wrong.name);
        if (!is_in_effect(host, wrong, dynamic) && place != nullptr && place->line > 0) {
            findings.push_back(as_risk({.kind = "ignored_setting",
                                        .cause = "has " + shown_word(wrong.name) + " in " +
                                                 host.config_file() + ", where Patroni ignores it",
                                        .member = host.member,
                                        .remedy = "Use " + wrong.place}));
        }
    }
}

/// If the host of the member was read instead, nothing is missed.
void add_copied_file(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const auto& own = cluster.host_with_copy;
    if (own && cluster.host(own->member).config.seen() == nullptr) {
        findings.push_back({.kind = "copied_file",
                            .cause = "seems to run on another host, so " + own->config_file() +
                                     " was taken for a copy and not checked",
                            .severity = std::nullopt,
                            .member = own->member,
                            .evidence = "this host has neither its Patroni nor its data",
                            .remedy = "Add --ssh --sudo, or run patctl doctor on its host"});
    }
}

/// The rules are those with which `edit-config` refuses a value, or warns of it.
void add_dynamic_faults(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    constexpr std::size_t k_max_faults = 5;
    if (cluster.dynamic.if_object() == nullptr) {
        return;
    }
    setting_checks::ServerVersions versions;
    for (const MemberHealth& member : cluster.status.members) {
        if (member.server_version) {
            versions.insert(*member.server_version);
        }
    }
    auto faults = setting_checks::config_faults(cluster.dynamic, Value::object(), versions);
    // The other harmless ones are requirements that the running servers already meet.
    std::erase_if(faults, [](const setting_checks::ConfigFault& fault) {
        return fault.is_harmless && !fault.problem.starts_with("has no effect");
    });
    faults.resize(std::min(faults.size(), k_max_faults));
    for (const setting_checks::ConfigFault& fault : faults) {
        findings.push_back({.kind = "ignored_setting",
                            .cause = "In the dynamic configuration, " + shown_word(fault.setting) +
                                     " is not used as written",
                            .severity = std::nullopt,
                            .evidence = shown_word(fault.setting) + ": " + fault.problem,
                            .remedy = "Correct it with patctl edit-config",
                            .is_risk = !fault.is_harmless});
    }
}

}  // namespace

std::vector<Finding> setting_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    for (const ServerFacts& server : cluster.servers) {
        add_start_faults(server, findings);
        add_overrides(server, findings);
        add_local_overrides(cluster, server, findings);
        add_ignored_parameters(cluster.host(server.member), server, findings);
    }
    for (const HostFacts& host : cluster.hosts) {
        add_misplaced_settings(cluster, host, findings);
    }
    add_copied_file(cluster, findings);
    add_dynamic_faults(cluster, findings);
    return findings;
}

}  // namespace patroni::doctor
