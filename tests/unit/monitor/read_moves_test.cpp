// Busy pools with the choice of members and the moves, without I/O and with their own time.
#include "monitor/read_moves.hpp"

#include <gmock/gmock.h>

#include <algorithm>

namespace patroni::monitor {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;

/// pg1 is the primary. The port of each member is its number.
class MovedReads : public ::testing::Test {
protected:
    struct Connection {
        Selector selector;
        HostPort endpoint = {};
        std::uint64_t generation = 0;  ///< 0: it is closed.
    };

    MovedReads() {
        for (std::uint16_t number = 1; number <= 3; ++number) {
            TopologyMember& member = cluster_.members.emplace_back();
            member.name = "pg" + std::to_string(number);
            member.role = number == 1 ? Role::primary : Role::replica;
            member.state = number == 1 ? "running" : "streaming";
            member.writable = member.holds_lock = number == 1;
            member.postgres = HostPort{"127.0.0.1", number};
            member.lag = 0;
            member.round_trip = 1ms;
        }
        cluster_.writable = "pg1";
    }

    TopologyMember& pg(std::size_t number) { return cluster_.members.at(number - 1); }
    void exclude(std::size_t number, bool is_excluded = true) {
        pg(number).tags = Value::object({{"noloadbalance", is_excluded}});
    }
    ReadChoice::Facts facts() const {
        return {cluster_, [](const TopologyMember& one) { return one.round_trip.has_value(); },
                now_};
    }

    void open(Connection& connection) {
        const TopologyMember* member = choice_.choose(connection.selector, facts());
        if (member != nullptr && full_.contains(member->name)) {
            choice_.on_full(*member->postgres, now_);
            member = choice_.choose(connection.selector, facts());
        }
        if (member != nullptr && !full_.contains(member->name)) {
            connection.endpoint = *member->postgres;
            connection.generation = ++generations_[connection.endpoint];
            moves_.on_opened(connection.endpoint, connection.generation, connection.selector, now_);
        }
    }
    void open_eight() {
        for (int i = 0; i < 8; ++i) {
            open(connections_.emplace_back(Connection{selector_}));
        }
    }
    int replace(const HostPort& endpoint, std::uint64_t last_stale) {
        int count = 0;
        for (Connection& connection : connections_) {
            if (connection.endpoint == endpoint && connection.generation <= last_stale) {
                connection = {connection.selector};
                open(connection);
                ++count;
            }
        }
        return count;
    }
    /// Returns the number of closed connections.
    int run(std::chrono::seconds time) {
        const auto find = [this](const Selector& selector) {
            Destinations found = choice_.destinations(selector, facts());
            for (const TopologyMember* member : choice_.members_to_measure(selector, facts())) {
                choice_.distances.on_round_trip(member->name, *member->round_trip, now_);
                ++measurements_;
            }
            return found;
        };
        int total = 0;
        for (; time > 0s; --time) {
            now_ += 1s;
            int closed = 0;
            for (const auto& stale : moves_.mark_stale(cluster_, find, now_)) {
                closed += replace(stale.endpoint, stale.generation);
            }
            largest_step_ = std::max(largest_step_, closed);
            total += closed;
        }
        return total;
    }
    std::vector<std::ptrdiff_t> shares() const {
        std::vector<std::ptrdiff_t> counts;
        for (const TopologyMember& member : cluster_.members) {
            counts.push_back(
                std::ranges::count(connections_, *member.postgres, &Connection::endpoint));
        }
        return counts;
    }

