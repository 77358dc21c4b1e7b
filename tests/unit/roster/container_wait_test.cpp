#include "unit/roster/directory_fixture.hpp"

#include <patroni/maintenance.hpp>

#include <stop_token>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class WaitForContainers : public TwoClustersUnderOneKey {
protected:
    using State = WaitFor::State;

    /// Stops the wait at its second status, and returns what it has missed in the first one.
    std::string missing(State state, std::size_t members = 0) {
        stop_ = {};
        reads_ = 0;
        try {
            maintenance_.run(WaitFor{.state = state, .members = members},
                             {.scope = "b", .stop = stop_.get_token()});
            return "";
        } catch (const Failure& failure) {
            return failure.error().message;
        }
    }
    void on_status() {
        if (++reads_ == 2) {
            stop_.request_stop();
        }
    }
    void create_again() {
        sim_.kill("b1");
        sim_.kill("b2");
        twin_.add_cluster({.scope = "b", .members = {"b1"}, .system_identifier = "9"});
        put("host1:new1", twin_, "b1");
    }

    std::stop_source stop_;
    int reads_ = 0;
    Maintenance maintenance_{seeds(), {.on_status = [this](auto&, auto&) { on_status(); }}};
};

TEST_F(WaitForContainers, CountsHealthyMembers) {
    EXPECT_EQ(missing(State::healthy, 2), "");
    EXPECT_THAT(missing(State::healthy, 3), HasSubstr("2 of the 3 awaited members"));
    sim_.kill("b2");
    EXPECT_THAT(missing(State::primary, 2), HasSubstr("patroni@b2"));
    EXPECT_EQ(run({"wait", "a", "--min-members=3"}).code, 0);
    EXPECT_EQ(run({"wait", "a", "--min-members=-1"}).code, 2);
}

TEST_F(WaitForContainers, AnUnplacedContainerDelaysOnlyHealthy) {
    sim_.kill("a3");
    sim_.expire();
    const std::string address = sim_.api("a3").text();
    EXPECT_EQ(missing(State::primary, 2), "");
    EXPECT_THAT(missing(State::healthy),
                AllOf(HasSubstr("--forget " + address), HasSubstr("Maintenance::forget")));
    run({"status", "--forget", address});
    EXPECT_EQ(run({"wait", "b", "--for=ok"}).code, 0);
}

TEST_F(WaitForContainers, RemembersASecondPrimaryThatIsNotListed) {
    ASSERT_EQ(missing(State::healthy), "");
    sim_.hang("b1");
    sim_.fault("b1", Fault::refuse());
    unlist("b1");
    sim_.advance(40s);
    sim_.promote("b2");
    EXPECT_THAT(missing(State::healthy),
                AllOf(HasSubstr("Stop PostgreSQL"), Not(HasSubstr("--forget"))));
}

TEST_F(WaitForContainers, NoticesAMemberThatIsForgottenInTheMeantime) {
    Client client(seeds());
    client.status(k_limit);
    sim_.kill("b2");
    client.status(k_limit);
    Maintenance shared(seeds(), {.load_known = [&](auto&) { return client.known(); },
                                 .on_status = [&](auto&, auto&) { client.forget_member("b2"); }});
    EXPECT_NO_THROW(
        shared.run(WaitFor{.state = State::healthy}, {.scope = "b", .timeout = k_limit}));
}

TEST_F(WaitForContainers, ForgetsARemovedMember) {
    ASSERT_EQ(missing(State::healthy), "");
    sim_.kill("b2");
    sim_.expire();
    unlist("b2");
    EXPECT_FALSE(maintenance_.forget_member("b3", "b"));
    EXPECT_TRUE(maintenance_.forget_member("b2", "b"));
    EXPECT_EQ(missing(State::healthy), "");
}

TEST_F(WaitForContainers, FollowsAScopeThatIsCreatedAgain) {
    ASSERT_EQ(missing(State::healthy), "");
    create_again();
    EXPECT_THAT(missing(State::healthy), HasSubstr("--forget b"));
    unlist("b1");
    unlist("b2");
    EXPECT_EQ(missing(State::healthy), "");
    twin_.add_member("b2");
    put("host2:new2", twin_, "b2");
    EXPECT_THAT(missing(State::healthy), HasSubstr("new2"));
    twin_.start("b2");
    EXPECT_EQ(missing(State::healthy, 2), "");
}

TEST_F(WaitForContainers, SharesTheCacheOfAStatusWithTheSameArguments) {
    const std::string member = "http://" + sim_.api("b1").text();
    ASSERT_EQ(patctl({"wait", member, "b", "--for=ok"}, around_).code, 0);
    sim_.kill("b2");
    sim_.expire();
    EXPECT_EQ(patctl({"status", member, "b", "--forget=b2", "--timeout=60"}, around_).err, "");
    EXPECT_EQ(patctl({"wait", member, "b", "--for=ok", "--timeout=60"}, around_).code, 0);
}

}  // namespace
}  // namespace patroni::testing
