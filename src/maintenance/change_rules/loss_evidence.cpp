#include "change_rules/loss_evidence.hpp"

#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "codec/dcs_values.hpp"
#include "observe/member_kind.hpp"

#include <algorithm>

namespace patroni::change_rules {
namespace {

/// Patroni publishes the position of the shutdown checkpoint, and then releases the leader lock.
bool publishes_shutdown_position(const PublishedMember& member) {
    const auto version = Version::parse(member.patroni_version);
    return version && *version >= Version{2, 1, 2};
}

}  // namespace

LossEvidence::LossEvidence(const OperationPlan& plan, const std::optional<WalPosition>& reported)
    : last_position_(plan.seen.leader_lsn) {
    if (const PublishedMember* old = replaced_primary(plan.seen)) {
        old_name_ = old->name;
        if (old->timeline) {
            timeline_ = std::max(*old->timeline, plan.seen.timeline);  // The key can be older.
        }
        last_position_ = std::max(last_position_, old->position);
        can_shut_down_ = publishes_shutdown_position(*old) &&
                         (reported || std::holds_alternative<Switchover>(plan.action));
    } else if (plan.seen.timeline > 0) {
        timeline_ = plan.seen.timeline;
    }
    if (reported) {
        timeline_ = reported->timeline;
        last_position_ = reported->lsn;
    }
}

/// Without a rewind, the old primary starts as a standby that stays on its timeline.
void LossEvidence::on_old_primary(const MemberStatus& status) {
    if (status.timeline != timeline_) {
        return;
    }
    if (status.role == Role::primary) {
        last_position_ = std::max(last_position_, status.location);
    } else if (timeline_ && !observe::is_stream(observe::kind_of(status).wal_source)) {
        last_position_ = std::max(last_position_, status.replayed_location);
    }
}

void LossEvidence::on_cluster(const Cluster& now) {
    if (const auto key = now.keys.find("history"); key != now.keys.end()) {
        on_history(codec::read_history(key->second.value).value);
    }
    has_new_leader_ = has_new_leader_ || switch_point_ || (now.leader && now.leader != old_name_);
    if (has_new_leader_) {
        return;
    }
    // An expired lock takes the member key with it.
    is_final_ = can_shut_down_ && !now.leader && now.find(old_name_) != nullptr && now.leader_lsn &&
                now.leader_lsn >= last_position_;
    last_position_ = std::max(last_position_, now.leader_lsn);
}

void LossEvidence::on_history(const History& history) {
    for (const HistoryEntry& entry : history.entries) {
        if (entry.timeline == timeline_) {
            switch_point_ = entry.lsn;
        }
    }
}

DataLoss LossEvidence::result(const std::string& new_leader) const {
    const std::string old = old_name_.empty() ? "the old primary" : in_quotes(old_name_);
    if (switch_point_ && last_position_ > switch_point_) {
        return {DataLoss::Kind::lost,
                "commits in at least " +
                    byte_size_text(lag_bytes(*last_position_, *switch_point_)) +
                    " of WAL are lost: " + old + " had reached " + last_position_->text() +
                    ", but " + in_quotes(new_leader) + " was promoted at " + switch_point_->text() +
                    ". Save the data and WAL of " + old + " now, unless Patroni has rewound it"};
    }
    if (switch_point_ && is_final_) {
        return {};
    }
    const std::string unknown =
        "it is unknown whether " + in_quotes(new_leader) + " received the last commits of " + old;
    if (!switch_point_) {
        return {DataLoss::Kind::unknown, unknown + ": Patroni has reported no switch point"};
    }
    return {DataLoss::Kind::unknown, unknown + ": it was promoted at " + switch_point_->text() +
                                         ", and the final position of " + old + " was not seen"};
}

}  // namespace patroni::change_rules
