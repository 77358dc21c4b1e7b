#include "change_rules/read_schedule.hpp"

#include "observe/dcs_contact.hpp"

#include <tuple>

namespace patroni::change_rules {
namespace {

/// Between two reads without a change.
constexpr std::chrono::seconds k_idle_interval{30};

auto state_of(const MemberStatus& status) {
    return std::tie(status.state, status.role, status.timeline, status.paused,
                    status.pending_restart, status.scheduled_restart, status.cluster_unlocked);
}

}  // namespace

void ReadSchedule::on_statuses(const Statuses& statuses) {
    for (const auto& [member, status] : statuses) {
        const auto [last, is_new] = last_.try_emplace(member, status);
        if (!observe::sees_no_lock(status) &&
            (is_new || state_of(last->second) != state_of(status))) {
            has_changed_ = true;
        }
        if (observe::has_new_dcs_contact(status, last->second.dcs_last_seen)) {
            has_reached_dcs_ = true;
        }
        last->second = status;
    }
}

void ReadSchedule::on_read(bool is_complete, Time now) {
    read_at_ = now;
    has_changed_ = has_reached_dcs_ = false;
    if (is_complete) {
        delay_.reset();
    } else {
        delay_ = delay_ ? 2 * *delay_ : k_first_delay;
    }
}

bool ReadSchedule::is_due(Time now) const {
    if (!read_at_) {
        return true;
    }
    if (delay_) {
        return has_reached_dcs_ && now - *read_at_ >= *delay_;
    }
    return has_changed_ || (has_reached_dcs_ && now - *read_at_ >= k_idle_interval);
}

}  // namespace patroni::change_rules
