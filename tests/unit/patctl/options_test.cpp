#include "patctl/options/options.hpp"

#include "base/closest.hpp"

#include <patroni/types/timestamp.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <map>

namespace patroni::testing {
namespace {

using ::patctl::Format;
using ::patctl::Options;
using ::patctl::parse_options;
using std::chrono::milliseconds;
using ::testing::HasSubstr;
using Words = std::vector<std::string>;

struct GoodRow {
    Words words;
    std::function<bool(const Options&)> holds;
};

TEST(Options, AreAcceptedInEveryForm) {
    const GoodRow table[] = {
        {{}, [](const Options& o) { return !o.scope && o.timeout == milliseconds(2500); }},
        {{"batman"}, [](const Options& o) { return o.scope == "batman"; }},
        {{"10.0.0.1:8008", "batman"},
         [](const Options& o) { return o.url == "http://10.0.0.1:8008" && o.scope == "batman"; }},
        {{"-A"}, [](const Options& o) { return o.name_space == "*"; }},
        {{"-f", "json"}, [](const Options& o) { return o.format == Format::json; }},
        {{"-fjson"}, [](const Options& o) { return o.format == Format::json; }},
        {{"--format", "tsv"}, [](const Options& o) { return o.format == Format::tsv; }},
        {{"--format=yaml"}, [](const Options& o) { return o.format == Format::yaml; }},
        {{"--format=pretty"}, [](const Options& o) { return o.format == Format::pretty; }},
        {{"-fjson", "-ftsv"}, [](const Options& o) { return o.format == Format::tsv; }},
        {{"-v"}, [](const Options& o) { return o.verbosity == 1; }},
        {{"-vv"}, [](const Options& o) { return o.verbosity == 2; }},
        {{"-v", "--verbose"}, [](const Options& o) { return o.verbosity == 2; }},
        {{"-vfjson"},
         [](const Options& o) { return o.verbosity == 1 && o.format == Format::json; }},
        {{"-vf", "json", "x"},
         [](const Options& o) { return o.format == Format::json && o.scope == "x"; }},
        {{"-c", "a.yml"}, [](const Options& o) { return o.config_file == "a.yml"; }},
        {{"-ca.yml"}, [](const Options& o) { return o.config_file == "a.yml"; }},
        {{"--config-file=a=b"}, [](const Options& o) { return o.config_file == "a=b"; }},
        {{"x", "--api", "h:1"}, [](const Options& o) { return o.scope == "x" && o.api == "h:1"; }},
        {{"--", "-x"}, [](const Options& o) { return o.scope == "-x"; }},
        {{"-"}, [](const Options& o) { return o.scope == "-"; }},
        {{"--check"}, [](const Options& o) { return o.check; }},
        {{"--insecure"}, [](const Options& o) { return o.insecure; }},
        {{"-h"}, [](const Options& o) { return o.help == ::patctl::Help::brief; }},
        {{"--timeout", "1"}, [](const Options& o) { return o.timeout == milliseconds(1000); }},
        {{"--timeout", "0.5s"}, [](const Options& o) { return o.timeout == milliseconds(500); }},
        {{"--timeout", "800ms"}, [](const Options& o) { return o.timeout == milliseconds(800); }},
        {{"--timeout", "600"}, [](const Options& o) { return o.timeout == milliseconds(600000); }},
        {{"--etcd", "a", "--namespace", "n", "--user", "u", "--password-file", "-"},
         [](const Options& o) {
             return o.etcd2 == "a" && o.name_space == "n" && o.user == "u" &&
                    o.password_file == "-";
         }},
        {{"--etcd3", "a", "--cacert", "ca", "--cert", "c", "--key", "k"},
         [](const Options& o) {
             return o.etcd3 == "a" && o.ca_file == "ca" && o.certificate_file == "c" &&
                    o.key_file == "k";
         }},
        {{"--registrator", "r"}, [](const Options& o) { return o.registrator == "r"; }},
        {{"--members", "m"}, [](const Options& o) { return o.members == "m"; }},
    };
    for (const auto& row : table) {
        const auto options = parse_options("status", row.words);
        ASSERT_TRUE(options) << options.error().message;
        EXPECT_TRUE(row.holds(*options)) << ::testing::PrintToString(row.words);
    }
}

TEST(Options, KubectlsNotationIsUnderstood) {
    const auto parsed = [](const std::vector<std::string>& words) {
        return parse_options("status", words).value();
    };
    EXPECT_EQ(parsed({"live/demo"}).scope, "demo@live");
    EXPECT_EQ(parsed({"live/demo/1"}).scope, "demo@live/1");
    EXPECT_EQ(parsed({"demo/1"}).scope, "demo/1") << "a group of Citus";
    EXPECT_EQ(parsed({"-o", "wide"}).format, Format::pretty);
    EXPECT_EQ(parsed({"-o", "wide"}).verbosity, 1);
}

TEST(Options, MistakesAreCorrected) {
    const struct {
        Words words;
        const char* message;
    } table[] = {
        {{"--fromat", "json"}, "no such option: --fromat; did you mean --format?"},
        {{"--etdc3", "h"}, "did you mean --etcd3?"},
        {{"--memebrs=x"}, "did you mean --members?"},
        {{"--utterly-different"}, "no such option: --utterly-different"},
        {{"-x"}, "no such option: -x"},
        {{"-vx"}, "no such option: -x"},
        {{"-f"}, "--format needs a value: --format FORMAT"},
        {{"--api"}, "--api needs a value: --api URLS"},
        {{"--api="}, "--api: needs a value"},
        {{"-f", "xml"}, "unknown format \"xml\"; expected pretty, tsv, json, yaml or wide"},
        {{"-f", "JSON"}, "unknown format"},
        {{"--check=1"}, "--check takes no value"},
        {{"a", "b"}, "unexpected argument \"b\": SCOPE is already \"a\""},
        {{""}, "SCOPE is empty"},
        {{"http:/10.0.0.1:8008"}, "did you mean http://10.0.0.1:8008?"},
        {{"etcd3:/10.0.0.1", "demo"}, "did you mean etcd3://10.0.0.1?"},
        {{"--timeout", "0"}, "--timeout: expected a time"},
        {{"--timeout", "-1"}, "expected a time"},
        {{"--timeout", "25h"}, "expected a time"},
        {{"--timeout", "2d"}, "expected a time"},
        {{"--timeout", "nan"}, "expected a time"},
        {{"--timeout", "inf"}, "expected a time"},
        {{"--timeout", "1e999"}, "expected a time"},
        {{"--timeout", ""}, "expected a time"},
        {{"--timeout", " 1"}, "expected a time"},
    };
    for (const auto& row : table) {
        const auto options = parse_options("status", row.words);
        ASSERT_FALSE(options) << ::testing::PrintToString(row.words);
        EXPECT_EQ(options.error().kind, ErrorKind::config);
        EXPECT_THAT(options.error().message, HasSubstr(row.message));
    }
}

TEST(Options, ASilenceNamesItsUnit) {
    const std::map<std::string, std::string> wrong{
        {"10", "\"10\" has no unit: use 10min, 10h or 10s"},
        {"0.5", "\"0.5\" has no unit: use 0.5min, 0.5h or 0.5s"},
        {"400d", "expected a time up to 24h, such as 30min or 2h; got \"400d\""},
        {"25h", "expected a time up to 24h"}};
    for (const auto& [time, message] : wrong) {
        const auto options = parse_options("silence", Words{"demo", time});
        ASSERT_FALSE(options) << time;
        EXPECT_THAT(options.error().message, HasSubstr(message));
    }
    for (const char* time : {"1s", "30min", "1.5h", "24h"}) {
        EXPECT_TRUE(parse_options("silence", Words{"demo", time, "pg1"})) << time;
    }
}

TEST(Options, AUrlIsTheSourceInAnyPosition) {
    for (const Words& words :
         {Words{"http://a:8008", "demo", "pg2"}, Words{"demo", "pg2", "http://a:8008"}}) {
        const auto options = parse_options("restart", words);
        ASSERT_TRUE(options) << options.error().message;
        EXPECT_EQ(options->url, "http://a:8008");
        EXPECT_EQ(options->scope, "demo");
        EXPECT_EQ(options->members_named, Words{"pg2"});
    }
    EXPECT_THAT(parse_options("status", Words{"http://a", "etcd3://b"}).error().message,
                HasSubstr("two sources"));
    const auto flush = parse_options("flush", Words{"demo", "pg2", "restart"});
    ASSERT_TRUE(flush);
    EXPECT_EQ(flush->words, Words{"restart"});
    EXPECT_EQ(flush->members_named, Words{"pg2"});
    EXPECT_THAT(parse_options("flush", Words{"demo"}).error().message,
                HasSubstr("expected restart or switchover"));
}

TEST(Options, ATimeWithoutAZoneIsLocal) {
    const auto scheduled = [](const std::string& text) {
        const auto options = parse_options("switchover", Words{"--scheduled", text});
        return options ? options->switchover.at : std::nullopt;
    };
    const auto expected = Timestamp::parse("2030-01-31T02:00:00Z")->time;
    EXPECT_EQ(scheduled("2030-01-31T03:00+01:00"), expected);
    EXPECT_EQ(scheduled("2030-01-31 03:00:00+01:00"), expected);
    EXPECT_TRUE(scheduled("2030-01-31 03:00"));
    EXPECT_EQ(scheduled("2030-01-31 03:00"), scheduled("2030-01-31T03:00:00"));
    EXPECT_FALSE(scheduled("now"));
    EXPECT_THAT(parse_options("switchover", Words{"--scheduled", "soon"}).error().message,
                HasSubstr("2030-01-31T03:00+01:00"));
}

TEST(Options, CheckBelongsToStatus) {
    EXPECT_TRUE(parse_options("status", Words{"--check"}));
    const auto options = parse_options("discover", Words{"--check"});
    ASSERT_FALSE(options);
    EXPECT_THAT(options.error().message, HasSubstr("status"));
}

TEST(Options, OnlySimilarNamesAreSuggested) {
    const std::string_view names[] = {"status", "discover"};
    EXPECT_EQ(closest("statsu", names), "status");
    EXPECT_EQ(closest("discovr", names), "discover");
    EXPECT_EQ(closest("switchover", names), "");
    EXPECT_EQ(closest("", names), "");
}

TEST(Options, HaveAHelpTextAndAUniqueName) {
    std::vector<std::string> seen;
    for (const auto& row : ::patctl::option_rows()) {
        EXPECT_FALSE(row.help.empty()) << row.key;
        EXPECT_FALSE(row.heading.empty()) << row.key;
        EXPECT_THAT(seen, ::testing::Not(::testing::Contains(std::string(row.names))));
        seen.emplace_back(row.names);
    }
}

}  // namespace
}  // namespace patroni::testing
