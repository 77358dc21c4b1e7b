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

TEST(LogEvidence, HeartbeatsAreNoContext) {
    EXPECT_EQ(patroni_context(k_heartbeat + k_heartbeat, ""), "");
    EXPECT_THAT(patroni_context(k_heartbeat + patroni_line("INFO: waiting for leader \x1b[2J"), ""),
                AllOf(HasSubstr("waiting for leader"), Not(HasSubstr("\x1b"))));
}

}  // namespace
}  // namespace patroni::doctor