    Topology cluster_;
    Selector selector_{.target = Selector::Target::replica};
    ReadMoves::Time now_{1h};
    ReadChoice choice_;
    ReadMoves moves_{true};
    std::set<std::string> full_;
    std::vector<Connection> connections_;
    std::map<HostPort, std::uint64_t> generations_;
    int largest_step_ = 0;
    int measurements_ = 0;
};

TEST_F(MovedReads, AnEvenPoolIsLeftAlone) {
    open_eight();
    EXPECT_THAT(shares(), ElementsAre(0, 4, 4));
    EXPECT_EQ(run(1h), 0);
    EXPECT_EQ(measurements_, 0);
}

TEST_F(MovedReads, ConnectionsLeaveAndReturnAFewAtATime) {
    open_eight();
    exclude(2);
    EXPECT_EQ(run(15s), 4);
    EXPECT_THAT(shares(), ElementsAre(0, 0, 8));
    exclude(3);
    run(35s);
    EXPECT_THAT(shares(), ElementsAre(8, 0, 0));
    exclude(2, false);
    run(35s);
    EXPECT_THAT(shares(), ElementsAre(0, 8, 0));
    exclude(3, false);
    run(35s);
    EXPECT_THAT(shares(), ElementsAre(0, 4, 4));
    EXPECT_EQ(largest_step_, 2);
    EXPECT_EQ(run(1h), 0);
}

TEST_F(MovedReads, ConnectionsThatWereClosedWithoutNoticeDoNotMatter) {
    exclude(2);
    for (int i = 0; i < 1000; ++i) {
        connections_.clear();
        open_eight();
    }
    exclude(2, false);
    run(60s);
    EXPECT_THAT(shares(), ElementsAre(0, 4, 4));
    EXPECT_LE(largest_step_, 2);
}

TEST_F(MovedReads, APoolIsEvenAgainAfterARestartThatOnlyItsErrorsShow) {
    open_eight();
    moves_.on_cleared(*pg(2).postgres, 4);
    replace(*pg(2).postgres, 4);
    EXPECT_THAT(shares(), ElementsAre(0, 2, 6));
    run(35s);
    EXPECT_THAT(shares(), ElementsAre(0, 4, 4));
}

TEST_F(MovedReads, ConnectionsStayWithoutAPrimaryUnlessTheyExceedTheLimit) {
    selector_.max_lag_bytes = 100;
    open_eight();
    cluster_.writable.reset();
    pg(1).writable = false;
    pg(2).lag = pg(3).lag = std::nullopt;
    EXPECT_EQ(run(5min), 0);
    pg(2).lag = 101;
    EXPECT_NE(moves_.why_unusable(*pg(2).postgres, cluster_), "");
    run(1s);
    EXPECT_THAT(shares(), ElementsAre(0, 0, 4));
}

TEST_F(MovedReads, ADivergedReplicaLosesAllConnectionsImmediately) {
    open_eight();
    pg(2).progress = ReplicaProgress::diverged;
    exclude(2);
    EXPECT_EQ(run(1s), 4);
}

TEST_F(MovedReads, PoolsWithDifferentSelectorsComeToRest) {
    open_eight();
    selector_.max_lag_bytes = 100;
    open_eight();
    pg(2).lag.reset();
    run(60s);
    EXPECT_THAT(shares(), ElementsAre(0, 4, 12));
    EXPECT_EQ(run(1h), 0);
}

TEST_F(MovedReads, TheFirstSelectionsWaitBrieflyForTheSecondReplica) {
    pg(3).round_trip.reset();
    const auto candidates = choice_.candidates(selector_, facts());
    now_ = choice_.awaited_until(candidates, facts()).value();
    EXPECT_FALSE(choice_.awaited_until(candidates, facts()));
}

TEST_F(MovedReads, ASlowFirstResponseIsCorrected) {
    choice_.distances.on_round_trip("pg2", 900ms, now_);
    open_eight();
    EXPECT_THAT(shares(), ElementsAre(0, 0, 8));
    run(40s);
    EXPECT_THAT(shares(), ElementsAre(0, 4, 4));
}

TEST_F(MovedReads, NoisyRoundTripsMoveNothing) {
    open_eight();
    for (int i = 0; i < 100; ++i) {
        choice_.distances.on_round_trip("pg2", i % 20 == 0 ? 1ms : 300ms, now_);
        EXPECT_EQ(run(10s), 0);
    }
}

TEST_F(MovedReads, AFarReplicaServesOnlyWhileTheNearOneIsAway) {
    pg(3).round_trip = 30ms;
    exclude(2);
    open_eight();
    exclude(2, false);
    EXPECT_EQ(run(1h), 8);
    EXPECT_THAT(shares(), ElementsAre(0, 8, 0));
    EXPECT_LE(measurements_, 16);
}

TEST_F(MovedReads, AFullReplicaIsSkippedUntilItHasRoom) {
    pg(3).round_trip = 30ms;
    full_ = {"pg2"};
    open_eight();
    EXPECT_LE(run(10min), 20);
    EXPECT_THAT(shares(), ElementsAre(0, 0, 8));
    full_.clear();
    run(4min);
    EXPECT_THAT(shares(), ElementsAre(0, 8, 0));
}

TEST_F(MovedReads, FullReplicasDoNotFillThePrimary) {
    full_ = {"pg2", "pg3"};
    open_eight();
    EXPECT_THAT(shares(), ElementsAre(0, 0, 0));
}

TEST_F(MovedReads, AMoveFromThePrimaryToAFullReplicaLosesNoConnection) {
    exclude(2);
    exclude(3);
    open_eight();
    full_ = {"pg2"};
    exclude(2, false);
    run(10min);
    EXPECT_THAT(shares(), ElementsAre(8, 0, 0));
}

}  // namespace
}  // namespace patroni::monitor
