#include "observe/published_view.hpp"

#include "base/never_destroyed.hpp"
#include "observe/member_identity.hpp"

namespace patroni::observe {

PublishedView::PublishedView(FactSource source, const std::vector<PublishedMember>& members)
    : source_(source), members_(&members) {
    for (const PublishedMember& member : members) {
        by_name_.try_emplace(member.name, &member);
        if (member.api) {
            by_api_.try_emplace(member.api->address, &member);
        }
    }
}

PublishedView::PublishedView(const Cluster& cluster)
    : PublishedView(FactSource::dcs, cluster.members) {
    cluster_ = &cluster;
    config_ = &cluster.config;
    gone_ = &cluster.gone;
    lock_holder_ = cluster.leader;
    paused_ = cluster.paused;
    promoted_at_ = cluster.promoted_at;
    scheduled_switchover_ = cluster.scheduled_switchover;
    lags_known_ = cluster.leader_lsn.has_value() && cluster.leader_lsn->bytes() > 0;
}

PublishedView::PublishedView(const ClusterOverview& overview)
    : PublishedView(FactSource::cluster, overview.members) {
    config_ = &overview.config;
    gone_ = &overview.gone;
    paused_ = overview.paused;
    promoted_at_ = overview.promoted_at;
    scheduled_switchover_ = overview.scheduled_switchover;
    if (const PublishedMember* leader = overview.leader()) {
        lock_holder_ = leader->name;
        lags_known_ = true;
    }
}

const Value& PublishedView::config() const noexcept {
    static const NeverDestroyed<Value> k_none;
    return config_ != nullptr ? *config_ : k_none.value;
}

const std::vector<PublishedMember>& PublishedView::members() const noexcept {
    static const NeverDestroyed<std::vector<PublishedMember>> k_none;
    return members_ != nullptr ? *members_ : k_none.value;
}

const std::vector<GoneMember>& PublishedView::gone() const noexcept {
    static const NeverDestroyed<std::vector<GoneMember>> k_none;
    return gone_ != nullptr ? *gone_ : k_none.value;
}

const PublishedMember* PublishedView::find_by_name(std::string_view name) const {
    const auto found = by_name_.find(name);
    return found == by_name_.end() ? nullptr : found->second;
}

const PublishedMember* PublishedView::leader() const {
    return lock_holder_ ? find_by_name(*lock_holder_) : nullptr;
}

/// Another member can respond at the address, so the name of the discovery comes first. One
/// address can be written in several ways, so it comes last.
const PublishedMember* PublishedView::find(const RosterEntry& member,
                                           const Observation& observation) const {
    if (const auto name = patroni_name(member)) {
        if (const auto* found = find_by_name(*name)) {
            return found;
        }
    }
    if (observation.answer && observation.answer->name) {
        if (const auto* found = find_by_name(*observation.answer->name)) {
            return found;
        }
    }
    if (!member.api) {
        return nullptr;
    }
    const auto found = by_api_.find(member.api->address);
    return found == by_api_.end() ? nullptr : found->second;
}

}  // namespace patroni::observe
