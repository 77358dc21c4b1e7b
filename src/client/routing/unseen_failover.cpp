#include "routing/unseen_failover.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"

#include <utility>

namespace patroni::routing {
namespace {

/// In synchronous mode, a former primary confirms no commit, because its standby has left. Failsafe
/// mode exists to keep the primary without the API server (R11).
bool keeps_writing_unseen(const Value& config) {
    return cluster_settings::is_synchronous(config) ||
           cluster_settings::is_truthy(config.find("failsafe_mode"));
}

}  // namespace

Sight find_sight(const std::vector<const TopologyMember*>& others,
                 const observe::Contacts& contacts, const observe::Contact& leader,
                 const Value& config) {
    // A running Patroni renews the lock, or else demotes its PostgreSQL.
    if (leader.response() != nullptr || leader.sign == observe::LifeSign::running) {
        return Sight::sighted;
    }
    bool is_complete = leader.has_result();
    bool has_candidate = false;
    for (const TopologyMember* member : others) {
        const observe::Contact& contact = contacts.at(member->api);
        const bool is_recent = contact.has_result() && contact.ended_at >= leader.responded_at;
        if (is_recent && contact.response() != nullptr) {
            return Sight::sighted;
        }
        is_complete = is_complete && (is_recent || !member->api);
        has_candidate = has_candidate || (cluster_settings::allows_promotion(member->tags) &&
                                          contact.seen.postgres_listens != false);
    }
    if (!is_complete) {
        return Sight::pending;
    }
    return has_candidate && !keeps_writing_unseen(config) ? Sight::blind : Sight::harmless;
}

void UnseenFailover::on_sight(Sight sight, Time now) noexcept {
    if (std::exchange(is_sighted_, sight == Sight::sighted) || !seen_at_) {
        seen_at_ = now;
    }
    if (is_sighted_ || !holds_writes()) {
        state_ = sight == Sight::blind ? State::blind : State::safe;
    }
}

void UnseenFailover::update(LockTiming timing, bool is_paused, Time now) {
    if (is_paused) {
        state_ = State::safe;
    } else if (const auto hold_at = due(timing); hold_at && now >= *hold_at) {
        state_ = State::holding;
    }
}

/// A healthy leader had renewed its lock within the last HA loop.
std::optional<UnseenFailover::Time> UnseenFailover::due(LockTiming timing) const {
    if (state_ != State::blind || !seen_at_) {
        return std::nullopt;
    }
    return *seen_at_ + timing.longest_ttl() - timing.loop_wait;
}

}  // namespace patroni::routing
