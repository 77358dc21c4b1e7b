#pragma once

#include "listing/overview_needs.hpp"
#include "monitor/identity_rules.hpp"
#include "monitor/member_needs.hpp"
#include "requests/dispatcher.hpp"
#include "routing/live_cluster.hpp"
#include "transport/loop_timer.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::monitor {

/// What the pending selections of a cluster wait for.
enum class Awaited { nothing, member, primary };

/// One cluster of a Monitor: its rules, their needs and their timer.
class WatchedCluster {
public:
    /// `on_due` is called when time has passed for the rules. `dispatcher` must outlive this
    /// object.
    WatchedCluster(routing::LiveCluster rules, boost::asio::io_context& context,
                   requests::Dispatcher& dispatcher, requests::Dispatcher::Receiver on_answer,
                   std::function<void()> on_due);
    ~WatchedCluster();
    WatchedCluster(const WatchedCluster&) = delete;
    WatchedCluster& operator=(const WatchedCluster&) = delete;

    /// A cluster stays selected, because a pool does not report when it closes a connection.
    void set_interest(requests::Interest interest);
    requests::Interest interest() const noexcept { return interest_; }
    /// Passes the needs to the Scheduler. Call it after each change.
    void state_needs();

    /// Measures the round trips that a selection lacks.
    void measure(const std::vector<const TopologyMember*>& matching);
    /// Measures it even if it has a round trip. Call `state_needs` afterwards.
    void measure_again(const TopologyMember& member, requests::Time now) {
        needs_.measure(member, now);
    }
    void set_hung(const HostPort& postgres, bool is_hung) { needs_.set_hung(postgres, is_hung); }

    /// Until then, the first overview may still show another leader, or other names.
    std::optional<requests::Time> overview_awaited_until() const;
    /// False while the first responses that this selection depends on are expected.
    bool is_ready_for(const Selector& selector) const;
    /// The DCS lists a failed member until its key expires, so a member must have responded once.
    bool can_return(const TopologyMember& member) const;
    /// Empty if it is unknown. An upgrade removes it from the DCS before it gets a new one.
    std::string system_identifier() const {
        return stored ? stored->initialize.value_or("") : live.system_identifier();
    }

    routing::LiveCluster live;
    IdentityRules identities;
    std::shared_ptr<const Cluster> stored;  ///< In the DCS; nullptr: it has no keys there.
    Awaited awaited = Awaited::nothing;

    // These cover all clusters of its name, and are empty while the DCS responds.
    requests::Addresses addresses;
    std::vector<std::shared_ptr<listing::OverviewNeeds>> overviews;

private:
    listing::OverviewNeeds::Facts overview_facts() const;

    requests::Dispatcher& dispatcher_;
    requests::OwnerId owner_;
    std::function<void()> on_due_;
    transport::LoopTimer timer_;
    requests::Interest interest_;
    MemberNeeds needs_;
    std::string lock_holder_;
    requests::Time measured_at_{};
};

}  // namespace patroni::monitor
