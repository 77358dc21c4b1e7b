#pragma once

#include "listing/findings.hpp"
#include "listing/overview_needs.hpp"
#include "listing/seed_list.hpp"
#include "observe/contacts.hpp"
#include "roster/container_names.hpp"
#include "roster/roster.hpp"

#include <patroni/seeds.hpp>
#include <patroni/status.hpp>

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patroni::monitoring {

/// The members of a Monitor that has no keys from a DCS. They come from member URLs, a list,
/// registrator, or an earlier run. It states what it needs to find their clusters, and makes a
/// report from their last results. No I/O.
class MemberList {
public:
    /// Takes a scope and a system identifier. Containers of other clusters are not queried again.
    using IsWanted = std::function<bool(const std::string&, const std::string&)>;

    /// `roster` and `contacts` must outlive this object.
    MemberList(Seeds seeds, roster::Roster& roster, topology::Contacts& contacts,
               IsWanted is_wanted);

    /// For a DCS, pass its error.
    void on_listing(Result<Discovery> listed, Time now);
    void on_keys(Result<Discovery> stored);
    /// For a DCS that does not respond; see listing/other_members.hpp.
    void on_other_members(const Origin& sender, const Result<ClusterOverview>& overview, Time now);
    /// Queries the containers of other clusters once more, because one may have been replaced.
    void recheck_skipped(Time now);
    /// Drops all that it has read about the members that the roster has for this cluster.
    void forget(const std::string& scope);
    /// Starts from the present roster, and reads the source without the usual wait.
    void list_again(Time now);

    /// What the Monitor has found so far.
    enum class Progress { no_cluster, no_leader, leader };
    /// The Scheduler compares all needs of an owner for each request. Ask again for the next ones.
    static constexpr std::size_t k_max_first_needs = 200;
    std::vector<Need> needs(Progress progress, Time now);

    /// A report before this time would lack first responses that can still come.
    Time complete_at() const;
    /// It can show that Patroni's keys are needed. `complete_at` then waits for them.
    Result<topology::ObservedClusters> report(Time now);
    bool has_reported() const noexcept { return has_reported_; }

    /// nullptr if the cluster of the last report has none.
    std::shared_ptr<OverviewNeeds> overview_of(const topology::ObservedCluster& cluster) const;
    /// nullptr unless the source has member URLs.
    OverviewNeeds* overview_of_seeds() const noexcept { return overview_of_seeds_.get(); }
    /// See `SeedList::spare`.
    const Addresses& spare_seeds() const noexcept { return spare_; }
    /// All addresses whose results are in use.
    std::set<Origin> addresses() const;
    std::size_t size() const noexcept { return members_.size() + skipped_.size(); }
    /// Why the members are those of an earlier time. Empty if they are not.
    std::string problem() const;

private:
    using ClusterKey = std::pair<std::string, std::string>;  ///< Scope and system identifier.

    void forget_replaced_containers(const Discovery& listed);
    Result<Census> list_members();
    Result<Census> list_addresses() const;
    void skip_other_clusters(Census& listed);
    void note_addresses(const Census& listed);
    std::optional<Error> why_not_listed() const;
    bool needs_response(const Origin& api) const;
    std::optional<Error> error_of_seeds() const;
    void add_overviews(const Findings& found, Time now);
    void add_overview_of_seeds(const Findings& found);
    void search_keys(const Findings& found);

    std::shared_ptr<const Seeds> seeds_;
    roster::Roster& roster_;
    topology::Contacts& contacts_;
    IsWanted is_wanted_;

    std::optional<Result<Discovery>> listing_;
    Time listed_at_{};
    Time listing_needed_from_{};
    std::set<std::pair<std::string, Origin>> containers_;  ///< Of the last listing, with their IDs.
    Addresses members_;
    roster::Members skipped_;
    Addresses spare_;
    std::set<Origin> new_containers_;  ///< Since the last report.
    std::set<Origin> unplaced_;        ///< They have never responded.
    /// Containers that have just left the listing, with the `Contact::number` from before that.
    std::map<Origin, std::uint64_t> unlisted_;
    bool skips_other_clusters_;
    bool has_reported_ = false;

    std::shared_ptr<OverviewNeeds> overview_of_seeds_;  ///< Only for member URLs.
    std::map<ClusterKey, std::shared_ptr<OverviewNeeds>> overviews_;

    std::optional<Origin> lister_;  ///< The member that should list the others in place of the DCS.
    Time lists_others_at_{};

    KeySearch keys_;
    bool has_searched_keys_ = false;  ///< Since the last listing.
    std::deque<std::shared_ptr<const Seeds>> unread_keys_;
    std::vector<Discovery> stored_;
    roster::ContainerNames names_{roster::ContainerNames::Lifetime::lasting};
};

/// The last results of these members, as a report needs them.
roster::Observations observations_of(roster::Members& members, const topology::Contacts& contacts);

}  // namespace patroni::monitoring
