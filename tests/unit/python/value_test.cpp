#include "codec/json.hpp"
#include "patronictl/config_patch.hpp"
#include "python/datetime.hpp"
#include "python/python_json.hpp"
#include "python/python_text.hpp"
#include "python/python_value.hpp"
#include "python/python_yaml.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <string>

namespace python {
namespace {

/// A case of tests/data/python_yaml, with its description for failures.
class Case {
public:
    Case(patroni::Value value, std::string line)
        : value_(std::move(value)), line_(std::move(line)) {}

    bool has(std::string_view key) const { return value_.find(key) != nullptr; }
    const patroni::Value& at(std::string_view key) const {
        static const patroni::Value none;
        const patroni::Value* found = value_.find(key);
        return found ? *found : none;
    }
    const std::string& line() const { return line_; }

private:
    patroni::Value value_;
    std::string line_;
};

const std::string& text_of(const patroni::Value& value) {
    static const std::string none = "(no text)";
    return value.if_string() ? *value.if_string() : none;
}

std::string dumped(const Value& value, bool flow = false) {
    const auto out = dump_yaml(value, flow);
    return out ? *out : "(error)";
}

/// PyYAML and libyaml differ in anchors, tags, emoji, long or empty keys, the folding of escaped
/// text, and the end of a document that is a scalar.
bool is_usual_yaml(std::string_view text) {
    return std::ranges::none_of(
        std::array{"&id", "!!", "\xF0", "\xC2\x85", "? ", "\\\n", "\n...\n"},
        [&](const char* part) { return text.contains(part); });
}

void check_yaml(const Value& value, bool flow, const std::string& expected, const Case& given) {
    const auto document = to_json_value(value);
    if (!document || Value(*document) != value) {
        return;  // It has dates, sets, NaN, or keys that are not strings.
    }
    const std::string text = dumped(value, flow);
    EXPECT_TRUE(load_yaml(text, "file").value() == value) << text << given.line();
    if (is_usual_yaml(expected)) {
        EXPECT_EQ(text, expected) << given.line();
    }
}

patroni::Value json_or_null(const Value& value, patroni::codec::JsonStyle style) {
    const auto out = dump_json(value, style);
    return out ? patroni::Value(*out) : patroni::Value();
}

void check_written(const Value& value, const Case& given) {
    const patroni::Value& written = given.at("written");
    const auto field = [&](std::string_view key) {
        const patroni::Value* found = written.find(key);
        return found ? *found : patroni::Value();
    };
    check_yaml(value, false, text_of(field("block")), given);
    check_yaml(value, true, text_of(field("flow")), given);
    EXPECT_EQ(json_or_null(value, patroni::codec::JsonStyle::python), field("json"))
        << given.line();
    EXPECT_EQ(json_or_null(value, patroni::codec::JsonStyle::stored), field("compact"))
        << given.line();
    // A set has no order in Python.
    if (text_of(field("block")).find("!!set") == std::string::npos) {
        EXPECT_EQ(str(value), text_of(field("str"))) << given.line();
    }
}

void check_load(const Case& given) {
    const auto loaded = load_yaml(text_of(given.at("yaml")), "file");
    ASSERT_EQ(loaded.has_value(), !given.at("written").is_null())
        << given.line() << (loaded ? "" : loaded.error().message);
    if (loaded) {
        check_written(*loaded, given);
    }
}

void check_patch(const Case& given) {
    const Value before(given.at("before"));
    Value after = before.deep_copy();
    patronictl::patch_config(*after.if_dict(), *Value(given.at("patch")).if_dict());
    EXPECT_EQ(json_or_null(after, patroni::codec::JsonStyle::stored),
              patroni::Value(patroni::codec::to_json(given.at("after"))))
        << given.line();
    EXPECT_EQ(before == after, given.at("equal") == patroni::Value(true)) << given.line();
}

void check_pair(const Case& given) {
    Value config(given.at("before"));
    const auto set = patronictl::set_config_pair(*config.if_dict(), text_of(given.at("pair")));
    ASSERT_TRUE(set) << given.line();
    EXPECT_EQ(json_or_null(config, patroni::codec::JsonStyle::stored),
              patroni::Value(patroni::codec::to_json(given.at("after"))))
        << given.line();
}

TEST(PythonCases, AreWhatPythonMakesOfThem) {
    const char* other = std::getenv("PATRONI_PYTHON_CASES");
    std::ifstream file(other ? other : PATRONI_TEST_DATA "/python_yaml/cases.jsonl");
    std::string line;
    int cases = 0;
    for (; std::getline(file, line); ++cases) {
        auto parsed = patroni::codec::parse_json(line);
        ASSERT_TRUE(parsed) << line;
        const Case given(std::move(*parsed), line);
        if (given.has("yaml")) {
            check_load(given);
        } else if (given.has("value")) {
            check_written(Value(given.at("value")), given);
        } else if (given.has("pair")) {
            check_pair(given);
        } else {
            check_patch(given);
        }
    }
    EXPECT_GT(cases, 300);
}

TEST(Value, CopiesWithAndWithoutWhatIsShared) {
    const auto loaded = load_yaml("a: &x {n: 1}\nb: *x\n", "file");
    ASSERT_TRUE(loaded);
    Value shared = loaded->deep_copy();
    Value unshared = loaded->unshared_copy();
    ASSERT_TRUE(patronictl::set_config_pair(*shared.if_dict(), "a.n=2"));
    ASSERT_TRUE(patronictl::set_config_pair(*unshared.if_dict(), "a.n=3"));
    EXPECT_EQ(dumped(shared, true), "{a: {n: 2}, b: {n: 2}}\n");
    EXPECT_EQ(dumped(unshared, true), "{a: {n: 3}, b: {n: 1}}\n");
    EXPECT_EQ(dumped(*loaded, true), "{a: {n: 1}, b: {n: 1}}\n");
}

TEST(PythonYaml, WritesDatesAndKeysAsStrings) {
    EXPECT_EQ(dumped(load_yaml("{b: 2020-01-02, 1: .nan}", "file").value()),
              "'1': .nan\nb: '2020-01-02'\n");
    EXPECT_EQ(dump_yaml(Value(Value::List{Value(interval_value(1, 0))})).error().message,
              "YAML cannot hold a value such as datetime.timedelta(days=1)");
}

TEST(PythonYaml, RefusesWhatStandsForTooMuch) {
    std::string text = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n";
    for (int i = 1; i < 8; ++i) {
        const std::string before = "*a" + std::to_string(i - 1);
        text += "a" + std::to_string(i) + ": &a" + std::to_string(i) + " [" + before;
        for (int j = 0; j < 9; ++j) {
            text += ", " + before;
        }
        text += "]\n";
    }
    EXPECT_FALSE(load_yaml(text, "file"));
    EXPECT_FALSE(load_yaml(std::string(100, '['), "file"));
    EXPECT_FALSE(load_yaml("a: &a [*a]", "file"));
    EXPECT_FALSE(load_yaml("a: 1\n---\nb: 2\n", "file"));
    EXPECT_FALSE(load_yaml("? [a]\n: 1\n", "file"));
    const auto empty = load_yaml("", "file");
    ASSERT_TRUE(empty);
    EXPECT_TRUE(empty->is_none());
}

TEST(PythonYaml, AnEmptyNodeWithATagThatSaysNothingIsNone) {
    const auto loaded = load_yaml("k: !\n", "file");
    ASSERT_TRUE(loaded);
    EXPECT_EQ(str(*loaded), "{'k': None}") << "as PyYAML has it";
}

TEST(ConfigPatch, SaysWhichPairIsNone) {
    Value config{Value::Dict{}};
    const auto no_equals = patronictl::set_config_pair(*config.if_dict(), "ttl");
    ASSERT_FALSE(no_equals);
    EXPECT_EQ(no_equals.error().message, "Invalid parameter setting ttl");
    EXPECT_FALSE(patronictl::set_config_pair(*config.if_dict(), "a=[1"));
}

}  // namespace
}  // namespace python
