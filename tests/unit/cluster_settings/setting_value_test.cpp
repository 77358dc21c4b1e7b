#include "cluster_settings/setting_value.hpp"

#include "base/text.hpp"
#include "codec/json.hpp"
#include "support/recordings.hpp"

#include <gtest/gtest.h>

namespace patroni::cluster_settings {
namespace {

std::optional<std::int64_t> whole(const Value& number) {
    return number.is_null() ? std::nullopt : python_int(number);
}

TEST(SettingValue, MatchesPatroni) {
    const std::string lines = patroni::testing::read_test_file("patroni_values/cases.jsonl");
    std::size_t cases = 0;
    for (const std::string_view line : split(trim(lines), '\n')) {
        const Value made = codec::parse_json(line).value();
        const Value& value = *made.find("value");
        EXPECT_EQ(python_int(value), whole(*made.find("int"))) << line;
        EXPECT_EQ(parse_int(value), whole(*made.find("parse_int"))) << line;
        for (const auto& [unit, number] : *made.find("units")->if_object()) {
            EXPECT_EQ(parse_int(value, unit), whole(number)) << line;
        }
        const bool* flag = made.find("parse_bool")->if_bool();
        EXPECT_EQ(parse_bool(value), flag != nullptr ? std::optional(*flag) : std::nullopt) << line;
        EXPECT_EQ(is_set(&value), *made.find("is_set")->if_bool()) << line;
        EXPECT_EQ(python_float(value), python_float(*made.find("float"))) << line;
        ++cases;
    }
    EXPECT_GT(cases, 300U);
}

TEST(SettingValue, UsesTheLastScalarOfAParameterInAnyCase) {
    const auto with = [](const std::string& parameters) {
        return Value::parse(R"({"postgresql": {"parameters": )" + parameters + "}}").value();
    };
    EXPECT_TRUE(commits_wait_for_standby(with("null")));
    EXPECT_FALSE(commits_wait_for_standby(with(R"({"Synchronous_Commit": "off"})")));
    EXPECT_TRUE(commits_wait_for_standby(
        with(R"({"Synchronous_Commit": "off", "synchronous_commit": "on"})")));
    EXPECT_FALSE(commits_wait_for_standby(
        with(R"({"Synchronous_Commit": "off", "synchronous_commit": null})")));
}

TEST(SettingValue, ClampsLargeNumbers) {
    EXPECT_EQ(parse_int("1e30"), std::numeric_limits<std::int64_t>::max());
    EXPECT_EQ(python_int("-99999999999999999999"), std::numeric_limits<std::int64_t>::min());
}

}  // namespace
}  // namespace patroni::cluster_settings
