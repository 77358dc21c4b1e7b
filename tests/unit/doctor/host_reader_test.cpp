#include "doctor/host_reader.hpp"

#include "codec/json.hpp"
#include "doctor/host_route.hpp"
#include "doctor/log_errors.hpp"
#include "support/test_with_folder.hpp"

#include <gmock/gmock.h>

#include <chrono>
#include <filesystem>

namespace patroni::doctor {
namespace {

/// The configuration of PostgreSQL is in `etc`, outside its data directory. The program `postgres`
/// reads it only if it is given that file. Each parameter is a file beside it.
class HostReader : public patroni::testing::TestWithFolder {
protected:
    HostReader() {
        write("data/PG_VERSION", "17\n");
        write("etc/postgresql.conf");
        std::filesystem::permissions(write("bin/postgres", R"sh(#!/bin/sh
if [ "$1" = --version ]; then echo "postgres (PostgreSQL) 18.1 (Debian 18.1-1)"; fi
case $5 in --config-file=*) read -r value < "${5#*=}.$2"; echo "$value" ;; esac 2>/dev/null
echo 'could not change directory to "/root": Permission denied' >&2
)sh"),
                                     std::filesystem::perms::owner_all);
    }

    void set(const std::string& parameter, const std::string& value) const {
        write("etc/postgresql.conf." + parameter, value + "\n");
    }

    /// `parameters` are those in patroni.yml.
    patroni::client_config::Configuration configuration(
        const std::string& parameters = "{}") const {
        const std::string text = R"({"name": "pg1", "postgresql": {"data_dir": ")" + root_ +
                                 R"(/data", "config_dir": ")" + root_ + R"(/etc", "bin_dir": ")" +
                                 root_ + R"(/bin", "parameters": )" + parameters + "}}";
        return {
            patroni::codec::parse_json(text).value(), {}, patroni::client_config::Dialect::patctl};
    }

    HostFacts read(const std::string& parameters = "{}", const char* dynamic = "{}") {
        HostFacts host{.member = "pg1", .config = MemberConfig{configuration(parameters)}};
        read_host(shell_, host);
        read_logs(shell_, Value::parse(dynamic).value(), std::optional<Read<LogText>>(LogText()),
                  host);
        return host;
    }

    /// Returns the kind of the newest error in the log.
    static std::string logged_kind(const HostFacts& host) {
        const LogSummary* log = host.postgres_log.whole();
        return log->known.empty() ? "none" : std::string(log->known.front().known->kind);
    }

    HostShell shell_ =
        open_own_shell(local_route(), std::chrono::steady_clock::now() + std::chrono::minutes(5))
            .value();
    const std::string port_in_use_ =
        "LOG:  could not bind IPv4 address \"10.0.0.1\": Address already in use\n";
};

TEST_F(HostReader, TheStartCheckReadsTheConfigDirectory) {
    set("shared_buffers", "16");
    EXPECT_EQ(check_start(shell_, read()).seen()->shared_buffers, 16U * 8192);
}

TEST_F(HostReader, ALibraryCanBeNamedWithItsSuffix) {
    write("lib/plpgsql.so");
    set("shared_preload_libraries", "plpgsql.so, plpgsql,missing");
    EXPECT_THAT(check_start(shell_, read()).whole()->missing_libraries,
                ::testing::ElementsAre("missing"));
}

TEST_F(HostReader, TheEndOfABusyLogIsAPartialRead) {
    const std::string line = "2026-12-23 05:17:16,000 INFO: Lock owner: pg1; I am pg2\n";
    std::string text;
    for (int i = 0; i < k_log_lines; ++i) {
        text += line;
    }
    EXPECT_NE(summarize_patroni({"file", text}).whole(), nullptr);
    EXPECT_THAT(summarize_patroni({"journal", text, true}).failure().reason,
                ::testing::HasSubstr("only its last"));
}

// For example in the dynamic configuration.
TEST_F(HostReader, TheLogDirectoryCanBeSetOutsideThePatroniFile) {
    set("log_directory", root_ + "/logs");
    write("logs/postgresql-Mon.log", port_in_use_);
    EXPECT_EQ(logged_kind(read()), "port_in_use");
}

