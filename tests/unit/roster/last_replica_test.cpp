// Which missing members are still reported after a day.
#include "base/wall_now.hpp"
#include "codec/roster_types.hpp"
#include "roster/merge.hpp"
#include "unit/roster/directory_fixture.hpp"

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

class MissingMembers : public ::testing::Test {
protected:
    /// The source lists these members after that time. Returns the missing ones.
    std::vector<std::string> list(std::chrono::hours after, const std::vector<std::string>& names) {
        roster::Members listed;
        for (const std::string& name : names) {
            listed.push_back({.name = name, .scope = scope_, .memory = {.system_identifier = id_}});
        }
        known_ = roster::merge_members(listed, known_, now_, now_ + after);
        now_ += after;
        std::vector<std::string> missing;
        for (const RosterEntry& member : known_) {
            if (member.seen_at) {
                missing.push_back(member.display_name());
            }
        }
        return missing;
    }

    std::optional<std::string> scope_ = "demo";
    std::string id_ = "1";
    roster::Members known_;
    WallTime now_ = wall_now();
};

TEST_F(MissingMembers, TheLastReplicaStaysUntilThereIsAnother) {
    list(0h, {"pg1", "pg2", "pg3"});
    list(1h, {"pg1", "pg2"});
    EXPECT_THAT(list(1h, {"pg1"}), ElementsAre("pg2", "pg3"));
    EXPECT_THAT(list(1000h, {"pg1"}), ElementsAre("pg2"));
    EXPECT_THAT(list(1h, {}), ElementsAre("pg1", "pg2")) << "the primary is restarting";
    EXPECT_THAT(list(1h, {"pg1"}), ElementsAre("pg2"));
    EXPECT_THAT(list(1h, {"pg1", "pg4"}), IsEmpty());
}

TEST_F(MissingMembers, AFormerPrimaryStaysToo) {
    list(0h, {"pg1", "pg2"});
    known_[0].memory.led_by = "pg1";
    EXPECT_THAT(list(25h, {"pg2"}), ElementsAre("pg1"));
}

TEST_F(MissingMembers, StayIfTheSourceHasNoScopes) {
    list(0h, {"pg1", "pg2"});
    scope_.reset();
    EXPECT_THAT(list(25h, {"pg1"}), ElementsAre("pg2"));
}

TEST_F(MissingMembers, OfADeletedClusterDoNotStay) {
    list(0h, {"pg1", "pg2"});
    list(1h, {"pg1"});
    EXPECT_THAT(list(25h, {}), IsEmpty());
}

TEST_F(MissingMembers, DoNotStayForAnotherCluster) {
    list(0h, {"pg1", "pg2"});
    id_ = "2";
    EXPECT_THAT(list(25h, {"pg1"}), IsEmpty());
    scope_ = "other";
    EXPECT_THAT(list(25h, {"pg9"}), IsEmpty());
}

class LastReplica : public TwoClustersUnderOneKey {
protected:
    /// b2 is lost after a first run, and the next runs are two days later.
    void expect_degraded_until_forgotten(const Seeds& source) {
        Client first(source);
        ASSERT_EQ(first.status(k_limit).clusters.at(0).verdict, Verdict::ok);
        sim_.kill("b2");
        unlist("b2");
        sim_.expire();
        sim_.advance(1h);  // Patroni drops its slot.
        RosterState known = to_roster_state(first.known());
        known.found_at -= 48h;
        for (RosterEntry& member : known.members) {
            member.memory.responded_at = known.found_at;
        }
        Known stored = to_known(known);
        for (int run = 0; run < 2; ++run) {
            Client next(source, {.known = known_from_json(known_to_json(stored)).value()});
            EXPECT_EQ(next.status(k_limit).clusters.at(0).verdict, Verdict::degraded);
            stored = next.known();
        }
        Client last(source, {.known = stored});
        last.status(k_limit);
        EXPECT_TRUE(last.forget_member("b2", "b"));
        EXPECT_EQ(last.status(k_limit).clusters.at(0).verdict, Verdict::ok);
    }
};

TEST_F(LastReplica, IsReportedWithADcs) {
    expect_degraded_until_forgotten(Seeds::etcd3(sim_.etcd().text(), "b").value());
}

TEST_F(LastReplica, IsReportedWithAMemberUrl) {
    expect_degraded_until_forgotten(Seeds::from_url(sim_.api("b1").text()).value());
}

TEST_F(LastReplica, IsReportedWithRegistrator) {
    for (const char* member : {"a1", "a2", "a3"}) {
        unlist(member);
    }
    expect_degraded_until_forgotten(seeds());
}

}  // namespace
}  // namespace patroni::testing
