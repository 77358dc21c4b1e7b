// Runs each example of patctl's help in a shell, against a simulated cluster of its own. The test
// replaces the addresses and files in a command line, and adds only what `added_options` returns.
#include "base/descriptor.hpp"
#include "base/start_program.hpp"
#include "base/text.hpp"
#include "support/scripted_server.hpp"
#include "support/test_with_folder.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <fcntl.h>
#include <filesystem>
#include <optional>
#include <poll.h>
#include <regex>
#include <stdexcept>
#include <sys/wait.h>
#include <utility>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;
using Words = std::vector<std::string>;

/// A running command line. Its standard output and standard error are one text.
class Shell {
public:
    Shell(const std::string& line, Words environment) {
        std::array<int, 2> ends{};
        EXPECT_EQ(::pipe2(ends.data(), O_CLOEXEC), 0);
        output_ = Descriptor(ends[0]);
        const Descriptor written(ends[1]);
        process_ = start_program({"/bin/sh", "-c", line}, std::move(environment), ends[1], ends[1])
                       .value();
    }
    ~Shell() {
        if (process_) {
            ::kill(-*process_, SIGKILL);
            ::waitpid(*process_, nullptr, 0);
        }
    }
    Shell(const Shell&) = delete;
    Shell& operator=(const Shell&) = delete;

    const std::string& text() const { return text_; }

    /// Returns false if the output ends without this text.
    bool wait_for(std::string_view part) {
        while (!contains(text_, part) && read_more()) {
        }
        return contains(text_, part);
    }
    void stop() const { ::kill(process_.value(), SIGTERM); }
    /// Waits for the end. It returns -1 if a signal has ended the process.
    int exit_code() {
        while (read_more()) {
        }
        int status = 0;
        ::waitpid(std::exchange(process_, std::nullopt).value(), &status, 0);
        return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    }

private:
    bool read_more() {
        constexpr int k_silence_ms = 120'000;
        if (pollfd ready{output_.number(), POLLIN, 0}; ::poll(&ready, 1, k_silence_ms) == 0) {
            throw std::runtime_error("the command has not ended. Its output:\n" + text_);
        }
        std::array<char, 4096> buffer{};
        const ssize_t size = ::read(output_.number(), buffer.data(), buffer.size());
        text_.append(buffer.data(), size > 0 ? static_cast<std::size_t>(size) : 0);
        return size > 0;
    }

    Descriptor output_;
    std::optional<pid_t> process_;
    std::string text_;
};

std::string help_of(const std::string& command) {
    Shell shell("'" PATRONI_PROGRAMS "/patctl' " + command + " -h", {});
    EXPECT_EQ(shell.exit_code(), 0) << shell.text();
    return shell.text();
}

/// Returns the lines below "Examples:", without comments.
Words examples_in(const std::string& help) {
    Words examples;
    bool is_within = false;
    for (const std::string_view line : split(help, '\n')) {
        if (is_within && !line.empty() && !line.starts_with("  #")) {
            examples.emplace_back(trim(line));
        }
        is_within = line == "Examples:" || (is_within && !line.empty());
    }
    return examples;
}

/// Returns the examples of the overview, and of each command in it.
Words all_examples() {
    const std::string overview = help_of("");
    Words examples = examples_in(overview);
    const std::regex row("\n  ([a-z-]+( [a-z]+)?)  ");
    for (std::sregex_iterator found(overview.begin(), overview.end(), row), end; found != end;
         ++found) {
        std::ranges::copy(examples_in(help_of((*found)[1])), std::back_inserter(examples));
    }
    return examples;
}

std::string replaced(std::string text, const std::string& old, const std::string& by) {
    for (auto at = text.find(old); at != std::string::npos; at = text.find(old, at + by.size())) {
        text.replace(at, old.size(), by);
    }
    return text;
}

/// The simulator has no Kubernetes. This API server has the leader batman-0 and a replica.
std::optional<std::string> kubernetes_answer(const SeenRequest& request) {
    const auto object = [](const std::string& name, const std::string& annotation) {
        return R"({"metadata":{"name":")" + name +
               R"(","namespace":"default","resourceVersion":"1",)"
               R"("labels":{"cluster-name":"batman"},"annotations":{)" +
               annotation + R"(}},"status":{"phase":"Running"}})";
    };
    const auto pod = [&](const std::string& name, const std::string& role) {
        return object(name, R"("status":"{\"state\":\"running\",\"role\":\")" + role +
                                R"(\",\"api_url\":\"http://)" + closed_port().text() +
                                R"(/patroni\"}")");
    };
    std::string items;
    if (contains(request.target, "cluster-name") && contains(request.target, "/pods")) {
        items = pod("batman-0", "primary") + "," + pod("batman-1", "replica");
    } else if (contains(request.target, "cluster-name") && contains(request.target, "/endpoints")) {
        items = object("batman", R"("leader":"batman-0")") + "," +
                object("batman-config", R"("initialize":"1","config":"{}")");
    }
    return http_answer(200, R"({"metadata":{"resourceVersion":"1"},"items":[)" + items + "]}");
}

