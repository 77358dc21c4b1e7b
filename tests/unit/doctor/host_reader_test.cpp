#include "doctor/host_reader.hpp"

#include "codec/json.hpp"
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
        write("data/PG_VERSION");
        write("etc/postgresql.conf");
        std::filesystem::permissions(write("bin/postgres", R"sh(#!/bin/sh
case $5 in --config-file=*) read -r value < "${5#*=}.$2" && echo "$value" ;; esac 2>/dev/null
)sh"),
                                     std::filesystem::perms::owner_all);
    }

    void set(const std::string& parameter, const std::string& value) const {
        write("etc/postgresql.conf." + parameter, value + "\n");
    }

    /// `parameters` are those in patroni.yml.
    patroni::config::Configuration configuration(const std::string& parameters = "{}") const {
        const std::string text = R"({"name": "pg1", "postgresql": {"data_dir": ")" + root_ +
                                 R"(/data", "config_dir": ")" + root_ + R"(/etc", "bin_dir": ")" +
                                 root_ + R"(/bin", "parameters": )" + parameters + "}}";
        return {patroni::codec::parse_json(text).value(), {}, patroni::config::Dialect::patctl};
    }

    /// Returns the kind of the newest error in the log.
    static std::string logged_kind(const patroni::config::Configuration& configuration,
                                   const char* dynamic = "{}") {
        HostFacts host = read_host(configuration);
        read_postgres_log(configuration, patroni::Value::parse(dynamic).value(), host);
        const auto& log = host.postgres_log;
        return log && !log->empty() ? std::string(log->front().known->kind) : "none";
    }

    const std::string port_in_use_ =
        "LOG:  could not bind IPv4 address \"10.0.0.1\": Address already in use\n";
};

TEST_F(HostReader, TheStartCheckReadsTheConfigDirectory) {
    set("shared_buffers", "16");
    EXPECT_EQ(check_start(read_host(configuration()).installation()).shared_buffers, 16U * 8192);
}

// For example in the dynamic configuration.
TEST_F(HostReader, TheLogDirectoryCanBeSetOutsideThePatroniFile) {
    set("log_directory", root_ + "/logs");
    write("logs/postgresql-Mon.log", port_in_use_);
    EXPECT_EQ(logged_kind(configuration()), "port_in_use");
}

TEST_F(HostReader, ThePatroniFileIsUsedIfPostgresReportsNoLogDirectory) {
    write("data/own/postgresql-Mon.log", port_in_use_);
    EXPECT_EQ(logged_kind(configuration()), "none");
    EXPECT_EQ(logged_kind(configuration(R"({"log_directory": "own"})")), "port_in_use");
}

TEST_F(HostReader, ANewerLogOfAnotherProgramIsIgnored) {
    set("log_directory", root_ + "/logs");
    const std::string log = write("logs/postgresql-main.csv", port_in_use_);
    std::filesystem::last_write_time(log,
                                     std::filesystem::last_write_time(log) - std::chrono::hours(1));
    write("logs/pgbouncer.log", "LOG stats: 0 xacts/s\n");
    for (const char* name : {"postgresql-%a.log", "postgresql-main.log"}) {
        set("log_filename", name);
        EXPECT_EQ(logged_kind(configuration()), "port_in_use") << name;
    }
}

TEST_F(HostReader, TheDynamicConfigurationIsTheLastChoice) {
    write("data/shared/postgresql-Mon.log", port_in_use_);
    EXPECT_EQ(logged_kind(configuration(),
                          R"({"postgresql": {"parameters": {"log_directory": "shared"}}})"),
              "port_in_use");
}

TEST_F(HostReader, TheLogOfAnotherClusterIsIgnored) {
    write("data/log/pg-demo2.log", port_in_use_);
    EXPECT_EQ(logged_kind(configuration(R"({"log_filename": "pg-demo.log"})")), "none");
}

TEST_F(HostReader, ALeftOverPidFileIsNoPrimary) {
    write("data/postmaster.pid", "1\n/data\n1700000000\n1\n");
    EXPECT_FALSE(read_host(configuration()).runs_as_primary);
}

}  // namespace
}  // namespace patroni::doctor
