#include "change_steps/server_files.hpp"

#include "server_files/start_faults.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::change_steps {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr const char* k_not_applied = "setting could not be applied";

server_files::ServerFiles files_with(std::vector<server_files::FileSetting> lines) {
    server_files::ServerFiles files{.lines = std::move(lines), .settings = {}};
    files.settings["server_version_num"].value = "180001";
    files.settings["wal_segment_size"].text = "64MB";
    files.settings["min_wal_size"] = {};
    files.settings["shared_buffers"].is_pending = true;
    files.settings["log_connections"].context = "superuser-backend";
    files.settings["max_connections"].source = "command line";
    files.settings["max_connections"].text = "100";
    files.lines.insert(files.lines.begin(),
                       {"min_wal_size", {"/d/postgresql.base.conf:1", "320MB"}});
    return files;
}

std::vector<std::string> faults_of_line(const char* name, const char* value,
                                        const char* error = "") {
    return start_faults(files_with({{name, {"/d/postgresql.auto.conf:3", value}, error}}));
}

TEST(StartFaults, IncludeInvalidLinesOfPgHba) {
    server_files::ServerFiles files = files_with({{"work_mem", {"postgresql.conf:1", "4MB"}, ""}});
    files.invalid_hba_lines = {"7"};
    EXPECT_THAT(start_faults(files),
                ::testing::ElementsAre(::testing::StartsWith("line 7 of pg_hba.conf")));
}

TEST(StartFaults, NameTheLine) {
    EXPECT_THAT(faults_of_line("lc_time", "xx", k_not_applied),
                ElementsAre("lc_time in /d/postgresql.auto.conf:3: setting could not be applied"));
    EXPECT_THAT(faults_of_line("", "", "syntax error"),
                ElementsAre("/d/postgresql.auto.conf:3: syntax error"));
}

TEST(StartFaults, IgnoreErrorsWithWhichTheServerStarts) {
    EXPECT_THAT(server_files::start_faults({}), IsEmpty()) << "there is no login";
    EXPECT_THAT(faults_of_line("shared_buffers", "1GB", k_not_applied), IsEmpty());
    EXPECT_THAT(faults_of_line("default_tablespace", "x", k_not_applied), IsEmpty());
    EXPECT_THAT(faults_of_line("auto_explain.log_format", "x", k_not_applied), IsEmpty());
    EXPECT_THAT(start_faults(files_with({{"", {"", ""}, "cannot be changed without restarting"}})),
                IsEmpty());
}

TEST(StartFaults, IncludeWhatTheViewDoesNotShow) {
    EXPECT_THAT(faults_of_line("shared_buffers", "1", k_not_applied),
                ElementsAre(HasSubstr("128kB")));
    EXPECT_THAT(faults_of_line("log_connections", "x"), ElementsAre(HasSubstr("receipt")));
    EXPECT_THAT(faults_of_line("min_wal_size", "80MB"), ElementsAre(HasSubstr("at least 128MB")));
    EXPECT_THAT(faults_of_line("superuser_reserved_connections", "100"),
                ElementsAre(HasSubstr("max_connections (100)")));
    EXPECT_THAT(faults_of_line("max_connections", "2"), IsEmpty())
        << "the command line overrides it";
}

}  // namespace
}  // namespace patroni::change_steps
