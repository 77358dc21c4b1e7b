#pragma once

#include "listing/member_list.hpp"

namespace patroni::monitoring {

/// Member URLs lead to one cluster, whose `GET /cluster` lists the members; see seed_list.hpp.
class MembersOfSeeds final : public MemberList {
public:
    MembersOfSeeds(Seeds source, roster::Roster& known, topology::Contacts& results);

    void forget(const std::string& scope) override;
    std::vector<Need> needs(Progress progress, Time now) override;
    std::shared_ptr<OverviewNeeds> overview_of(
        const topology::ObservedCluster& /*cluster*/) const override {
        return overview_;
    }
    OverviewNeeds* overview_of_seeds() const noexcept override { return overview_.get(); }
    Addresses spare_seeds() const override { return spare_; }

private:
    Result<Census> list_members() override;
    Result<Census> list_for_report(Time now) override;
    void note_addresses(const Census& listed) override;
    bool examine(Census& listed, roster::Observations& observations, Overviews& overviews,
                 Time now) override;
    std::optional<Error> why_not_listed() const override;
    bool needs_response(const Origin& api) const override;
    Duration wait_for_others() const override { return Duration(0); }

    std::optional<Error> error_of_seeds() const;
    Addresses own_members(const Census& listed) const;

    std::shared_ptr<OverviewNeeds> overview_;
    Addresses spare_;
};

}  // namespace patroni::monitoring
