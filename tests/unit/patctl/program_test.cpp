// Help, version and wrong usage.
#include "base/text.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/terminal.hpp"
#include "support/scripted_server.hpp"
#include "unit/patctl/command_line.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fcntl.h>
#include <unistd.h>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::StartsWith;
using Words = std::vector<std::string>;

TEST(Program, BareAndHelpShowEveryCommandAndSource) {
    for (const auto& words : {Words{}, Words{"-h"}, Words{"--help"}}) {
        const auto printed = patctl(words);
        EXPECT_EQ(printed.code, 0);
        EXPECT_EQ(printed.err, "");
        for (const auto* word : {"usage: patctl", "discover", "status", "--registrator", "--etcd3",
                                 "--etcd ", "--api", "--members", "-c FILE", "--version"}) {
            EXPECT_THAT(printed.out, HasSubstr(word));
        }
    }
}

TEST(ProgramDeathTest, OutputThatCannotBeWrittenIsAnError) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    const auto print_on_full_disk = [] {
        dup2(open("/dev/full", O_WRONLY), STDOUT_FILENO);
        ::patctl::Terminal::of_process().out("text");
    };
    EXPECT_EXIT(print_on_full_disk(), ::testing::ExitedWithCode(1),
                "the output could not be written: No space left on device");
}

bool lists(const std::string& help, std::string_view key) {
    const std::string name = "--" + std::string(key);
    return ::testing::Value(help, ::testing::ContainsRegex("\n  (    |-[a-zA-Z], )" + name + " "));
}

void expect_in_order(const std::string& text, const Words& parts) {
    std::size_t at = 0;
    for (const std::string& part : parts) {
        at = text.find(part, at);
        ASSERT_NE(at, std::string::npos) << part;
    }
}

TEST(Program, TheOverviewHasExamplesAndThenEachCommandInOneGroup) {
    const std::string help = patctl({"--help"}).out;
    expect_in_order(help, {"Examples:", "  patctl status ", "  patctl doctor ",
                           "  patctl switchover ", ":\n  status  ", "leader:\n  switchover  "});
    for (const auto& command : ::patctl::command_rows()) {
        const std::string line = "\n  " + std::string(command.name) + "  ";
        EXPECT_NE(help.find(line), std::string::npos) << command.name;
        EXPECT_EQ(help.find(line), help.rfind(line)) << command.name;
    }
}

TEST(Program, EveryCommandHasHelpWithExamplesAndExitCodes) {
    for (const auto& command : ::patctl::command_rows()) {
        const std::string name(command.name);
        for (const auto& words :
             {Words{name, "-h"}, Words{"-h", name}, Words{name, "x", "--help"}}) {
            const auto printed = patctl(words);
            EXPECT_EQ(printed.code, 0) << name;
            EXPECT_THAT(printed.out, AllOf(StartsWith("usage: patctl " + name),
                                           HasSubstr("\nExamples:\n  patctl " + name),
                                           HasSubstr("\nExit codes:\n  ")));
            for (const auto line : split(printed.out, '\n')) {
                EXPECT_LE(line.size(), 100U) << line;
            }
        }
    }
}

TEST(Program, TheFullHelpHasEveryOptionThatTheCommandUses) {
    for (const auto& command : ::patctl::command_rows()) {
        const std::string help = patctl({std::string(command.name), "--help"}).out;
        for (const auto& row : ::patctl::option_rows()) {
            EXPECT_EQ(lists(help, row.key), ::patctl::uses_option(command.name, row))
                << command.name << " --" << row.key;
        }
    }
}

TEST(Program, OnlyTheFullHelpHasTheSharedOptions) {
    const std::string brief = patctl({"failover", "-h"}).out;
    expect_in_order(brief, {"Examples:", "Exit codes:", "Options:", "--candidate", "--anyway",
                            "commits can be lost", "--dry-run", "patctl failover --help"});
    const std::string full = patctl({"failover", "--help"}).out;
    EXPECT_THAT(full, StartsWith(brief.substr(0, brief.find("\npatctl failover --help"))));
    for (const char* key : {"etcd3", "api-user", "if-plan", "format"}) {
        EXPECT_FALSE(lists(brief, key)) << key;
        EXPECT_TRUE(lists(full, key)) << key;
    }
    EXPECT_THAT(patctl({"doctor", "-h"}).out, HasSubstr("3  a problem was found"));
    EXPECT_THAT(patctl({"postmortem", "-h"}).out, HasSubstr("3  some logs could not be read"));
}

