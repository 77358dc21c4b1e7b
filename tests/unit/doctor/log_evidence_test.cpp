#include "doctor/log_evidence.hpp"

#include <gmock/gmock.h>

namespace patroni::doctor {
namespace {

using ::testing::AllOf;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::Not;

std::string patroni_line(const std::string& text) {
    return "2026-01-02 03:04:05,678 " + text + "\n";
}

const std::string k_heartbeat =
    patroni_line("INFO: no action. I am (pg1), the leader with the lock");

TEST(LogEvidence, TheContextHasNoLineOfASession) {
    const std::string log =
        "2026-01-02 03:04:05 UTC [7] LOG:  entering standby mode\n"
        "2026-01-02 03:04:06 UTC [7] LOG:  recovery stopping before commit of transaction 741\n"
        "2026-01-02 03:04:07 UTC [9] LOG:  statement: SELECT 'private'\n";
    EXPECT_THAT(postgres_context(log, "a.log"),
                AllOf(HasSubstr("a.log 2026-01-02 03:04:06"), EndsWith("transaction 741")));
    EXPECT_EQ(
        postgres_context(log + "2026-01-02 03:04:08 UTC [8] LOG:  started streaming WAL\n", ""),
        "");
}

TEST(LogEvidence, AnErrorIsRepeatedIfTheLastLoopsHaveIt) {
    const std::string error = patroni_line("ERROR: Failed to create a slot");
    EXPECT_EQ(repeated_error(k_heartbeat + k_heartbeat + error + k_heartbeat, ""), "");
    const std::string repeated = error + k_heartbeat + error + k_heartbeat;
    EXPECT_THAT(repeated_error(repeated, ""), EndsWith("Failed to create a slot"));
    EXPECT_EQ(repeated_error(repeated + k_heartbeat, ""), "");
}

TEST(LogEvidence, TheErrorOfAProgramHasNoPassword) {
    const std::string log = "pg_basebackup: error: invalid option in \"host=a password=x y\"\n";
    EXPECT_THAT(program_evidence(log, "journal"),
                AllOf(HasSubstr("pg_basebackup: error"), EndsWith("password=***")));
    EXPECT_EQ(program_evidence(log + k_heartbeat, "journal"), "");
}

TEST(ProgramEvidence, IsFoundInTheLinesThatPatroniRelays) {
    EXPECT_THAT(doctor::program_evidence(
                    "2027-01-08 10:00:00,000 INFO: pg_rewind: pg_rewind: error: no WAL\n", "log"),
                HasSubstr("pg_rewind: error: no WAL"));
}

TEST(LogEvidence, OnlyTheInnermostExceptionIsShown) {
    const auto shown = [](const std::string& exception) {
        return patroni_evidence("2026-12-23 05:08:01,123 ERROR: Failed: " + exception + "\n",
                                "log");
    };
    const std::string before = "log 2026-12-23 05:08:01: ERROR: Failed: ";
    EXPECT_EQ(
        shown(
            R"x(MaxRetryError("HTTPConnectionPool(host='a', port=2379): Max retries exceeded (Caused by NewConnectionError('<urllib3.connection.HTTPConnection object at 0x7f>: Failed to establish a new connection: [Errno 111] Connection refused'))"))x"),
        before + "Connection refused");
    EXPECT_EQ(
        shown(
            R"x(MaxRetryError("HTTPConnectionPool(host='a'): (Caused by ConnectTimeoutError(<x at 0x7f>, 'Connection to a timed out. (connect timeout=1.6)'))"))x"),
        before + "Connection to a timed out. (connect timeout=1.6)");
    EXPECT_EQ(shown("EtcdException('No servers')"), before + "No servers");
    EXPECT_EQ(shown("KeyError(7"), before + "KeyError(7");
}

TEST(LogEvidence, HeartbeatsAreNoContext) {
    EXPECT_EQ(patroni_context(k_heartbeat + k_heartbeat, ""), "");
    EXPECT_THAT(patroni_context(k_heartbeat + patroni_line("INFO: waiting for leader \x1b[2J"), ""),
                AllOf(HasSubstr("waiting for leader"), Not(HasSubstr("\x1b"))));
}

TEST(LogEvidence, AStatementInTheOutputOfPatroniStaysHidden) {
    const std::string log =
        "2026-01-02 03:04:07 UTC [9] STATEMENT:  INSERT\n"
        "\t\"lastError\":\"private\",\n\tan ERROR: private\n";
    EXPECT_EQ(program_evidence(log, "") + patroni_evidence(log, ""), "");
}

TEST(LogEvidence, ASecretHidesOnlyTheRestOfItsMessage) {
    for (const std::string form : {"--password ", "password: ", "PASSWORD '", "api_key="}) {
        const std::string log = patroni_line("ERROR: cannot run " + form + "tiger") +
                                patroni_line("ERROR: failed to bootstrap");
        EXPECT_THAT(patroni_evidence(log, ""),
                    AllOf(EndsWith("bootstrap"), Not(HasSubstr("tiger"))));
    }
}

TEST(LogEvidence, TheErrorOfTheServerIsFoundWithEveryPrefix) {
    for (const std::string prefix :
         {"", "2026-01-02 03:04:05 +03 ", "2026-01-02 03:04:05.678 UTC @ ",
          "[2026-01-02 03:04:05] [@] ", "[app] [@-1] ", "time=03:04:05, pid=@, ", "@: "}) {
        const auto line = [&](const char* pid, const std::string& text) {
            const std::size_t sign = prefix.find('@');
            return (sign == std::string::npos ? prefix
                                              : std::string(prefix).replace(sign, 1, pid)) +
                   text + "\n";
        };
        const std::string log = line("7", "LOG:  entering standby mode") +
                                line("7", "FATAL:  unknown") +
                                line("5", "LOG:  startup process (PID 7) exited with exit code 1") +
                                line("9", "FATAL:  private");
        EXPECT_THAT(postgres_evidence(log, ""), EndsWith("FATAL: unknown")) << prefix;
    }
}

TEST(LogEvidence, TheOutputOfACommandIsNoPartOfAStatement) {
    const std::string statement = "private\nSTATEMENT:  SELECT\n\t'private'\n";
    EXPECT_EQ(command_output(statement, ""), "");
    EXPECT_EQ(command_output(statement + "cp: No space left\nLOG:  archive command failed\n", "a"),
              "a: cp: No space left");
}

TEST(PostgresContext, AnOldRecordDoesNotGetTheTimeOfANewOne) {
    const std::string text = postgres_context(
        "2030-01-01 02:00:00.000 UTC [243] LOG:  starting PostgreSQL 15.1\n"
        "2030-01-01 03:00:00.000 UTC [243] LOG:  could not fork new process for connection\n"
        "2030-01-01 03:02:00.000 UTC [243] LOG:  received immediate shutdown request\n",
        "a.log");
    EXPECT_THAT(text, ::testing::HasSubstr("immediate shutdown"));
    EXPECT_THAT(text, ::testing::Not(::testing::HasSubstr("fork")));
}

TEST(UnknownProcess, HasItsFatalErrorShown) {
    const std::string log =
        "2030-01-31 03:00:00 UTC [7] FATAL:  could not load library\n"
        "2030-01-31 03:00:01 UTC [8] FATAL:  role \"ann\" does not exist\n";
    EXPECT_THAT(postgres_evidence(log, "log"), ::testing::EndsWith("could not load library"));
}

}  // namespace
}  // namespace patroni::doctor
