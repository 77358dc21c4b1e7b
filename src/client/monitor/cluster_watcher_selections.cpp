// The part of ClusterWatcher that selects members.
#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/random_engine.hpp"
#include "base/text.hpp"
#include "codec/member_names.hpp"
#include "dcs/find_endpoints.hpp"
#include "monitor/cluster_watcher.hpp"
#include "topology/selection.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni {
namespace {

/// Members whose round trip is this much longer than the shortest one count as equally near, as in
/// the drivers of MongoDB.
constexpr std::chrono::milliseconds k_near{15};

const TopologyMember& nearest(const std::vector<const TopologyMember*>& members,
                              std::size_t random) {
    const auto distance = [](const TopologyMember* member) { return *member->round_trip; };
    const auto limit = distance(*std::ranges::min_element(members, {}, distance)) + k_near;
    std::vector<const TopologyMember*> near;
    std::ranges::copy_if(members, std::back_inserter(near),
                         [&](const auto* member) { return distance(member) <= limit; });
    return *near[random % near.size()];
}

}  // namespace

int ClusterWatcher::add(Selector selector, std::chrono::milliseconds timeout,
                        SelectionCallback done) {
    add_interest(selector.scope, monitoring::interest_of(selector));
    if (is_stopped_) {  // A listener has destroyed the Monitor.
        return 0;
    }
    const int number = ++last_number_;
    selections_.emplace(number,
                        PendingSelection{std::move(selector), std::move(done),
                                         std::make_unique<transport::LoopTimer>(http_.context()),
                                         deadline_after(timeout)});
    try_selection(number);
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
    if (auto result = select(pending.selector)) {
        return end_selection(number, *std::move(result));
    }
    const auto now = steady_now();
    if (now >= pending.deadline) {
        return end_selection(number, selection_timeout(pending.selector));
    }
    pending.timer->start(pending.deadline, [this, number] {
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
    pending.mapped().done(std::move(result));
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
std::optional<Result<Selection>> ClusterWatcher::select(const Selector& selector) {
    if (refuses_selections_) {
        return monitor_closed();
    }
    if (watch_error_) {
        return *watch_error_;
    }
    if (!is_complete_) {
        return std::nullopt;
    }
    const auto cluster = find_cluster(selector);
    if (!cluster) {
        return cluster.error();
    }
    if (*cluster == nullptr || !(*cluster)->is_ready_for(selector)) {
        return std::nullopt;
    }
    const auto topology = (*cluster)->live.topology();
    if (!topology::may_match_later(*topology, selector)) {
        return Error{.kind = ErrorKind::unsupported, .message = topology->why_not_writable};
    }
    for (const std::string& name : selector.names) {
        if (auto checked = codec::check_unambiguous(topology->members, name); !checked) {
            return std::move(checked).error();
        }
    }
    auto matching = topology::matching_members(*topology, selector);
    (*cluster)->measure(matching);
    std::erase_if(matching,
                  [&](const TopologyMember* member) { return !(*cluster)->can_return(*member); });
    if (matching.empty()) {
        return std::nullopt;
    }
    if (selector.scope.empty()) {
        clusters_.set_default_scope(topology->scope);
    }
    Selection selection;
    selection.member = nearest(matching, random_engine()());
    selection.postgres = *selection.member.postgres;
    selection.topology = topology;
    return selection;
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
    const std::set<std::string> scopes = clusters_.scopes();
    if (scopes.size() > 1) {
        return Error{.kind = ErrorKind::config,
                     .message = "several clusters match: choose one by its scope (" +
                                topology::some_scopes({scopes.begin(), scopes.end()}) + ")"};
    }
    return nullptr;
}

Error ClusterWatcher::selection_timeout(const Selector& selector) {
    const auto cluster = find_cluster(selector);
    const bool is_known = cluster && *cluster != nullptr;
    const std::optional<Error>& source_error = store_ ? store_error_ : members_->error();
    if (!is_known && source_error) {
        return *source_error;
    }
    Error error{.kind = ErrorKind::timeout};
    if (is_known) {
        error.message = topology::no_match_reason(*(*cluster)->live.topology(), selector);
    } else {
        const std::string& usual =
            clusters_.default_scope().empty() ? seeds_.scope : clusters_.default_scope();
        const std::string& scope = selector.scope.empty() ? usual : selector.scope;
        error.endpoint =
            is_complete_ && !store_endpoint_.empty() ? store_endpoint_ : dcs::all_endpoints(seeds_);
        error.delivery = is_complete_ ? Delivery::answered : Delivery::may_have_been_sent;
        if (!is_complete_) {
            error.message = "did not list the members in time";
        } else if (!missing_in_store_.empty()) {
            error.message = missing_in_store_;
        } else {
            const std::string name =
                scope.empty() ? "" : " " + in_quotes(monitoring::text_of({scope, selector.group}));
            error.message =
                "no cluster" + name + " found" + (store_ ? ". Check the namespace" : "");
        }
    }
    if (source_error) {
        error.message += "\n  the source cannot be read: " + to_line(*source_error);
    }
    return error;
}

}  // namespace patroni
