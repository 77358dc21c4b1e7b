// The part of ClusterWatcher that selects members.
#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "base/text.hpp"
#include "codec/member_names.hpp"
#include "dcs/find_endpoints.hpp"
#include "discovery/kubernetes_advice.hpp"
#include "monitor/address_advice.hpp"
#include "monitor/cluster_watcher.hpp"
#include "observe/published_addresses.hpp"
#include "routing/member_address.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

namespace patroni {
namespace {

monitor::ReadChoice::Facts choice_facts(const monitor::WatchedCluster& cluster,
                                        const Topology& usable) {
    return {usable, [&cluster](const TopologyMember& member) { return cluster.can_return(member); },
            steady_now()};
}

/// One slow response must not exclude a member for long.
void measure_unused(monitor::WatchedCluster& cluster, monitor::ReadChoice& choice,
                    const Selector& selector, const monitor::ReadChoice::Facts& facts) {
    for (const TopologyMember* member : choice.members_to_measure(selector, facts)) {
        cluster.measure_again(*member, facts.now);
        cluster.state_needs();
    }
}

/// Registrator and Patroni's keys can show a cluster whose members have all failed from the start.
std::optional<Error> error_of_all_members(const Topology& cluster,
                                          const observe::Contacts& contacts) {
    return cluster.writable ? std::nullopt : monitor::error_of_rest_apis(cluster, contacts);
}

}  // namespace

int ClusterWatcher::add(Selector selector, std::chrono::milliseconds timeout,
                        SelectionCallback done) {
    renew_write_permissions();  // After a freeze, this call can precede the timer.
    add_interest(selector.scope, requests::interest_of(selector));
    if (is_stopped_) {  // A listener has destroyed the Monitor.
        return 0;
    }
    const int number = ++last_number_;
    selections_.emplace(number,
                        PendingSelection{std::move(selector), std::move(done),
                                         std::make_unique<transport::LoopTimer>(http_.context()),
                                         deadline_after(timeout)});
    try_selection(number);
    note_awaited_clusters();
    return number;
}

void ClusterWatcher::refuse_selections() {
    refuses_selections_ = true;
    retry_selections();
}

void ClusterWatcher::try_selection(int number) {
    const auto found = selections_.find(number);
    if (found == selections_.end() || is_stopped_) {
        return;
    }
    PendingSelection& pending = found->second;
    pending.retry_at.reset();
    if (auto result = select(pending)) {
        return end_selection(number, *std::move(result));
    }
    const auto now = steady_now();
    if (now >= pending.deadline && !pending.retry_at) {
        return end_selection(number, source_check_->explained(pending.selector.scope,
                                                              selection_timeout(pending.selector)));
    }
    pending.timer->start(pending.retry_at.value_or(pending.deadline), [this, number] {
        const auto self = shared_from_this();  // A callback may destroy the Monitor.
        try_selection(number);
    });
    if (const auto cluster = find_cluster(pending.selector);
        cluster && *cluster != nullptr && !pending.awaited_cluster) {
        const Topology& topology = *(*cluster)->live.topology();
        pending.awaited_cluster = {topology.scope, topology.group};
        state_needs(**cluster);
    }
}

void ClusterWatcher::end_selection(int number, Result<Selection> result) {
    const auto pending = selections_.extract(number);
    if (!pending) {
        return;
    }
    if (const auto& name = pending.mapped().awaited_cluster; name && clusters_.contains(*name)) {
        state_needs(clusters_.entry(*name));
    }
    note_awaited_clusters();
    pending.mapped().done(std::move(result));
}

/// A new cluster must not wait for the next routine listing.
void ClusterWatcher::note_awaited_clusters() {
    members_->set_awaits_cluster(std::ranges::any_of(
        selections_, [](const auto& entry) { return !entry.second.awaited_cluster; }));
}

void ClusterWatcher::retry_selections() {
    std::vector<int> numbers;
    for (const auto& [number, pending] : selections_) {
        numbers.push_back(number);
    }
    for (const int number : numbers) {
        try_selection(number);
    }
}

/// Returns nullopt if no member matches yet.
std::optional<Result<Selection>> ClusterWatcher::select(PendingSelection& pending) {
    const Selector& selector = pending.selector;
    if (refuses_selections_) {
        return monitor_closed();
    }
    if (const double limit = selector.max_lag_seconds.value_or(0); limit < 0 || std::isnan(limit)) {
        return Error{.kind = ErrorKind::config, .message = "max_lag_seconds must be 0 or more"};
    }
    if (watch_error_) {
        return *watch_error_;
    }
    if (auto mistake = source_check_->mistake(selector.scope)) {
        return *std::move(mistake);
    }
    if (!is_complete_) {
        source_check_->on_awaited(selector.scope);
        return std::nullopt;
    }
    const auto cluster = find_cluster(selector);
    if (!cluster) {
        return cluster.error();
    }
    if (*cluster == nullptr) {
        source_check_->on_awaited(selector.scope);
        return std::nullopt;
    }
    if (!(*cluster)->is_ready_for(selector) || doubt_of_scope(selector)) {
        return std::nullopt;
    }
    const auto topology = (*cluster)->live.topology();
    if (!routing::may_match_later(*topology, selector)) {
        return Error{.kind = ErrorKind::unsupported, .message = topology->why_not_writable};
    }
    for (const std::string& name : selector.names) {
        if (auto checked = codec::check_unambiguous(topology->members, name); !checked) {
            return std::move(checked).error();
        }
    }
    const auto usable = hung_poolers_.applied_to(topology, selector);
    const TopologyMember* member = choose(**cluster, *usable, pending);
    if (member == nullptr) {
        return std::nullopt;
    }
    if (selector.scope.empty()) {
        clusters_.set_default_scope(topology->scope);
    }
    source_check_->on_found(selector.scope);
    return Selection{.member = *member,
                     .postgres = *member->postgres,
                     .topology = topology,
                     .address = routing::session_address(*member, selector)};
}

const TopologyMember* ClusterWatcher::choose(WatchedCluster& cluster, const Topology& usable,
                                             PendingSelection& pending) {
    const Selector& selector = pending.selector;
    const auto facts = choice_facts(cluster, usable);
    if (selector.target == Selector::Target::primary) {
        const auto primary = routing::matching_members(facts.cluster, selector);
        cluster.measure(primary);
        for (const TopologyMember* other :
             monitor::members_to_compare(facts.cluster, dispatcher_->contacts())) {
            cluster.measure({other});
        }
        return !primary.empty() && cluster.can_return(*primary.front()) ? primary.front() : nullptr;
    }
    monitor::ReadChoice& choice = read_choice(*cluster.live.topology());
    const auto candidates = choice.candidates(selector, facts);
    cluster.measure(candidates);
    if (const auto until = choice.awaited_until(candidates, facts);
        until && *until < pending.deadline) {
        pending.retry_at = until;
        return nullptr;
    }
    const TopologyMember* chosen = choice.choose(selector, facts);
    if (chosen == nullptr) {
        return nullptr;
    }
    measure_unused(cluster, choice, selector, facts);
    if (std::string warning = choice.note_choice(selector, *chosen, facts); !warning.empty()) {
        write_log(warning_log_, LogLevel::warning, std::move(warning));
    }
    return chosen;
}

monitor::Destinations ClusterWatcher::destinations(const Topology& topology,
                                                   const Selector& selector) {
    WatchedCluster* cluster = clusters_.find(topology.scope, topology.group);
    if (cluster == nullptr || refuses_selections_ || !cluster->is_ready_for(selector)) {
        return {};
    }
    const auto usable = hung_poolers_.applied_to(cluster->live.topology(), selector);
    const auto facts = choice_facts(*cluster, *usable);
    monitor::ReadChoice& choice = read_choice(*cluster->live.topology());
    monitor::Destinations found = choice.destinations(selector, facts);
    measure_unused(*cluster, choice, selector, facts);
    // If the leader's Patroni hangs later, its first measurement would delay the fallback.
    if (routing::has_fallback(selector)) {
        const Selector fallback = routing::fallback_of(selector, *usable);
        cluster->measure(routing::matching_members(*usable, fallback));
    }
    return found;
}

void ClusterWatcher::report_hung_pooler(const HostPort& pooler, bool is_hung) {
    hung_poolers_.set(pooler, is_hung);
    if (!is_hung) {
        retry_selections();
    }
}

void ClusterWatcher::report_full(const Selector& pool, const HostPort& postgres) {
    const auto cluster = clusters_.topology(pool.scope, pool.group);
    if (cluster && routing::member_at(*cluster, postgres) != nullptr) {
        read_choice(*cluster).on_full(postgres, steady_now());
    }
}

monitor::ReadChoice& ClusterWatcher::read_choice(const Topology& topology) {
    const Name name{topology.scope, topology.group};
    if (!read_choices_.contains(name)) {
        std::erase_if(read_choices_,
                      [this](const auto& entry) { return !clusters_.contains(entry.first); });
    }
    monitor::ReadChoice& choice = read_choices_[name];
    choice.distances.update(topology, dispatcher_->contacts());
    return choice;
}

Result<ClusterWatcher::WatchedCluster*> ClusterWatcher::find_cluster(const Selector& selector) {
    WatchedCluster* found = clusters_.find(selector.scope, selector.group);
    if (found != nullptr) {
        const Topology& now = *found->live.topology();
        const auto choice = clusters_.choices.find({now.scope, now.group});
        if (choice != clusters_.choices.end() && choice->second.refusal()) {
            return *choice->second.refusal();
        }
    }
    if (found != nullptr && found->live.topology()->kind != Topology::Kind::unknown) {
        return found;
    }
    if (!members_->missing_reason().empty()) {  // In a DCS the cluster may still be created.
        return Error{.kind = ErrorKind::not_found, .message = members_->missing_reason()};
    }
    if (found != nullptr || !selector.scope.empty() || !clusters_.default_scope().empty()) {
        return nullptr;
    }
    if (auto only = observe::only_scope(clusters_.scopes()); !only) {
        return std::move(only).error();
    }
    return nullptr;
}

std::optional<Error> ClusterWatcher::doubt_of_scope(const Selector& selector) const {
    const bool is_chosen = !selector.scope.empty() || !clusters_.default_scope().empty();
    return is_chosen ? std::nullopt : members_->doubt_of_only_scope();
}

bool ClusterWatcher::has_found_cluster() {
    bool has_found = false;
    clusters_.for_each([&](const Name&, const WatchedCluster& cluster) {
        const Topology& now = *cluster.live.topology();
        if (now.kind != Topology::Kind::unknown &&
            (store_ || !error_of_all_members(now, dispatcher_->contacts()))) {
            has_found = true;
        }
    });
    return has_found;
}

std::optional<Error> ClusterWatcher::why_awaited(const std::string& scope) {
    Selector selector;
    selector.scope = scope;
    const auto cluster = find_cluster(selector);
    if (watch_error_ || refuses_selections_ || !cluster) {
        return std::nullopt;
    }
    if (*cluster == nullptr) {
        return selection_timeout(selector);
    }
    if (store_) {
        return std::nullopt;
    }
    return error_of_all_members(*(*cluster)->live.topology(), dispatcher_->contacts());
}

std::string ClusterWatcher::source_problem(const Selector& selector) {
    if (watch_error_) {
        return to_line(*watch_error_);
    }
    if (!members_) {  // It has not been started.
        return "";
    }
    const auto cluster = find_cluster(selector);
    if (!cluster) {
        return "";
    }
    if (*cluster != nullptr) {
        return (*cluster)->live.missing_state();
    }
    if (!is_complete_ && !store_error_ && !members_->error()) {
        return "";
    }
    return to_line(source_check_->explained(selector.scope, selection_timeout(selector)));
}

void ClusterWatcher::warn_of_rest_apis(const Topology& now) {
    if (is_stopped_ || !warning_log_.is_enabled(LogLevel::warning)) {
        return;
    }
    std::string warning =
        rest_api_warnings_.review(now, dispatcher_->contacts(), source_ == Source::store);
    if (!warning.empty()) {
        write_log(warning_log_, LogLevel::warning, std::move(warning));
    }
}

std::string ClusterWatcher::label_hint() const {
    return discovery::label_hint(seeds_);
}

std::string ClusterWatcher::missing_cluster_text(const Selector& selector) const {
    const std::string& usual =
        clusters_.default_scope().empty() ? seeds_.scope : clusters_.default_scope();
    const std::string& scope = selector.scope.empty() ? usual : selector.scope;
    const std::string name =
        scope.empty() ? "" : " " + in_quotes(monitor::text_of({scope, selector.group}));
    const std::string text = "no cluster" + name + " found";
    std::set<std::string> others = clusters_.scopes();
    others.erase(scope);
    if (!others.empty() && scope.empty() && !selector.group && !store_) {
        return "the members of " + in_quotes(*others.begin()) +
               " have not reported their leader yet. Run patctl status";
    }
    if (!others.empty()) {
        return text + ", only " + observe::some_scopes({others.begin(), others.end()}) +
               ". Check its name";
    }
    return store_ ? text + ". Check the namespace" + label_hint() : text;
}

Error ClusterWatcher::selection_timeout(const Selector& selector) {
    const auto cluster = find_cluster(selector);
    const bool is_known = cluster && *cluster != nullptr;
    const std::optional<Error>& source_error = store_ ? store_error_ : members_->error();
    if (!is_known && source_error) {
        return *source_error;
    }
    if (auto doubt = is_known ? doubt_of_scope(selector) : std::nullopt) {
        return *std::move(doubt);
    }
    Error error{.kind = ErrorKind::timeout};
    if (is_known) {
        const Topology& now = *(*cluster)->live.topology();
        const auto usable = hung_poolers_.applied_to((*cluster)->live.topology(), selector);
        error.message = routing::no_match_reason(*usable, selector);
        for (const TopologyMember& member : now.members) {
            if (const auto problem = hung_poolers_.problem_of(member, selector); !problem.empty()) {
                error.message += "\n  " + problem;
            }
        }
        const auto published = roster_->members_of(monitor::text_of({now.scope, now.group}));
        if (monitor::needs_address_advice(now, published, dispatcher_->contacts())) {
            error.message += "\n  " + observe::address_advice();
        }
    } else {
        error.endpoint =
            is_complete_ && !store_endpoint_.empty() ? store_endpoint_ : dcs::all_endpoints(seeds_);
        error.delivery = is_complete_ ? Delivery::answered : Delivery::may_have_been_sent;
        if (!is_complete_) {
            error.message = "did not list the members in time";
        } else if (!missing_in_store_.empty()) {
            error.message = missing_in_store_;
        } else {
            error.message = missing_cluster_text(selector);
        }
    }
    if (source_error) {
        error.message += "\n  the source cannot be read: " + to_line(*source_error);
    }
    return error;
}

}  // namespace patroni
