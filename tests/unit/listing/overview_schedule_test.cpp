#include "listing/overview_schedule.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <chrono>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// Three members, of which the second is the primary, and a clock.
class OverviewReads : public ::testing::Test {
protected:
    OverviewReads() {
        for (std::size_t index = 0; index < members_.size(); ++index) {
            members_.at(index).version = Version{4, 1, 5};
            members_.at(index).state = "running";
            members_.at(index).role = index == 1 ? Role::primary : Role::replica;
            responses_.push_back(
                {index, Origin{false, {"127.0.0.1", static_cast<std::uint16_t>(index + 1)}},
                 &members_.at(index)});
        }
        reach_dcs();
    }

    void reach_dcs() {
        for (MemberStatus& member : members_) {
            member.dcs_last_seen = time_.count();
        }
    }

    OverviewSchedule::Decision decide(bool is_repeated = true) {
        return schedule_.decide(responses_, OverviewSchedule::Time(time_), WallTime(time_),
                                is_repeated);
    }

    void read(Value config = Value::object()) {
        OverviewRead read;
        read.overview.members.emplace_back().role = Role::primary;
        read.overview.config = std::move(config);
        schedule_.on_read(std::move(read), responses_, OverviewSchedule::Time(time_));
    }

    void time_out(std::size_t member) {
        schedule_.on_failure(
            {.kind = ErrorKind::timeout, .endpoint = responses_[member].api.text()},
            OverviewSchedule::Time(time_));
    }

    std::array<MemberStatus, 3> members_;
    OverviewSchedule::Responses responses_;
    std::chrono::seconds time_{1'900'000'000};
    OverviewSchedule schedule_;
};

TEST_F(OverviewReads, BeginWithThePrimary) {
    EXPECT_THAT(decide().candidates, ElementsAre(1, 0, 2));
}

TEST_F(OverviewReads, AreRareWithoutAChange) {
    read();
    int reads = 0;
    for (int second = 0; second < 360; ++second) {
        time_ += 1s;
        reach_dcs();
        if (!decide().candidates.empty()) {
            ++reads;
            read();
        }
        ASSERT_TRUE(schedule_.last());
    }
    EXPECT_THAT(reads, ::testing::AllOf(::testing::Ge(9), ::testing::Le(15)));
}

TEST_F(OverviewReads, ThatCanWaitNeedARecentContact) {
    read();
    // The time at which the next read is due is random.
    for (int second = 0; second < 37 && decide().candidates.empty(); ++second) {
        time_ += 1s;
        reach_dcs();
    }
    EXPECT_FALSE(decide().candidates.empty());
    time_ += 4s;
    EXPECT_THAT(decide().candidates, IsEmpty());
    EXPECT_TRUE(schedule_.last());
}

TEST_F(OverviewReads, FollowAChange) {
    read();
    EXPECT_THAT(decide().candidates, IsEmpty());
    members_[0].timeline = 2;
    EXPECT_FALSE(decide().candidates.empty());
    read();
    responses_[2].status = nullptr;
    EXPECT_THAT(decide().candidates, ElementsAre(1, 0));
}

TEST_F(OverviewReads, StopBeforeTheMembersNoticeTheLossOfTheDcs) {
    read();
    time_ += 15s;
    members_[0].timeline = 2;
    const auto decision = decide();
    EXPECT_THAT(decision.candidates, IsEmpty());
    EXPECT_THAT(decision.error.value().message, ::testing::HasSubstr("for 15 s"));
    EXPECT_FALSE(schedule_.last()) << "it is out of date";
}

TEST_F(OverviewReads, AreNotReusedIndefinitely) {
    read();
    time_ += 12min;
    EXPECT_TRUE(decide().error);
    EXPECT_FALSE(schedule_.last());
}

TEST_F(OverviewReads, AreNotReusedWithoutAnyResponse) {
    for (auto& response : responses_) {
        response.status = nullptr;  // Only a tunnel to the seed was open.
    }
    read();
    decide();
    EXPECT_FALSE(schedule_.last());
}

TEST_F(OverviewReads, RespectALongLoopWait) {
    read(Value::object({{"loop_wait", 30}}));
    time_ += 30s;
    members_[0].timeline = 2;
    EXPECT_FALSE(decide().candidates.empty());
}

TEST_F(OverviewReads, NeedAContactAfterTheFailureOfAnotherMember) {
    members_[0].dcs_last_seen = time_.count() - 20;
    members_[1].dcs_last_seen = members_[2].dcs_last_seen = time_.count() - 12;
    EXPECT_THAT(decide().candidates, IsEmpty());
    members_[2].dcs_last_seen = time_.count() - 2;
    EXPECT_THAT(decide().candidates, ElementsAre(2));
}

TEST_F(OverviewReads, WaitBesideASlowMemberUntilAnotherHasReachedTheDcs) {
    time_ += 2s;
    responses_[1].status = nullptr;
    responses_[1].slowness = observe::Slowness{.since = WallTime(time_)};
    EXPECT_THAT(decide().error.value().message, ::testing::HasSubstr("does not respond"));
    EXPECT_THAT(decide(false).candidates, ElementsAre(1)) << "its PostgreSQL may be hung";
    time_ += 5s;
    members_[0].dcs_last_seen = members_[2].dcs_last_seen = time_.count();
    EXPECT_THAT(decide().candidates, IsEmpty()) << "they may have read their copy of a hung etcd";
    time_ += 10s;
    members_[2].dcs_last_seen = time_.count();
    EXPECT_THAT(decide().candidates, ElementsAre(2));
}

TEST_F(OverviewReads, DoNotPileUpAtASlowMember) {
    time_ += 2s;
    responses_[1].status = nullptr;
    responses_[1].slowness = observe::Slowness{.since = WallTime(time_), .is_new = false};
    EXPECT_THAT(decide(false).candidates, IsEmpty()) << "an earlier run has tried it";
    time_ += 13s;
    responses_[1].slowness = observe::Slowness{.since = WallTime(time_)};
    EXPECT_THAT(decide(false).candidates, IsEmpty()) << "the others have missed an HA loop";
}

TEST_F(OverviewReads, DoNotMoveOnWhenAnAwaitedRequestEnds) {
    time_out(1);
    EXPECT_THAT(decide().candidates, ElementsAre(1));
}

TEST_F(OverviewReads, GoToTheLeaderBesideASlowMember) {
    time_ += 2s;
    responses_[0].status = nullptr;
    responses_[0].slowness = observe::Slowness{.since = WallTime(time_)};
    members_[1].role = Role::standby_leader;
    EXPECT_THAT(decide().candidates, ElementsAre(1));
}

TEST_F(OverviewReads, OfASingleStatusStopOnlyAfterACertainLoss) {
    time_ += 25s;
    EXPECT_FALSE(decide(false).candidates.empty()) << "loop_wait may be 30";
    for (MemberStatus& member : members_) {
        member.cluster_unlocked = true;
    }
    EXPECT_THAT(decide(false).candidates, IsEmpty());
}

TEST_F(OverviewReads, StayWithAMemberThatHasNotRespondedAndBackOff) {
    time_out(2);
    EXPECT_EQ(decide().candidates.at(0), 2U);
    for (int failure = 0; failure < 5; ++failure) {
        time_out(2);
    }
    time_ += 20s;
    reach_dcs();
    EXPECT_THAT(decide().candidates, IsEmpty());
    EXPECT_TRUE(decide().error);
    time_ += 20s;
    reach_dcs();
    EXPECT_EQ(decide().candidates.at(0), 2U);
}

}  // namespace
}  // namespace patroni::testing
