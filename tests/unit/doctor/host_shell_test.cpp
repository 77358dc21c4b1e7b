#include "doctor/host_shell.hpp"

#include "doctor/host_reader.hpp"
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
    static HostShell open() { return open_own_shell(local_route(), late()).value(); }
};

TEST_F(Shell, EveryArgumentArrivesUnchanged) {
    constexpr std::string_view k_characters = "'\"\\$`();&|<>*?~#!-= \t\n\xff{}a";
    HostShell shell = open();
    for (unsigned seed = 0; seed < 100; ++seed) {
        std::mt19937 random(seed);
        std::string text;
        for (auto size = random() % 20; size > 0; --size) {
            text += k_characters[random() % k_characters.size()];
        }
        const auto output = shell.read({"print", R"(printf '%s' "$2")"}, {text, text});
        ASSERT_EQ(*output.whole(), text);
    }
}

TEST_F(Shell, AScriptCannotEndTheShellOrReadItsInput) {
    HostShell shell = open();
    EXPECT_EQ(shell.run({"exit", "cat; exit 7"}).whole()->status, "7");
    EXPECT_EQ(*shell.facts({"facts", "put one echo 1; put none true"}).whole(),
              (HostShell::Facts{{"none", ""}, {"one", "1"}}));
}

TEST_F(Shell, AWarningIsNoResult) {
    EXPECT_EQ(*open().read({"warn", "echo 1; echo warning >&2"}).whole(), "1\n");
}

TEST_F(Shell, AFailedCommandIsNoEmptyFact) {
    const auto facts = open().facts({"fail", "put one echo 1; put two cat /; put three echo 3"});
    EXPECT_EQ(facts.seen(), nullptr);
    EXPECT_THAT(facts.failure().reason, HasSubstr("Is a directory"));
}

TEST_F(Shell, AFileIsAbsentOnlyIfTheSystemSaysSo) {
    constexpr Script k_test{"test", R"(if present "$1"; then echo yes; else echo no; fi)"};
    std::filesystem::create_symlink(root_ + "/loop", root_ + "/loop");
    HostShell shell = open();
    EXPECT_EQ(*shell.read(k_test, {root_}).whole(), "yes\n");
    EXPECT_EQ(*shell.read(k_test, {root_ + "/missing"}).whole(), "no\n");
    EXPECT_EQ(shell.read(k_test, {root_ + "/loop"}).seen(), nullptr);
}

TEST_F(Shell, EndlessOutputClosesIt) {
    HostShell shell = open();
    EXPECT_EQ(shell.run({"endless", "yes"}).seen(), nullptr);
    EXPECT_EQ(shell.run({"later", "true"}).seen(), nullptr);
}

TEST_F(Shell, AProgramThatHangsIsGivenUp) {
    const auto shell = open_channel({"sleep", "1000"}, local_route().environment,
                                    std::chrono::steady_clock::now());
    ASSERT_FALSE(shell);
    EXPECT_EQ(shell.error().message, "sleep did not respond in time");
}

TEST_F(Shell, TheLastLineOfAFailedLoginIsTheError) {
    const auto shell = open_channel({"sh", "-c", "echo Welcome; echo Permission denied >&2"},
                                    local_route().environment, late());
    ASSERT_FALSE(shell);
    EXPECT_EQ(shell.error().message, "Permission denied");
}

TEST_F(Shell, NoProgramOfAnotherUserRunsAsRoot) {
    HostShell shell = open();
    const std::string data = root_ + "/data";
    write("data/PG_VERSION", "17\n");
    shell.run({"chown", R"(chown nobody "$1")"}, {data});  // Only root succeeds.
    const auto file = Value::parse(R"({"postgresql": {"data_dir": ")" + data + "\"}}").value();
    HostFacts host{.member = "pg1",
                   .config = MemberConfig{{file, {}, client_config::Dialect::patctl}}};
    read_host(shell, host);
    EXPECT_NE(*shell.read({"id", "$as_owner id -u"}).whole(), "0\n");
}

/// This sudo notes its arguments and each password. It needs "tiger" unless `free` exists.
class Sudo : public Shell {
protected:
    Sudo() {
        login_.user = "root";
        std::filesystem::permissions(write("sudo", R"sh(#!/bin/sh
cd "${0%/*}"; echo "$@" >>arguments
until [ -e free ] || [ "$typed" = tiger ]; do
  [ "$1" = -S ] || { echo 'sudo: a password is required' >&2; exit 1; }
  printf %s "$3" >&2; read -r typed || exit; echo "$typed" >>typed
done
while [ "$1" != -- ]; do shift; done
shift; CHANGED=yes exec "$@")sh"),
                                     std::filesystem::perms::owner_all);
    }

    /// Returns "yes", or the error.
    std::string change() {
        auto channel =
            open_channel({"/bin/sh"}, {"PATH=" + root_ + ":/usr/bin:/bin"}, late()).value();
        if (const auto changed = change_user(*channel, login_, "exec sh"); !changed) {
            return changed.error().message;
        }
        return *HostShell(std::move(channel)).read({"user", "printf %s $CHANGED"}).whole();
    }

    std::string text_of(const std::string& file) const {
        return *open()
                    .read({"text", R"(! present "$1" || cat "$1")"}, {root_ + "/" + file})
                    .whole();
    }

    SudoLogin login_;
};

TEST_F(Sudo, GetsThePasswordOnlyOnItsStandardInput) {
    EXPECT_EQ(change(), "sudo: a password is required");
    EXPECT_TRUE(login_.lacks_password);
    login_.password = Secret("tiger");
    EXPECT_EQ(change(), "yes");
    EXPECT_THAT(text_of("arguments"), ::testing::Not(HasSubstr("tiger")));
}

// Several failures can lock the account.
TEST_F(Sudo, GetsAWrongPasswordOnce) {
    login_.password = Secret("lion");
    EXPECT_EQ(change(), "sudo has refused the password");
    EXPECT_EQ(text_of("typed"), "lion\n");
}

// The shell would run it as a command.
TEST_F(Sudo, GetsNoPasswordWithoutAskingForIt) {
    write("free");
    login_.password = Secret("touch " + root_ + "/ran");
    EXPECT_EQ(change(), "yes");
    EXPECT_FALSE(std::filesystem::exists(root_ + "/ran"));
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

TEST_F(Route, OnlyAHostThatAcceptsTheConnectionGetsTheExtraTime) {
    request_.options.uses_ssh = true;
    request_.extra_host_time = std::chrono::seconds(15);
    const Words command = remote_route(request_, member_, "").value().value().shell;
    EXPECT_THAT(command, IsSupersetOf({"-oConnectTimeout=3"}));
    EXPECT_THAT(command.back(), HasSubstr("exec timeout -s KILL 23 sh"));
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
    HostShell shell = open_shell(route, member_, late()).value();
    EXPECT_THAT(
        *shell.read({"called", R"(echo "$called")"}).whole(),
        HasSubstr("exec pg1 --namespace=shop --context=prod --container=database --stdin -- sh"));
    EXPECT_THAT(*read_pod_log(route, true, late()).whole(), HasSubstr("logs pg1 --namespace=shop"));
    EXPECT_THAT(*read_pod_log(route, true, late()).whole(), HasSubstr("--previous"));
}

}  // namespace
}  // namespace patroni::doctor
