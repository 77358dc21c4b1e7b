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

using std::chrono::milliseconds;

/// Round trips are measured again when they are older than this and a selection needs them.
constexpr std::chrono::seconds k_round_trip_lifetime{30};
/// Interval between attempts of a pending selection, and between connections to a member that
/// accepts none.
constexpr std::chrono::seconds k_retry_interval{2};

}  // namespace

int ClusterWatcher::add(Selector selector, milliseconds timeout, SelectionCallback done) {
    const int number = ++last_number_;
    selections_.emplace(number,
                        PendingSelection{std::move(selector), std::move(done),
                                         std::make_unique<transport::LoopTimer>(http_.context()),
                                         deadline_after(timeout)});
    try_selection(number);
    if (selections_.size() == 1 && selections_.contains(number)) {
        schedule_poll();  // No cluster may be known yet.
    }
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
    pending.timer->start(std::min<Time>(pending.deadline, now + k_retry_interval),
                         [this, number] { try_selection(number); });
    const auto found_cluster = find_cluster(pending.selector);
    ClusterEntry* cluster = found_cluster ? *found_cluster : nullptr;
    if (std::exchange(pending.cluster, cluster) != cluster && cluster != nullptr) {
        update_requests(*cluster);
    }
}

void ClusterWatcher::end_selection(int number, Result<Selection> result) {
    if (const auto pending = selections_.extract(number)) {
        pending.mapped().done(std::move(result));
    }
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
    if (*cluster == nullptr) {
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
    measure(**cluster, matching);
    // The DCS lists a failed member until its key expires, so a member must have responded once.
    std::erase_if(matching, [](const TopologyMember* member) { return !member->round_trip; });
    if (matching.empty()) {
        return std::nullopt;
    }
    if (selector.scope.empty()) {
        const std::lock_guard lock(mutex_);
        default_scope_ = topology->scope;
    }
    Selection selection;
    selection.member = topology::nearest(matching, random_engine()());
    selection.postgres = *selection.member.postgres;
    selection.topology = topology;
    return selection;
}

/// Returns nullptr if the cluster is not known yet.
Result<ClusterWatcher::ClusterEntry*> ClusterWatcher::find_cluster(const Selector& selector) {
    const auto* found =
        find(clusters_, selector.scope.empty() ? default_scope_ : selector.scope, selector.group);
    if (found != nullptr) {
        const Topology& now = *(*found)->live.topology();
        const auto choice = choices_.find({now.scope, now.group});
        if (choice != choices_.end() && choice->second.refusal()) {
            return *choice->second.refusal();
        }
    }
    if (found != nullptr && (*found)->live.topology()->kind != Topology::Kind::unknown) {
        return found->get();
    }
    if (!store_ && !missing_reason_.empty()) {  // In a DCS the cluster may still be created.
        return Error{.kind = ErrorKind::not_found, .message = missing_reason_};
    }
    if (found != nullptr || !selector.scope.empty() || !default_scope_.empty()) {
        return nullptr;
    }
    std::set<std::string> scopes;
    for (const auto& [name, cluster] : clusters_) {
        scopes.insert(name.first);
    }
    if (scopes.size() > 1) {
        return Error{.kind = ErrorKind::config,
                     .message = "several clusters match: choose one by its scope (" +
                                topology::some_scopes({scopes.begin(), scopes.end()}) + ")"};
    }
    return nullptr;
}

/// Measures the round trip of each matching member once, and again after a while if there is a
/// choice. Retries members that accepted no connection, sooner if no other member matches.
void ClusterWatcher::measure(ClusterEntry& cluster,
                             const std::vector<const TopologyMember*>& matching) {
    const auto now = steady_now();
    const bool is_old =
        now - cluster.measured_at >= (matching.empty() ? k_retry_interval : k_round_trip_lifetime);
    if (is_old) {
        cluster.measured_at = now;
    }
    const auto topology = cluster.live.topology();
    for (const TopologyMember& member : topology->members) {
        const bool matches = std::ranges::binary_search(matching, &member);
        const bool is_choice = matches && matching.size() > 1;
        if ((matches && !member.round_trip) || (is_old && (is_choice || member.unreachable))) {
            cluster.prober.measure(member);
        }
    }
}

Error ClusterWatcher::selection_timeout(const Selector& selector) {
    const auto cluster = find_cluster(selector);
    const bool is_known = cluster && *cluster != nullptr;
    if (!is_known && source_error_) {
        return *source_error_;
    }
    Error error{.kind = ErrorKind::timeout};
    if (is_known) {
        error.message = topology::no_match_reason(*(*cluster)->live.topology(), selector);
    } else {
        const std::string& usual = default_scope_.empty() ? seeds_.scope : default_scope_;
        const std::string& scope = selector.scope.empty() ? usual : selector.scope;
        error.endpoint =
            is_complete_ && !endpoint_.empty() ? endpoint_ : dcs::all_endpoints(seeds_);
        error.delivery = is_complete_ ? Delivery::answered : Delivery::may_have_been_sent;
        if (!is_complete_) {
            error.message = "did not list the members in time";
        } else if (!missing_reason_.empty()) {
            error.message = missing_reason_;
        } else {
            const std::string name =
                scope.empty() ? "" : " " + in_quotes(text_of({scope, selector.group}));
            error.message =
                "no cluster" + name + " found" + (store_ ? ". Check the namespace" : "");
        }
    }
    if (source_error_) {
        error.message += "\n  the source cannot be read: " + to_line(*source_error_);
    }
    return error;
}

}  // namespace patroni
