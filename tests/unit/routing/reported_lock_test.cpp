#include "routing/reported_lock.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

namespace patroni::testing {
namespace {

/// Registrator with Patroni before 3.2: no container matches a member of `GET /cluster`.
class LockOfContainers : public ::testing::Test {
protected:
    struct Named {
        std::string name;
        std::int64_t timeline = 0;
    };

    /// `primary` has no name if no container responds as primary.
    std::string holder(const Named& leader, const Named& primary) {
        observe::ObservedCluster status;
        status.lock_holder = leader.name;
        if (!primary.name.empty()) {
            MemberHealth& row = status.members.emplace_back();
            row.name = primary.name;
            row.timeline = primary.timeline;
            row.patroni_name = patroni_name_;
            status.primaries_seen = {primary.name};
        }
        PublishedMember published;
        published.name = leader.name;
        published.timeline = leader.timeline;
        return lock_.find(status, &published).value().holder;
    }

    routing::ReportedLock lock_;
    std::string patroni_name_;  ///< Of the primary.
};

TEST_F(LockOfContainers, HasTheNameOfTheContainerIfItsOtherNameIsKnown) {
    patroni_name_ = "pg1";
    EXPECT_EQ(holder({"pg1", 1}, {"c1", 1}), "c1");
}

TEST_F(LockOfContainers, StaysWithALeaderThatStopsResponding) {
    EXPECT_EQ(holder({"pg1", 1}, {"c1", 1}), "c1");
    EXPECT_EQ(holder({"pg1", 1}, {}), "c1");
}

TEST_F(LockOfContainers, LeavesAFormerLeaderThatStillRunsAsPrimary) {
    EXPECT_EQ(holder({"pg1", 1}, {"c1", 1}), "c1");
    EXPECT_EQ(holder({"pg2", 1}, {"c1", 1}), "pg2");
    EXPECT_EQ(holder({"pg2", 2}, {"c1", 1}), "pg2");
    EXPECT_EQ(holder({"pg2", 2}, {"c2", 2}), "c2");
}

TEST_F(LockOfContainers, FollowsAPromotionThatIsNotPublishedYet) {
    EXPECT_EQ(holder({"pg1", 1}, {"c1", 1}), "c1");
    EXPECT_EQ(holder({"pg1", 1}, {"c2", 2}), "c2");
    EXPECT_EQ(holder({"pg2", 2}, {"c2", 2}), "c2");
}

TEST_F(LockOfContainers, FollowsAContainerWhoseMemberWasRenamed) {
    EXPECT_EQ(holder({"old", 1}, {"c1", 1}), "c1");
    EXPECT_EQ(holder({"new", 2}, {"c1", 2}), "c1");
}

}  // namespace
}  // namespace patroni::testing
