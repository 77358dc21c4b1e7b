#pragma once

#include "simulator/clock.hpp"
#include "simulator/etcd/etcd_change.hpp"
#include "simulator/patroni/cluster_state.hpp"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::simulation {

/// The HA loops of one cluster's Patronis.
///
/// Each member runs its loop every `loop_wait` seconds. It renews its keys, checks the leader lock,
/// and then leads, follows, acquires the lock or is demoted. Longer work, such as a restart or a
/// promotion, is an action. A member has one action at a time, during which its loop only renews
/// the lock. The rules are those of Patroni's ha.py, and comments name its functions.
///
/// `Simulator` calls `wake` when a member starts, and the functions that have the same names as its
/// own. If the cluster is not `automatic`, the loops act only on requests.
class HaLoop {
public:
    struct Store {
        std::function<void()> write;
        std::function<bool()> read;  ///< Returns true if another client had changed it.
    };
    /// Called once, with the result of an action and Patroni's text for it.
    using Done = std::function<void(bool, const std::string&)>;

    enum class PeerRequest { status, failsafe };
    /// Sends a member's request to the others, sets their `answers`, and calls `then`.
    using QueryPeers =
        std::function<void(const MemberState&, PeerRequest, std::function<void()> then)>;

    /// Without `query_peers`, members read each other's state directly.
    HaLoop(ClusterState& cluster, Clock& clock, Store store, QueryPeers query_peers = nullptr);

    ClusterState& cluster() { return cluster_; }
    Clock& clock() { return clock_; }

    /// Runs the member's HA loop now, and then regularly.
    void wake(const MemberState& member);
    void wake_all();
    /// Applies the effects of a change to this member: standbys stream, and keys are published.
    void changed(MemberState& member);
    /// Reads what other clients wrote to the DCS.
    void refresh();
    /// Called for writes of other clients. Patroni watches some of the keys.
    void hear(const std::vector<EtcdChange>& changes);

    // Actions of one Patroni. `busy` returns the reason for refusing another one: "restart already
    // in progress".
    std::string busy(const MemberState& member) const;
    void restart(MemberState& member, std::chrono::milliseconds timeout, Done done);
    void reinitialize(MemberState& member);
    void crash(MemberState& member);
    void hang_postgres(MemberState& member);
    /// Ends a hang of PostgreSQL, if there is one. Blocked REST handlers and the loop continue.
    void resume_postgres(MemberState& member);
    void stall_replication(MemberState& member, bool on);
    /// Stops its loops, or resumes them immediately.
    void hang(MemberState& member, bool on);
    /// Called when the member cannot reach the DCS or is gone. Its keys remain until they expire.
    void stop_renewing(MemberState& member);
    /// Starts the processes. The HA loops choose the member's role.
    void boot(MemberState& member);

    // Disconnects the member from the DCS, and reconnects it.
    void partition(MemberState& member);
    void heal(MemberState& member);
    /// The DCS has lost its quorum: no member can reach it, and nothing expires.
    void store_lost();
    /// The quorum is back. `renewed`: an election has given every key its full time.
    void store_back(bool renewed);

    /// Returns the reason for which Patroni's REST API refuses a switchover or failover, or an
    /// empty text.
    std::string refusal(const std::string& leader, const std::string& candidate,
                        const std::string& action) const;

private:
    // ha_loop.cpp
    void schedule(const std::string& name, SimulatedMoment delay);
    void expire_later(const MemberState& member);
    void loop(MemberState& member);
    void cycle(MemberState& member);
    void recover(MemberState& member);
    void lead(MemberState& member);
    void follow(MemberState& member);
    void without_leader(MemberState& member);
    void race_for_lock(MemberState& member);
    void run_scheduled_restart(MemberState& member);
    void step_down(MemberState& member);
    void release(MemberState& member);

    // leader_race.cpp
    bool is_healthiest(const MemberState& member) const;
    bool wins_race(const MemberState& member, bool check_lag, const std::string& without) const;
    bool wins_requested(const MemberState& member) const;
    bool is_lagging(const MemberState& member) const;
    bool can_take_over(const MemberState& member) const;
    bool someone_can_take_over(const MemberState& leader, bool without_candidate) const;
    void act_on_request(MemberState& leader);
    bool is_time_for(WallTime at, const std::function<void()>& clean_up, MemberState& member);

    // postgres_actions.cpp
    /// Runs `next` after the delay, unless the member died or its action was cancelled.
    void step(MemberState& member, SimulatedMoment delay, std::function<void(MemberState&)> next);
    std::function<void()> as_step(const MemberState& member,
                                  std::function<void(MemberState&)> next);
    void after_querying_peers(MemberState& member, PeerRequest request,
                              std::function<void(MemberState&)> next);
    void begin(MemberState& member, std::string action);
    void start_postgres(MemberState& member, std::function<void(MemberState&)> then);
    void promote(MemberState& member);
    void demote(MemberState& member);
    void connect(MemberState& member);
    void publish_replication_timeout(MemberState& member);

    // store_loss.cpp
    void lose_store(MemberState& member);
    void without_store(MemberState& member);
    /// The place of `POST /failsafe` in the queue of each member without a free thread.
    using QueuePlaces = std::map<std::string, std::size_t>;
    void send_failsafe(MemberState& member);
    bool keeps_lead_by_failsafe(MemberState& member, const QueuePlaces& places);

    ClusterState& cluster_;
    Clock& clock_;
    Store store_;
    QueryPeers query_peers_;
    std::map<std::string, unsigned> loops_;  ///< The number of each member's valid scheduled loop.
};

/// True if the member's tags allow its promotion.
bool allows_promotion(const ClusterState& cluster, const MemberState& member);

}  // namespace patroni::simulation
