#include "doctor/findings.hpp"
#include "doctor/hba_rules.hpp"
#include "doctor/slot_owner.hpp"
#include "unit/patctl/reports.hpp"

#include <gmock/gmock.h>

namespace patroni::doctor {
namespace {

using patroni::testing::healthy;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

HbaRule rule(const char* databases, const char* users, const char* method = "md5",
             const char* type = "host") {
    return {type, databases, users, "10.0.0.0", "255.255.255.0", method};
}

using Settings = std::map<std::string, std::string>;

bool refuses(std::vector<HbaRule> rules, const Login& login) {
    return HbaList(std::move(rules)).refuses(login);
}

TEST(HbaRules, AreComparedWithALoginOnlyIfTheyCanMatch) {
    std::vector<HbaRule> by_database;
    std::vector<HbaRule> by_user;
    std::vector<HbaRule> by_network;
    for (int number = 0; number < 250; ++number) {
        const std::string text = std::to_string(number);
        by_database.push_back(rule(("db" + text).c_str(), "all"));
        by_user.push_back(rule("all", ("user" + text).c_str()));
        by_network.push_back({"host", "all", "all", "10.0.0." + text, "255.255.255.255", "md5"});
    }
    for (std::vector<HbaRule> rules : {by_database, by_user, by_network}) {
        rules.insert(rules.begin(), {"host", "sameuser", "+staff", "app.example", "", "md5"});
        EXPECT_THAT(HbaList(rules).candidates_for({"user7", "db7", "10.0.0.7"}),
                    ElementsAre(0U, 8U));
    }
    EXPECT_EQ(HbaList(by_user).candidates_for({.database = "shop"}).size(), by_user.size())
        << "an unknown user can be any";
}

TEST(HbaRules, RefuseOnlyIfThatIsCertain) {
    const Login client{"app", "shop", "10.0.0.7", false};
    EXPECT_FALSE(refuses({}, client)) << "the rules were not readable";
    EXPECT_FALSE(refuses({rule("all", "all")}, client));
    EXPECT_FALSE(refuses({rule("other,shop", "+readers")}, client));
    EXPECT_FALSE(refuses({{"host", "all", "all", "app.example", "", "md5"}}, client));
    EXPECT_FALSE(refuses({rule("all", "+banned", "reject"), rule("all", "all")}, client));
    EXPECT_TRUE(refuses({rule("all", "app", "reject"), rule("all", "all")}, client));
    EXPECT_TRUE(refuses({rule("all", "all", "md5", "hostssl")}, client));
    EXPECT_TRUE(refuses({rule("replication", "all")}, client));
    EXPECT_TRUE(refuses({rule("all", "all")}, {"app", "shop", "10.0.1.7"}));
    EXPECT_TRUE(refuses({rule("all", "all")}, {"app", "shop", "fd00::7"}));
    EXPECT_TRUE(refuses({rule("all", "all")}, {"replicator", "", "10.0.0.7"}));
}

/// pg1 and its replica pg2 are configured well.
class Risks : public ::testing::Test {
protected:
    Risks() {
        for (const MemberHealth& member : status_.members) {
            cluster_.servers.push_back(
                {.member = member.name,
                 .version = 180001,
                 .settings = Settings{{"shared_preload_libraries", "pg_stat_statements"}},
                 .slots = std::vector<Slot>(),
                 .hba_rules =
                     std::vector{rule("replication", "replicator"), rule("all", "app,rewind")},
                 .rewind_user = "rewind"});
        }
        leader().logins = {{"replicator", "", "10.0.0.2", false, "pg2"}};
        cluster_.dynamic.set("ignore_slots", Value::Array{Value::object({{"name", "debezium"}})});
    }

    ServerFacts& leader() { return cluster_.servers[0]; }
    ServerFacts& candidate() { return cluster_.servers[1]; }

    void admit_only(const char* user) {
        auto rules = *candidate().hba_rules.whole();
        rules.back().users = user;
        candidate().hba_rules = rules;
    }

    /// Returns "MEMBER KIND" for each risk. Neither a risk nor a note is a failure.
    std::vector<std::string> risks() const {
        std::vector<std::string> found;
        for (const Finding& finding : risk_findings(cluster_)) {
            EXPECT_FALSE(finding.severity) << finding.kind;
            EXPECT_NE(finding.effect, "") << finding.kind;
            if (finding.is_risk) {
                EXPECT_NE(finding.remedy, "") << finding.kind;
                found.push_back(finding.member + " " + finding.kind);
            }
        }
        return found;
    }

