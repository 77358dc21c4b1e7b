#include "change_rules/read_schedule.hpp"

#include <gtest/gtest.h>

namespace patroni::change_rules {
namespace {

using std::chrono::seconds;

MemberStatus running(std::int64_t dcs_last_seen) {
    MemberStatus status;
    status.state = "running";
    status.role = Role::primary;
    status.dcs_last_seen = dcs_last_seen;
    return status;
}

TEST(ReadSchedule, NeedsANewContactWithTheDcs) {
    const ReadSchedule::Time start;
    ReadSchedule schedule;
    schedule.on_statuses({{"pg1", running(7)}});
    schedule.on_read(true, start);
    schedule.on_statuses({{"pg1", running(7)}});
    EXPECT_FALSE(schedule.is_due(start + seconds(600)));
    schedule.on_statuses({{"pg1", running(8)}});
    EXPECT_TRUE(schedule.is_due(start + seconds(600)));
}

TEST(ReadSchedule, NeedsAChangeOfAMemberThatHasItsDcs) {
    const ReadSchedule::Time start;
    ReadSchedule schedule;
    schedule.on_statuses({{"pg1", running(1)}});
    schedule.on_read(true, start);
    MemberStatus demoted = running(1);
    demoted.role = Role::replica;
    demoted.cluster_unlocked = true;
    schedule.on_statuses({{"pg1", demoted}});
    EXPECT_FALSE(schedule.is_due(start + seconds(600)));
    demoted.cluster_unlocked = false;
    schedule.on_statuses({{"pg1", demoted}});
    EXPECT_TRUE(schedule.is_due(start));
}

TEST(ReadSchedule, BacksOffAfterFailures) {
    const ReadSchedule::Time start;
    ReadSchedule schedule;
    schedule.on_statuses({{"pg1", running(0)}});
    for (const int delay : {10, 20, 40}) {
        schedule.on_read(false, start);
        EXPECT_FALSE(schedule.is_due(start + seconds(600)));
        schedule.on_statuses({{"pg1", running(delay)}});
        EXPECT_FALSE(schedule.is_due(start + seconds(delay - 1)));
        EXPECT_TRUE(schedule.is_due(start + seconds(delay)));
    }
}

}  // namespace
}  // namespace patroni::change_rules
