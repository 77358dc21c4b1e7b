#include "change_rules/config_evidence.hpp"

#include "base/text.hpp"
#include "change_rules/step_rules.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "setting_checks/config_rules.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_rules {
namespace {

using setting_checks::ConfigChange;
using std::chrono::milliseconds;
using std::chrono::seconds;

/// From the write until a member that it wakes has read the DCS.
constexpr milliseconds k_wake_time{200};
/// From that read until the member has applied the configuration. Patroni reloads PostgreSQL, and
/// sleeps for a second before it looks for a pending restart.
constexpr milliseconds k_apply_time{1300};
/// The same if a pending restart is expected. There is none if the member overrides the setting.
constexpr milliseconds k_max_apply_time{3000};

std::vector<ConfigChange> changes_of(const OperationPlan& plan) {
    const Value before =
        plan.seen.config.if_object() != nullptr ? plan.seen.config : Value::object();
    Value after = replaces_config(plan) ? Value::object() : before;
    if (const auto patch = config_patch(plan); patch && patch->if_object() != nullptr) {
        cluster_settings::patch_config(after, *patch);
    }
    return setting_checks::config_changes(before, after);
}

/// Returns null if the parameter is not pending.
Value pending_value(const MemberStatus& status, const std::string& parameter) {
    const Value* reason = status.pending_restart_reason.find(parameter);
    const Value* value = reason != nullptr ? reason->find("new_value") : nullptr;
    return value != nullptr ? *value : Value();
}

/// A value that is set back to the running one is no longer pending.
bool shows_parameter(const ConfigChange& change, const MemberStatus& before,
                     const MemberStatus& now) {
    if (!change.setting.starts_with(setting_checks::k_parameters)) {
        return false;
    }
    const std::string name = to_lower(change.setting.substr(setting_checks::k_parameters.size()));
    const Value pending = pending_value(now, name);
    return pending != pending_value(before, name) &&
           (pending.is_null() || change.now.is_null() ||
            setting_checks::is_same_value({change.setting, pending, change.now}));
}

bool has_same_start(const MemberStatus& before, const MemberStatus& now) {
    return before.postmaster_start_time && now.postmaster_start_time &&
           before.postmaster_start_time->text == now.postmaster_start_time->text;
}

bool has_read_in_second_of(WallTime time, const MemberStatus& status) {
    return status.dcs_last_seen == std::chrono::floor<seconds>(time.time_since_epoch()).count();
}

}  // namespace

ConfigEvidence::ConfigEvidence(const OperationPlan& plan, const OperationResult& result,
                               bool dcs_wakes_members)
    : result_(result),
      dcs_wakes_members_(dcs_wakes_members),
      is_patch_(!replaces_config(plan)),
      loop_wait_(cluster_settings::loop_wait(plan.seen.config)),
      changes_(changes_of(plan)),
      needs_restart_(!setting_checks::settings_for_restart(changes_).empty()) {
    for (const PlannedRequest& request : plan.requests) {
        members_.try_emplace(request.member, Member());
    }
}

milliseconds ConfigEvidence::first_delay() const {
    if (members_.empty()) {
        return {};
    }
    return needs_restart_ ? k_wake_time + k_apply_time : k_wake_time;
}

void ConfigEvidence::on_statuses(const Statuses& statuses, Time now) {
    for (auto& [name, member] : members_) {
        if (member.stage == Stage::confirmed) {
            continue;
        }
        const auto status = statuses.find(name);
        member.has_responded = status != statuses.end();
        if (member.has_responded) {
            advance(name, member, status->second, now);
        }
    }
}

void ConfigEvidence::on_own_read(const std::string& member) {
    if (const auto found = members_.find(member); found != members_.end()) {
        found->second.has_served_read = true;
    }
}

