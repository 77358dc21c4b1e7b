#include "doctor/log_errors.hpp"

#include "doctor/log_evidence.hpp"

#include <gmock/gmock.h>

namespace patroni::doctor {
namespace {

using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::IsEmpty;

std::vector<std::string> kinds_in(std::string_view log) {
    std::vector<std::string> kinds;
    for (const LogError& error : find_errors(log)) {
        kinds.emplace_back(error.known->kind);
    }
    return kinds;
}

// PostgreSQL 15.
constexpr std::string_view k_wrong_password =
    "2026-12-23 05:17:16.642 UTC [30378] FATAL:  could not connect to the primary server: "
    "connection to server at \"10.0.0.1\", port 5432 failed: FATAL:  password authentication "
    "failed "
    "for user \"replicator\"\n";
constexpr std::string_view k_removed_wal =
    "2026-12-23 05:17:17.000 UTC [30379] FATAL:  could not receive data from WAL stream: ERROR:  "
    "requested WAL segment 00000001000000000000000C has already been removed\n";
constexpr std::string_view k_streams =
    "2026-12-23 05:17:20.000 UTC [30380] LOG:  started streaming WAL from primary at 0/C00000 on "
    "timeline 1\n";

TEST(LogErrors, HaveTheirTimeAndValues) {
    const auto errors = find_errors(k_wrong_password);
    ASSERT_EQ(errors.size(), 1U);
    EXPECT_EQ(errors[0].known->kind, "replication_password");
    EXPECT_EQ(errors[0].time, "2026-12-23 05:17:16.642");
    EXPECT_EQ(errors[0].values.at(1), "replicator");
}

TEST(LogErrors, TheNewestIsFirstAndEachKindIsListedOnce) {
    const std::string log = std::string(k_wrong_password) + std::string(k_removed_wal);
    EXPECT_THAT(kinds_in(log + log), ElementsAre("wal_removed", "replication_password"));
}

TEST(LogErrors, AreOverWhenALaterMessageShowsIt) {
    const std::string full_disk =
        "FATAL:  could not write to file \"pg_wal/xlogtemp.1\": No space left on device\n";
    EXPECT_THAT(kinds_in(full_disk + std::string(k_wrong_password) + std::string(k_streams)),
                ElementsAre("disk_full"));
    EXPECT_THAT(kinds_in(std::string(k_streams) + std::string(k_removed_wal)),
                ElementsAre("wal_removed"));
}

// The log also contains statements with data of customers.
TEST(LogErrors, OtherLinesAreNeverReturned) {
    EXPECT_THAT(find_errors("ERROR:  duplicate key\nDETAIL:  Key (iban)=(DE02) already exists.\n"
                            "STATEMENT:  INSERT INTO account VALUES ('DE02')\n"),
                IsEmpty());
    const auto errors =
        find_errors("ERROR:  terminating walreceiver due to timeout, and the secret is 4711\n");
    ASSERT_EQ(errors.size(), 1U);
    EXPECT_THAT(errors[0].text, EndsWith("due to timeout"));
}

TEST(LogErrors, HaveTheirWholeRecordAndTheirZone) {
    const auto errors = find_errors(
        "2026-12-23 05:17:16 -03 [7] FATAL:  password authentication failed for user \"rep\"\n"
        "2026-12-23 05:17:16 -03 [7] DETAIL:  User \"rep\" has an expired password.\n"
        "\tConnection matched pg_hba.conf line 4\n"
        "2026-12-23 05:17:16 -03 [7] HINT:  Renew it.\n");
    ASSERT_EQ(errors.size(), 1U);
    EXPECT_EQ(errors[0].time + "|" + errors[0].zone, "2026-12-23 05:17:16|-03");
    EXPECT_THAT(errors[0].text, EndsWith("DETAIL: User \"rep\" has an expired password. Connection "
                                         "matched pg_hba.conf line 4. HINT: Renew it."));
}

TEST(LogErrors, HaveTheReasonThatPrecedesThem) {
    const auto errors = find_errors(
        "[1] LOG:  could not open file \"/etc/pg_hba.conf\": No such file or directory\n"
        "[1] FATAL:  could not load /etc/pg_hba.conf\n");
    EXPECT_THAT(errors.at(0).text, ::testing::HasSubstr("No such file or directory. FATAL: "));
}

TEST(LogErrors, HaveNoStatementOfACrashedProcess) {
    const auto errors = find_errors(
        "[1] LOG:  server process (PID 7) was terminated by signal 9: Killed\n"
        "[1] DETAIL:  Failed process was running: SELECT\n\t'DE02'\n");
    EXPECT_THAT(errors.at(0).text, EndsWith("Killed"));
}

TEST(LogErrors, AreFoundInEachFormat) {
    const std::string csv =
        "2026-12-23 05:17:16.642 UTC,,,30378,,694a.76aa,1,,2026-12-23 05:17:16 UTC,,0,FATAL,08006,"
        "\"could not connect to the primary server: FATAL:  password authentication failed for "
        "user "
        "\"\"replicator\"\"\",,,,,,,,,\"\",\"walreceiver\",,0\n";
    const std::string json =
        R"({"timestamp":"2026-12-23 05:17:16.642 UTC","pid":30378,"error_severity":"FATAL",)"
        R"("message":"could not connect to the primary server: FATAL:  password authentication )"
        R"(failed for user \"replicator\"","backend_type":"walreceiver"})";
    // Newer versions of PostgreSQL.
    const std::string named =
        "FATAL:  streaming replication receiver \"demo\" could not connect to the primary server: "
        "FATAL:  password authentication failed for user \"replicator\"\n";
    for (const std::string& log : {csv, json, named}) {
        const auto errors = find_errors(log);
        ASSERT_EQ(errors.size(), 1U) << log;
        EXPECT_EQ(errors[0].known->area, LogArea::replication);
        EXPECT_EQ(errors[0].values.at(1), "replicator");
        EXPECT_EQ(errors[0].time, log == named ? "" : "2026-12-23 05:17:16.642");
    }
}

