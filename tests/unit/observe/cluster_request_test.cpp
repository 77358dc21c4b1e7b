#include "observe/cluster_request.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <chrono>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// Three members that a Monitor queries at different times.
class RecipientsOfAMonitor : public ::testing::Test {
protected:
    void respond(std::size_t member, Role role, std::chrono::seconds silence = 0s,
                 std::int64_t timeline = 1) {
        MemberStatus status;
        status.state = "running";
        status.role = role;
        status.timeline = timeline;
        status.dcs_last_seen = (time_ - silence).count();
        note(member, status, observe::LifeSign::none);
    }

    void time_out(std::size_t member) {
        note(member, Error{.kind = ErrorKind::timeout}, observe::LifeSign::hung);
    }

    void note(std::size_t member, Result<MemberStatus> result, observe::LifeSign sign) {
        contacts_.on_result(apis_.at(member), {std::move(result), WallTime(time_)}, sign,
                            observe::Contact::Time(time_));
    }

    std::vector<std::size_t> recipients() const {
        return observe::choose_recipients(contacts_, apis_, Value()).members;
    }

    std::array<Origin, 3> apis_{Origin{false, {"127.0.0.1", 1}}, Origin{false, {"127.0.0.1", 2}},
                                Origin{false, {"127.0.0.1", 3}}};
    observe::Contacts contacts_;
    std::chrono::seconds time_{1'900'000'000};
};

TEST_F(RecipientsOfAMonitor, IncludeNoReplicaWhileTheLeaderMayStillRespond) {
    respond(0, Role::replica);
    EXPECT_THAT(recipients(), IsEmpty());
    respond(1, Role::primary);
    EXPECT_THAT(recipients(), ElementsAre(1));
    respond(2, Role::replica);
    EXPECT_THAT(recipients(), ElementsAre(1, 2, 0));
}

TEST_F(RecipientsOfAMonitor, BeginWithTheLeaderOnTheLatestTimeline) {
    respond(0, Role::primary, 0s, 2);
    respond(1, Role::primary, 0s, 1);
    EXPECT_THAT(recipients(), ElementsAre(0, 1));
}

TEST_F(RecipientsOfAMonitor, AreNotHeldBackByAnOldResponse) {
    respond(0, Role::replica);
    respond(2, Role::replica, 20s);
    time_ += 1h;
    respond(1, Role::primary, 9s);
    EXPECT_THAT(recipients(), ElementsAre(1, 0));
}

TEST_F(RecipientsOfAMonitor, NeedAContactAfterAReplicaHasLostTheDcs) {
    respond(0, Role::replica, 16s);
    respond(1, Role::primary, 9s);
    EXPECT_THAT(recipients(), IsEmpty());
    respond(1, Role::primary);
    EXPECT_THAT(recipients(), ElementsAre(1));
}

TEST_F(RecipientsOfAMonitor, NeedAContactOneLoopAfterTheFirstFailureOfASlowMember) {
    time_out(1);
    time_ += 15s;
    time_out(1);
    respond(0, Role::replica, 3s);
    respond(2, Role::replica, 7s);
    EXPECT_THAT(recipients(), ElementsAre(0));
}

TEST(RecipientAfterAStatus, IsTheLeaderUnlessItHasLostTheDcs) {
    const WallTime now{1'900'000'000s};
    ClusterStatus cluster;
    for (const std::uint16_t port : {std::uint16_t{1}, std::uint16_t{2}}) {
        MemberHealth& member = cluster.members.emplace_back();
        member.name = "pg" + std::to_string(port);
        member.discovered.api = Origin{false, {"127.0.0.1", port}};
        member.observed_at = member.store_seen_at = now;
    }
    cluster.primary = "pg2";
    EXPECT_EQ(observe::choose_recipient(cluster).value().address.port, 2);
    cluster.members[1].store_seen_at = now - 40s;
    EXPECT_EQ(observe::choose_recipient(cluster).value().address.port, 1);
    cluster.members[0].store_seen_at = now - 35s;
    EXPECT_FALSE(observe::choose_recipient(cluster));
}

TEST(NextRecipient, IsNotTriedIfTheThreadsOfTheFirstMayWaitForTheDcs) {
    Error error{.kind = ErrorKind::timeout, .delivery = Delivery::not_sent};
    error.step = ErrorStep::tcp;
    EXPECT_TRUE(observe::may_try_next_member(error, 1s));
    error.step = ErrorStep::tls;
    EXPECT_FALSE(observe::may_try_next_member(error, 1s));
}

}  // namespace
}  // namespace patroni::testing
