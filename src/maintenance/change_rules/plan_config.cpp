#include "base/redirect.hpp"
#include "base/text.hpp"
#include "change_rules/plan_parts.hpp"
#include "change_rules/standby_rules.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/upstream.hpp"
#include "codec/dcs_values.hpp"
#include "report/commit_path.hpp"
#include "setting_checks/config_rules.hpp"
#include "setting_checks/role_settings.hpp"
#include "setting_checks/slot_rules.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace patroni::change_rules {
namespace {

/// Why the configuration in the DCS cannot be read; empty: it can, or there is none.
std::string config_fault(const OperationPlan& plan) {
    const auto fault =
        std::ranges::find(plan.seen.problems, plan.seen.path + "config", &Problem::where);
    return !plan.seen.config.is_null() || fault == plan.seen.problems.end()
               ? std::string()
               : "the configuration " +
                     (plan.seen.path.empty()
                          ? std::string()
                          : "in " + escape_untrusted(plan.seen.path, 256) + "config ") +
                     "cannot be read: " + fault->message;
}

/// Why the present configuration is unknown; empty: it is known.
std::string missing_config_reason(const OperationPlan& plan) {
    const auto unread = std::ranges::find(plan.seen.problems, "config_unread", &Problem::kind);
    std::string fault = config_fault(plan);
    return !plan.seen.config.is_null()          ? std::string()
           : !fault.empty()                     ? fault
           : unread != plan.seen.problems.end() ? unread->message
           : plan.seen.path.empty()
               ? "the members report no dynamic configuration: it does not exist or is unreadable"
               : "the cluster has no dynamic configuration";
}

/// The leader follows a new configuration one HA loop later. So there is nothing to do only if both
/// the configuration and the leader's role are as wanted.
void change_role(OperationPlan& plan, Role wanted, bool is_configured, std::string summary) {
    if (auto fault = config_fault(plan); !fault.empty()) {
        return refuse(plan, Reason::no_config, std::move(fault));
    }
    if (!plan.seen.leader) {
        return refuse(plan, Reason::no_leader, "the cluster has no leader");
    }
    const PublishedMember* leader = plan.seen.find(*plan.seen.leader);
    if ((is_configured || plan.seen.config.is_null()) && leader != nullptr &&
        parse_role(leader->role_reported) == wanted) {
        return refuse(plan, Reason::nothing_to_do, "the cluster is already in the required state");
    }
    request_any_member(plan, "PATCH /config", std::move(summary));
}

setting_checks::ServerVersions versions_of(const Cluster& cluster) {
    setting_checks::ServerVersions versions;
    for (const PublishedMember& member : cluster.members) {
        if (member.server_version) {
            versions.insert(*member.server_version);
        }
    }
    return versions;
}

setting_checks::PatroniVersions patroni_versions_of(const Cluster& cluster) {
    setting_checks::PatroniVersions versions;
    for (const PublishedMember& member : cluster.members) {
        if (const auto version = Version::parse(member.patroni_version)) {
            versions.insert(*version);
        }
    }
    return versions;
}

void warn_of_new_role(PlanDraft& plan, const Value& now) {
    const Value& before = plan.seen.config;
    const auto names_other = [&](const char* field) {
        const Value* old = before.find("standby_cluster")->find(field);
        const Value* next = now.find("standby_cluster")->find(field);
        return (old != nullptr ? *old : Value()) != (next != nullptr ? *next : Value());
    };
    if (cluster_settings::is_standby_cluster(now)) {
        if (!cluster_settings::is_standby_cluster(before)) {
            add_effect(plan,
                       "the cluster becomes read-only, and its members become copies of the source "
                       "server");
        } else if (names_other("host") || names_other("port") || names_other("restore_command")) {
            warn(
                plan, WarningKind::other_source,
                "the standby cluster will replicate from another source. That fails if it is not a "
                "copy of the same data");
        }
    } else if (cluster_settings::is_standby_cluster(before)) {
        add_effect(plan,
                   "the cluster stops replicating and accepts writes, so its source must no longer "
                   "be the primary for the same clients");
    }
}

/// The resource of CrunchyData's operator, and of Percona's.
constexpr std::string_view k_postgres_cluster = "PostgresCluster";

/// Operators write parts of the configuration again from their own resource.
void warn_of_operator(PlanDraft& plan, const std::vector<std::string>& settings) {
    // Zalando's operator also restores other settings, but only if the manifest has them.
    constexpr std::array<std::string_view, 3> k_always_restored = {
        "synchronous_mode", "synchronous_mode_strict", "synchronous_node_count"};
    const std::string& resource = plan.seen.managed_by;
    if (resource == k_postgres_cluster) {
        warn(plan, WarningKind::undone_by_operator,
             "the operator undoes this change: it writes the whole configuration again from "
             "spec.patroni.dynamicConfiguration of the PostgresCluster (with Percona, of the "
             "PerconaPGCluster). Make the change there");
    } else if (resource == "postgresql" &&
               std::ranges::any_of(settings, [&](const std::string& setting) {
                   return std::ranges::count(k_always_restored, setting) > 0;
               })) {
        warn(plan, WarningKind::undone_by_operator,
             "the operator undoes this change: it restores synchronous_mode and its options from "
             "spec.patroni of the postgresql resource. Make the change there");
    } else if (resource == "SGCluster") {
        warn(plan, WarningKind::undone_by_operator,
             "the operator can undo this change: make it in the SGCluster or its "
             "SGPostgresConfig");
    }
}

std::string fault_text(const setting_checks::ConfigFault& fault, const ChangeConfig& action) {
    const auto place = action.places.find(fault.setting);
    return (place != action.places.end() ? place->second + ": " : "") +
           escape_untrusted(fault.setting, 128) + ": " + fault.problem;
}

bool loses_standbys_by_site(const Cluster& seen, const Value& before, const Value& config) {
    const auto is_blocked = [&](const Value& settings) {
        const report::CommitPath commits(seen, settings);
        return commits.with_primary(seen.leader.value_or("")).is_blocked();
    };
    return config.find("synchronous_cross_site") != nullptr &&
           cluster_settings::is_synchronous(config) && is_blocked(config) && !is_blocked(before);
}

/// A finding with the name of the leader announces that its commits can stay blocked.
void warn_of_blocked_commits(PlanDraft& plan, const ChangeConfig& action, const Value& before,
                             const Value& config) {
    const std::string leader = plan.seen.leader.value_or("");
    if (const auto fault = standby_names_fault(config, before, plan.seen)) {
        const bool blocks = report::CommitPath(plan.seen, config).with_primary(leader).is_blocked();
        if (blocks) {
            warn(plan, Finding{.kind = Finding::Kind::no_standby,
                               .member = leader,
                               .message = fault_text(*fault, action)});
        } else {
            warn(plan, WarningKind::standby_names, fault_text(*fault, action));
        }
    }
    if (cluster_settings::is_truthy(config.find("synchronous_mode_strict")) &&
        !cluster_settings::is_truthy(before.find("synchronous_mode_strict"))) {
        warn(plan, Finding{.kind = Finding::Kind::no_standby,
                           .member = leader,
                           .message = "synchronous_mode_strict blocks commits while there is no "
                                      "synchronous standby"});
    } else if (loses_standbys_by_site(plan.seen, before, config)) {
        warn(plan, Finding{.kind = Finding::Kind::no_standby,
                           .member = leader,
                           .message = "synchronous_cross_site would accept no replica, so "
                                      "synchronous_mode_strict would block all commits"});
    }
    if (cluster_settings::is_read_only(config) && !cluster_settings::is_read_only(before) &&
        !cluster_settings::is_standby_cluster(config)) {
        warn(plan, Finding{.kind = Finding::Kind::downtime,
                           .member = leader,
                           .message = "with default_transaction_read_only, the primary rejects "
                                      "writes in every session that does not override it"});
    }
}

/// The delay belongs into the file of one member.
void warn_of_delay(OperationPlan& plan, const Value& before, const Value& config) {
    if (const auto delay = cluster_settings::delay_of_all_replicas(config);
        delay.count() > 0 && delay != cluster_settings::delay_of_all_replicas(before)) {
        warn(plan,
             Finding{.kind = Finding::Kind::replay_lag,
                     .severity = Finding::Severity::doubt,
                     .message = "recovery_min_apply_delay delays every replica by " +
                                duration_text(delay) +
                                ". One that restarts receives no WAL for that time, so a "
                                "failover can lose commits. Set it in the file of one member"});
    }
}

void warn_of_slot_changes(OperationPlan& plan, const Value& before, const Value& config) {
    const setting_checks::SlotChanges slots =
        setting_checks::slot_changes(before, config, plan.seen);
    if (!slots.dropped.empty()) {
        warn(plan,
             Finding{.kind = Finding::Kind::risk,
                     .message = "Patroni drops these slots, so their consumers can miss WAL: " +
                                joined(slots.dropped, ", ", &in_quotes),
                     .risk = "dropped_slots"});
    }
    if (!slots.copied.empty() && !candidates(plan.seen).empty()) {
        warn(plan, Finding{.kind = Finding::Kind::not_running,
                           .message = "Patroni restarts PostgreSQL on all failover candidates at "
                                      "about the same time, to copy these logical slots: " +
                                      joined(slots.copied, ", ", &in_quotes) +
                                      ". Their sessions end, and synchronous commits wait"});
    }
}

/// Leaves out a map that is only empty before its first setting is added, or after its last one is
/// removed.
std::string summary_of(const std::vector<setting_checks::ConfigChange>& changes) {
    std::vector<std::string> texts;
    for (const setting_checks::ConfigChange& change : changes) {
        const bool is_empty_map = change.before == Value::object() || change.now == Value::object();
        const std::string section = change.setting + ".";
        const auto next =
            std::ranges::lower_bound(changes, section, {}, &setting_checks::ConfigChange::setting);
        if (!is_empty_map || next == changes.end() || !next->setting.starts_with(section)) {
            texts.push_back(change.text());
        }
    }
    return "change " + joined(texts);
}

/// Without a synchronous standby, strict mode sets `ANY 1 (*)`. In quorum mode, Patroni before 5.0
/// changes that only when a member streams, and its REST API does not show it.
bool ends_strict_mode_in_vain(const Cluster& seen, const Value& before, const Value& config) {
    using Mode = report::CommitPath::Mode;
    const report::CommitPath now(seen, before);
    const PublishedMember* leader = seen.find(seen.leader.value_or(""));
    if (leader != nullptr && cluster_settings::is_5_or_later(leader->patroni_version)) {
        return false;
    }
    return seen.leader && now.mode() == Mode::strict && now.standbys().empty() &&
           report::CommitPath(seen, config).mode() == Mode::synchronous &&
           cluster_settings::is_quorum_mode(config);
}

struct ConfigReview {
    std::vector<std::string> faults;
    std::vector<std::string> remarks;  ///< No reason to refuse the change.
};

ConfigReview review_config(const Cluster& seen, const ChangeConfig& action, const Value& before,
                           const Value& config) {
    auto found = setting_checks::config_faults(config, before, versions_of(seen));
    std::ranges::copy(setting_checks::version_faults(setting_checks::config_changes(before, config),
                                                     patroni_versions_of(seen)),
                      std::back_inserter(found));
    std::ranges::copy(setting_checks::slot_conflicts(config, before, seen),
                      std::back_inserter(found));
    if (auto fault = setting_checks::wal_level_fault(config, before, versions_of(seen))) {
        found.push_back(*std::move(fault));
    }
    if (ends_strict_mode_in_vain(seen, before, config)) {
        found.push_back({.setting = "synchronous_mode_strict",
                         .problem = "commits would stay blocked, because in quorum mode Patroni "
                                    "keeps waiting for a standby. Also set synchronous_mode=true"});
    }
    ConfigReview review;
    for (const setting_checks::ConfigFault& fault : found) {
        const bool is_remark = fault.is_harmless && !fault.is_misplaced;
        (is_remark ? review.remarks : review.faults).push_back(fault_text(fault, action));
    }
    if (auto ignored = cluster_settings::ignored_reason(config);
        !ignored.empty() && review.faults.empty()) {
        review.faults.push_back(std::move(ignored));
    }
    return review;
}

void warn_of_restart(PlanDraft& plan, const Value& config,
                     const std::vector<setting_checks::ConfigChange>& changes) {
    const auto waiting = setting_checks::settings_for_restart(changes, versions_of(plan.seen));
    if (waiting.empty()) {
        return;
    }
    add_effect(plan, "takes effect after a restart of PostgreSQL: " + joined(waiting));
    const auto loads_library = [&](Role role) {
        return !cluster_settings::parameter_of(setting_checks::config_for_role(config, role),
                                               "shared_preload_libraries")
                    .empty();
    };
    if (std::ranges::contains(waiting, "shared_preload_libraries") &&
        std::ranges::any_of(setting_checks::k_roles, loads_library)) {
        warn(plan, WarningKind::missing_library,
             "PostgreSQL does not start on a member where this library is missing. Check that it "
             "is installed on all members");
    }
}

}  // namespace