/// The port of this server is free again when the function returns.
std::string free_address() {
    return ScriptedServer([](const SeenRequest&) { return std::nullopt; }).text();
}

class Example : public TestWithFolder, public ::testing::WithParamInterface<std::string> {
protected:
    void SetUp() override {
        SimulatedCluster cluster;
        if (is("promote-cluster")) {
            cluster.standby_of = closed_port();
        }
        if (is("demote-cluster")) {
            cluster.system_identifier = "7";
        }
        sim_.add_cluster(cluster);
        sim_.register_in_etcd("dingo-postgresql95");
        other_site_.add_cluster({.scope = "robin"});
        if (is("demote-cluster")) {
            sim_.add_cluster({.scope = "robin",
                              .members = {"pg4"},
                              .standby_of = sim_.postgres("pg1"),
                              .system_identifier = "7"});
        }
        source_ = "etcd3://" + sim_.etcd().text();
        write("patroni.yml", "scope: batman\netcd3: {hosts: '" + sim_.etcd().text() + "'}\n");
        write("loop_wait.json", R"({"loop_wait": 5})");
        std::filesystem::copy(PATRONI_TEST_DATA "/failovers/05", root_,
                              std::filesystem::copy_options::recursive);
        // There are no other hosts and no pods, and a test must not become root.
        add_program("ssh", "echo 'ssh: no such host' >&2; exit 255");
        add_program("sudo", "echo 'sudo: not in a test' >&2; exit 1");
        add_program("kubectl", "echo kubectl \"$@\"");
        prepare_scene();
    }

    static bool is(const std::string& command) {
        return contains(GetParam() + " ", "patctl " + command + " ");
    }

    /// Starts a command line of the help. With `exec`, a signal reaches patctl, not the shell.
    std::unique_ptr<Shell> start(const std::string& line) const {
        const std::string prefix = line.starts_with("patctl ") ? "exec " : "";
        return std::make_unique<Shell>(
            "cd " + shell_word(root_) + " && " + prefix + line,
            Words{"PATH=" + root_ + "/bin:" PATRONI_PROGRAMS ":/usr/bin:/bin", "HOME=" + root_,
                  "PATCTL_SOURCE=" + source_});
    }

    /// Returns the example for this test's servers. Throws if it has an unknown address.
    std::string command_line() const {
        const std::string etcd = sim_.etcd().text();
        const HostPort upstream = sim_.postgres(is("demote-cluster") ? "pg4" : "pg1");
        const std::pair<std::string, std::string> places[] = {
            {"http://10.0.0.1:8008", "http://" + sim_.api("pg1").text()},
            {"10.0.0.1:8008", sim_.api("pg1").text()},
            {"etcd://127.0.0.1:2379", "etcd://" + etcd},
            {"10.0.0.1:2379", etcd},
            {"10.0.0.2:2379", etcd},
            {"etcd3://10.0.0.1", "etcd3://" + etcd},
            {"etcd3://10.0.0.9", "etcd3://" + etcd},
            {"etcd3://10.1.0.1", "etcd3://" + other_site_.etcd().text()},
            {"drain 10.0.0.1", "drain pg1"},  // All simulated members have the same host.
            {"10.1.0.1 --port 5432", upstream.host + " --port " + std::to_string(upstream.port)},
            {"http://127.0.0.1:8010", "http://" + console_address_},
            {"https://console.example", "http://" + console_address_},
            {"/etc/patroni.yml", "patroni.yml"}};
        std::string line = GetParam();
        std::string rest = line;
        for (const auto& [shown, own] : places) {
            line = contains(rest, shown) ? replaced(line, shown, own) : line;
            rest = replaced(rest, shown, "");
        }
        if (std::regex_search(rest, std::regex(R"(://|/etc/|\d\.\d+\.\d)"))) {
            throw std::logic_error("add the address or the file to the places: " + rest);
        }
        return replaced(line, "patctl ", "patctl " + added_options());
    }

private:
    void add_program(const std::string& name, const std::string& script) const {
        std::filesystem::permissions(write("bin/" + name, "#!/bin/sh\n" + script + "\n"),
                                     std::filesystem::perms::owner_all);
    }

