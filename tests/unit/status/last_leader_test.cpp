#include "report/last_leader.hpp"

#include "base/wall_now.hpp"
#include "observe/member_notes.hpp"

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class AfterAllMembersHaveDied : public ::testing::Test {
protected:
    AfterAllMembersHaveDied() { sim_.add_cluster({}); }

    Known remember() const {
        Client client(seeds_);
        client.status(60s);
        return known_from_json(known_to_json(client.known())).value();
    }

    std::vector<std::string> suspects_with(const Known& known) {
        for (const char* member : {"pg1", "pg2", "pg3"}) {
            sim_.kill(member);
        }
        sim_.expire();
        sim_.put(SimulatedStore::etcd3, "/service/batman/history", "[]");
        sim_.put(SimulatedStore::etcd3, "/service/batman/status",
                 R"({"optime": 1, "retain_slots": ["pg1", "pg2", "pg3"]})");
        const ClusterStatus cluster =
            Client(seeds_, {.known = known}).status(60s).cluster("batman");
        std::vector<std::string> names;
        for (const MemberHealth& member : cluster.members) {
            if (observe::notes_of(member).may_have_led) {
                names.push_back(member.name);
            }
        }
        return names;
    }

    Simulator sim_;
    Seeds seeds_ = Seeds::etcd3(sim_.etcd().text(), "batman").value();
};

TEST_F(AfterAllMembersHaveDied, OnlyTheRememberedLeaderMayHaveBeenThePrimary) {
    EXPECT_THAT(suspects_with(remember()), ::testing::ElementsAre("pg1"));
}

TEST_F(AfterAllMembersHaveDied, EachMayHaveBeenThePrimaryWithoutAMemory) {
    EXPECT_THAT(suspects_with({}), ::testing::ElementsAre("pg1", "pg2", "pg3"));
}

TEST(RememberedLeader, MustBeUndisputedAndNewerThanTheLastPromotion) {
    const WallTime now = wall_now();
    std::vector<RosterEntry> known{
        {.name = "pg1", .memory = {.led_by = "pg1", .responded_at = now - 1h}},
        {.name = "pg2", .memory = {.led_by = "pg2", .responded_at = now}}};
    Cluster cluster;
    EXPECT_EQ(report::remembered_leader(cluster, known), std::nullopt) << "they differ";
    cluster.timeline = 2;
    cluster.promoted_at = now - 1min;
    EXPECT_EQ(report::remembered_leader(cluster, known), "pg2");
    cluster.promoted_at = now + 1min;
    EXPECT_EQ(report::remembered_leader(cluster, known), std::nullopt) << "it has missed one";
    known.erase(known.begin());
    cluster.promoted_at.reset();
    EXPECT_EQ(report::remembered_leader(cluster, known), std::nullopt) << "it may have missed one";
}

}  // namespace
}  // namespace patroni::testing
