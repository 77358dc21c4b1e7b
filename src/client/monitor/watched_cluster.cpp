#include "monitor/watched_cluster.hpp"

#include "base/clock.hpp"
#include "base/earlier.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <utility>

namespace patroni::monitor {
namespace {

/// Round trips are measured again when they are older than this and a selection has a choice.
constexpr std::chrono::seconds k_round_trip_lifetime{30};

}  // namespace

WatchedCluster::WatchedCluster(routing::LiveCluster rules, boost::asio::io_context& context,
                               requests::Dispatcher& dispatcher,
                               requests::Dispatcher::Receiver on_answer,
                               std::function<void()> on_due)
    : live(std::move(rules)),
      dispatcher_(dispatcher),
      owner_(dispatcher.add_owner(std::move(on_answer))),
      on_due_(std::move(on_due)),
      timer_(context) {}

WatchedCluster::~WatchedCluster() {
    dispatcher_.remove_owner(owner_);
}

void WatchedCluster::set_interest(requests::Interest interest) {
    if (interest.is_selected && !interest_.is_selected) {
        interest_.is_selected = true;
        live.protect_writes(steady_now());
    }
    interest_.is_observed = interest.is_observed;
    interest_.reads = interest.reads;
    if (std::exchange(interest_.limits, interest.limits) != interest.limits) {
        live.set_limits(interest.limits, steady_now());
    }
}

void WatchedCluster::state_needs() {
    const requests::Time now = steady_now();
    const Topology& topology = *live.topology();
    RequestBudget& budget = dispatcher_.budget(owner_);
    if (const TopologyMember* holder = topology.lock_holder();
        lock_holder_ != (holder != nullptr ? holder->name : "")) {
        lock_holder_ = holder != nullptr ? holder->name : "";
        budget.refill();
    }
    std::vector<requests::Need> needs = needs_.update(
        {.live = live,
         .contacts = dispatcher_.contacts(),
         .addresses = addresses,
         .interest = interest_,
         .is_awaited = awaited != Awaited::nothing,
         .poll_affordable_at =
             budget.ready_at(addresses.empty() ? topology.members.size() : addresses.size())},
        now);
    if (interest_.is_any()) {
        for (const auto& overview : overviews) {
            if (auto need = overview->update(dispatcher_.contacts(), overview_facts(), now)) {
                needs.push_back(*std::move(need));
            }
        }
    }
    dispatcher_.set_demand(owner_, {.needs = std::move(needs),
                                    .is_background = !interest_.is_selected,
                                    .is_urgent = awaited == Awaited::primary,
                                    .members = topology.members.size()});
    if (const auto due = earlier(live.due(), earlier(needs_.due(), overview_awaited_until()))) {
        timer_.start(*due, on_due_);
    } else {
        timer_.stop();
    }
}

listing::OverviewNeeds::Facts WatchedCluster::overview_facts() const {
    const Topology& topology = *live.topology();
    const TopologyMember* holder = topology.lock_holder();
    const bool may_have_moved = holder != nullptr && (!holder->postgres || holder->unreachable);
    return {.is_observed = interest_.is_observed,
            .lacks_leader = !has_working_leader(topology) || may_have_moved,
            .is_split = topology.split,
            .lock_read_due = live.lock_expiry().lock_read_due()};
}

/// Without a watch, the polls keep the round trips current.
void WatchedCluster::measure(const std::vector<const TopologyMember*>& matching) {
    const requests::Time now = steady_now();
    const bool measures_all =
        matching.size() > 1 && addresses.empty() && now - measured_at_ >= k_round_trip_lifetime;
    if (measures_all) {
        measured_at_ = now;
    }
    bool has_measured = false;
    for (const TopologyMember* member : matching) {
        if (measures_all || !member->round_trip) {
            needs_.measure(*member, now);
            has_measured = true;
        }
    }
    if (has_measured) {
        state_needs();
    }
}

std::optional<requests::Time> WatchedCluster::overview_awaited_until() const {
    std::optional<requests::Time> until;
    for (const auto& overview : overviews) {
        until = std::max(until, overview->awaited_until(steady_now()));
    }
    return until;
}

bool WatchedCluster::is_ready_for(const Selector& selector) const {
    if (overview_awaited_until()) {
        return false;
    }
    if (selector.target == Selector::Target::primary) {
        return true;
    }
    if (observe::LagLimits::of(selector).is_strict() && needs_.awaits_first_samples()) {
        Selector without_primary = selector;
        without_primary.or_primary = false;
        if (routing::matching_members(*live.topology(), without_primary).empty()) {
            return false;
        }
    }
    return !needs_.first_poll_until();
}

bool WatchedCluster::can_return(const TopologyMember& member) const {
    const bool is_recent = member.writable || !member.api ||
                           dispatcher_.contacts().at(member.api).ended_at >= needs_.polls_from();
    return member.round_trip && is_recent;
}

}  // namespace patroni::monitor