void plan_action(PlanDraft& plan, const SetPause& action) {
    if (auto fault = config_fault(plan); !fault.empty()) {
        return refuse(plan, Reason::no_config, std::move(fault));
    }
    if (is_paused(plan) == action.on) {
        return refuse(plan, Reason::nothing_to_do,
                      action.on ? "the cluster is already paused" : "the cluster is not paused");
    }
    request_any_member(plan, "PATCH /config",
                       action.on ? "pause automatic failover" : "resume automatic failover");
    if (action.on) {
        add_effect(plan, "there is no automatic failover while the cluster is paused");
        if (plan.seen.waiting_switchover) {
            warn(plan, WarningKind::pending_leader_change,
                 "a leader change is pending in the DCS. Even during the pause it can promote a "
                 "member, and then a second primary. Cancel it first with flush switchover");
        }
        if (plan.seen.managed_by == k_postgres_cluster) {
            warn_of_operator(plan, {"pause"});
        }
    }
    const bool is_restart_scheduled = std::ranges::any_of(
        plan.seen.members,
        [&](const PublishedMember& member) { return !member.scheduled_restart.is_null(); });
    if (plan.seen.scheduled_switchover || is_restart_scheduled) {
        warn(plan, WarningKind::affected_schedules,
             action.on
                 ? "scheduled switchovers and restarts do not happen while the cluster is paused. "
                   "Afterwards, overdue ones happen, or are dropped after one and a half HA loops"
                 : "scheduled switchovers and restarts that are overdue happen now: cancel them "
                   "with flush");
    }
}

