#include "monitor/identity_rules.hpp"

#include <gtest/gtest.h>

namespace patroni::monitor {
namespace {

using namespace std::chrono_literals;

class IdentityRulesTest : public ::testing::Test {
protected:
    using enum IdentityRules::Verdict::Kind;

    IdentityRulesTest() {
        member_.patroni_name = "pg1";
        member_.api = Origin{false, {"127.0.0.1", 8008}};
        member_.postgres = postgres_;
        respond("demo", "1");
    }

    IdentityRules::Verdict::Kind connect(const std::string& identifier) {
        identifier_ = identifier;
        connected_at_ = now_ += 1ms;
        return verdict();
    }
    IdentityRules::Verdict::Kind verdict() {
        return rules_
            .judge({"demo", "1", identifier_, member_, contacts_.at(member_.api), connected_at_},
                   now_)
            .kind;
    }
    void respond(const std::string& scope, const std::string& identifier) {
        MemberStatus status;
        status.scope = scope;
        status.system_identifier = identifier;
        contacts_.on_result(*member_.api, {status}, {}, now_);
    }

    const HostPort postgres_{"127.0.0.1", 5432};
    IdentityRules rules_;
    TopologyMember member_;
    observe::Contacts contacts_;
    requests::Time now_{1h};
    requests::Time connected_at_;
    std::string identifier_;
};

TEST_F(IdentityRulesTest, RefusesAnotherIdentifierEvenIfTheRestApiConfirmsTheCluster) {
    EXPECT_EQ(connect("2"), refused);
    respond("demo", "1");
    EXPECT_EQ(verdict(), refused);
    EXPECT_EQ(connect("1"), accepted);
}

TEST_F(IdentityRulesTest, WithoutAnIdentifierRefusesAStrangerUntilTheMemberResponds) {
    EXPECT_EQ(connect(""), accepted);
    rules_.on_dropped(postgres_, now_);
    EXPECT_EQ(connect(""), undecided);
    respond("billing", "2");
    EXPECT_EQ(verdict(), refused);
    EXPECT_EQ(connect(""), undecided);
    now_ = IdentityRules::due(connected_at_);
    EXPECT_EQ(verdict(), refused);
    respond("demo", "1");
    EXPECT_EQ(verdict(), accepted);
}

TEST_F(IdentityRulesTest, ARestApiThatRefusesIsSoonQueriedAgain) {
    rules_.on_dropped(postgres_, now_);
    EXPECT_EQ(connect(""), undecided);
    contacts_.on_result(*member_.api, {Error{.kind = ErrorKind::connect_refused}}, {}, now_);
    EXPECT_EQ(verdict(), accepted);
    rules_.on_dropped(postgres_, now_ += 1s);
    EXPECT_EQ(connect(""), undecided);
}

TEST_F(IdentityRulesTest, AFirewallDelaysOnlyOneOfManyDroppedConnections) {
    rules_.on_dropped(postgres_, now_);
    EXPECT_EQ(connect(""), undecided);
    now_ = IdentityRules::due(connected_at_);
    EXPECT_EQ(verdict(), accepted);
    rules_.on_dropped(postgres_, now_ += 10s);
    EXPECT_EQ(connect(""), accepted);
    rules_.on_refused(postgres_, now_);
    EXPECT_EQ(connect(""), undecided);
}

}  // namespace
}  // namespace patroni::monitor
