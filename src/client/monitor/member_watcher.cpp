#include "monitor/member_watcher.hpp"

#include "base/clock.hpp"
#include "base/earlier.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "discovery/discover.hpp"
#include "observe/member_identity.hpp"

#include <algorithm>
#include <utility>

namespace patroni::monitor {
namespace {

using observe::ObservedCluster;
using observe::ObservedClusters;

/// A report covers all members of the source. This time between two reports limits their share of
/// the processor. With three members it rounds to zero.
constexpr std::chrono::microseconds k_report_gap_per_member{100};
/// The same after an update that has only found that first responses are missing.
constexpr std::chrono::microseconds k_check_gap_per_member{10};
/// A start with more members than this is background work, which has lower limits.
constexpr std::size_t k_max_members_in_foreground = 48;

bool has_leader(const ObservedClusters& report, const std::string& scope) {
    return std::ranges::any_of(report.clusters, [&](const ObservedCluster& cluster) {
        return cluster.scope == scope && cluster.leader() != nullptr;
    });
}

/// A standby cluster has the identifier of its upstream. Returns an empty text unless one fits.
std::string only_scope_with(const std::string& system_identifier, const ObservedClusters& report) {
    const auto field = &ObservedCluster::system_identifier;
    if (std::ranges::count(report.clusters, system_identifier, field) != 1) {
        return {};
    }
    return std::ranges::find(report.clusters, system_identifier, field)->scope;
}

/// False if a report would show nothing new, as after most probes of the leader.
bool is_news(const observe::Contact& contact, const WatchedCluster& cluster) {
    const MemberStatus* response = contact.response();
    if (contact.change != observe::Contact::Change::none) {
        return true;
    }
    if (response == nullptr) {
        return false;
    }
    if (observe::runs_as_leader(*response)) {
        const Topology& topology = *cluster.live.topology();
        const TopologyMember* holder = topology.lock_holder();
        return !has_working_leader(topology) || holder == nullptr ||
               holder->patroni_name != response->name.value_or(holder->patroni_name) ||
               cluster.live.lock_expiry().doubted_from() <= contact.ended_at;
    }
    const bool shows_free_lock = response->cluster_unlocked && contact.has_new_dcs_contact;
    return shows_free_lock || cluster.interest().is_observed;  // Its lag has changed.
}

requests::Addresses addresses_of(const observe::Namesakes& clusters,
                                 const requests::Addresses& spare) {
    requests::Addresses addresses;
    for (const ObservedCluster* cluster : clusters) {
        for (const MemberHealth& member : cluster->members) {
            if (member.discovered.api) {
                addresses.emplace(*member.discovered.api, member.postgres);
            }
        }
    }
    addresses.insert(spare.begin(), spare.end());
    return addresses;
}

}  // namespace

MemberWatcher::MemberWatcher(std::weak_ptr<Host> host, Seeds& seeds, roster::Roster& roster,
                             ClusterTable& clusters, requests::Dispatcher& dispatcher,
                             boost::asio::io_context& context)
    : host_(std::move(host)),
      seeds_(seeds),
      roster_(roster),
      clusters_(clusters),
      dispatcher_(dispatcher),
      timer_(context) {}

void MemberWatcher::start(std::optional<Error> store_error) {
    if (!list_) {
        list_ = listing::MemberList::make(seeds_, roster_, dispatcher_.contacts(),
                                          std::bind_front(&MemberWatcher::is_wanted, this));
        owner_ = dispatcher_.add_owner(
            [this](const requests::Request& request, const requests::Answer& answer) {
                const auto host = host_.lock();  // A callback may destroy the Monitor.
                on_own_answer(request, answer);
            });
    }
    if (store_error) {
        list_->on_listing(*std::move(store_error), steady_now());
    }
    request_report();
}

void MemberWatcher::stop() {
    list_.reset();
    timer_.stop();
    dispatcher_.remove_owner(owner_);
}

void MemberWatcher::forget(const std::string& scope) {
    if (list_) {
        list_->forget(scope);
    }
    roster_.on_cluster_forgotten(scope, wall_now());
}

void MemberWatcher::list_again() {
    missing_reason_.clear();
    has_cluster_ = has_cluster_ && !clusters_.empty();
    if (list_) {
        list_->list_again(steady_now());
        state_needs();
    }
}

// Answers

void MemberWatcher::on_own_answer(const requests::Request& request,
                                  const requests::Answer& answer) {
    if (const auto* found = std::get_if<Result<Discovery>>(&answer)) {
        if (request.need.query == requests::Query::listing) {
            list_->on_listing(*found, steady_now());
        } else {
            list_->on_keys(*found);
        }
        state_needs();
    } else if (request.need.query != requests::Query::status &&
               list_->overview_of_seeds() != nullptr) {
        pass_to_overview(*list_->overview_of_seeds(), request, answer);
        state_needs();
    } else if (const auto* overview = std::get_if<Result<ClusterOverview>>(&answer)) {
        list_->on_other_members(request.need.server, *overview, steady_now());
        state_needs();
    } else if (std::holds_alternative<requests::NewContact>(answer) &&
               ++own_results_ % (listing::MemberList::k_max_first_needs / 2) == 0) {
        state_needs();
    }
    if (report_due_ || !std::holds_alternative<requests::Sent>(answer)) {
        request_report();
    }
}

void MemberWatcher::on_answer(const Name& name, const requests::Request& request,
                              const requests::Answer& answer) {
    WatchedCluster& cluster = clusters_.entry(name);
    if (request.need.query != requests::Query::status) {
        for (const auto& overview : cluster.overviews) {
            if (overview->has_member(request.need.server)) {
                pass_to_overview(*overview, request, answer);
            }
        }
    }
    if (std::holds_alternative<requests::Sent>(answer) ||
        (request.need.query == requests::Query::status &&
         !is_news(dispatcher_.contacts().at(request.need.server), cluster))) {
        return;
    }
    if (list_) {
        request_report();
    } else {
        report_without_list(name, cluster);
    }
}

void MemberWatcher::pass_to_overview(listing::OverviewNeeds& overview,
                                     const requests::Request& request,
                                     const requests::Answer& answer) {
    const Origin& member = request.need.server;
    if (const auto* read = std::get_if<Result<ClusterOverview>>(&answer)) {
        const bool lists_nothing =
            *read && (*read)->members.empty() && seeds_.kind == Seeds::Kind::api;
        overview.on_overview(member, lists_nothing ? discovery::no_member_listed(member) : *read,
                             dispatcher_.contacts(), steady_now());
    } else if (const auto* config = std::get_if<Result<Value>>(&answer)) {
        overview.on_config(*config, steady_now());
    } else if (std::holds_alternative<requests::Sent>(answer)) {
        overview.on_sent(request.deadline());
    }
}

// Needs

void MemberWatcher::note_leader(const Name& name, const WatchedCluster& cluster) {
    const bool was_settled = leaderless_.empty();
    if (cluster.awaited != Awaited::nothing ||
        (cluster.interest().is_selected && !has_working_leader(*cluster.live.topology()))) {
        leaderless_.insert(name);
    } else {
        leaderless_.erase(name);
    }
    if (was_settled != leaderless_.empty()) {
        state_needs();
    }
}

void MemberWatcher::set_awaits_cluster(bool awaits) {
    if (std::exchange(awaits_cluster_, awaits) != awaits) {
        state_needs();
    }
}

void MemberWatcher::state_needs() {
    if (!list_) {
        return;
    }
    std::erase_if(leaderless_, [this](const Name& name) { return !clusters_.contains(name); });
    auto progress = listing::MemberList::Progress::no_cluster;
    if (has_cluster_) {
        const bool is_settled = leaderless_.empty() && !awaits_cluster_;
        progress = is_settled ? listing::MemberList::Progress::leader
                              : listing::MemberList::Progress::no_leader;
    }
    dispatcher_.set_demand(
        owner_, {.needs = list_->needs(progress, steady_now()),
                 .is_background = !has_cluster_ && list_->size() > k_max_members_in_foreground,
                 .is_urgent = !has_cluster_ && clusters_.has_selection()});
}

// Reports

void MemberWatcher::request_report() {
    const auto gap = (was_incomplete_ ? k_check_gap_per_member : k_report_gap_per_member) *
                     static_cast<int>(list_->size());
    report_due_ = updated_at_ + std::chrono::floor<requests::Duration>(gap);
    update();
}

void MemberWatcher::update() {
    const requests::Time now = steady_now();
    if (report_due_ && *report_due_ <= now) {
        report_due_ = list_->complete_at();
        was_incomplete_ = *report_due_ > now;
        if (!was_incomplete_) {
            report_due_.reset();
            make_report();
        }
        state_needs();
        updated_at_ = steady_now();
    }
    if (list_ && report_due_) {
        timer_.start(*report_due_, [this] {
            const auto host = host_.lock();
            update();
        });
    }
}

void MemberWatcher::make_report() {
    const bool is_first = !list_->has_reported();
    const auto report = list_->report(steady_now());
    if (!report) {
        error_ = report.error();
    } else {
        // What an earlier run knew of the other containers can be out of date.
        if (is_first && !has_leader(*report, seeds_.scope)) {
            list_->recheck_skipped(steady_now());
        }
        if (const requests::Time complete_at = list_->complete_at(); complete_at > steady_now()) {
            report_due_ = complete_at;
            return;
        }
        on_report(*report);
    }
    if (list_ && !has_cluster_ && (report || !seeds_.scope.empty())) {
        host_.lock()->publish_initial_state();
    }
}

void MemberWatcher::on_report(const ObservedClusters& report) {
    if (seeds_.scope.empty() && !seeds_.registrator_options.system_identifier.empty()) {
        seeds_.scope = only_scope_with(seeds_.registrator_options.system_identifier, report);
    }
    error_.reset();
    doubt_.reset();
    std::map<Name, observe::Namesakes> by_name;
    for (const ObservedCluster& observed : report.clusters) {
        const Name name = name_of(observed.scope, seeds_);
        // An unreachable member cannot be assigned to a cluster.
        if (name.first.empty() && !clusters_.contains(name) && observe::has_no_response(observed)) {
            error_ = observed.members.empty() ? std::nullopt : observed.members.front().error;
        } else if (is_followed(observed)) {
            by_name[name].push_back(&observed);
            if (seeds_.scope.empty() && !doubt_) {
                doubt_ = observe::doubt_of_only_scope(observed);
            }
        }
    }
    // A selection without a scope must see all clusters before it takes one for the only one.
    for (const auto& [name, namesakes] : by_name) {
        clusters_.entry(name);
    }
    const auto host = host_.lock();
    host->on_clusters_listed();
    missing_reason_.clear();
    std::set<Name> reported;
    for (const auto& [name, namesakes] : by_name) {
        if (on_namesakes(name, namesakes)) {
            reported.insert(name);
        }
        if (!list_) {
            return;
        }
    }
    has_cluster_ = !reported.empty();
    if (is_store(seeds_.kind) || error_) {
        return;
    }
    if (!has_cluster_) {
        missing_reason_ = why_missing(report);
    }
    // Without a DCS, a cluster ends when none of its members is listed or remembered. The probes
    // decide about a primary, even if a seed now leads to another cluster.
    clusters_.for_each([&](const Name& name, WatchedCluster& cluster) {
        if (!reported.contains(name) && !cluster.live.topology()->writable) {
            if (!by_name.contains(name)) {
                cluster.addresses.clear();
                cluster.overviews.clear();
            }
            host->on_cluster_unlisted(name);
        }
    });
}

/// Returns false if none of the clusters is the one that this Monitor follows.
bool MemberWatcher::on_namesakes(const Name& name, const observe::Namesakes& namesakes) {
    WatchedCluster& cluster = clusters_.entry(name);
    if (awaits_overview(cluster, namesakes)) {
        return true;
    }
    cluster.addresses = addresses_of(namesakes, list_->spare_seeds());
    observe::ClusterChoice& choice =
        clusters_.choices.try_emplace(name, seeds_.registrator_options.system_identifier)
            .first->second;
    const ObservedCluster* observed = choice.choose(namesakes);
    cluster.live.set_outlived(choice.is_outlived());
    if (observed == nullptr && !choice.refusal()) {
        return false;
    }
    if (observed != nullptr) {
        check_unlisted_members(*observed);
        const auto overview = list_->overview_of(*observed);
        cluster.live.on_observed(*observed, overview ? overview->facts() : observe::OverviewFacts(),
                                 dispatcher_.contacts(), steady_now());
    }
    if (!cluster.live.has_events()) {  // A program may wait for `writable` after `current`.
        cluster.live.start_events();
    }
    cluster.live.on_contacts(dispatcher_.contacts(), steady_now());
    host_.lock()->publish_changes(cluster);
    return true;
}

/// Gives the cluster its overviews. Its first status waits for them, because they can rename it.
bool MemberWatcher::awaits_overview(WatchedCluster& cluster, const observe::Namesakes& namesakes) {
    cluster.overviews.clear();
    for (const ObservedCluster* observed : namesakes) {
        auto overview = list_->overview_of(*observed);
        if (overview && std::ranges::count(cluster.overviews, overview) == 0) {
            cluster.overviews.push_back(std::move(overview));
        }
    }
    if (cluster.live.topology()->kind != Topology::Kind::unknown) {
        return false;
    }
    cluster.set_interest(clusters_.interest_in(*cluster.live.topology()));
    cluster.state_needs();
    const auto until = cluster.overview_awaited_until();
    report_due_ = earlier(report_due_, until);
    return until.has_value();
}

bool MemberWatcher::is_wanted(const std::string& scope,
                              const std::string& system_identifier) const {
    const auto choice = clusters_.choices.find(name_of(scope, seeds_));
    return !has_other_scope(scope) &&
           (choice == clusters_.choices.end() || !choice->second.is_excluded(system_identifier));
}

/// A removed cluster that only the roster knows must not make a selection ambiguous.
bool MemberWatcher::is_followed(const ObservedCluster& observed) const {
    if (has_other_scope(observed.scope)) {
        return false;
    }
    return !seeds_.scope.empty() || clusters_.contains(name_of(observed.scope, seeds_)) ||
           !observe::has_only_missing_containers(observed);
}

/// A member reports its own cluster, even if the seeds name another scope.
bool MemberWatcher::has_other_scope(const std::string& scope) const {
    return !is_store(seeds_.kind) && !seeds_.scope.empty() && !scope.empty() &&
           scope != seeds_.scope;
}

/// A new member can have the key and the address of a container that was in another cluster.
void MemberWatcher::check_unlisted_members(const ObservedCluster& observed) {
    if (seeds_.scope.empty() || observed.lock_source == FactSource::none) {
        return;
    }
    const auto earlier = std::exchange(unlisted_members_, {});
    unlisted_members_.insert(observed.unlisted_members.begin(), observed.unlisted_members.end());
    if (!std::ranges::includes(earlier, unlisted_members_)) {
        list_->recheck_skipped(steady_now());
    }
}

/// Returns an empty text if the requested cluster may still appear.
std::string MemberWatcher::why_missing(const ObservedClusters& report) const {
    std::vector<std::string> scopes = roster_.scopes();
    if (scopes.empty() || report.lacks_container) {
        return {};
    }
    const auto choice = clusters_.choices.find(name_of(seeds_.scope, seeds_));
    if (choice != clusters_.choices.end() && choice->second.may_be_upgraded()) {
        return {};
    }
    const std::string& identifier = choice != clusters_.choices.end()
                                        ? choice->second.system_identifier()
                                        : seeds_.registrator_options.system_identifier;
    if (!identifier.empty()) {
        return "the source has no cluster with the system identifier " + shown_word(identifier) +
               ". If that cluster was replaced, " + observe::k_replaced_cluster_remedy;
    }
    if (seeds_.scope.empty()) {
        return {};
    }
    return "the source has no cluster " + in_quotes(seeds_.scope) + ", only " +
           observe::some_scopes(std::move(scopes));
}

// After the loss of a DCS

void MemberWatcher::on_store_lost(WatchedCluster& cluster) {
    observe::Contacts& contacts = dispatcher_.contacts();
    for (const TopologyMember& member : cluster.live.topology()->members) {
        if (!member.api) {
            continue;
        }
        cluster.addresses.emplace(*member.api, member.postgres);
        if (steady_now() - contacts.at(*member.api).ended_at >= observe::k_leader_silence) {
            contacts.forget(*member.api);  // The keys are newer.
        }
    }
}

/// Members that had already left the DCS do not come back.
void MemberWatcher::report_without_list(const Name& name, WatchedCluster& cluster) {
    Census known;
    known.source = to_string(seeds_.kind);
    known.is_remembered = true;
    for (const TopologyMember& member : cluster.live.topology()->members) {
        known.members.push_back({.name = member.name,
                                 .scope = text_of(name),
                                 .api = member.api,
                                 .postgres = member.postgres,
                                 .registrator = {}});
    }
    const auto observations = listing::observations_of(known.members, dispatcher_.contacts());
    const ObservedClusters report = observe::observe_clusters(known, observations);
    observe::Namesakes namesakes;
    for (const ObservedCluster& observed : report.clusters) {
        namesakes.push_back(&observed);
    }
    if (namesakes.empty()) {
        return;
    }
    observe::ClusterChoice& choice = clusters_.choices.try_emplace(name).first->second;
    if (const ObservedCluster* observed = choice.choose(namesakes)) {
        cluster.live.on_observed(*observed, {}, dispatcher_.contacts(), steady_now());
    }
    cluster.live.set_outlived(choice.is_outlived());
}

}  // namespace patroni::monitor
