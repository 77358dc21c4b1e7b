#include "sql_check/evidence.hpp"

#include "advice/cluster_state.hpp"
#include "unit/report/analysis/two_members.hpp"

#include <gmock/gmock.h>

namespace patroni::testing::cluster_problems {
namespace {

using sql_check::TestResult;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr const char* k_read_only =
    R"({"postgresql": {"parameters": {"default_transaction_read_only": true}}})";

sql_check::Evidence login(TestResult test = TestResult::unknown) {
    return {.member = "p",
            .login = sql_check::LoginResult::accepted,
            .is_read_only = false,
            .test = test};
}

ClusterStatus with(const sql_check::Evidence& evidence, const char* config = "{}") {
    ClusterStatus cluster = two_members(config).only();
    sql_check::add_evidence(evidence, cluster);
    return cluster;
}

TEST(SqlEvidence, OnlyATestWriteIsCalledCommitted) {
    EXPECT_THAT(to_line(two_members("{}").only()), HasSubstr("p is running;"));
    EXPECT_THAT(to_line(with(login())), HasSubstr("p responds to SQL;"));
    EXPECT_THAT(to_line(with(login(TestResult::committed))),
                HasSubstr("p has committed a test write;"));
}

TEST(SqlEvidence, OfAFormerPrimaryIsIgnored) {
    sql_check::Evidence old = login(TestResult::committed);
    old.member = "r";
    EXPECT_EQ(with(old).write_evidence, WriteEvidence::patroni);
}

TEST(SqlEvidence, AServerThatIsShuttingDownRefusesWrites) {
    const ClusterStatus cluster = with({.member = "p", .login = sql_check::LoginResult::not_ready});
    EXPECT_FALSE(cluster.accepts_writes());
    EXPECT_EQ(advice::writes_of(cluster), advice::Writes::refused);
}

TEST(SqlEvidence, ATestThatWaitsOrFailsStopsWrites) {
    for (const TestResult test : {TestResult::waited, TestResult::failed}) {
        const ClusterStatus cluster = with(login(test));
        EXPECT_FALSE(cluster.accepts_writes());
        EXPECT_TRUE(advice::fails_writers(cluster));
        EXPECT_EQ(advice::writes_of(cluster), advice::Writes::refused);
    }
}

TEST(SqlEvidence, AFailedLoginIsNeitherOkNorAnOutage) {
    const ClusterStatus cluster = with({.member = "p", .error = "wrong password"});
    EXPECT_THAT(problem_kinds(cluster), ElementsAre("sql_unread p"));
    EXPECT_EQ(cluster.verdict, Verdict::degraded);
    EXPECT_EQ(cluster.write_evidence, WriteEvidence::patroni);
    EXPECT_FALSE(advice::fails_writers(cluster));
}

TEST(SqlEvidence, TheServerTakesPrecedenceOverTheDynamicConfiguration) {
    EXPECT_FALSE(advice::has_writable_primary(two_members(k_read_only).only()));
    EXPECT_EQ(with(login(), k_read_only).verdict, Verdict::ok);

    const char* strict = R"({"synchronous_mode": true, "synchronous_mode_strict": true})";
    EXPECT_FALSE(with(login(), strict).accepts_writes());
    EXPECT_TRUE(with(login(TestResult::committed), strict).accepts_writes());
}

TEST(SqlEvidence, ASettingOfTheRoleRefutesNothing) {
    sql_check::Evidence hidden = login(TestResult::committed);
    hidden.is_read_only.reset();
    EXPECT_FALSE(with(hidden, k_read_only).accepts_writes());
    EXPECT_THAT(with(hidden).unchecked, ElementsAre("read_only"));
}

TEST(SqlEvidence, TheSlotOfAMemberIsReportedWithThatMember) {
    sql_check::Evidence found = login();
    found.statistics.slots = {{.name = "r", .retained_bytes = 1'000'000'000}};
    EXPECT_EQ(with(found).verdict, Verdict::ok);
    found.statistics.slots.front().name = "feed";
    EXPECT_THAT(problem_kinds(with(found)), ElementsAre("slot_keeps_wal p"));
}

}  // namespace
}  // namespace patroni::testing::cluster_problems
