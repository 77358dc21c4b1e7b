#include "report/analysis/cluster_problems.hpp"

#include "advice/state_text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "unit/report/analysis/two_members.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing::cluster_problems {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

TEST(CandidateProblems, NoCandidateIsAProblem) {
    auto replica = replica_at(1000, 1000);
    replica.watchdog_failed = true;
    const auto cluster = two_members("{}", primary_at(1000), replica).only();
    EXPECT_EQ(message_of(cluster, "no_candidate"),
              "no failover candidate: r has no working watchdog");
    EXPECT_EQ(cluster.verdict, Verdict::degraded);
    EXPECT_TRUE(row(cluster, "r").healthy) << "the replica itself is well";
}

TEST(CandidateProblems, ReplicaWithNofailoverIsNoProblem) {
    auto replica = replica_at(1000, 1000);
    replica.tags = Value::object({{"nofailover", true}});
    EXPECT_THAT(problem_kinds(two_members("{}", primary_at(1000), replica).only()), IsEmpty());
}

TEST(CandidateProblems, SinglePrimaryIsNoProblem) {
    Picture picture;
    picture.answers("p", primary_at(5)).store(stored({published("p", Role::primary)}, "p"));
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
}

TEST(CandidateProblems, ListOfReasonsIsLimited) {
    Picture picture;
    picture.answers("p", primary_at(5));
    for (int i = 0; i < 100; ++i) {
        picture.silent("r" + std::to_string(i));
    }
    const auto cluster = picture.only();
    EXPECT_THAT(message_of(cluster, "no_candidate"), HasSubstr("; 92 others"));
    EXPECT_LT(message_of(cluster, "no_candidate").size(), 400U);
}

TEST(FencingProblems, PublishedPrimaryMayAcceptWrites) {
    Picture picture;
    auto old = published("old", Role::replica);  // Not "primary": another member holds the lock.
    old.role_reported = "primary";
    picture.answers("p", primary_at(5))
        .silent("old")
        .store(stored({published("p", Role::primary), old}, "p"));
    EXPECT_THAT(message_of(picture.only(), "former_leader_unseen"),
                HasSubstr("may have been the primary before p"));
    picture.observations[1].postgres_listens = true;
    EXPECT_THAT(message_of(picture.only(), "unfenced_leader"),
                HasSubstr("still accepts connections"));
    picture.observations[1].postgres_listens = false;
    EXPECT_THAT(problem_kinds(picture.only()),
                ::testing::Not(::testing::Contains("unfenced_leader old")))
        << "nothing runs there";
}

TEST(FencingProblems, FormerLeaderMayAcceptWrites) {
    auto picture = two_members("{}");
    cluster_in(picture).gone = {
        {.name = "old",
         .named_by = "/service/demo/history",
         .api = {},
         .postgres = HostPort{"10.0.0.9", 5432},
         .may_have_led = true},
        {.name = "copy", .named_by = "/service/demo/status", .api = {}, .postgres = {}}};
    const auto cluster = picture.only();
    EXPECT_THAT(problem_kinds(cluster),
                ElementsAre("gone copy", "gone old", "former_leader_unseen old"));
    EXPECT_THAT(message_of(cluster, "former_leader_unseen"), HasSubstr("running at 10.0.0.9:5432"));
    EXPECT_EQ(cluster.problems.back().severity, Severity::warning) << "nobody knows";

    picture.add({.name = "old",
                 .scope = "demo",
                 .api = {},
                 .postgres = HostPort{"10.0.0.9", 5432},
                 .registrator = {},
                 .seen_at = WallTime()},
                Error{.kind = ErrorKind::timeout});
    picture.observations.back().postgres_listens = true;
    EXPECT_THAT(problem_kinds(picture.only()),
                ElementsAre("gone copy", "gone old", "unfenced_leader old"));
    EXPECT_EQ(picture.only().problems.back().severity, Severity::critical);

    picture.observations.back().notes.postgres_refuses_logins = true;
    EXPECT_THAT(problem_kinds(picture.only()),
                ElementsAre("gone copy", "gone old", "former_leader_unseen old"));
    EXPECT_THAT(message_of(picture.only(), "former_leader_unseen"), HasSubstr("shutting down"));
    EXPECT_THAT(advice::fencing_lines(picture.only()), ElementsAre(HasSubstr("shutting down")))
        << "a failover must warn of it";

    picture.observations[0].answer->replication.push_back(
        {"old", "replicator", "10.0.0.9", "streaming", "async", 0});
    EXPECT_THAT(problem_kinds(picture.only()), ElementsAre("gone copy", "gone old"))
        << "it is a standby, and only its Patroni hangs";
}

