#include "monitor/member_witness.hpp"

#include <patroni/simulator.hpp>

#include <boost/asio/io_context.hpp>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

class MemberWitnessTest : public ::testing::Test {
protected:
    MemberWitnessTest() {
        sim_.add_cluster({.scope = "demo"});
        expected_ = {{false, {"db1.test", sim_.api("pg1").port}}, std::nullopt, "demo", "pg1", ""};
    }

    /// Each `denial` is another time at which the name has disappeared.
    bool confirms(int denial) {
        const requests::Time since{std::chrono::seconds(denial)};
        std::optional<std::string> confirmed;
        witness_.confirm({"db1.test", {"127.0.0.1"}, since},
                         [&](const std::optional<std::string>& address) { confirmed = address; });
        context_.restart();
        context_.run();
        return confirmed == "127.0.0.1";
    }

    Simulator sim_;
    boost::asio::io_context context_{1};
    transport::HttpClient http_{context_};
    std::shared_ptr<requests::Dispatcher> dispatcher_ =
        std::make_shared<requests::Dispatcher>(http_);
    observe::Contacts& contacts_ = dispatcher_->contacts();
    monitor::MemberWitness::Expected expected_;
    monitor::MemberWitness witness_{*dispatcher_, nullptr,
                                    [this](const std::string&) { return std::vector{expected_}; }};
};

TEST_F(MemberWitnessTest, ConfirmsItsMemberWithOneRequest) {
    EXPECT_TRUE(confirms(1));
    EXPECT_TRUE(confirms(1));
    EXPECT_EQ(sim_.traffic("pg1").requests, 1U);
}

TEST_F(MemberWitnessTest, RefusesAnotherScopeNameOrIdentifier) {
    using Expected = monitor::MemberWitness::Expected;
    const Expected right = expected_;
    int denial = 0;
    for (const auto field : {&Expected::scope, &Expected::name, &Expected::system_identifier}) {
        expected_ = right;
        expected_.*field = "1";
        EXPECT_FALSE(confirms(++denial));
    }
}

TEST_F(MemberWitnessTest, AnEarlierConfirmationDoesNotCoverARemovedContainer) {
    EXPECT_TRUE(confirms(1));
    sim_.kill("pg1");
    EXPECT_FALSE(confirms(2));
}

}  // namespace
}  // namespace patroni::testing