TEST_F(HostReader, ThePatroniFileIsUsedIfPostgresReportsNoLogDirectory) {
    write("data/own/postgresql-Mon.log", port_in_use_);
    EXPECT_EQ(logged_kind(read()), "none");
    EXPECT_EQ(logged_kind(read(R"({"log_directory": "own"})")), "port_in_use");
}

TEST_F(HostReader, ANewerLogOfAnotherProgramIsIgnored) {
    set("log_directory", root_ + "/logs");
    const std::string log = write("logs/postgresql-main.csv", port_in_use_);
    std::filesystem::last_write_time(log,
                                     std::filesystem::last_write_time(log) - std::chrono::hours(1));
    write("logs/pgbouncer.log", "LOG stats: 0 xacts/s\n");
    for (const char* name : {"postgresql-%a.log", "postgresql-main.log"}) {
        set("log_filename", name);
        EXPECT_EQ(logged_kind(read()), "port_in_use") << name;
    }
}

TEST_F(HostReader, TheDynamicConfigurationIsTheLastChoice) {
    write("data/shared/postgresql-Mon.log", port_in_use_);
    EXPECT_EQ(
        logged_kind(read("{}", R"({"postgresql": {"parameters": {"log_directory": "shared"}}})")),
        "port_in_use");
}

TEST_F(HostReader, TheLogOfAnotherClusterIsIgnored) {
    write("data/log/pg-demo2.log", port_in_use_);
    EXPECT_EQ(logged_kind(read(R"({"log_filename": "pg-demo.log"})")), "none");
}

TEST_F(HostReader, ALeftOverPidFileIsNoPrimary) {
    write("data/postmaster.pid", "1\n/data\n1700000000\n1\n");
    EXPECT_TRUE(read().is_stopped());
}

TEST_F(HostReader, FindsTheVersionsOfDataAndPrograms) {
    const HostFacts host = read();
    EXPECT_EQ(host.data.whole()->version, "17");
    EXPECT_EQ(host.programs.whole()->version, "18");
    EXPECT_FALSE(host.programs.whole()->are_missing);
    std::filesystem::remove(root_ + "/bin/postgres");
    EXPECT_TRUE(read().programs.whole()->are_missing);
}

TEST_F(HostReader, SaysWhyTheLogIsOfNoUse) {
    set("log_destination", "syslog");
    EXPECT_EQ(read().postgres_log.failure().reason, "it goes to syslog");
    write("data/log/postgresql-Mon.log", "2026-01-02 03:04:05 UTC [7] FEHLER:  Syntaxfehler\n");
    EXPECT_THAT(read().postgres_log.failure().reason, ::testing::HasSubstr("translated"));
}

TEST_F(HostReader, APathFromTheConfigurationStaysText) {
    const std::string directory = root_ + "/-a b'$(touch " + root_ + "/ran)*";
    set("log_directory", directory);
    write(directory + "/postgresql-Mon.log", port_in_use_);
    EXPECT_EQ(logged_kind(read()), "port_in_use");
    EXPECT_FALSE(std::filesystem::exists(root_ + "/ran"));
}

// Otherwise the leader would be taken for a second primary without its Patroni.
TEST_F(HostReader, TheFileOfAnotherMemberOnTheSameHostIsNotUsed) {
    const std::string file = write("pg1.yml", "scope: " + root_ + "\nname: pg1\n");
    std::filesystem::permissions(write("patroni", "#!/bin/sh\nsh\n"),
                                 std::filesystem::perms::owner_all);
    const auto patroni = open_channel({root_ + "/patroni", file}, local_route().environment,
                                      std::chrono::steady_clock::now() + std::chrono::minutes(5));
    MemberHealth member;
    member.name = "pg1";
    EXPECT_NE(find_member_config(shell_, root_, member).config.whole()->pid, "");
    member.name = "pg2";
    EXPECT_EQ(find_member_config(shell_, root_, member).config.seen(), nullptr);
}

}  // namespace
}  // namespace patroni::doctor
