#pragma once

#include "listing/member_list.hpp"

namespace patroni::listing {

/// The DCS has not responded since the start. The members are those of an earlier run or of
/// Patroni's file, and one of them may list the others; see other_members.hpp.
class MembersOfLostDcs final : public MemberList {
public:
    MembersOfLostDcs(Seeds source, roster::Roster& known, observe::Contacts& results);

    void on_listing(const Result<Discovery>& listed, requests::Time now) override;
    void on_other_members(const Origin& sender, const Result<ClusterOverview>& overview,
                          requests::Time now) override;
    std::vector<requests::Need> needs(Progress progress, requests::Time now) override;

private:
    Result<Census> list_members() override;
    bool examine(Census& listed, roster::Observations& observations, Overviews& overviews,
                 requests::Time now) override;
    std::optional<Error> why_not_listed() const override;

    Error error_;                   ///< Of the DCS.
    std::optional<Origin> lister_;  ///< The member that should list the others.
    requests::Time lists_others_at_{};
};

}  // namespace patroni::listing