// Since PostgreSQL 17.
TEST(LogErrors, TheNameOfAParameterCanBeQuoted) {
    const std::string refusal =
        "FATAL:  number of requested standby connections exceeds \"max_wal_senders\" (currently "
        "4)\n";
    EXPECT_THAT(kinds_in(refusal), ElementsAre("wal_senders_used_up"));
    EXPECT_THAT(kinds_in("FATAL:  could not connect to the primary server: " + refusal),
                ElementsAre("wal_senders_used_up"));
}

// A client chooses its user name and its statements.
TEST(LogErrors, TextOfClientsIsNoError) {
    EXPECT_THAT(
        find_errors("FATAL:  role \"could not load pg_hba.conf\" does not exist\n"
                    "ERROR:  invalid value for parameter \"TimeZone\": \"x\"\n"
                    "ERROR:  could not write to file \"base/1\": No space left on device\n"),
        IsEmpty());
}

// Patroni prints the error of PostgreSQL.
TEST(LogErrors, AFailedLoginOfPatroniIsNoRefusedClient) {
    const auto errors = find_patroni_errors(
        "psycopg2.OperationalError: connection to server at \"10.0.0.1\", port 5432 failed: FATAL: "
        " "
        "password authentication failed for user \"rewind_user\"\n");
    ASSERT_EQ(errors.size(), 1U);
    EXPECT_EQ(errors[0].known->area, LogArea::rewind);
}

// The second attempt of libpq is in a line of its own.
TEST(LogErrors, ContinuedLinesAreIgnored) {
    EXPECT_THAT(kinds_in(std::string(k_wrong_password) +
                         "\tconnection to server failed: FATAL:  no pg_hba.conf entry for "
                         "replication connection from host \"10.0.0.3\", user \"replicator\"\n"),
                ElementsAre("replication_password"));
}

