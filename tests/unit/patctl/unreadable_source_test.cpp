// No command takes an error of its source for an empty result.
#include "patctl/commands/commands.hpp"
#include "support/scripted_server.hpp"
#include "support/test_with_folder.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/simulator.hpp>

#include <gtest/gtest.h>

#include <future>

namespace patroni::testing {
namespace {

/// Each command of patctl, with the arguments that it needs beside a source.
std::vector<std::vector<std::string>> every_command() {
    const std::map<std::string_view, std::vector<std::string>> needs = {
        {"api", {"api", "GET", "/patroni"}},
        {"health", {"health", "pg1", "/primary"}},
        {"watch", {"watch", "demo"}},
        {"dcs dump", {"dcs", "dump", "demo"}},
        {"failover", {"failover", "--candidate", "pg2"}},
        {"drain", {"drain", "pg1"}},
        {"reinit", {"reinit", "demo", "pg2"}},
        {"edit-config", {"edit-config", "demo", "ttl=40"}},
        {"flush", {"flush", "demo", "restart"}},
        {"remove", {"remove", "demo"}},
        {"demote-cluster", {"demote-cluster", "--host", "127.0.0.1"}},
        {"query", {"query", "demo", "--command", "SELECT 1"}},
        {"version", {"version", "demo"}}};
    std::vector<std::vector<std::string>> commands;
    const auto add = [&](std::string_view name) {
        const auto found = needs.find(name);
        commands.push_back(found != needs.end() ? found->second : std::vector{std::string(name)});
    };
    for (const auto& row : ::patctl::command_rows()) {
        if (row.name != "silence") {  // It has a console instead of a source.
            add(row.name);
        }
    }
    for (const auto& command : ::patronictl::further_commands()) {
        add(command.name);
    }
    return commands;
}

/// The commands wait at the same time.
void expect_errors_with(const std::vector<std::string>& source) {
    std::vector<std::future<void>> runs;
    for (std::vector<std::string> words : every_command()) {
        if (words.front() == "watch" && source.front().starts_with("etcd3:")) {
            continue;  // It prints that the DCS is lost, and waits for its return.
        }
        words.insert(words.end(), source.begin(), source.end());
        words.insert(words.end(), {"--timeout", "1"});
        runs.push_back(std::async(std::launch::async, [words] {
            const Printed printed = patctl(words);
            const std::string text = printed.out + printed.err;
            EXPECT_NE(printed.code, 0) << words.front() << " " << text;
            EXPECT_NE(text, "") << words.front();
            EXPECT_FALSE(text.contains("--help")) << words.front() << " was misused: " << text;
        }));
    }
}

void expect_errors_with_response(const std::string& response) {
    const ScriptedServer server([&](const SeenRequest&) { return response; });
    expect_errors_with({"etcd3://" + server.text()});
    expect_errors_with({"http://" + server.text()});
}

using UnreadableSource = TestWithFolder;

TEST_F(UnreadableSource, IsAMissingFile) {
    expect_errors_with({"-c", root_ + "/missing.yml"});
}

TEST_F(UnreadableSource, IsABrokenFile) {
    expect_errors_with(
        {"-c", write("broken.yml", "scope: demo\netcd3:\n  hosts: ['127.0.0.1:1'\nname: pg1\n")});
}

TEST_F(UnreadableSource, IsAMemberOfAnotherCluster) {
    Simulator sim;
    sim.add_cluster({.scope = "demo"});
    const Printed printed = patctl({"list", "http://" + sim.api("pg1").text(), "other"});
    EXPECT_EQ(printed.code, 1) << printed.out;
}

TEST_F(UnreadableSource, IsUnreachable) {
    expect_errors_with({"etcd3://127.0.0.1:1"});
    expect_errors_with({"http://127.0.0.1:1"});
}

TEST_F(UnreadableSource, IsUnavailable) {
    expect_errors_with_response("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n");
}

TEST_F(UnreadableSource, CutsItsResponse) {
    expect_errors_with_response("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{\"members\": [");
}

}  // namespace
}  // namespace patroni::testing