    ClusterStatus status_ = patroni::testing::cluster(
        Verdict::ok, {healthy("pg1", 1, Role::primary), healthy("pg2", 2, Role::replica)});
    ClusterFacts cluster_{
        .status = status_,
        .dynamic = Value::parse(R"({"postgresql": {"use_pg_rewind": true}})").value()};
};

TEST_F(Risks, AWellConfiguredClusterHasNone) {
    EXPECT_THAT(risks(), IsEmpty());
}

TEST_F(Risks, ACandidateLocksOutTheFormerLeader) {
    auto rules = *candidate().hba_rules.whole();
    rules.erase(rules.begin());
    candidate().hba_rules = rules;
    EXPECT_THAT(risks(), ElementsAre("pg2 pg_hba_lockout"));
    status_.members[1].tags = Value::parse(R"({"nofailover": true})").value();
    EXPECT_THAT(risks(), IsEmpty());
}

TEST_F(Risks, ACandidateLocksOutAnApplicationThatIsNotConnectedNow) {
    admit_only("rewind");
    EXPECT_THAT(risks(), ElementsAre("pg2 pg_hba_lockout"));
}

TEST_F(Risks, OneCauseOfFailedTestLoginsIsOneRisk) {
    const auto fail_all = [&](const char* reason) {
        cluster_.hosts.clear();
        for (const char* member : {"pg1", "pg2", "pg3"}) {
            std::vector<RefusedLogin> refused;
            for (const char* target : {"pg1", "pg2", "pg3"}) {
                if (std::string_view(member) != target) {
                    refused.push_back({false, target, reason});
                }
            }
            cluster_.hosts.push_back({.member = member, .refused_logins = refused});
        }
    };
    fail_all("FATAL: no pg_hba.conf entry for replication connection");
    EXPECT_THAT(risks(), ElementsAre(" replication_impossible"));
    fail_all("FATAL: password authentication failed");
    EXPECT_THAT(risks(), ElementsAre("pg1 replication_impossible", "pg2 replication_impossible",
                                     "pg3 replication_impossible"));
}

TEST_F(Risks, TheFormerLeaderCannotRejoin) {
    admit_only("app");
    EXPECT_THAT(risks(), ElementsAre("pg1 rewind_impossible"));
    cluster_.dynamic = Value::object();
    EXPECT_THAT(risks(), ElementsAre(" no_rewind"));
}

TEST_F(Risks, ALogicalSlotNeedsACopy) {
    leader().slots = std::vector<Slot>{{.name = "pg2"}, {.name = "debezium", .is_logical = true}};
    EXPECT_THAT(risks(), ElementsAre("pg1 slot_not_copied"));
    candidate().slots = std::vector<Slot>{leader().slots.whole()->back()};
    EXPECT_THAT(risks(), IsEmpty());
}

TEST_F(Risks, OnlyPatroni41LeavesAFailoverSlotAlone) {
    const Slot slot{.name = "debezium", .is_logical = true, .has_failover = true};
    status_.members[0].patroni_version = "4.1.0";
    EXPECT_EQ(owner_of(slot, {.status = status_}), SlotOwner::postgres);
    status_.members[0].patroni_version = "4.0.11";
    EXPECT_NE(owner_of(slot, {.status = status_}), SlotOwner::postgres);
}

TEST_F(Risks, LibrariesAndVersionsDiffer) {
    candidate().settings =
        Settings{{"shared_preload_libraries", "auto_explain, pg_stat_statements"}};
    EXPECT_THAT(risks(), IsEmpty());
    candidate().settings = Settings{{"shared_preload_libraries", ""}};
    status_.members[0].server_version = 180001;
    status_.members[1].server_version = 180000;
    EXPECT_THAT(risks(), ElementsAre("pg2 libraries_differ", "pg2 versions_differ"));
}

TEST_F(Risks, AServerThatWasNotReadCompletelyShowsNone) {
    leader().slots = std::vector<Slot>{{.name = "debezium", .is_logical = true}};
    candidate().slots = Gap{"timeout"};
    EXPECT_THAT(risks(), IsEmpty());
}

}  // namespace
}  // namespace patroni::doctor
