#include "server_files/server_settings.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::postgres {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

const server_files::ServerSetting k_work_mem{"4096", "kB", "integer", "64", "2147483647", ""};
const server_files::ServerSetting k_buffers{"16384", "8kB", "integer", "16", "1073741823", ""};
const server_files::ServerSetting k_timeout{"0", "ms", "integer", "0", "2147483647", ""};
const server_files::ServerSetting k_target{"0.9", "", "real", "0", "1", ""};
const server_files::ServerSetting k_commit{"on", "", "enum",
                                           "",   "", "local,remote_write,remote_apply,on,off"};
const server_files::ServerSetting k_autovacuum{"on", "", "bool", "", "", ""};
const server_files::ServerSetting k_duration{"-1", "ms", "integer", "-1", "2147483647", ""};
const server_files::ServerSetting k_file_mode{"0640", "", "integer", "0", "511", ""};
const server_files::ServerSetting k_isolation{
    "read committed",
    "",
    "enum",
    "",
    "",
    "serializable,repeatable read,read committed,read uncommitted"};
const server_files::ServerSetting k_dates{"ISO, MDY", "", "string", "", "", ""};
const server_files::ServerSetting k_path{"\"$user\", public", "", "string", "", "", ""};

TEST(ServerSetting, ComparesValuesInAnyUnit) {
    EXPECT_FALSE(k_work_mem.differs_from("4MB"));
    EXPECT_FALSE(k_work_mem.differs_from(4096));
    EXPECT_FALSE(k_work_mem.differs_from("4194304B"));
    EXPECT_TRUE(k_work_mem.differs_from("4GB"));
    EXPECT_TRUE(k_work_mem.differs_from(4));
    EXPECT_FALSE(k_buffers.differs_from("128MB"));
    EXPECT_FALSE(k_buffers.differs_from("16384"));
    EXPECT_TRUE(k_buffers.differs_from("64MB"));
    EXPECT_FALSE(k_timeout.differs_from("0"));
    EXPECT_TRUE(k_timeout.differs_from("5min"));
    EXPECT_FALSE(k_target.differs_from("0.9"));
    EXPECT_TRUE(k_target.differs_from("0.5"));
    EXPECT_FALSE(k_commit.differs_from("ON"));
    EXPECT_TRUE(k_commit.differs_from("local"));
    EXPECT_FALSE(k_autovacuum.differs_from(true));
    EXPECT_FALSE(k_autovacuum.differs_from("yes"));
    EXPECT_TRUE(k_autovacuum.differs_from("off"));
    EXPECT_FALSE(k_path.differs_from("\"$user\", public"));
    EXPECT_TRUE(k_path.differs_from("public"));
    EXPECT_FALSE(k_dates.differs_from("iso, mdy"));
    EXPECT_TRUE(k_duration.differs_from(0)) << "-1 logs nothing, and 0 everything";
    EXPECT_FALSE(k_file_mode.differs_from("0640"));
    EXPECT_FALSE(k_file_mode.differs_from(416)) << "what YAML makes of 0640";
    server_files::ServerSetting hidden = k_work_mem;
    hidden.is_of_login = true;
    EXPECT_FALSE(hidden.differs_from("4GB")) << "this login has its own value";
}

TEST(ServerSetting, RefusesInvalidValues) {
    EXPECT_THAT(k_work_mem.fault_of("64kB"), IsEmpty());
    EXPECT_THAT(k_work_mem.fault_of("1kB"), HasSubstr("not from 64 to 2147483647 kB"));
    EXPECT_THAT(k_work_mem.fault_of("5min"), HasSubstr("units B, kB, MB, GB and TB"));
    EXPECT_THAT(k_work_mem.fault_of("much"), HasSubstr("expected a number"));
    EXPECT_THAT(k_target.fault_of("1.5"), HasSubstr("not from 0 to 1"));
    EXPECT_THAT(k_commit.fault_of("Remote_Apply"), IsEmpty());
    EXPECT_THAT(k_commit.fault_of(true), IsEmpty());
    EXPECT_THAT(k_commit.fault_of(1), IsEmpty());
    EXPECT_THAT(k_isolation.fault_of("repeatable read"), IsEmpty());
    EXPECT_THAT(k_isolation.fault_of(true), HasSubstr("expected one of"));
    EXPECT_THAT(k_file_mode.fault_of("0640"), IsEmpty());
    EXPECT_THAT(k_commit.fault_of("maybe"), HasSubstr("expected one of local,remote_write"));
    EXPECT_THAT(k_commit.fault_of("local,on"), HasSubstr("expected one of"));
    EXPECT_THAT(k_commit.fault_of("on,off"), HasSubstr("expected one of")) << "two neighbours";
    EXPECT_THAT(k_path.fault_of("anything"), IsEmpty());
    EXPECT_THAT(k_work_mem.fault_of("\x1b[2J"), ::testing::Not(HasSubstr("\x1b")));
}

TEST(ServerSettings, APasswordThatTheServerRepeatsIsMasked) {
    EXPECT_EQ(server_files::without_password("no hush, hushhush", "hush"), "no ***, ******");
    EXPECT_EQ(server_files::without_password("a*b", "*"), "a***b")
        << "the mask holds this password itself";
    EXPECT_EQ(server_files::without_password("text", ""), "text");
}

TEST(ServerSettings, NeedPguser) {
    patroni::client_config::Environment environment;
    environment.variable = [](const std::string&) { return std::nullopt; };
    const auto settings =
        server_files::server_settings(patroni::HostPort{"127.0.0.1", 1}, {environment});
    ASSERT_TRUE(settings);
    EXPECT_THAT(*settings, IsEmpty());
}

}  // namespace
}  // namespace patroni::postgres
