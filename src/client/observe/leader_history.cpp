#include "observe/leader_history.hpp"

#include "codec/dcs_values.hpp"
#include "observe/delayed_replica.hpp"

#include <utility>

namespace patroni::observe {

void LeaderHistory::on_keys(const Cluster& cluster, Time now) {
    if (const auto key = cluster.keys.find("history");
        key != cluster.keys.end() && key->second != history_key_) {
        history_key_ = key->second;
        history_ = codec::read_history(history_key_.value).value.entries;
    }
    const PublishedMember* leader = cluster.leader ? cluster.find(*cluster.leader) : nullptr;
    if (leader == nullptr) {
        return;
    }
    if (cluster.standby_cluster) {
        set_leader(leader->name, std::nullopt, std::nullopt, now);
    } else if (leader->name != name_ || leader->timeline > timeline_) {
        set_leader(leader->name, leader->timeline, leader->position, now);
    }
}

void LeaderHistory::on_listed(const std::string& name, std::optional<std::int64_t> timeline) {
    if (name_.empty()) {
        name_ = name;
        timeline_ = timeline;
    }
}

void LeaderHistory::on_response(const std::string& name, const Contact& contact) {
    const MemberStatus& status = *contact.response();
    set_leader(name, status.role == Role::primary ? status.timeline : std::nullopt, status.location,
               contact.ended_at);
    end_of_wal_ = status.location;
    started_at_ = status.postmaster_start_time;
    asked_at_ = contact.sent_at;
    clock_lag_ = status.clock_lag;
    const auto before = std::exchange(standbys_, standbys_of(status));
    if (before && before != standbys_) {
        standbys_changed_at_ = contact.ended_at;
    }
}

void LeaderHistory::set_leader(const std::string& name, std::optional<std::int64_t> timeline,
                               std::optional<Lsn> position, Time now) {
    if (name == name_ && timeline == timeline_) {
        first_on_timeline_ = first_on_timeline_ ? first_on_timeline_ : position;
        return;
    }
    if (!name_.empty()) {
        changed_at_ = now;
    }
    name_ = name;
    timeline_ = timeline;
    first_on_timeline_ = position;
    end_of_wal_.reset();
}

std::optional<Lsn> LeaderHistory::end_of(std::optional<std::int64_t> timeline) const {
    return end_of_timeline(history_, timeline);
}

std::optional<bool> LeaderHistory::is_foreign(std::optional<std::int64_t> timeline, Lsn position,
                                              Time seen_at) const {
    // A replica can have received the start of a record that the new primary has dropped.
    const auto is_beyond = [position](std::optional<Lsn> end) {
        return end && position > *end && !may_lack_end_of_record(position, *end);
    };
    // A published position is no limit, because the primary has written more since then.
    const bool has_later_timeline = timeline_ && timeline > timeline_;
    if (asked_at_ > seen_at && (is_beyond(end_of_wal_) || has_later_timeline)) {
        return true;
    }
    if (!timeline || timeline >= timeline_) {
        return std::nullopt;
    }
    const auto end = end_of(timeline);
    if (is_beyond(end) || is_beyond(first_on_timeline_)) {
        return true;
    }
    if (end && position <= *end) {
        return false;
    }
    return std::nullopt;
}

}  // namespace patroni::observe