TEST(Program, AnUnusedOptionIsNotListedButStillAccepted) {
    const struct {
        const char* command;
        Words words;
    } table[] = {
        {"silence", {"--etcd3", "h", "demo", "1h"}},
        {"psql", {"--consul", "h"}},
        {"dsn", {"--format", "tsv"}},
        {"watch", {"--timeout", "5"}},
        {"remove", {"--members", "h"}},
        {"drain", {"--selector", "a=b", "pg1"}},
    };
    for (const auto& [command, words] : table) {
        EXPECT_FALSE(lists(patctl({command, "--help"}).out, words[0].substr(2))) << command;
        EXPECT_EQ(patctl({"complete", "--", command, words[0]}).out, "") << command;
        EXPECT_TRUE(::patctl::parse_options(command, words)) << command;
    }
}

TEST(Program, SuggestsOnlyOptionsOfTheCommand) {
    EXPECT_THAT(patctl({"postmortem", "--bogus"}).err, HasSubstr("did you mean --logs?"));
    EXPECT_THAT(patctl({"status", "--bogus"}).err, HasSubstr("no such option: --bogus\n"));
}

TEST(Program, EachCommandSaysWhatAnywayOverrides) {
    const std::string general(::patctl::find_option(::patctl::option_rows(), "--anyway")->help);
    for (const auto& command : ::patctl::command_rows()) {
        EXPECT_THAT(patctl({std::string(command.name), "-h"}).out,
                    ::testing::Not(HasSubstr(general)));
    }
}

TEST(Program, AProblemOfANamelessClusterHasNoEmptyPlace) {
    EXPECT_THAT(patctl({"status", "--members", closed_port().text()}).err,
                HasSubstr("patctl: no member responded"));
}

TEST(Program, PrintsItsVersion) {
    for (const auto& words : {Words{"--version"}, Words{"status", "--version"}}) {
        const auto printed = patctl(words);
        EXPECT_EQ(printed.code, 0);
        EXPECT_THAT(printed.out,
                    ::testing::MatchesRegex(
                        "patctl [0-9]+\\.[0-9]+\\.[0-9]+(\\+[0-9]{14}\\.g[0-9a-f]{7})?\n"));
    }
}

TEST(Program, WrongUseIsExitCodeTwoOnStderr) {
    const struct {
        Words words;
        const char* message;
    } table[] = {
        {{"statsu"}, "no such command: statsu; did you mean status?"},
        {{"launch"}, "no such command: launch\n"},
        {{"-v"}, "no command given"},
        {{"status", "--fromat", "x"}, "did you mean --format?"},
        {{"-f", "json"}, "no command given"},
    };
    for (const auto& row : table) {
        const auto printed = patctl(row.words);
        EXPECT_EQ(printed.code, 2) << printed.err;
        EXPECT_EQ(printed.out, "");
        EXPECT_THAT(printed.err,
                    AllOf(StartsWith("patctl"), HasSubstr(row.message), HasSubstr("Try: patctl")));
    }
}

TEST(Program, WrongUseWithCheckIsUnknown) {
    EXPECT_EQ(patctl({"status", "--check", "--fromat"}).code, 3);
    EXPECT_EQ(patctl({"discover", "--check"}).code, 3) << "who asks so reads 2 as no leader";
    EXPECT_EQ(patctl({"status", "--check"}).code, 3) << "no source";
    EXPECT_EQ(patctl({"status", "--check", "--api", "h:99999"}).code, 3);
}

TEST(Program, OptionsCanPrecedeTheCommand) {
    const auto printed = patctl({"--api", "h:99999", "-f", "json", "status"});
    EXPECT_EQ(printed.code, 2);
    EXPECT_THAT(printed.err, HasSubstr("--api"));
}

TEST(Colour, IsForTerminalsAndNotForNoColor) {
    const struct {
        bool terminal;
        std::map<std::string, std::string> variables;
        bool color;
    } table[] = {
        {true, {}, true},
        {false, {}, false},
        {true, {{"NO_COLOR", "1"}}, false},
        {true, {{"NO_COLOR", ""}}, true},  // https://no-color.org: an empty value has no effect.
        {true, {{"TERM", "dumb"}}, false},
        {true, {{"TERM", "xterm"}}, true},
    };
    for (const auto& row : table) {
        ::patctl::Terminal terminal;
        terminal.out_is_terminal = row.terminal;
        terminal.environment.variable = [&](const std::string& name) -> std::optional<std::string> {
            const auto found = row.variables.find(name);
            return found == row.variables.end() ? std::nullopt : std::optional(found->second);
        };
        EXPECT_EQ(terminal.color(), row.color);
    }
}

}  // namespace
}  // namespace patroni::testing
