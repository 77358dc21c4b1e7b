#pragma once

#include "change_rules/member_statuses.hpp"
#include "change_rules/operation_result.hpp"
#include "setting_checks/config_changes.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::change_rules {

/// Decides which members have applied the configuration of a ChangeConfig. No I/O.
///
/// An HA loop reads the DCS, which `dcs_last_seen` shows in whole seconds. At its end, it applies
/// the configuration. Of that, a member reports only a pending restart.
class ConfigEvidence {
public:
    using Names = std::set<std::string>;
    using Time = std::chrono::steady_clock::time_point;

    /// `dcs_wakes_members`: each member watches the configuration. `result` must outlive this
    /// object.
    ConfigEvidence(const OperationPlan& plan, const OperationResult& result,
                   bool dcs_wakes_members);

    /// The time after the write before which a poll would show nothing.
    std::chrono::milliseconds first_delay() const;
    /// `statuses` has the responses of all members that `needs_poll`.
    void on_statuses(const Statuses& statuses, Time now);

    /// `GET /cluster` has made this member read the DCS, which its next status shows like a loop.
    void on_own_read(const std::string& member);

    bool needs_poll(const std::string& member) const;
    /// True if no member that has responded needs another poll.
    bool is_complete() const;
    /// When the members that have read the configuration have also applied it.
    Time applied_at() const { return applied_at_; }

    /// They have responded, but have not read the new configuration.
    Names outdated() const;
    /// They have not responded to their last poll.
    Names unresponsive() const;

private:
    enum class Stage { unseen, outdated, applying, confirmed };
    struct Member {
        Stage stage = Stage::unseen;
        bool has_responded = true;
        std::optional<std::int64_t> first_contact = {};  ///< In the first status after the write.
        bool has_served_read = false;                    ///< Since its last status.
        Time read_at = {};                               ///< When it began `applying`.
    };

    void advance(const std::string& name, Member& member, const MemberStatus& status, Time now);
    bool shows_change(const std::string& name, const MemberStatus& status) const;
    bool was_woken(const std::string& name, std::int64_t contact) const;

    const OperationResult& result_;
    bool dcs_wakes_members_;
    bool is_patch_;
    std::chrono::seconds loop_wait_;
    std::vector<setting_checks::ConfigChange> changes_;
    bool needs_restart_;
    std::map<std::string, Member> members_;
    Time applied_at_{};
};

/// False if a ChangeConfig replaces a list or the whole configuration. It must follow its last
/// check immediately, because it would overwrite a change that is made in the meantime.
bool may_delay_write(const OperationPlan& plan);

/// Returns how long the write of a ChangeConfig should wait: `dcs_last_seen` cannot show a second
/// read of the DCS within the same second.
std::chrono::milliseconds delay_before_write(const OperationPlan& plan,
                                             const StatusesBefore& before);

}  // namespace patroni::change_rules
