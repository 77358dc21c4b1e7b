#include "change_steps/hba_check.hpp"

#include "base/cluster_name.hpp"
#include "change_rules/checks.hpp"
#include "change_steps/findings.hpp"
#include "change_steps/hba_lockouts.hpp"
#include "cluster_settings/setting_value.hpp"
#include "setting_checks/config_changes.hpp"
#include "setting_checks/role_settings.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_steps {
namespace {

const Value::Array* ident_list(const Value& config) {
    const Value* section = config.find("postgresql");
    const Value* list = section != nullptr ? section->find("pg_ident") : nullptr;
    return list != nullptr ? list->if_array() : nullptr;
}

/// Without an old list, the lines of the file are unknown. Without a new one, the file stays.
bool loses_user_mapping(const Value& before, const Value& after) {
    const Value::Array* old = ident_list(before);
    const Value::Array* next = ident_list(after);
    if (next == nullptr || next->empty()) {
        return false;
    }
    return old == nullptr || !setting_checks::entries_missing_from(*next, *old).empty();
}

}  // namespace

Result<void> check_hba(Session& session, OperationPlan& plan) {
    const auto* action = std::get_if<ChangeConfig>(&plan.action);
    if (action == nullptr || plan.refusal) {
        return {};
    }
    Value after = action->replaces ? Value::object() : plan.seen.config;
    cluster_settings::patch_config(after, action->patch);
    const auto loses_mapping = [&](Role role) {
        return loses_user_mapping(setting_checks::config_for_role(plan.seen.config, role),
                                  setting_checks::config_for_role(after, role));
    };
    if (std::ranges::any_of(setting_checks::k_roles, loses_mapping)) {
        change_rules::add_findings(
            plan, {make_warning(Finding::Kind::not_checked, "",
                                "the logins that need a line of the old pg_ident list were not "
                                "checked. The new list replaces all of pg_ident.conf")});
    }
    if (!affects_logins(plan.seen.config, after)) {
        return {};
    }
    auto status = plan.status ? Result<ClusterStatus>(*plan.status)
                              : session.status(ClusterName{plan.scope, plan.group}.text(),
                                               k_status_timeout, &plan.seen);
    if (session.loop().is_cancelled()) {
        return session.loop().interruption();
    }
    if (!status) {
        change_rules::add_findings(plan, {make_warning(Finding::Kind::server_files, "",
                                                       "no login was checked against pg_hba: " +
                                                           to_line(status.error()))});
        return {};
    }
    ConfigEdit edit{plan.seen.config, std::move(after), *std::move(status), {}};
    for (const MemberHealth& member : edit.status.members) {
        edit.servers.push_back(read_server_logins(member, session.login(plan.scope)));
        if (session.loop().is_cancelled()) {
            return session.loop().interruption();
        }
    }
    std::vector<Finding> findings = hba_lockouts(edit);
    if (plan.accept.failed_checks) {
        for (Finding& finding : findings) {
            finding.severity = Finding::Severity::warning;
        }
    }
    change_rules::add_findings(plan, std::move(findings));
    if (plan.refusal) {
        // As for any other wrong value: the cluster is in order, but the change is not.
        plan.refusal->reason = Reason::bad_request;
    }
    return {};
}

}  // namespace patroni::change_steps