TEST(FencingProblems, StartTimesDecideOnlyIfTheHistoryLacksThePreviousLeader) {
    Picture picture;
    picture.answers("p", primary_at(5)).overview(0, overview_of({published("p", Role::primary)}));
    picture.discovery.source = "api";
    const WallTime now = picture.observations[0].at;
    picture.observations[0].answer->postmaster_start_time =
        Timestamp{"", now - std::chrono::minutes(2)};
    picture.overviews[0].overview->promoted_at = now;
    picture.overviews[0].has_unknown_recent_leader = true;
    EXPECT_TRUE(picture.only().has_problem(problem_kind::former_leader_unseen));
    picture.overviews[0].names_previous_leader = true;
    EXPECT_FALSE(picture.only().has_problem(problem_kind::former_leader_unseen));
}

TEST(FencingProblems, BackupStreamHidesNoUnnamedFormerLeader) {
    Picture picture;
    picture.answers("p", primary_at(5))
        .add({.name = {},
              .scope = "demo",
              .api = {},
              .postgres = HostPort{"127.0.0.2", 5432},
              .registrator = {}},
             Error{.kind = ErrorKind::connect_refused})
        .overview(0, overview_of({published("p", Role::primary)}));
    picture.overviews[0].has_unknown_recent_leader = true;
    picture.observations[1].postgres_listens = true;
    auto& streams = picture.observations[0].answer->replication;
    streams = {{"barman", "replicator", "127.0.0.9", "streaming", "async", 0}};
    EXPECT_TRUE(picture.only().has_problem(problem_kind::unfenced_leader));
    streams[0].client_address = "127.0.0.2";
    EXPECT_FALSE(picture.only().has_problem(problem_kind::unfenced_leader)) << "it is a standby";

    streams = {{"unnamed", "replicator", "127.0.1.1", "streaming", "async", 0},
               {"r", "replicator", "127.0.1.1", "streaming", "async", 0}};
    picture.answers("r", replica_at(5, 5));
    picture.discovery.members.back().postgres = HostPort{"127.0.0.3", 5432};
    EXPECT_FALSE(picture.only().has_problem(problem_kind::unfenced_leader)) << "behind NAT";
}

TEST(FencingProblems, StandbyOfTheSameNameIsAnotherServer) {
    auto picture = two_members("{}");
    cluster_in(picture).gone = {{.name = "old",
                                 .named_by = "/service/demo/history",
                                 .api = {},
                                 .postgres = HostPort{"old.example", 5432},
                                 .may_have_led = true,
                                 .postgres_listens = true,
                                 .postgres_addresses = {"127.0.0.9", "::1"}}};
    GoneMember& old = cluster_in(picture).gone.front();
    auto& streams = picture.observations[0].answer->replication;
    const auto kinds_with = [&](std::optional<std::string> address) {
        streams = {{"old", "replicator", std::move(address), "streaming", "async", 0}};
        return problem_kinds(picture.only());
    };
    EXPECT_THAT(kinds_with("127.0.0.2"), Contains("unfenced_leader old"));
    EXPECT_THAT(message_of(picture.only(), "unfenced_leader"),
                HasSubstr("a standby of that name at 127.0.0.2 streams from p"));
    EXPECT_THAT(kinds_with(std::nullopt), Contains("unfenced_leader old")) << "on the host of p";
    for (const char* own : {"127.0.0.9", "0:0:0:0:0:0:0:1"}) {
        EXPECT_THAT(kinds_with(own), ElementsAre("gone old")) << own;
    }
    old.postgres_addresses.clear();
    EXPECT_THAT(kinds_with("127.0.0.9"), Contains("unfenced_leader old"))
        << "its name cannot be resolved";
    old.postgres.reset();
    old.postgres_listens.reset();
    EXPECT_THAT(kinds_with("127.0.0.9"), Contains("former_leader_unseen old"))
        << "it was never seen";
}

