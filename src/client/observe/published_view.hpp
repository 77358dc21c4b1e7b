#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::observe {

/// The published state of a cluster, from the DCS or from a member's `GET /cluster`. Empty if
/// default constructed. The source must outlive this object.
class PublishedView {
public:
    PublishedView() = default;
    explicit PublishedView(const Cluster& cluster);
    explicit PublishedView(const ClusterOverview& overview);
    explicit PublishedView(const Value& config) : config_(&config) {}

    FactSource source() const noexcept { return source_; }
    /// True if it is known which member holds the leader lock, or that none does.
    bool lock_known() const noexcept { return source_ != FactSource::none; }
    const std::optional<std::string>& lock_holder() const noexcept { return lock_holder_; }
    std::optional<bool> paused() const noexcept { return paused_; }
    std::optional<WallTime> promoted_at() const { return promoted_at_; }
    const std::optional<ScheduledSwitchover>& scheduled_switchover() const noexcept {
        return scheduled_switchover_;
    }
    /// The dynamic configuration; null: unknown.
    const Value& config() const noexcept;
    /// nullptr if the source is `GET /cluster`.
    const Cluster* cluster() const noexcept { return cluster_; }
    const std::vector<PublishedMember>& members() const noexcept;
    const std::vector<GoneMember>& gone() const noexcept;

    /// Finds a member by the name of the discovery, the name in its response, or the address of its
    /// REST API.
    const PublishedMember* find(const RosterEntry& member, const Observation& observation) const;

    /// The lock holder; nullptr: none.
    const PublishedMember* leader() const;

    /// False without a leader: then Patroni publishes a lag of 0.
    bool lags_known() const noexcept { return lags_known_; }

private:
    explicit PublishedView(FactSource source, const std::vector<PublishedMember>& members);
    const PublishedMember* find_by_name(std::string_view name) const;

    FactSource source_ = FactSource::none;
    const Cluster* cluster_ = nullptr;
    const Value* config_ = nullptr;
    const std::vector<PublishedMember>* members_ = nullptr;
    const std::vector<GoneMember>* gone_ = nullptr;
    // The first member with this name or address. Indexed, because a response can list very many.
    std::map<std::string_view, const PublishedMember*> by_name_;
    std::map<HostPort, const PublishedMember*> by_api_;
    std::optional<std::string> lock_holder_;
    std::optional<bool> paused_;
    std::optional<WallTime> promoted_at_;
    std::optional<ScheduledSwitchover> scheduled_switchover_;
    bool lags_known_ = false;
};

}  // namespace patroni::observe
