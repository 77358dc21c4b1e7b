#pragma once

#include "simulation/reader.hpp"
#include "simulation/replica_truth.hpp"
#include "simulation/violations.hpp"

#include <deque>
#include <map>
#include <optional>
#include <string>

namespace patroni::many_clients {

/// Checks the invariants of README.md for reads against the true state of the servers.
class ReadJudge {
public:
    ReadJudge(const testing::VirtualWorld& world, const Scenario& scenario, const Servers& servers,
              Violations& violations);

    void on_servers_changed() { update_truths(world_.now()); }
    void on_round(const Reader& reader, const Reader::Round& round);
    void on_login(const Reader& reader, const MemberState& member);

    /// True if all connections of all readers are reading.
    bool has_recovered() const;
    void on_recovery_timeout();

    /// The reads and logins since the last call. Empty if they are the same as then.
    std::string take_text();

private:
    using Truths = std::map<std::string, ReplicaTruth>;

    struct Pool {
        std::optional<Duration> first_round;
        std::optional<Duration> first_full_round;
        /// When the client last could not know that a member is within its limit in seconds.
        std::map<std::string, Duration> age_unknown_at;
        std::map<std::string, int> reads;  ///< Of its last round.
    };

    void update_truths(Duration now);
    void check_staleness(const Reader& reader, const std::string& member);
    void check_age(const Reader& reader, const std::string& member);
    void note_unknown_ages(const Reader& reader);
    bool has_replica_before_leader(const Reader& reader) const;
    void check_availability(const Reader& reader, const Reader::Round& round);
    void check_shares(const Reader& reader, const Reader::Round& round);
    void check_moves(const Reader& reader, const Reader::Round& round);
    const Truths& truths_for(const Reader& reader) const { return truths_.at(reader.limit()); }
    /// The number of members for which the condition has been true for `k_settle_time`.
    int count_settled(const Reader& reader, Condition ReplicaTruth::* condition) const;
    bool is_settled(const Reader& reader) const;
    Duration ago(Duration time) const { return world_.now() - time; }
    bool has_watch() const;
    Duration detection_time() const;
    void report(int invariant, const Reader& reader, const std::string& text);

    const testing::VirtualWorld& world_;
    const Scenario& scenario_;
    const Servers& servers_;
    Violations& violations_;
    std::map<ReadLimit, Truths> truths_;
    Duration updated_at_ = Duration::min();
    std::map<int, Pool> pools_;
    std::deque<Duration> moves_;  ///< Those of the last second.
    int logins_ = 0;
    std::string noted_text_;
};

}  // namespace patroni::many_clients