TEST(FencingProblems, LastLeaderMayAcceptWritesWithoutLeader) {
    auto cluster = stored({published("r", Role::replica, 0)}, "");
    cluster.leader.reset();
    cluster.gone = {{.name = "old",
                     .named_by = "/service/demo/status",
                     .api = {},
                     .postgres = {},
                     .may_have_led = true}};
    Picture picture;
    picture.answers("r", replica_at(1000, 1000)).store(cluster);
    EXPECT_THAT(message_of(picture.only(), "former_leader_unseen"),
                HasSubstr("may have been the primary last"));

    cluster_in(picture).leader = "r";
    cluster_in(picture).gone.front().postgres_listens = true;
    EXPECT_THAT(message_of(picture.only(), "unfenced_leader"),
                HasSubstr("may have been the primary before r"))
        << "the alert must not pause while r is being promoted";
}

TEST(FencingProblems, RememberedLeaderMayAcceptWritesWhileTheDcsIsDown) {
    Picture picture;
    picture.answers("p", primary_at(5)).silent("old");
    picture.discovery.is_remembered = true;
    picture.observations[1].postgres_listens = true;
    picture.discovery.members[1].memory.led_by = "p";
    EXPECT_FALSE(picture.only().has_problem("unfenced_leader"));
    picture.discovery.members[1].memory.led_by = "old";
    EXPECT_TRUE(picture.only().has_problem("unfenced_leader"));
}

TEST(CandidateProblems, NoTimeIsPromisedWhileTheDcsIsDown) {
    Picture picture;
    picture.answers("r", replica_at(1000, 1000)).silent("p", ErrorKind::connect_refused);
    picture.discovery.source = "etcd3";
    picture.discovery.is_remembered = true;
    EXPECT_THAT(picture.only().succession, HasSubstr("can promote r only if it reaches the DCS"));
}

TEST(FencingProblems, PausedPrimaryWithoutPatroniIsAWarning) {
    auto cluster = stored({published("r", Role::replica, 0)}, "");
    cluster.leader.reset();
    Picture picture;
    picture.answers("r", replica_at(1000, 1000)).store(cluster);
    picture.add({.name = "old",
                 .scope = "demo",
                 .api = {},
                 .postgres = HostPort{"10.0.0.9", 5432},
                 .registrator = {},
                 .seen_at = WallTime(),
                 .memory = {.led_by = "old"}},
                Error{.kind = ErrorKind::connect_refused});
    picture.observations[0].answer->replication_state.reset();
    picture.observations[0].answer->server_version.reset();  // Too old to report it.
    const auto severity = [&](bool is_paused, std::optional<bool> listens) {
        cluster_in(picture).paused = is_paused;
        picture.observations.back().postgres_listens = listens;
        const auto problems = picture.only().problems;
        return std::ranges::count(problems, Severity::critical, &ClusterProblem::severity) > 0
                   ? Severity::critical
                   : Severity::warning;
    };
    EXPECT_EQ(severity(true, true), Severity::warning);
    EXPECT_EQ(severity(true, false), Severity::critical);
    EXPECT_EQ(severity(false, true), Severity::critical);
    picture.observations[0].answer->server_version = 150000;
    EXPECT_EQ(severity(true, true), Severity::critical) << "nobody streams from it";
    picture.observations[0].answer->replication_state = "streaming";
    EXPECT_EQ(severity(true, false), Severity::critical) << "its host may have restarted";
    picture.observations.back().answer = Error{.kind = ErrorKind::timeout};
    EXPECT_EQ(severity(true, std::nullopt), Severity::critical) << "its host may have lost power";
}

TEST(ScheduleProblems, PendingRequestWithoutLeader) {
    auto cluster = stored({published("r", Role::replica, 0)}, "");
    cluster.leader.reset();
    cluster.waiting_switchover = ScheduledSwitchover{"", {}, "r"};
    Picture picture;
    picture.answers("r", replica_at(1000, 1000)).store(cluster);
    EXPECT_THAT(message_of(picture.only(), "switchover_waits"), HasSubstr("failover to r"));
}

TEST(ConfigProblems, LocalAddress) {
    auto picture = two_members("{}");
    auto& members = cluster_in(picture).members;
    members[0].api = Origin{false, {"10.0.0.1", 8008}};
    members[1].api = Origin{false, {"127.0.0.1", 8008}};
    auto cluster = picture.only();
    EXPECT_THAT(problem_kinds(cluster), ElementsAre("misconfigured r"));
    EXPECT_THAT(cluster.problems[0].message, HasSubstr("restapi.connect_address"));
    members[1].api = Origin{false, {"10.0.0.2", 8008}};
    members[1].postgres = HostPort{"localhost", 5432};
    cluster = picture.only();
    EXPECT_THAT(problem_kinds(cluster), ElementsAre("misconfigured r"));
    EXPECT_THAT(cluster.problems[0].message, HasSubstr("postgresql.connect_address"));
    members[0].postgres = HostPort{"127.0.0.1", 5432};
    EXPECT_THAT(problem_kinds(picture.only()), ElementsAre("misconfigured p", "misconfigured r"));
    // All members are on one host.
    members[0].api = Origin{false, {"127.0.0.1", 8009}};
    members[1].api = Origin{false, {"127.0.0.1", 8008}};
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
}

