#include "doctor/host_shell.hpp"

#include "doctor/host_route.hpp"
#include "support/test_with_folder.hpp"
#include "unit/patctl/reports.hpp"

#include <gmock/gmock.h>

#include <chrono>
#include <filesystem>
#include <random>

namespace patroni::doctor {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsSupersetOf;

class Shell : public patroni::testing::TestWithFolder {
protected:
    static Deadline late() { return std::chrono::steady_clock::now() + std::chrono::minutes(5); }
    static std::unique_ptr<HostShell> open() {
        return HostShell::open({"/bin/sh"}, local_route().environment, late()).value();
    }
};

TEST_F(Shell, EveryArgumentArrivesUnchanged) {
    constexpr std::string_view k_characters = "'\"\\$`();&|<>*?~#!-= \t\n\xff{}a";
    std::mt19937 random(58);  // NOLINT(cert-msc32-c,cert-msc51-cpp)
    const auto shell = open();
    for (int round = 0; round < 100; ++round) {
        std::string text;
        for (auto size = random() % 20; size > 0; --size) {
            text += k_characters[random() % k_characters.size()];
        }
        const auto output = shell->run(R"(printf '%s' "$2")", {text, text});
        ASSERT_EQ(output.text, text);
        ASSERT_EQ(output.status, "0");
    }
}

TEST_F(Shell, AScriptCannotEndTheShellOrReadItsInput) {
    const auto shell = open();
    EXPECT_EQ(shell->run("cat; exit 7").status, "7");
    EXPECT_EQ(shell->facts("put one echo 1; put none false"),
              (HostShell::Facts{{"none", ""}, {"one", "1"}}));
}

TEST_F(Shell, EndlessOutputClosesIt) {
    const auto shell = open();
    EXPECT_EQ(shell->run("yes").text, "");
    EXPECT_FALSE(shell->is_open());
    EXPECT_EQ(shell->run("true").status, "");
}

TEST_F(Shell, AProgramThatHangsIsGivenUp) {
    const auto shell = HostShell::open({"sleep", "1000"}, local_route().environment,
                                       std::chrono::steady_clock::now());
    ASSERT_FALSE(shell);
    EXPECT_EQ(shell.error().message, "sleep did not respond in time");
}

TEST_F(Shell, TheLastLineOfAFailedLoginIsTheError) {
    const auto shell = HostShell::open({"sh", "-c", "echo Welcome; echo Permission denied >&2"},
                                       local_route().environment, late());
    ASSERT_FALSE(shell);
    EXPECT_EQ(shell.error().message, "Permission denied");
}

TEST_F(Shell, NoProgramOfAnotherUserRunsAsRoot) {
    const auto shell = open();
    shell->run(R"(chown nobody "$1")", {write("patroni.yml")});  // Only root succeeds.
    shell->drop_privileges({"/", root_ + "/missing", root_ + "/patroni.yml"});
    const auto user = shell->run("$as_owner id -u");
    EXPECT_EQ(user.status, "0");
    EXPECT_NE(user.text, "0\n");
}

class Route : public Shell {
protected:
    Route() {
        request_.environment.variable = [this](const std::string& name) {
            return name == "PATH" ? std::optional(root_ + ":/usr/bin:/bin") : std::nullopt;
        };
    }

    void use_kubeconfig() {
        request_.seeds.kind = Seeds::Kind::kubernetes;
        request_.seeds.name_space = "shop";
        request_.seeds.kubernetes.context = "prod";
        member_.pod.emplace().container = "database";
    }

    Request request_;
    MemberHealth member_ = patroni::testing::healthy("pg1", 1, Role::primary);
};

TEST_F(Route, SshIsUsedOnlyOnRequest) {
    EXPECT_FALSE(remote_route(request_, member_, ""));
    request_.options.uses_ssh = true;
    const Words command = remote_route(request_, member_, "").value().value().shell;
    EXPECT_THAT(command, IsSupersetOf({"ssh", "-a", "-oBatchMode=yes"}));
    EXPECT_THAT(Words(command.end() - 3, command.end()),
                ElementsAre("--", member_.discovered.api->address.host,
                            HasSubstr("exec timeout -s KILL 8 sh")));
}

TEST_F(Route, ANameFromAServerNeverBecomesAnOptionOrAWord) {
    for (const bool uses_ssh : {true, false}) {
        use_kubeconfig();
        request_.options.uses_ssh = uses_ssh;
        for (const char* name :
             {"-oProxyCommand", "--all", "a b", "a;b", "$(a)", "u@a", "a/b", ""}) {
            member_.name = member_.discovered.api->address.host = name;
            EXPECT_FALSE(remote_route(request_, member_, "").value()) << name;
        }
    }
}

TEST_F(Route, KubectlReachesThePodOfTheSameContext) {
    std::filesystem::permissions(write("kubectl", R"sh(#!/bin/sh
if [ "$1" = logs ]; then echo "$@"; exit; fi
export called="$*"; shift 7; exec "$@")sh"),
                                 std::filesystem::perms::owner_all);
    use_kubeconfig();
    const HostRoute route = remote_route(request_, member_, "demo").value().value();
    const auto shell = HostShell::open(route.shell, route.environment, late()).value();
    EXPECT_THAT(
        shell->run(R"(echo "$called")").text,
        HasSubstr("exec pg1 --namespace=shop --context=prod --container=database --stdin -- sh"));
    EXPECT_THAT(read_pod_log(route, true, late()), HasSubstr("logs pg1 --namespace=shop"));
    EXPECT_THAT(read_pod_log(route, true, late()), HasSubstr("--previous"));
}

}  // namespace
}  // namespace patroni::doctor