/// Patroni accepts any value, and reports a wrong one only in its log. So new faults are refused
/// here, unless the run accepts them. A value that makes the configuration unreadable is always
/// refused: members would ignore most of the settings.
void plan_action(PlanDraft& plan, const ChangeConfig& action) {
    const std::string unknown = missing_config_reason(plan);
    if (!unknown.empty() && !action.replaces) {
        return refuse(plan, Reason::no_config, unknown);
    }
    if (action.replaces &&
        (action.patch.if_object() == nullptr || action.patch.if_object()->empty())) {
        return refuse(plan, Reason::bad_request, "the new configuration has no settings");
    }
    if (!action.patch.is_null() && action.patch.if_object() == nullptr) {
        return refuse(plan, Reason::bad_request,
                      "the patch is not an object. For JSON text, use Value::parse");
    }
    if (!action.parameters.empty()) {
        return refuse(plan, Reason::bad_request,
                      "the patch replaces the section of the parameters. Use only one of the two");
    }
    const Value before = unknown.empty() ? plan.seen.config : Value::object();
    Value config = action.replaces ? Value::object() : before;
    if (action.patch.if_object() == nullptr ||
        !cluster_settings::patch_config(config, action.patch) || config == plan.seen.config) {
        return refuse(plan, Reason::nothing_to_do, "the configuration already has these values");
    }
    if (auto problem = codec::unreadable_reason(config); !problem.empty()) {
        return refuse(plan, Reason::bad_request, std::move(problem));
    }
    const auto changes = setting_checks::config_changes(before, config);
    const ConfigReview review = review_config(plan.seen, action, before, config);
    if (!review.faults.empty() && !plan.accept.failed_checks) {
        return refuse(plan, Reason::bad_request, joined(review.faults, "; "));
    }
    if (!unknown.empty()) {
        warn(plan, WarningKind::replaced_config, "it replaces the whole configuration: " + unknown);
    }
    request_any_member(plan, action.replaces ? "PUT /config" : "PATCH /config",
                       summary_of(changes));
    if (plan.requests.empty() && !plan.seen.path.empty()) {
        warn(plan, WarningKind::written_without_member,
             "the DCS has no member, so the configuration is written there directly");
    }
    std::ranges::copy(review.faults, std::back_inserter(plan.warnings));
    std::ranges::copy(review.remarks, std::back_inserter(plan.warnings));
    warn_of_new_role(plan, config);
    warn_of_blocked_commits(plan, action, before, config);
    warn_of_delay(plan, before, config);
    warn_of_slot_changes(plan, before, config);
    warn_of_restart(plan, config, changes);
    std::vector<std::string> settings;
    std::ranges::transform(changes, std::back_inserter(settings),
                           &setting_checks::ConfigChange::setting);
    warn_of_operator(plan, settings);
}

