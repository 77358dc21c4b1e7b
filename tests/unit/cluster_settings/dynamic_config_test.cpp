#include "cluster_settings/dynamic_config.hpp"

#include "codec/json.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::cluster_settings {
namespace {

using ::testing::HasSubstr;

Value config_of(std::string_view text) {
    return codec::parse_json(text).value();
}

/// The results are those of Patroni 4.1.5's GlobalConfig and Config.
TEST(DynamicConfig, NumbersInEffect) {
    const struct {
        const char* config;
        const char* setting;
        std::int64_t in_effect;
    } table[] = {
        {"{}", "ttl", 30},
        {R"({"ttl":"40"})", "ttl", 40},
        {R"({"loop_wait":5.7})", "loop_wait", 5},
        {R"({"maximum_lag_on_failover":"33554432"})", "maximum_lag_on_failover", 33554432},
        {R"({"maximum_lag_on_failover":"16MB"})", "maximum_lag_on_failover", 1048576},
        {R"({"maximum_lag_on_failover":1e6})", "maximum_lag_on_failover", 1000000},
        {R"({"maximum_lag_on_failover":null})", "maximum_lag_on_failover", 1048576},
        {R"({"member_slots_ttl":"2h"})", "member_slots_ttl", 7200},
        {R"({"primary_start_timeout":"10min"})", "primary_start_timeout", 300},
        {"null", "retry_timeout", 10},
    };
    for (const auto& row : table) {
        EXPECT_EQ(number_in_effect(config_of(row.config), row.setting), row.in_effect)
            << row.config;
    }
}

TEST(DynamicConfig, OneInvalidValueBlocksAllChanges) {
    const struct {
        const char* config;
        const char* why;
    } table[] = {
        {R"({"ttl":30,"loop_wait":"6s"})", "loop_wait is \"6s\""},
        {R"({"ttl":null})", "ttl is \"null\""},
        {R"({"retry_timeout":[10]})", "retry_timeout is \"[10]\""},
        {R"({"postgresql":"on"})", "postgresql is \"on\""},
        {R"({"postgresql":{"parameters":["a"]}})", "postgresql.parameters is"},
        {R"({"postgresql":{"recovery_conf":"a"}})", "postgresql.recovery_conf is"},
        {R"({"postgresql":{"parameters":{"unix_socket_directories":5}}})",
         "unix_socket_directories"},
        {R"({"standby_cluster":"10.0.0.1"})", "standby_cluster is \"10.0.0.1\""},
    };
    for (const auto& row : table) {
        EXPECT_THAT(ignored_reason(config_of(row.config)), HasSubstr(row.why)) << row.config;
    }
    for (const char* config :
         {"null", "{}", R"({"ttl":"30","loop_wait":6.5,"retry_timeout":true,"pause":"6s"})",
          R"({"postgresql":null,"standby_cluster":""})",
          R"({"postgresql":{"parameters":false}})"}) {
        EXPECT_EQ(ignored_reason(config_of(config)), "") << config;
    }
}

/// Patroni 4.1.5 showed these after ALTER SYSTEM and a reload.
TEST(DynamicConfig, PendingChangesIgnoreAlterSystem) {
    const Value reason =
        codec::parse_json(R"({"max_connections":{"old_value":"50","new_value":"77"},)"
                          R"("shared_buffers":{"old_value":"8MB","new_value":"12MB"}})")
            .value();
    const auto changes = [&](const char* config) {
        return pending_changes(reason, codec::parse_json(config).value());
    };
    const Value buffers = Value::object({{"shared_buffers", *reason.find("shared_buffers")}});
    EXPECT_EQ(changes(R"({"postgresql":{"parameters":{"max_connections":50}}})"), buffers);
    EXPECT_EQ(changes("{}"), buffers) << "the default is 100";
    EXPECT_EQ(changes(R"({"postgresql":{"parameters":{"max_connections":"77"}}})"), reason);
    EXPECT_EQ(changes("null"), reason) << "unknown reason";
    EXPECT_EQ(pending_changes({}, codec::parse_json("{}").value()), Value());
}

TEST(DynamicConfig, InvalidSlotsStopTheHaLoop) {
    const auto fails = [](const char* config) {
        return !loop_failure_reason(codec::parse_json(config).value()).empty();
    };
    EXPECT_TRUE(fails(R"({"slots": "x"})"));
    EXPECT_TRUE(fails(R"({"permanent_slots": [1], "slots": {}})"));
    EXPECT_FALSE(fails(R"({"permanent_slots": {"a": null}, "slots": "x"})")) << "the first counts";
    EXPECT_FALSE(fails(R"({"slots": ""})"));
}

}  // namespace
}  // namespace patroni::cluster_settings
