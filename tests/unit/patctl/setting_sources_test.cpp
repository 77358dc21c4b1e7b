// The data are from PostgreSQL 15 with Patroni 4.1.
#include "patctl/change/setting_sources.hpp"

#include "codec/json.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patctl {
namespace {

using patroni::Value;
using ::testing::ElementsAre;

constexpr std::string_view k_own_file = "/data/postgresql.conf";

Value json(const std::string& text) {
    return patroni::codec::parse_json(text).value();
}

/// Returns lines such as "counts alter_system 7MB".
std::vector<std::string> lines(const std::vector<SettingSource>& sources) {
    std::vector<std::string> lines;
    for (const SettingSource& source : sources) {
        lines.push_back(std::string(to_string(source.state)) + " " + source.source + " " +
                        source.value.value_or("-"));
    }
    return lines;
}

SettingSource configured(const std::string& name, const std::string& value) {
    return configured_parameter(
        json(R"({"postgresql":{"parameters":{")" + name + "\":\"" + value + "\"}}}"), name);
}

patroni::server_files::ServerSetting memory(const std::string& value, const std::string& unit,
                                            const std::string& text) {
    patroni::server_files::ServerSetting setting{value, unit, "integer", "", "", ""};
    setting.text = text;
    setting.source = "configuration file";
    return setting;
}

TEST(SettingSources, AlterSystemOverridesTheCluster) {
    auto server = memory("7168", "kB", "7MB");
    server.file = "/data/postgresql.auto.conf";
    server.line = "3";
    server.lines = {{"/data/postgresql.conf:28", "9MB"}, {"/data/postgresql.auto.conf:3", "7MB"}};
    EXPECT_THAT(lines(sources_in(server, configured("work_mem", "9216kB"), k_own_file)),
                ElementsAre("counts alter_system 7MB", "overruled cluster 9MB"));
}

TEST(SettingSources, ANewValueWaitsForAReload) {
    auto server = memory("1024", "8kB", "8MB");
    server.file = k_own_file;
    server.line = "20";
    server.needs_start = true;
    server.lines = {{"/data/postgresql.base.conf:127", "128MB"},
                    {"/data/postgresql.conf:20", "8MB"},
                    {"/data/postgresql.auto.conf:4", "12MB"}};
    const SettingSource nothing{.setting = "shared_buffers"};
    EXPECT_THAT(lines(sources_in(server, nothing, k_own_file)),
                ElementsAre("counts member 8MB", "after_restart alter_system 12MB",
                            "overruled file 128MB"));
    // Patroni has changed the value in the same line.
    server.lines =
        std::vector{patroni::server_files::SettingLine{"/data/postgresql.conf:20", "16MB"}};
    server.needs_start = false;
    EXPECT_THAT(lines(sources_in(server, configured("shared_buffers", "16MB"), k_own_file)),
                ElementsAre("counts member 8MB", "after_reload cluster 16MB"));
    server.lines.emplace();
    EXPECT_THAT(lines(sources_in(server, nothing, k_own_file)),
                ElementsAre("counts member 8MB", "after_reload default -"));
}

TEST(SettingSources, AlterSystemHasNoEffectOnOptions) {
    patroni::server_files::ServerSetting server{"50", "", "integer", "", "", ""};
    server.text = "50";
    server.source = "command line";
    server.needs_start = true;
    server.lines = {{"/data/postgresql.conf:11", "60"}, {"/data/postgresql.auto.conf:5", "77"}};
    EXPECT_THAT(lines(sources_in(server, configured("max_connections", "60"), k_own_file)),
                ElementsAre("counts command_line 50", "overruled alter_system 77",
                            "after_restart cluster 60"));
    EXPECT_THAT(
        lines(sources_in(server, configured("max_connections", "50"), "/data/postgresql.conf")),
        ::testing::Contains("overruled alter_system 77"));
}

TEST(SettingSources, OfPatroniAreDynamicOrDefault) {
    EXPECT_THAT(lines(sources_in(json(R"({"ttl":40})"), "ttl")), ElementsAre("counts cluster 40"));
    EXPECT_THAT(lines(sources_in(json("{}"), "maximum_lag_on_failover")),
                ElementsAre("counts default 1048576"));
    EXPECT_THAT(
        lines(sources_in(json(R"({"maximum_lag_on_failover":"16MB"})"), "maximum_lag_on_failover")),
        ElementsAre("overruled cluster 16MB", "counts default 1048576"));
    EXPECT_THAT(lines(sources_in(json(R"({"master_start_timeout":10})"), "primary_start_timeout")),
                ElementsAre("counts cluster 10"));
    // The configuration of a member can override it.
    EXPECT_THAT(lines(sources_in(json(R"({"postgresql":{"use_pg_rewind":true}})"),
                                 "postgresql.use_pg_rewind")),
                ElementsAre("not_known cluster true"));
    EXPECT_THAT(lines(sources_in(json(R"({"ttl":20,"loop_wait":30})"), "loop_wait")),
                ElementsAre("not_known cluster 30"));
    EXPECT_THAT(
        lines(sources_in(json(R"({"standby_cluster":{"password":"x"}})"), "standby_cluster")),
        ElementsAre("counts cluster (set)"));
}

TEST(SettingSources, TheRestApiReportsPendingRestarts) {
    patroni::MemberHealth member;
    member.pending_restart_reason =
        json(R"({"shared_buffers":{"old_value":"8MB","new_value":"12MB"}})");
    const auto said = [&](const char* name, const char* config) {
        return lines(sources_in(member, json(config), name));
    };
    EXPECT_THAT(said("shared_buffers", "{}"), ElementsAre("counts  8MB", "after_restart  12MB"));
    EXPECT_THAT(said("work_mem", "{}"), ElementsAre("not_known  -"));
    member.pending_restart_reason =
        json(R"({"max_connections":{"old_value":"50","new_value":"77"}})");
    EXPECT_THAT(said("max_connections", R"({"postgresql":{"parameters":{"max_connections":77}}})"),
                ElementsAre("counts  50", "after_restart  77"));
    EXPECT_THAT(said("max_connections", R"({"postgresql":{"parameters":{"max_connections":50}}})"),
                ElementsAre("counts  50", "overruled  77"))
        << "ALTER SYSTEM never changes it";
}

TEST(SettingSources, DistinguishParametersFromPatroniSettings) {
    const Value config = json(R"({"of_tomorrow":1})");
    EXPECT_EQ(parameter_of("work_mem", config), "work_mem");
    EXPECT_EQ(parameter_of("postgresql.parameters.a.b", config), "a.b");
    for (const char* name : {"ttl", "postgresql.use_slots", "slots.a", "of_tomorrow"}) {
        EXPECT_EQ(parameter_of(name, config), std::nullopt) << name;
    }
}

}  // namespace
}  // namespace patctl