Value standby_patch(const StandbySource& source, const Value& config) {
    const Value* present = config.find("standby_cluster");
    Value fields = Value::object();
    const auto set = [&](const char* name, const auto& wanted) {
        if (wanted) {
            fields.set(name, *wanted);
        } else if (present != nullptr && present->find(name) != nullptr) {
            fields.set(name, nullptr);
        }
    };
    set("host", source.host);
    set("port", source.port);
    set("primary_slot_name", source.primary_slot_name);
    set("restore_command", source.restore_command);
    return Value::object({{"standby_cluster", std::move(fields)}});
}

void plan_action(PlanDraft& plan, const DemoteCluster& action) {
    const StandbySource& source = action.source;
    if (!source.host && !source.port && !source.restore_command) {
        return refuse(plan, Reason::bad_request,
                      "a standby cluster needs a host, a port or a restore command");
    }
    Value config = plan.seen.config.is_null() ? Value::object() : plan.seen.config;
    const bool is_standby = cluster_settings::is_standby_cluster(config);
    const bool is_changed = cluster_settings::patch_config(config, standby_patch(source, config));
    for (const PublishedMember& member : plan.seen.members) {
        const auto postgres = published_postgres(member.api, member.postgres);
        if (postgres &&
            cluster_settings::is_upstream(cluster_settings::upstream_of(config), *postgres)) {
            return refuse(plan, Reason::bad_request,
                          postgres->text() + " is the member " + in_quotes(member.name) +
                              " of this cluster. Name a server of the other site");
        }
    }
    change_role(plan, Role::standby_leader, is_standby && !is_changed,
                is_standby ? "let the standby cluster replicate from another source"
                           : "make the cluster a standby cluster");
    warn_of_new_role(plan, config);
}

void plan_action(PlanDraft& plan, const PromoteCluster&) {
    change_role(plan, Role::primary, !cluster_settings::is_standby_cluster(plan.seen.config),
                "turn the standby cluster into a regular cluster");
    warn_of_new_role(plan, Value::object());
}

}  // namespace patroni::change_rules
