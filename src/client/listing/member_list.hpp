#pragma once

#include "listing/findings.hpp"
#include "listing/other_clusters.hpp"
#include "listing/overview_needs.hpp"
#include "observe/contacts.hpp"
#include "roster/roster.hpp"

#include <patroni/seeds.hpp>

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::listing {

/// The members of a Monitor that has no keys from a DCS. It states what it needs to find their
/// clusters. Its *report* is the observed clusters, from the last results. No I/O.
///
/// Each kind of source has a subclass: MembersOfSeeds, MembersOfList, MembersOfRegistrator and
/// MembersOfLostDcs.
class MemberList {
public:
    /// `roster` and `contacts` must outlive the list. Containers of a cluster are not queried again
    /// unless it `is_wanted`.
    static std::unique_ptr<MemberList> make(Seeds seeds, roster::Roster& roster,
                                            observe::Contacts& contacts, IsWantedCluster is_wanted);
    virtual ~MemberList() = default;
    MemberList(const MemberList&) = delete;
    MemberList& operator=(const MemberList&) = delete;

    // The results of its needs. A kind ignores those that it never states.

    /// For a DCS, pass its error.
    virtual void on_listing(const Result<Discovery>& /*listed*/, requests::Time /*now*/) {}
    virtual void on_keys(const Result<Discovery>& /*stored*/) {}
    virtual void on_other_members(const Origin& /*sender*/,
                                  const Result<ClusterOverview>& /*overview*/,
                                  requests::Time /*now*/) {}

    /// Queries the containers of other clusters once more, because one may have been replaced.
    virtual void recheck_skipped(requests::Time now) { query_from(now); }
    /// Drops all that it has read about the members that the roster has for this cluster.
    virtual void forget(const std::string& scope) { forget_contacts(scope); }
    /// Starts from the present roster, and reads the source without the usual wait.
    virtual void list_again(requests::Time /*now*/) { update_addresses(); }

    /// What the Monitor has found so far.
    enum class Progress { no_cluster, no_leader, leader };
    /// The Scheduler compares all needs of an owner for each request. Ask again for the next ones.
    static constexpr std::size_t k_max_first_needs = 200;
    virtual std::vector<requests::Need> needs(Progress progress, requests::Time now) = 0;

    /// A report before this time would lack first responses that can still come.
    requests::Time complete_at() const;
    /// It can show that Patroni's keys are needed. `complete_at` then waits for them.
    Result<observe::ObservedClusters> report(requests::Time now);
    bool has_reported() const noexcept { return has_reported_; }

    /// nullptr if the cluster of the last report has none.
    virtual std::shared_ptr<OverviewNeeds> overview_of(
        const observe::ObservedCluster& /*cluster*/) const {
        return nullptr;
    }
    /// nullptr unless the source has member URLs.
    virtual OverviewNeeds* overview_of_seeds() const noexcept { return nullptr; }
    /// See `SeedList::spare`.
    virtual requests::Addresses spare_seeds() const { return {}; }
    /// All addresses whose results are in use.
    std::set<Origin> addresses() const;
    /// What a report costs, in members.
    virtual std::size_t size() const noexcept { return members_.size(); }
    /// Why the members are those of an earlier time. Empty if they are not.
    std::string problem() const;

protected:
    using Overviews = std::vector<observe::OverviewAnswer>;

    MemberList(Seeds seeds, roster::Roster& roster, observe::Contacts& contacts);

    // What depends on the kind of source

    /// The members, with the addresses at which this host reaches them.
    virtual Result<Census> list_members() = 0;
    virtual Result<Census> list_for_report(requests::Time /*now*/) { return list_members(); }
    /// Sets `members()`.
    virtual void note_addresses(const Census& listed);
    /// Fills `overviews` and updates the roster. Returns `Findings::has_other_clusters`.
    virtual bool examine(Census& listed, roster::Observations& observations, Overviews& overviews,
                         requests::Time now) = 0;
    virtual std::optional<Error> why_not_listed() const = 0;
    /// True while no report is possible without a result from the source.
    virtual bool awaits_source() const { return false; }
    /// True if the cluster of this address is still open.
    virtual bool needs_response(const Origin& api) const { return !contacts_.at(api).has_result(); }
    /// How long a report waits for the other members once one has responded.
    virtual requests::Duration wait_for_others() const { return requests::k_time_for_all_members; }
    /// The interval for a member that `needs_response` no longer. nullopt: it gets no request.
    virtual std::optional<requests::Duration> search_interval(const Origin& api,
                                                              Progress progress) const;

    // For the subclasses

    const Seeds& seeds() const noexcept { return *seeds_; }
    const std::shared_ptr<const Seeds>& shared_seeds() const noexcept { return seeds_; }
    roster::Roster& roster() const noexcept { return roster_; }
    observe::Contacts& contacts() const noexcept { return contacts_; }
    const requests::Addresses& members() const noexcept { return members_; }
    void add_member(const Origin& api, const std::optional<HostPort>& postgres);
    /// Lists the members again. After a failure, the earlier ones stay.
    void update_addresses();
    /// Earlier requests do not count as the first one of a member.
    void query_from(requests::Time time) { queried_from_ = time; }
    /// Returns the members whose results were dropped.
    roster::Members forget_contacts(const std::string& scope);
    /// `checks_port`: see Need.
    void add_member_needs(std::vector<requests::Need>& needs, Progress progress,
                          bool checks_port) const;

private:
    std::shared_ptr<const Seeds> seeds_;
    roster::Roster& roster_;
    observe::Contacts& contacts_;
    requests::Addresses members_;
    requests::Time queried_from_{};
    bool has_reported_ = false;
};

/// For a contact without a response.
Error error_of(const observe::Contact& contact);

/// The last results of these members, as a report needs them.
roster::Observations observations_of(roster::Members& members, const observe::Contacts& contacts);

/// Adds the overview of the cluster with the indices `members`. Without one, the report must say
/// so: a cluster whose members are not confirmed cannot replace the chosen one.
void add_overview_answer(const Findings& found, const OverviewNeeds& overview,
                         const std::vector<std::size_t>& members);

}  // namespace patroni::listing