/// Patroni before 2.1.2 does not report when it has read the DCS.
void ConfigEvidence::advance(const std::string& name, Member& member, const MemberStatus& status,
                             Time now) {
    if (shows_change(name, status)) {
        member.stage = Stage::confirmed;
        return;
    }
    const auto& contact = status.dcs_last_seen;
    const bool has_served_read = std::exchange(member.has_served_read, false);
    if (has_served_read && contact && member.stage != Stage::applying) {
        member.first_contact = contact;
        member.stage = Stage::outdated;
    } else if (member.stage == Stage::unseen) {
        member.first_contact = contact;
        member.stage = !contact || was_woken(name, *contact) ? Stage::applying : Stage::outdated;
        member.read_at = now;
    } else if (member.stage == Stage::outdated && contact != member.first_contact) {
        member.stage = Stage::applying;
        member.read_at = now;
    }
    if (member.stage == Stage::applying &&
        (!needs_restart_ || now >= member.read_at + k_max_apply_time)) {
        member.stage = Stage::confirmed;
        applied_at_ = std::max(applied_at_, member.read_at + k_apply_time);
    }
}

/// Patroni applies a configuration as a whole, so one parameter proves all. Before 3.3, it does not
/// report which ones are pending.
bool ConfigEvidence::shows_change(const std::string& name, const MemberStatus& status) const {
    const auto found = result_.before.statuses.find(name);
    if (found == result_.before.statuses.end() || !has_same_start(found->second, status)) {
        return false;
    }
    const MemberStatus& before = found->second;
    if (before.pending_restart_reason.is_null() && status.pending_restart_reason.is_null()) {
        return needs_restart_ && before.pending_restart != status.pending_restart;
    }
    return std::ranges::any_of(changes_, [&](const ConfigChange& change) {
        return shows_parameter(change, before, status);
    });
}

/// True if `contact`, from the first status after the write, shows an HA loop that the write has
/// started. A regular loop may have run just before the write instead.
bool ConfigEvidence::was_woken(const std::string& name, std::int64_t contact) const {
    const auto found = result_.before.statuses.find(name);
    if (found == result_.before.statuses.end()) {
        return false;
    }
    const MemberStatus& before = found->second;
    const seconds gap(contact - before.dcs_last_seen.value_or(0));
    constexpr seconds k_rounding{1};
    if (gap > loop_wait_ + k_rounding) {
        return false;  // Its HA loop may be hung.
    }
    const bool has_new_contact = gap > seconds(0);
    // The request itself reads the DCS before it writes. Only PATCH then wakes the HA loop.
    const auto step = std::ranges::find(result_.steps, name, &RequestResult::member);
    const bool has_request = step != result_.steps.end();
    if (has_request && is_patch_ && step->outcome && step->outcome->kind == OutcomeKind::done) {
        return has_new_contact || has_read_in_second_of(result_.before.at, before);
    }
    const bool is_out_of_turn = !has_request && gap < loop_wait_ - k_rounding;
    return has_new_contact && result_.outcome.kind == OutcomeKind::done &&
           (dcs_wakes_members_ || is_out_of_turn);
}

bool ConfigEvidence::needs_poll(const std::string& member) const {
    const auto found = members_.find(member);
    return found != members_.end() && found->second.stage != Stage::confirmed;
}

bool ConfigEvidence::is_complete() const {
    return std::ranges::all_of(members_, [](const auto& entry) {
        return entry.second.stage == Stage::unseen || entry.second.stage == Stage::confirmed;
    });
}

ConfigEvidence::Names ConfigEvidence::outdated() const {
    Names names;
    for (const auto& [name, member] : members_) {
        if (member.stage == Stage::outdated) {
            names.insert(name);
        }
    }
    return names;
}

ConfigEvidence::Names ConfigEvidence::unresponsive() const {
    Names names;
    for (const auto& [name, member] : members_) {
        if (!member.has_responded) {
            names.insert(name);
        }
    }
    return names;
}

bool may_delay_write(const OperationPlan& plan) {
    const auto is_list = [](const ConfigChange& change) {
        return change.now.if_array() != nullptr;
    };
    return !replaces_config(plan) && std::ranges::none_of(changes_of(plan), is_list);
}

milliseconds delay_before_write(const OperationPlan& plan, const StatusesBefore& before) {
    const bool hides_read = std::ranges::any_of(before.statuses, [&](const auto& entry) {
        const bool gets_patch = entry.first == plan.requests.front().member;
        return !gets_patch && has_read_in_second_of(before.at, entry.second);
    });
    const auto next_second = std::chrono::floor<seconds>(before.at) + seconds(1);
    return hides_read ? std::chrono::ceil<milliseconds>(next_second - before.at) : milliseconds(0);
}

}  // namespace patroni::change_rules