/// Members on the hosts 10.0.0.1 to 10.0.0.3 that publish these addresses. "p" is the primary.
ClusterStatus publishing(const std::vector<HostPort>& addresses) {
    auto picture = two_members("{}");
    picture.answers("s", replica_at(1000, 1000));
    cluster_in(picture).members.push_back(published("s", Role::replica, 0));
    for (std::size_t i = 0; i < addresses.size(); ++i) {
        auto& member = picture.discovery.members[i];
        member.api = Origin{false, {"10.0.0." + std::to_string(i + 1), 8008}};
        member.postgres = addresses[i];
    }
    return picture.only();
}

TEST(ConfigProblems, TheLeaderPublishesTheAddressOfAReplica) {
    const auto cluster = publishing({{"10.0.0.2", 5432}, {"10.0.0.2", 5432}, {"10.0.0.3", 5432}});
    ASSERT_THAT(problem_kinds(cluster), ElementsAre("shared_address p"));
    EXPECT_THAT(cluster.problems[0].message, HasSubstr("same address as r, 10.0.0.2:5432"));
    EXPECT_EQ(cluster.problems[0].severity, Severity::critical);
    EXPECT_EQ(cluster.verdict, Verdict::degraded);
}

TEST(ConfigProblems, AnyTwoMembersShareAnAddress) {
    const auto copied = publishing({{"10.0.0.1", 5432}, {"10.0.0.2", 5432}, {"10.0.0.1", 5432}});
    ASSERT_THAT(problem_kinds(copied), ElementsAre("shared_address s"));
    EXPECT_EQ(copied.problems[0].severity, Severity::warning);
    EXPECT_THAT(
        problem_kinds(publishing({{"a", 5432}, {"db.example", 5432}, {"DB.example.", 5432}})),
        ElementsAre("shared_address r", "shared_address s"));
    EXPECT_THAT(problem_kinds(publishing({{"a", 5432}, {"fd00::1", 5432}, {"fd00:0::1", 5432}})),
                ElementsAre("shared_address r", "shared_address s"));
    EXPECT_THAT(problem_kinds(publishing({{"a", 5432}, {"a", 5433}, {"a", 5434}})), IsEmpty());
}

/// "r" is the synchronous standby in the DCS. The primary reports it with `sync_state`.
ClusterStatus committing(const std::string& parameters, const char* sync_state = "sync") {
    const std::string config =
        R"({"synchronous_mode":true,"synchronous_mode_strict":true,"postgresql":{"parameters":{)" +
        parameters + "}}}";
    auto standby = replica_at(1000, 1000);
    standby.sync_standby = true;
    auto picture =
        two_members(config.c_str(), primary_with_standby("streaming", sync_state), standby);
    auto& sync = cluster_in(picture).sync.emplace();
    sync.leader = "p";
    sync.standbys = {"r"};
    return picture.only();
}

TEST(DataLoss, IsRuledOutOnlyIfCommitsWait) {
    for (const char* waits :
         {"", R"("synchronous_commit":true)", R"("synchronous_commit":"remote_write")",
          R"("synchronous_commit":"remote_apply")"}) {
        EXPECT_TRUE(row(committing(waits), "r").takes_over_without_loss) << waits;
    }
    for (const char* other : {R"("synchronous_commit":"local")", R"("Synchronous_Commit":"LOCAL")",
                              R"("synchronous_commit":"off")", R"("synchronous_commit":false)",
                              R"("synchronous_commit":0)", R"("synchronous_commit":"no")"}) {
        EXPECT_FALSE(row(committing(other), "r").takes_over_without_loss) << other;
        EXPECT_EQ(committing(other).sync->commits_wait, false) << other;
    }
    EXPECT_FALSE(row(committing("", "async"), "r").takes_over_without_loss);
    EXPECT_FALSE(row(two_members("{}").only(), "r").takes_over_without_loss) << "it has no lag";
}

TEST(DataLoss, CommitsThatDoNotWaitAreNotBlocked) {
    EXPECT_THAT(problem_kinds(committing("", "async")), ElementsAre("writes_wait"));
    EXPECT_THAT(problem_kinds(committing(R"("synchronous_commit":"local")", "async")),
                ElementsAre("not_synchronous"));
}

