#include "doctor/findings.hpp"

#include "base/wall_now.hpp"
#include "doctor/log_errors.hpp"
#include "unit/doctor/findings_fixture.hpp"

#include <gmock/gmock.h>

namespace patroni::doctor {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::SizeIs;

constexpr std::uint64_t k_mb = std::uint64_t{1} << 20U;

TEST_F(Findings, AHealthyClusterHasNone) {
    replica().replay = Replay{};
    for (const auto group : {&replication_findings, &replay_findings, &startup_findings,
                             &capacity_findings, &disk_findings, &patroni_findings}) {
        EXPECT_THAT(group(cluster), IsEmpty());
    }
}

TEST_F(Findings, TheLogExplainsAReplicaThatDoesNotStream) {
    replica().log = log_with(
        "FATAL:  could not receive data from WAL stream: ERROR:  "
        "requested WAL segment 0C has already been removed\n");
    EXPECT_THAT(replication_findings(cluster), IsEmpty()) << "it is streaming now";
    status.members[1].reasons = {"not_streaming"};
    const auto findings = replication_findings(cluster);
    ASSERT_THAT(findings, SizeIs(1));
    EXPECT_EQ(findings[0].cause, "needs WAL that pg1 has removed (segment 0C)");
    EXPECT_EQ(findings[0].command, "patctl reinit --etcd3 10.0.0.9 batman pg2 --dry-run");
}

// No message shows that a disk has space again.
TEST_F(Findings, AnOldErrorOfAFullDiskIsNoCause) {
    status.members[1].reasons = {"not_streaming"};
    replica().log = log_with(
        "2026-12-23 05:17:16.642 UTC [1] FATAL:  could not write to file \"pg_wal/xlogtemp.1\": No "
        "space left on device\n");
    replica().log_read_at = "2026-12-23 05:17:20";
    EXPECT_EQ(replication_findings(cluster).at(0).kind, "disk_full");
    replica().log_read_at = "2026-12-23 09:00:00";
    EXPECT_THAT(replication_findings(cluster), IsEmpty());
}

// The log of the replica may be out of reach.
TEST_F(Findings, TheLogOfThePrimaryExplainsAReplica) {
    status.members[1].reasons = {"not_streaming"};
    set_replication_user("replicator");
    primary().log = log_with(
        "2026-12-23 05:17:16.642 UTC [1] FATAL:  password authentication failed for user "
        "\"replicator\"\n");
    primary().log_read_at = "2026-12-23 05:17:20";
    EXPECT_THAT(replication_findings(cluster).at(0).evidence, HasSubstr("log of pg1"));
    primary().log_read_at = "2026-12-23 05:20:20";
    EXPECT_THAT(replication_findings(cluster), IsEmpty()) << "it is old";
    primary().log_read_at = "2026-12-23 05:17:20";
    set_replication_user("other");
    EXPECT_THAT(replication_findings(cluster), IsEmpty()) << "it is an application";
}

TEST_F(Findings, AnUntrustedNameIsEscaped) {
    status.members[1].reasons = {"not_streaming"};
    replica().log = log_with(
        "FATAL:  could not connect to the primary server: FATAL:  role \"a\x1b[2J\" does not "
        "exist\n");
    EXPECT_THAT(replication_findings(cluster).at(0).cause, Not(HasSubstr("\x1b")));
}

TEST_F(Findings, ATransactionBlocksTheReplay) {
    replica().replay =
        Replay{.waiting_bytes = 30 * k_mb, .wait_event = "relation", .blockers = {{.pid = 4711}}};
    const auto findings = replay_findings(cluster);
    ASSERT_THAT(findings, SizeIs(1));
    EXPECT_EQ(findings[0].kind, "replay_blocked");
    EXPECT_THAT(findings[0].command, HasSubstr("-h 10.0.0.2 -p 5432 -U postgres"));
    EXPECT_THAT(findings[0].command, HasSubstr("pg_cancel_backend(4711)"));
}

TEST_F(Findings, ATransactionBlocksLittleWalForALongTime) {
    replica().replay =
        Replay{.waiting_bytes = 900, .wait_event = "relation", .blockers = {{.pid = 4711}}};
    patroni::MemberHealth& member = status.members[1];
    member.received_lsn = patroni::Lsn(1000);
    member.replayed_lsn = patroni::Lsn(100);
    member.observed_at = patroni::WallTime(std::chrono::hours(1));
    member.replayed_at.emplace().time = *member.observed_at - std::chrono::seconds(1);
    EXPECT_THAT(replay_findings(cluster), IsEmpty());

    member.replayed_at->time = *member.observed_at - std::chrono::seconds(30);
    EXPECT_EQ(replay_findings(cluster).at(0).kind, "replay_blocked");
}

TEST_F(Findings, AHostileNameStaysInsideItsQuotes) {
    status.members[1].name = "x;reboot";
    status.members[1].reasons = {"not_streaming"};
    replica().member = "x;reboot";
    replica().log =
        log_with("FATAL:  highest timeline 1 of the primary is behind recovery timeline 2\n");
    EXPECT_THAT(replication_findings(cluster).at(0).command, HasSubstr(" 'x;reboot' "));
    primary().lock_waits = {
        {.holder = {.name = "a'; DROP TABLE b; --", .age = std::chrono::hours(1)}}};
    EXPECT_THAT(capacity_findings(cluster).at(0).remedy, HasSubstr("'a''; DROP TABLE b; --'"));
}

TEST_F(Findings, ALockIsJudgedByTheAgeOfItsHolder) {
    primary().lock_waits = {
        {.holder = {.pid = 7, .state = "active", .age = std::chrono::seconds(20)}, .sessions = 4}};
    EXPECT_THAT(capacity_findings(cluster), IsEmpty());
    primary().lock_waits[0].holder.age = std::chrono::seconds(66);
    EXPECT_EQ(capacity_findings(cluster).at(0).kind, "old_transaction");
    primary().lock_waits[0].holder = {
        .pid = 7, .state = "idle in transaction", .age = std::chrono::seconds(4)};
    EXPECT_THAT(capacity_findings(cluster), IsEmpty());
}

TEST_F(Findings, AnInactiveSlotIsAProblemWhenItRetainsMuch) {
    primary().slots = std::vector<Slot>{{.name = "backup", .retained_bytes = 16 * k_mb},
                                        {.name = "pg2", .retained_bytes = 900 * k_mb},
                                        {.name = "feed",
                                         .is_active = true,
                                         .retained_bytes = 900 * k_mb,
                                         .confirmed_bytes = 890 * k_mb}};
    auto findings = disk_findings(cluster);
    ASSERT_THAT(findings, SizeIs(1));
    EXPECT_FALSE(findings[0].severity);
    primary().slots = std::vector<Slot>{{.name = "backup", .retained_bytes = 300 * k_mb}};
    EXPECT_EQ(disk_findings(cluster).at(0).severity, patroni::Severity::warning);
}

TEST_F(Findings, TheSlotOfAContainerHasItsNameInPatroni) {
    status.members[1].name = "container-pg2";
    status.members[1].patroni_name = "pg2";
    primary().slots = std::vector<Slot>{{.name = "pg2", .retained_bytes = 900 * k_mb}};
    EXPECT_THAT(disk_findings(cluster), IsEmpty());
}

TEST_F(Findings, ASlotMayBelongToAContainerThatIsDown) {
    status.members[1].name = "container-pg2";
    status.members[1].patroni_name.clear();
    status.members[1].error = patroni::Error{.kind = patroni::ErrorKind::connect_refused};
    primary().slots = std::vector<Slot>{{.name = "pg2", .retained_bytes = 900 * k_mb}};
    EXPECT_THAT(disk_findings(cluster).at(0).remedy,
                ::testing::StartsWith("The slot may belong to container-pg2"));
}

TEST_F(Findings, TheArgumentsOfArchiveCommandStaySecret) {
    primary().archiver = Archiver{.is_failing = true, .command = "s3cp --key=tiger %p"};
    const auto findings = disk_findings(cluster);
    ASSERT_THAT(findings, SizeIs(1));
    EXPECT_THAT(findings[0].cause, HasSubstr("(s3cp)"));
    EXPECT_THAT(findings[0].cause + findings[0].evidence, Not(HasSubstr("tiger")));
}

TEST_F(Findings, TheDiskIsFullAtACertainTime) {
    cluster.hosts = {{.member = "pg1",
                      .volumes = std::vector<Volume>{
                          {.bytes = 100'000 * k_mb, .free_bytes = 36'000 * k_mb, .wal_bytes = 0}}}};
    primary().wal_rate = 10.0 * k_mb;
    primary().slots = std::vector<Slot>{{.name = "backup", .retained_bytes = 300 * k_mb}};
    EXPECT_THAT(disk_findings(cluster).at(0).effect, HasSubstr("full in about 60 min"));
}

TEST_F(Findings, TheDataOfAnotherClusterIsFoundWithoutItsServer) {
    cluster.hosts = {{.member = "pg2",
                      .config = usual_config(),
                      .data = DataDirectory{.system_identifier = "42"}}};
    status.members[1].healthy = false;
    const auto findings = startup_findings(cluster);
    ASSERT_THAT(findings, SizeIs(1));
    EXPECT_EQ(findings[0].kind, "other_system_identifier");
    EXPECT_EQ(findings[0].member, "pg2");
}

// After a power failure the primary lists the connection of a standby for wal_sender_timeout.
TEST_F(Findings, StrictModeBlocksCommitsWhileNoReplicaResponds) {
    status.sync.emplace().strict = true;
    primary().commit_wait = {.sessions = 1, .longest = std::chrono::seconds(5)};
    EXPECT_THAT(patroni_findings(cluster), IsEmpty()) << "pg2 responds";
    status.members[1].error = patroni::Error{.kind = patroni::ErrorKind::timeout, .message = ""};
    const auto findings = patroni_findings(cluster);
    ASSERT_THAT(findings, SizeIs(1));
    EXPECT_THAT(findings[0].command, HasSubstr("synchronous_mode_strict=false"));
    EXPECT_THAT(capacity_findings(cluster), IsEmpty()) << "one finding is enough";
    primary().commit_wait = {};
    EXPECT_THAT(patroni_findings(cluster), IsEmpty()) << "only its Patroni is down";
}

TEST_F(Findings, AKilledProcessIsReportedForAnHour) {
    primary().log = log_with(
        "2026-12-23 05:17:16.642 UTC [1] LOG:  server process (PID 4711) was terminated by signal "
        "9: Killed\n");
    primary().log_read_at = "2026-12-23 05:50:20";
    EXPECT_THAT(capacity_findings(cluster).at(0).cause, HasSubstr("(pid 4711) was killed"));
    primary().log_read_at = "2026-12-23 06:50:20";
    EXPECT_THAT(capacity_findings(cluster), IsEmpty());
}

// Only a superuser may end the session of another user.
TEST_F(Findings, ACommandNamesAUserWithTheRights) {
    replica().user = "monitor";
    replica().is_superuser = false;
    replica().replay = Replay{.is_paused = true, .waiting_bytes = 30 * k_mb};
    EXPECT_EQ(replay_findings(cluster).at(0).command, "") << "it could have a lower limit";
    primary().settings = replica().settings = Settings();
    EXPECT_THAT(replay_findings(cluster).at(0).command, HasSubstr(" -U postgres "));
}

TEST_F(Findings, APauseIsCriticalWithoutALeader) {
    status.paused = true;
    EXPECT_TRUE(patroni_findings(cluster).at(0).is_risk);
    EXPECT_FALSE(patroni_findings(cluster).at(0).severity);
    status.primary.reset();
    status.primaries_seen = {"pg1", "pg2"};
    EXPECT_FALSE(patroni_findings(cluster).at(0).severity) << "both accept writes";
    status.primaries_seen.clear();
    status.members[0].role = patroni::Role::gone;
    EXPECT_EQ(patroni_findings(cluster).at(0).severity, patroni::Severity::critical);
}

TEST_F(Findings, AStandbyWithALowerLimitIsRestartedAndNotResumed) {
    replica().replay = Replay{.is_paused = true};
    replica().settings = Settings{{"max_connections", "100"}};
    primary().settings = Settings{{"max_connections", "200"}};
    EXPECT_THAT(replay_findings(cluster).at(0).command, HasSubstr("patctl restart"));
}

TEST_F(Findings, AnInvalidatedSlotNeedsNoReinit) {
    status.members[1].state = "starting";
    replica().log = log_with(
        "FATAL:  could not start WAL streaming: ERROR:  can no longer access replication slot "
        "\"pg2\"\n");
    const auto findings = replication_findings(cluster);
    ASSERT_THAT(findings, SizeIs(1));
    EXPECT_EQ(findings[0].kind, "slot_invalidated");
    EXPECT_THAT(findings[0].command, IsEmpty());
}

TEST_F(Findings, APrimaryWithoutItsPatroniMustStop) {
    cluster.hosts = {{.member = "pg9",
                      .config = usual_config(),
                      .postmaster = std::optional(Postmaster{.is_primary = true})}};
    EXPECT_EQ(startup_findings(cluster).at(0).command, "") << "the path and the user are unknown";
    cluster.hosts[0].programs = Programs{.directory = "/pg/bin"};
    for (const auto& [login, prefix] : {std::pair("ben", "sudo -u postgres "),
                                        {"root", "runuser -u postgres -- "},
                                        {"postgres", ""}}) {
        cluster.hosts[0].accounts = Accounts{.login = login, .owner = "postgres", .has_sudo = true};
        EXPECT_EQ(startup_findings(cluster).at(0).command,
                  prefix + std::string("/pg/bin/pg_ctl stop -m immediate -D /data"));
    }
    cluster.hosts[0].member = "pg1";
    EXPECT_THAT(startup_findings(cluster), IsEmpty());
}

TEST_F(Findings, AServerThatIsShuttingDownIsNoSplitBrain) {
    cluster.hosts = {
        {.member = "pg9",
         .config = usual_config(),
         .postmaster = std::optional(Postmaster{.is_primary = true, .state = "stopping"})}};
    EXPECT_EQ(startup_findings(cluster).at(0).kind, "shutdown_blocked");
}

TEST_F(Findings, NoStartIsAdvisedBesideAnUnknownPostmaster) {
    status.problems = {{.kind = "unfenced_leader", .member = "pg9", .message = "may be a primary"}};
    cluster.hosts = {{.member = "pg9",
                      .config = usual_config(),
                      .accounts = Accounts{.login = "root"},
                      .systemd = Systemd{.unit = Unit{.name = "patroni"}},
                      .postmaster = Gap{"Permission denied"}}};
    EXPECT_EQ(findings_of(cluster).at(0).cause, "may be a primary");
    EXPECT_EQ(findings_of(cluster).at(0).command, "");
    cluster.hosts[0].postmaster = std::optional<Postmaster>();
    EXPECT_EQ(findings_of(cluster).at(0).command, "systemctl start patroni");
}

TEST_F(Findings, AnUnexplainedProblemHasItsLogLine) {
    status.problems = {{.kind = "not_streaming", .member = "pg2", .message = "is not streaming"}};
    replica().log = LogSummary{.errors = {"FATAL: new"}};
    std::vector<Finding> findings;
    add_status_findings(cluster, findings);
    add_status_findings(cluster, findings);
    ASSERT_THAT(findings, SizeIs(1));
    EXPECT_EQ(findings[0].evidence, "FATAL: new");
}

TEST_F(Findings, OldMultixactsAreAWraparound) {
    primary().oldest_multixact_age = 2'000'000'000;
    EXPECT_EQ(capacity_findings(cluster).at(0).kind, "wraparound");
}

TEST_F(Findings, OnlyDivergenceExplainsAStoppedReplica) {
    status.members[0].timeline = 2;
    status.members[1].reasons = {"not_running"};
    replica().log = log_with("FATAL:  terminating walreceiver due to timeout\n");
    EXPECT_THAT(replication_findings(cluster), IsEmpty());
    replica().log =
        log_with("FATAL:  requested timeline 2 is not a child of this server's history\n");
    EXPECT_EQ(replication_findings(cluster).at(0).kind, "diverged");
}

TEST_F(Findings, AnUnrelatedFailureExplainsNoProblem) {
    status.problems = {{.kind = "other_timeline", .member = "pg2", .message = "is on timeline 1"},
                       {.kind = "not_streaming", .member = "pg2", .message = "is not streaming"}};
    replica().log = LogSummary{.errors = {"FATAL: new"}};
    std::vector<Finding> findings = {{.kind = "clock_differs", .cause = "", .member = "pg2"}};
    add_status_findings(cluster, findings);
    ASSERT_THAT(findings, SizeIs(3));
    EXPECT_EQ(findings[1].evidence, "FATAL: new");
    EXPECT_EQ(findings[2].evidence, "");
}

TEST_F(Findings, NoReinitIsAdvisedForACauseOutsideTheMember) {
    status.members[0].timeline = 1;
    status.members[1].reasons = {"not_streaming"};
    for (const auto& [message, remedy] :
         {std::pair("requested timeline 2 is not a child of this server's history", ".history"),
          {"highest timeline 1 of the primary is behind recovery timeline 2", ".history"},
          {"database system identifier differs between the primary and standby", "DNS"}}) {
        replica().log = log_with("FATAL:  " + std::string(message) + "\n");
        const Finding finding = replication_findings(cluster).at(0);
        EXPECT_EQ(finding.command, "") << message;
        EXPECT_THAT(finding.remedy, HasSubstr(remedy));
    }
}

TEST_F(Findings, OnlyTheLogShowsThatTheArchiveCommandDoesNotExist) {
    primary().archiver = Archiver{.waiting_files = 2};
    EXPECT_THAT(disk_findings(cluster), IsEmpty());
    primary().log =
        log_with("2026-12-23 05:17:16 UTC [1] FATAL:  archive command failed with exit code 127\n");
    primary().log_read_at = "2026-12-23 05:17:20";
    EXPECT_EQ(disk_findings(cluster).at(0).kind, "archiving_fails");
}

TEST_F(Findings, ADivergedMemberMayHaveTheOnlyCopy) {
    status.members[1].reasons = {"not_streaming"};
    replica().log = log_with(
        "FATAL:  could not receive data from WAL stream: ERROR:  requested starting point "
        "0/9000000 "
        "is ahead of the WAL flush position of this server 0/5000148\n");
    EXPECT_THAT(replication_findings(cluster).at(0).effect, HasSubstr("only copy"));
    status.members[1].tags = Value::object({{"replicatefrom", "pg3"}});
    EXPECT_THAT(replication_findings(cluster), IsEmpty()) << "its upstream can be behind";
}

TEST_F(Findings, TheUpstreamOfAStandbyLeaderIsInStandbyCluster) {
    status.standby_leader = std::exchange(status.primary, std::nullopt);
    status.members[0].reasons = {"not_streaming"};
    primary().log =
        log_with("FATAL:  could not connect to the primary server: Connection refused\n");
    EXPECT_THAT(replication_findings(cluster).at(0).remedy, HasSubstr("standby_cluster.host"));
}

TEST_F(Findings, AReplicaGetsTheErrorOfItsWalSender) {
    status.members[1].reasons = {"not_streaming"};
    status.problems = {{.kind = "not_streaming", .member = "pg2", .message = "is not streaming"}};
    primary().log = log_with(
        "2026-12-23 05:17:16 UTC [8] ERROR:  could not open file \"./lost+found\"\n"
        "2026-12-23 05:17:16 UTC [8] STATEMENT:  BASE_BACKUP ( LABEL 'x')\n"
        "2026-12-23 05:17:17 UTC [9] ERROR:  a customer has no money\n"
        "2026-12-23 05:17:17 UTC [9] STATEMENT:  SELECT 1\n");
    primary().log_read_at = "2026-12-23 05:17:20";
    EXPECT_EQ(findings_of(cluster).at(0).evidence,
              "log of pg1 2026-12-23 05:17:16 UTC: ERROR: could not open file \"./lost+found\"");
}

TEST_F(Findings, OnlyTheLogShowsADamagedPageInABaseBackup) {
    primary().log = log_with(
        "2026-12-23 05:17:16 UTC [8] WARNING:  checksum verification failed in file "
        "\"./base/5/16384\", block 3: calculated 1 but expected 2\n");
    primary().log_read_at = "2026-12-23 05:17:20";
    EXPECT_THAT(capacity_findings(cluster).at(0).evidence, HasSubstr("block 3"));
}

TEST_F(Findings, ADelayIsRemovedWhereItIsSet) {
    replica().replay = Replay{.delay = std::chrono::hours(1)};
    EXPECT_EQ(replay_findings(cluster).at(0).command, "");
    cluster.dynamic =
        Value::parse(R"({"postgresql": {"recovery_conf": {"recovery_min_apply_delay": "1h"}}})")
            .value();
    EXPECT_THAT(replay_findings(cluster).at(0).command,
                HasSubstr(" batman postgresql.recovery_conf.recovery_min_apply_delay=null "));
}

TEST_F(Findings, ASuspendedProcessIsAFailure) {
    for (const Suspended& one : {Suspended{.patroni = "7"}, {.postmaster = "7"}, {.child = "7"}}) {
        cluster.hosts = {{.member = "pg1", .suspended = one}};
        EXPECT_THAT(client_findings(cluster).at(0).remedy, HasSubstr("SIGCONT to process 7"));
    }
}

}  // namespace
}  // namespace patroni::doctor