TEST(LogErrors, APauseBeginsAfterTheLastLoopWithoutIt) {
    const std::string line = "INFO: no action. I am (pg1), the leader with the lock\n";
    const std::string paused = "INFO: PAUSE: no action. I am (pg1), the leader with the lock\n";
    EXPECT_EQ(paused_since("2026-12-23 05:08:01,123 " + paused + "2026-12-23 05:08:11,123 " + line),
              "");
    EXPECT_EQ(paused_since("2026-12-23 05:08:01,123 " + line + "2026-12-23 05:08:11,123 " + paused +
                           "2026-12-23 05:08:21,123 " + paused),
              "2026-12-23 05:08:11");
}

// It can be an application, and not a standby.
TEST(LogErrors, ARefusedClientHasItsOwnArea) {
    const auto errors = find_errors("FATAL:  password authentication failed for user \"app\"\n");
    ASSERT_EQ(errors.size(), 1U);
    EXPECT_EQ(errors[0].known->area, LogArea::client);
}

TEST(LogErrors, AreFoundInAVerboseLog) {
    std::string log(k_wrong_password);
    log.insert(log.find("could not connect"), "08006: ");
    EXPECT_THAT(kinds_in(log), ElementsAre("replication_password"));
}

TEST(LogErrors, AStatementCannotForgeOne) {
    EXPECT_THAT(find_errors("STATEMENT:  SELECT 'FATAL:  could not load pg_hba.conf'\n"),
                IsEmpty());
    EXPECT_THAT(
        find_errors(
            "2026-12-23 05:17:16 UTC,,,7,,a.b,1,,,,0,ERROR,42601,\"syntax error\",,,,,,\"SELECT\n"
            "FATAL:  could not load pg_hba.conf\n\",,,\"\",\"client backend\"\n"),
        IsEmpty());
}

TEST(LogEvidence, IsTheLastFatalErrorOfTheServer) {
    const std::string log =
        "2026-12-23 05:17:16 UTC [7] LOG:  entering standby mode\n"
        "2026-12-23 05:17:17 UTC [7] FATAL:  a new \x1b error\n"
        "2026-12-23 05:17:17 UTC [7] DETAIL:  Its reason.\n"
        "2026-12-23 05:17:18 UTC [9] FATAL:  role \"customer\" does not exist\n";
    EXPECT_EQ(postgres_evidence(log, "pg.log"),
              "pg.log 2026-12-23 05:17:17 UTC: FATAL: a new \\x1b error. DETAIL: Its reason.");
    EXPECT_EQ(postgres_evidence(log + std::string(k_streams), "pg.log"), "");
}

TEST(LogEvidence, HasNoLineOfAClientSession) {
    EXPECT_EQ(
        postgres_evidence(
            R"({"pid":7,"error_severity":"FATAL","message":"highest timeline of a customer","backend_type":"client backend"})",
            "pg.json"),
        "");
}

TEST(LogEvidence, HasTheExceptionOfPatroniWithoutItsPassword) {
    const std::string log =
        "2026-12-23 05:08:01,123 ERROR: Failed\nTraceback (most recent call last):\n  File \"x\"\n"
        "ValueError: host=a password='two words'\n"
        "2026-12-23 05:08:02,123 INFO: no action.\n";
    EXPECT_EQ(patroni_evidence(log, "patroni.log", "Asia/Kolkata"),
              "patroni.log 2026-12-23 05:08:01 Asia/Kolkata: ERROR: Failed. ValueError: host=a "
              "password=***");
    EXPECT_THAT(patroni_evidence("2026-12-23 05:08:01,123 ERROR: Invalid auth token: abc.16\n",
                                 "patroni.log", "UTC"),
                ::testing::EndsWith("token: ***"));
}

}  // namespace
}  // namespace patroni::doctor
