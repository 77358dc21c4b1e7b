#include "console/watch/cluster_keys.hpp"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

namespace console {
namespace {

using patroni::Cluster;
using patroni::PublishedMember;
using patroni::WallTime;

/// A cluster without keys counts as removed after this time.
constexpr std::chrono::hours k_expected{24};
/// Members of a cluster without keys that do not respond for this long were stopped.
constexpr std::chrono::seconds k_stopped_after{10};

/// Everything but the WAL position.
auto state_of(const PublishedMember& member) {
    return std::tie(member.name, member.state, member.role_reported, member.timeline, member.api,
                    member.tags, member.pending_restart);
}

bool has_same_state(const Cluster& before, const Cluster& now) {
    return before.leader == now.leader && before.config == now.config &&
           before.scheduled_switchover == now.scheduled_switchover &&
           before.waiting_switchover == now.waiting_switchover &&
           before.initialize == now.initialize && before.gone.size() == now.gone.size() &&
           before.sync.has_value() == now.sync.has_value() &&
           (!now.sync || before.sync->standbys == now.sync->standbys) &&
           std::ranges::equal(before.members, now.members, [](const auto& a, const auto& b) {
               return state_of(a) == state_of(b);
           });
}

}  // namespace

void ClusterKeys::restore(std::shared_ptr<const Cluster> known) {
    last_ = std::move(known);
    state_ = Remembered();
}

bool ClusterKeys::on_listed(std::shared_ptr<const Cluster> keys) {
    const bool is_same =
        last_ != nullptr && std::holds_alternative<Listed>(state_) && has_same_state(*last_, *keys);
    last_ = std::move(keys);
    state_ = Listed();
    were_read_ = true;
    return !is_same;
}

void ClusterKeys::on_lost(WallTime at, bool is_store_reset) {
    if (!are_lost()) {
        state_ = Lost{.at = at, .running_until = is_store_reset ? at + k_expected : at};
    }
}

bool ClusterKeys::on_poll(bool has_running_member, WallTime now) {
    Lost* lost = std::get_if<Lost>(&state_);
    if (lost == nullptr) {
        return true;
    }
    if (has_running_member) {
        lost->running_until = std::max(lost->running_until, now);
    }
    return has_running_member || lost->running_until > now;
}

bool ClusterKeys::is_cluster_removed(WallTime now) const {
    const Lost* lost = std::get_if<Lost>(&state_);
    return lost != nullptr &&
           (now - lost->running_until >= k_stopped_after || now - lost->at >= k_expected);
}

patroni::report::WatchedKeys ClusterKeys::facts(bool is_store_down) const {
    return {.is_store_down = is_store_down || are_remembered(),
            .are_lost = are_lost(),
            .last_read = were_read_ ? last_.get() : nullptr};
}

}  // namespace console