    /// They replace the default address of the console, the user's answer, and a short time limit.
    std::string added_options() const {
        std::string options = "--timeout 60 ";
        if (is("demote-cluster")) {
            options += "--no-wait ";  // A simulated primary never becomes a standby leader.
        }
        if (is("serve")) {
            options += "--listen " + console_address_ + " ";
        } else if (console_) {
            options += "--server http://" + console_address_ + " ";
        } else if (const Words words = words_of(GetParam());
                   words[0] == "patctl" && !is("dcs") && contains(help_of(words[1]), "--yes ")) {
            options += "--yes ";
        }
        return options;
    }

    static Words words_of(const std::string& line) {
        const auto words = split(line, ' ');
        return {words.begin(), words.end()};
    }

    void run(const std::string& line) const {
        const auto shell = start(line);
        ASSERT_EQ(shell->exit_code(), 0) << line << "\n" << shell->text();
    }

    /// Brings about the state in which one would use the command.
    void prepare_scene() {
        const std::string later = " --scheduled 2099-01-31T03:00Z --timeout 60 --yes";
        if (is("resume")) {
            sim_.maintenance();
        } else if (is("flush")) {
            run(contains(GetParam(), "restart") ? "patctl restart batman pg2" + later
                                                : "patctl switchover batman" + later);
        } else if (is("restart")) {
            sim_.pending_restart("pg1");
            sim_.pending_restart("pg2");
            sim_.advance(SimulatedCluster().loop_wait);  // The members publish it.
        } else if (is("remove")) {
            for (const char* member : {"pg3", "pg2", "pg1"}) {
                sim_.kill(member);
            }
            sim_.expire();
        } else if (is("psql") || is("logs")) {
            use_kubernetes();
        } else if (is("silence") || is("check fleet")) {
            start_console();
        }
    }

    void use_kubernetes() {
        source_ = "kubernetes://test/default";
        write(".kube/config",
              "contexts: [{name: test, context: {cluster: c}}]\n"
              "clusters: [{name: c, cluster: {server: 'http://" +
                  kubernetes_.text() + "'}}]\n");
    }

    void start_console() {
        console_ = start("patctl serve --listen " + console_address_);
        ASSERT_TRUE(console_->wait_for("http://" + console_address_)) << console_->text();
        const std::string check = "patctl check fleet --server http://" + console_address_;
        ASSERT_TRUE(sim_.wait_until([&] { return start(check)->exit_code() == 0; }));
    }

    /// doctor would report the clock of faster members.
    Simulator sim_{{.time = SimulatedTime::real, .time_scale = is("doctor") ? 1.0 : 20.0}};
    Simulator other_site_;
    ScriptedServer kubernetes_{&kubernetes_answer};
    std::string source_;
    std::string console_address_ = free_address();
    std::unique_ptr<Shell> console_;
};

/// For an example that runs until it is stopped, returns a text that shows its success.
std::optional<std::string_view> sign_of_running(const std::string& example) {
    if (example.starts_with("patctl serve ")) {
        return "patctl: http://";
    }
    if (example.starts_with("patctl watch ")) {
        return "current";
    }
    if (example.starts_with("patctl follow ")) {
        return "pg1";
    }
    return std::nullopt;
}

TEST_P(Example, Succeeds) {
    const auto shell = start(command_line());
    if (const auto sign = sign_of_running(GetParam())) {
        ASSERT_TRUE(shell->wait_for(*sign)) << shell->text();
        shell->stop();
    }
    const int code = shell->exit_code();
    if (is("postmortem") && contains(GetParam(), "--ssh")) {  // Simulated members have no logs.
        EXPECT_EQ(code, 5);
        EXPECT_THAT(shell->text(), HasSubstr("not read: pg1, its host: ssh: no such host"));
    } else {
        EXPECT_EQ(code, 0) << shell->text();
    }
}

INSTANTIATE_TEST_SUITE_P(Help, Example, ::testing::ValuesIn(all_examples()));

TEST(Examples, AreFoundInEachKindOfHelp) {
    const Words all = all_examples();
    EXPECT_EQ(examples_in(help_of("")).size(), 3U);
    for (const char* command : {"status", "dcs dump", "check fleet", "serve", "follow"}) {
        EXPECT_EQ(examples_in(help_of(command)).size(), 2U) << command;
        EXPECT_THAT(all, ::testing::IsSupersetOf(examples_in(help_of(command))));
    }
}

}  // namespace
}  // namespace patroni::testing
