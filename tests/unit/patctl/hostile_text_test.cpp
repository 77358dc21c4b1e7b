// Names in the DCS and passwords in URLs must not affect a terminal or be printed, in any command
// and format.
#include "unit/patctl/command_line.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;
using Words = std::vector<std::string>;

/// A new title, cursor up, a C1 control character, right-to-left text.
const std::string k_name = "pg2\x1b]0;title\x07\x1b[1A\xc2\x9b\xe2\x80\xae";

bool acts_on_terminal(std::string text) {
    // On a slow machine, status shows and erases a line of progress. `k_name` has no such sequence.
    const std::string erase_line = "\r\x1b[K";
    for (auto at = text.find(erase_line); at != std::string::npos; at = text.find(erase_line)) {
        text.erase(at, erase_line.size());
    }
    for (const char c : text) {
        const bool is_control = static_cast<unsigned char>(c) < 0x20 || c == 0x7f;
        if (is_control && c != '\n' && c != '\t') {
            return true;
        }
    }
    return text.find("\xc2\x9b") != std::string::npos ||
           text.find("\xe2\x80\xae") != std::string::npos;
}

TEST(HostileText, NamesDoNotActOnATerminal) {
    Simulator sim;
    sim.add_cluster({.scope = "robin", .members = {k_name, "pg1"}});
    const std::string etcd = sim.etcd().text();
    const Surroundings terminal{.out_is_terminal = true,
                                .err_is_terminal = true,
                                .variables = {{"NO_COLOR", "1"}, {"DCS_URL", "etcd3://" + etcd}}};
    std::vector<Words> lines;
    for (const auto* format : {"pretty", "tsv", "json", "yaml"}) {
        for (const Words& command : {Words{"status", "-v"}, {"status", "--all"}, {"discover"}}) {
            lines.push_back(command);
            lines.back().insert(lines.back().end(),
                                {"-f", format, "--timeout", "1s", "--etcd3", etcd});
        }
        lines.push_back({"dcs", "dump", "-f", format, "--etcd3", etcd, "robin"});
        lines.push_back({"list", "-f", format, "robin"});
    }
    lines.push_back({"doctor", "--timeout", "1s", "--etcd3", etcd});
    lines.push_back({"topology", "robin"});
    lines.push_back({"status", "-vv", "--etcd3", etcd});
    lines.push_back({"restart", "robin", "nosuch" + k_name});
    lines.push_back({"api", "GET", "/cluster", "--etcd3", etcd, "--member", k_name + "x"});
    lines.push_back({k_name});
    lines.push_back({"status", "--" + k_name});
    for (const auto& line : lines) {
        const auto printed = patctl(line, terminal);
        EXPECT_FALSE(acts_on_terminal(printed.out + printed.err))
            << ::testing::PrintToString(line) << printed.out << printed.err;
        EXPECT_THAT(printed.out + printed.err, HasSubstr("pg2")) << ::testing::PrintToString(line);
    }
}

TEST(HostileText, PasswordsOfUrlsAreNotRepeated) {
    const std::string url = "http://root:first-77@second-88@127.0.0.1:1";
    for (const Words& line : std::vector<Words>{{url},
                                                {"status", "--" + url},
                                                {"status", "--api", url},
                                                {"status", "--etcd3", url},
                                                {"status", "--etcd3", "localhost:1," + url},
                                                {"status", "--dcs-url", url},
                                                {"status", "--format", url},
                                                {"status", "a", url},
                                                {"list", "-d", url},
                                                {"api", "GET", url, "--api", "127.0.0.1:1"}}) {
        const auto printed = patctl(line);
        for (const auto* secret : {"first-77", "second-88"}) {
            EXPECT_THAT(printed.out + printed.err, Not(HasSubstr(secret)))
                << ::testing::PrintToString(line);
        }
    }
}

}  // namespace
}  // namespace patroni::testing
