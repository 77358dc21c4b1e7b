#include "codec/json.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "patronictl/session.hpp"
#include "support/recordings.hpp"

#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <span>
#include <sstream>
#include <string>
#include <vector>

namespace {

using namespace patronictl;
using patroni::Value;

/// A line of tables.jsonl: a cluster, a command line, and the output of the real patronictl.
struct Case {
    std::map<std::string, patroni::StoredKey> keys;
    bool citus = false;
    std::vector<std::string> arguments;
    bool done = false;
    std::string output;
};

/// Most generated member keys have no version. The real patronictl ignores it, but the drop-in
/// chooses its columns by it.
std::string with_recorded_version(const std::string& member_key) {
    auto data = patroni::codec::parse_json(member_key);
    if (!data || data->if_object() == nullptr || data->if_object()->empty()) {
        return member_key;
    }
    return R"({"version": "4.1.4", )" + member_key.substr(1);
}

Case case_of(const std::string& line) {
    const auto value = patroni::codec::parse_json(line).value();
    Case one;
    for (const auto& [key, text] : *value.find("keys")->if_object()) {
        const std::string& stored = *text.if_string();
        one.keys["/service/demo/" + key] = {
            key.contains("members/") ? with_recorded_version(stored) : stored, 1};
    }
    one.citus = *value.find("citus")->if_bool();
    for (const auto& argument : *value.find("arguments")->if_array()) {
        one.arguments.push_back(*argument.if_string());
    }
    one.done = *value.find("exit")->if_int() == 0;
    one.output = *value.find("stdout")->if_string();
    return one;
}

/// Runs a command on the keys. Returns nullopt if it fails.
std::optional<std::string> output_of(const Case& one) {
    std::string output;
    Streams streams = Streams::of_process();
    streams.out = [&](std::string_view text) { output += text; };
    streams.out_is_terminal = false;
    Value config = Value::object();
    if (one.citus) {
        config.set("citus", Value::object({{"group", 0}, {"database", "x"}}));
    }
    Session session(streams,
                    patroni::client_config::Settings(patroni::client_config::Configuration(
                        std::move(config), {}, patroni::client_config::Dialect::patronictl)),
                    "WARNING",
                    [&](const std::string& path, std::optional<int> group, bool all_groups) {
                        EXPECT_TRUE(path.starts_with("/service/demo/")) << path;
                        return view_of(one.keys, path, group, all_groups);
                    });
    for (const auto* command : command_table()) {
        if (command->name != one.arguments.front()) {
            continue;
        }
        const auto parsed = parse_command_line(command->options, command->arguments,
                                               std::span(one.arguments).subspan(1));
        EXPECT_EQ(parsed.kind, ParseOutcome::Kind::parsed) << parsed.message;
        try {
            command->run(session, parsed.parsed);
            return output;
        } catch (const Fail&) {
            return std::nullopt;
        }
    }
    ADD_FAILURE() << "no command " << one.arguments.front();
    return std::nullopt;
}

TEST(Tables, AreThoseOfTheRealPatronictl) {
    std::istringstream lines(patroni::testing::read_test_file("patronictl/tables.jsonl"));
    std::string line;
    int count = 0;
    while (std::getline(lines, line)) {
        const Case one = case_of(line);
        const auto output = output_of(one);
        EXPECT_EQ(output.has_value(), one.done) << line;
        if (one.done && output) {
            EXPECT_EQ(*output, one.output) << line;
        }
        ++count;
    }
    EXPECT_GT(count, 200);
}

TEST(Tables, HaveTheColumnsOfTheNewestMember) {
    const auto has_old_columns = [](const std::vector<std::string>& member_keys) {
        Case one{.keys = {{"/service/demo/initialize", {"1", 1}}},
                 .citus = false,
                 .arguments = {"list", "demo"},
                 .done = true,
                 .output = {}};
        for (const std::string& key : member_keys) {
            one.keys["/service/demo/members/pg" + std::to_string(one.keys.size())] = {key, 1};
        }
        const std::string output = output_of(one).value();
        EXPECT_NE(output.contains("Lag in MB"), output.contains("Receive LSN")) << output;
        return output.contains("Lag in MB");
    };
    const std::string without_version = R"({"conn_url": "postgres://127.0.0.1:5432/postgres"})";
    EXPECT_TRUE(has_old_columns({without_version}));
    EXPECT_TRUE(has_old_columns({"postgres://127.0.0.1:5432/postgres"}));
    EXPECT_TRUE(has_old_columns({without_version, R"({"version": "4.0.7"})"}));
    EXPECT_FALSE(has_old_columns({without_version, R"({"version": "4.1.0"})"}));
    EXPECT_FALSE(has_old_columns({"{broken"}));
    EXPECT_FALSE(has_old_columns({}));
}

}  // namespace
