#pragma once

#include "listing/member_list.hpp"

namespace patroni::listing {

/// Member URLs lead to one cluster, whose `GET /cluster` lists the members; see seed_list.hpp.
class MembersOfSeeds final : public MemberList {
public:
    MembersOfSeeds(Seeds source, roster::Roster& known, observe::Contacts& results);

    void forget(const std::string& scope) override;
    std::vector<requests::Need> needs(Progress progress, requests::Time now) override;
    std::shared_ptr<OverviewNeeds> overview_of(
        const observe::ObservedCluster& /*cluster*/) const override {
        return overview_;
    }
    OverviewNeeds* overview_of_seeds() const noexcept override { return overview_.get(); }
    requests::Addresses spare_seeds() const override { return spare_; }

private:
    Result<Census> list_members() override;
    Result<Census> list_for_report(requests::Time now) override;
    void note_addresses(const Census& listed) override;
    bool examine(Census& listed, roster::Observations& observations, Overviews& overviews,
                 requests::Time now) override;
    std::optional<Error> why_not_listed() const override;
    bool needs_response(const Origin& api) const override;
    requests::Duration wait_for_others() const override { return requests::Duration(0); }

    std::optional<Error> error_of_seeds() const;
    requests::Addresses own_members(const Census& listed) const;

    std::shared_ptr<OverviewNeeds> overview_;
    requests::Addresses spare_;
};

}  // namespace patroni::listing
