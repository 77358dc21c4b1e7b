// Which member gets the reads while the data of a replica is old.
#include "routing/selection.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>

namespace patroni::routing {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using Target = Selector::Target;

class ReadsByAge : public ::testing::Test {
protected:
    ReadsByAge() {
        for (const char* name : {"pg1", "pg2"}) {
            TopologyMember& member = cluster_.members.emplace_back();
            member.name = name;
            member.role = Role::replica;
            member.state = "running";
            member.postgres = HostPort{name, 5432};
        }
        primary().role = Role::primary;
        primary().holds_lock = primary().writable = true;
        cluster_.writable = "pg1";
    }

    TopologyMember& primary() { return cluster_.members[0]; }
    TopologyMember& replica() { return cluster_.members[1]; }
    void set_age(double at_least, std::optional<double> at_most) {
        replica().lag_seconds_at_least = at_least;
        replica().lag_seconds = at_most;
    }

    std::vector<std::string> readers(const Selector& selector = {.target = Target::replica}) const {
        std::vector<std::string> names;
        for (const TopologyMember* member : matching_members(cluster_, selector)) {
            names.push_back(member->name);
        }
        return names;
    }

    Topology cluster_;
};

TEST_F(ReadsByAge, TheDefaultActsOnlyOnEvidence) {
    EXPECT_THAT(readers(), ElementsAre("pg2"));
    set_age(1, 3600);
    EXPECT_THAT(readers(), ElementsAre("pg2")) << "the primary was idle";
    set_age(61, 70);
    EXPECT_THAT(readers(), ElementsAre("pg1"));
    EXPECT_THAT(readers({.target = Target::any}), ElementsAre("pg1"));
    EXPECT_EQ(outranked_replica(cluster_, {.target = Target::replica}), "pg2 is 70 s behind");
}

TEST_F(ReadsByAge, TheDefaultLeavesNoReaderWithoutAMember) {
    set_age(3600, 3600);
    EXPECT_THAT(readers({.target = Target::replica, .or_primary = false}), ElementsAre("pg2"));
    EXPECT_THAT(readers({.target = Target::async}), ElementsAre("pg2"));
    primary().unreachable = true;
    EXPECT_THAT(readers(), ElementsAre("pg2"));
    primary().unreachable = primary().writable = false;
    cluster_.writable.reset();
    EXPECT_THAT(readers(), ElementsAre("pg2"));
}

TEST_F(ReadsByAge, NamesOrAnExplicitLimitLiftTheDefault) {
    set_age(3600, 3600);
    EXPECT_THAT(readers({.target = Target::replica, .names = {"pg1", "pg2"}}), ElementsAre("pg2"));
    EXPECT_THAT(readers({.target = Target::replica, .max_lag_seconds = 7200}), ElementsAre("pg2"));
    set_age(3600, std::nullopt);
    EXPECT_THAT(readers({.target = Target::replica, .max_lag_seconds = INFINITY}),
                ElementsAre("pg2"));
}

TEST_F(ReadsByAge, AnExplicitLimitIsStrict) {
    const Selector strict{.target = Target::replica, .max_lag_seconds = 5, .or_primary = false};
    EXPECT_THAT(readers(strict), IsEmpty()) << "the age is unknown";
    set_age(6, 8);
    EXPECT_THAT(readers(strict), IsEmpty());
    set_age(4, 8);
    EXPECT_THAT(readers(strict), ElementsAre("pg2"));
}

TEST_F(ReadsByAge, ANewClientAvoidsAReplicaThatLacksEarlierWal) {
    replica().lacks_earlier_wal = true;
    set_age(0, 0.2);
    EXPECT_THAT(readers(), ElementsAre("pg2"));
    set_age(0, 14'400);
    EXPECT_THAT(readers(), ElementsAre("pg1"));
    set_age(0, std::nullopt);
    EXPECT_THAT(readers(), ElementsAre("pg1"));
}

TEST_F(ReadsByAge, AStoppedReplicaComesAfterThePrimary) {
    replica().progress = ReplicaProgress::stands_still;
    set_age(25, 35);
    EXPECT_THAT(readers(), ElementsAre("pg2")) << "a query may delay its replay";
    set_age(31, 41);
    EXPECT_THAT(readers(), ElementsAre("pg1"));
    set_age(0, 0);
    replica().has_lost_stream = true;
    EXPECT_THAT(readers(), ElementsAre("pg1"));
}

TEST_F(ReadsByAge, OfTwoOldReplicasOnlyTheAdvancingOneGetsReads) {
    set_age(70, 80);
    TopologyMember stopped = replica();
    stopped.name = "pg3";
    stopped.progress = ReplicaProgress::stands_still;
    stopped.has_lost_stream = true;
    cluster_.members.push_back(stopped);
    const Selector selector{.target = Target::async};
    EXPECT_THAT(readers(selector), ElementsAre("pg2"));
    EXPECT_FALSE(is_left_behind(cluster_, stopped, selector)) << "no member is fresh";
}

TEST_F(ReadsByAge, OpenSessionsEndOnlyOnAnOldReplicaWithoutAStream) {
    const Selector selector{.target = Target::replica};
    set_age(3600, 3600);
    EXPECT_FALSE(is_left_behind(cluster_, replica(), selector));
    replica().has_lost_stream = true;
    EXPECT_TRUE(is_left_behind(cluster_, replica(), selector));
    EXPECT_FALSE(is_left_behind(cluster_, replica(), {.target = Target::async}));
    set_age(59, 69);
    EXPECT_FALSE(is_left_behind(cluster_, replica(), selector));
}

}  // namespace
}  // namespace patroni::routing
