#pragma once

#include "listing/key_search.hpp"
#include "listing/members_of_list.hpp"
#include "roster/container_names.hpp"

#include <deque>

namespace patroni::listing {

/// A list of containers, often of many clusters. It skips those of unwanted clusters, and reads
/// Patroni's keys for what the responses do not show.
class MembersOfRegistrator final : public MembersOfList {
public:
    MembersOfRegistrator(Seeds source, roster::Roster& known, observe::Contacts& results,
                         IsWantedCluster is_wanted);

    void on_listing(const Result<Discovery>& listed, requests::Time now) override;
    void on_keys(const Result<Discovery>& stored) override;
    void recheck_skipped(requests::Time now) override;
    std::vector<requests::Need> needs(Progress progress, requests::Time now) override;
    std::size_t size() const noexcept override { return size_; }

private:
    RosterState known_members() const override;
    Result<Census> list_members() override;
    bool examine(Census& listed, roster::Observations& observations, Overviews& overviews,
                 requests::Time now) override;
    bool awaits_source() const override;
    /// A second cluster of the same scope must not be missed.
    requests::Duration wait_for_others() const override { return observe::k_late_response; }
    std::optional<requests::Duration> search_interval(const Origin& api,
                                                      Progress progress) const override {
        return interval_if_unplaced(api, progress);
    }

    void search_keys(const Findings& found);

    IsWantedCluster is_wanted_;
    bool skips_other_clusters_;
    roster::Members skipped_;
    std::size_t size_ = 0;
    roster::ContainerNames names_{roster::ContainerNames::Lifetime::lasting};

    KeySearch keys_;
    bool has_searched_keys_ = false;  ///< Since the last listing.
    std::deque<std::shared_ptr<const Seeds>> unread_keys_;
    std::vector<Discovery> stored_;  ///< The keys that were read since the last report.
};

}  // namespace patroni::listing
