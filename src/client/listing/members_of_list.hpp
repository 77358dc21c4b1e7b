#pragma once

#include "listing/member_list.hpp"

#include <cstdint>
#include <map>
#include <utility>

namespace patroni::listing {

/// The source lists only addresses. Their responses divide them into clusters, and each cluster has
/// its own overview.
class MembersOfList : public MemberList {
public:
    MembersOfList(Seeds source, roster::Roster& known, observe::Contacts& results);

    void on_listing(const Result<Discovery>& listed, requests::Time now) override;
    void forget(const std::string& scope) override;
    void list_again(requests::Time now) override;
    std::vector<requests::Need> needs(Progress progress, requests::Time now) override;
    std::shared_ptr<OverviewNeeds> overview_of(
        const observe::ObservedCluster& cluster) const override;

protected:
    Result<Census> list_members() override;
    void note_addresses(const Census& listed) override;
    bool examine(Census& listed, roster::Observations& observations, Overviews& overviews,
                 requests::Time now) override;
    std::optional<Error> why_not_listed() const override;
    bool awaits_source() const override { return !listing_; }
    bool needs_response(const Origin& api) const override;
    std::optional<requests::Duration> search_interval(const Origin& api,
                                                      Progress progress) const override;

    virtual RosterState known_members() const { return roster().known(); }
    requests::Need listing_need(Progress progress) const;
    /// `search_interval` for an address that has never responded, and otherwise nullopt.
    std::optional<requests::Duration> interval_if_unplaced(const Origin& api,
                                                           Progress progress) const;
    /// Places the members by their responses, and adds the overview of each cluster.
    void find_clusters(const Findings& found, requests::Time now);

private:
    using ClusterKey = std::pair<std::string, std::string>;  ///< Scope and system identifier.

    void forget_replaced_entries(const Discovery& listed);
    void drop_forgotten_entries(const RosterState& known);

    std::optional<Result<Discovery>> listing_;
    WallTime listed_at_{};
    requests::Time listing_needed_from_{};
    /// The addresses of the last listing, each after the ID of its container if it has one.
    std::set<std::pair<std::string, Origin>> entries_;
    std::set<Origin> new_entries_;  ///< Since the last report.
    std::set<Origin> unplaced_;     ///< They have never responded.
    /// Addresses that have just left the listing, with the `Contact::number` from before that.
    std::map<Origin, std::uint64_t> unlisted_;
    std::map<ClusterKey, std::shared_ptr<OverviewNeeds>> overviews_;
};

}  // namespace patroni::listing