TEST(ConfigProblems, TtlIsTooShort) {
    const char* config = R"({"ttl": 20, "loop_wait": 10, "retry_timeout": 10})";
    EXPECT_THAT(problem_kinds(two_members(config).only()), IsEmpty());
    EXPECT_THAT(problem_kinds(two_members(config, of_version(primary_at(1000), "3.1.2")).only()),
                ElementsAre("misconfigured"));
}

TEST(SlotProblems, RetainedWal) {
    constexpr std::uint64_t k_now = 61'000'000'000;
    auto picture = two_members("{}", primary_at(k_now), replica_at(k_now, k_now));
    cluster_in(picture).leader_lsn = Lsn(k_now);
    cluster_in(picture).slots = {{"cdc", Lsn(1'000'000'000)}, {"near", Lsn(60'000'000'000)}};
    const auto cluster = picture.only();
    EXPECT_THAT(problem_kinds(cluster), ElementsAre("slot_keeps_wal p"));
    EXPECT_THAT(cluster.problems[0].message, HasSubstr("\"cdc\" retains at least"));
    cluster_in(picture).slots.emplace("old", Lsn(2'000'000'000));
    EXPECT_THAT(picture.only().problems.at(0).message,
                AllOf(HasSubstr("\"cdc\" retains at least"), HasSubstr("(and 1 more slot)")));
}

TEST(ServiceProblems, ARoleLabelContradictsTheLeaderLock) {
    auto picture = two_members("{}");
    auto& members = cluster_in(picture).members;
    members[0].pod.emplace().role_label = "role=primary";
    members[1].pod.emplace().role_label = "role=replica";
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
    std::swap(members[0].pod, members[1].pod);
    EXPECT_THAT(problem_kinds(picture.only()),
                ElementsAre("role_label p", "role_label " + members[1].name));
    members[0].pod->role_label.clear();
    members[1].pod->fault = "NotReady";
    EXPECT_THAT(problem_kinds(picture.only()), ElementsAre("pod_not_ready " + members[1].name));
}

TEST(ServiceProblems, TheServiceMissesTheLeader) {
    auto picture = two_members("{}");
    cluster_in(picture).members[0].pod = Pod{"10.20.0.1", "", "", "", ""};
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
    cluster_in(picture).service_addresses = {"10.20.0.1"};
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
    cluster_in(picture).service_addresses = {"10.20.0.9"};
    EXPECT_THAT(problem_kinds(picture.only()), ElementsAre("service_address p"));
    cluster_in(picture).service_addresses.emplace();
    EXPECT_THAT(picture.only().problems.at(0).message, HasSubstr("routes to no address"));
}

TEST(ScheduleProblems, OverdueSwitchover) {
    auto picture = two_members("{}");
    // The members answered at 2026-11-23T15:03:09Z.
    cluster_in(picture).scheduled_switchover =
        ScheduledSwitchover{"2026-11-23T14:00:00+00:00", "p", "r"};
    EXPECT_THAT(problem_kinds(picture.only()), ElementsAre("switchover_overdue"));
    cluster_in(picture).scheduled_switchover->at = "2026-11-23T15:02:30+00:00";
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty()) << "Patroni is about to do it";
    cluster_in(picture).scheduled_switchover->at = "soon";
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
}

TEST(ProblemKinds, SeverityAndDelay) {
    Picture torn;
    torn.answers("p", primary_at(5)).answers("q", primary_at(5));
    auto problem = torn.only().problems.at(0);
    EXPECT_EQ(problem.severity, Severity::critical);
    EXPECT_TRUE(problem.is_pending());
    problem.lasted = std::chrono::seconds(2);
    EXPECT_FALSE(problem.is_pending());

    Picture renamed;
    renamed.answers("p", primary_at(5));
    renamed.discovery.members[0].name = "other";
    problem = renamed.only().problems.at(0);
    EXPECT_EQ(problem.kind, "name_mismatch");
    EXPECT_EQ(problem.severity, Severity::warning);
    problem.lasted = std::chrono::seconds(30);
    EXPECT_TRUE(problem.is_pending()) << "the old key of a renamed member remains for the ttl";
    problem.lasted = std::chrono::seconds(40);
    EXPECT_FALSE(problem.is_pending());
}

}  // namespace
}  // namespace patroni::testing::cluster_problems
