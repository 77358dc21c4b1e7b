// Commands without a working DCS, and completion.
#include "patctl/options/completion.hpp"
#include "support/test_with_folder.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using Words = std::vector<std::string>;

/// The directory is the cache.
class DeadStore : public TestWithFolder {
protected:
    DeadStore() {
        sim_.add_cluster({.scope = "demo"});
        around_.variables["XDG_CACHE_HOME"] = root_;
    }

    Printed status() { return patctl({"status", source_, "demo", "-fpretty"}, around_); }

    Simulator sim_;
    std::string source_ = "etcd3://" + sim_.etcd().text();
    Surroundings around_;
};

TEST_F(DeadStore, KnownMembersAreQueried) {
    EXPECT_THAT(status().out, HasSubstr("OK  demo"));
    sim_.fault_etcd(Fault::refuse());
    const auto printed = status();
    EXPECT_EQ(printed.code, 3);
    EXPECT_THAT(
        printed.out,
        AllOf(HasSubstr("DEGRADED  demo  primary pg1 is running"),
              HasSubstr("If Patroni cannot reach it either, pg1 is about to be demoted"),
              HasSubstr("these are the members that it listed"), HasSubstr("patctl doctor")));
    for (const char* command : {"dsn", "wait", "explain"}) {
        const auto told = patctl({command, source_, "demo"}, around_);
        EXPECT_EQ(told.code, 0) << command;
        EXPECT_THAT(told.err, AllOf(HasSubstr("patctl: warning: "), HasSubstr(sim_.etcd().text())))
            << command;
    }
}

TEST_F(DeadStore, WithoutKnownMembersTheVerdictIsUnknown) {
    sim_.fault_etcd(Fault::refuse());
    EXPECT_THAT(patctl({"status", source_, "-fpretty"}).out, ::testing::StartsWith("UNKNOWN  "));
}

TEST_F(DeadStore, NewClustersCanBeMissing) {
    EXPECT_EQ(patctl({"status", source_}, around_).code, 0);
    sim_.add_cluster({.scope = "young"});
    sim_.fault_etcd(Fault::refuse());
    auto printed = patctl({"status", source_, "-fpretty"}, around_);
    EXPECT_EQ(printed.code, 3);
    EXPECT_THAT(printed.out, ::testing::StartsWith("DEGRADED  "));
    EXPECT_THAT(printed.out, HasSubstr("\n! http://" + sim_.etcd().text()));
    printed = patctl({"status", source_, "-ftsv"}, around_);
    EXPECT_EQ(printed.code, 3);
    EXPECT_THAT(printed.err, HasSubstr(sim_.etcd().text()));
}

TEST_F(DeadStore, KnownMembersReplaceADeadOneWithAWarning) {
    const std::string member = "http://" + sim_.api("pg3").text();
    EXPECT_EQ(patctl({"status", member}, around_).code, 0);
    EXPECT_EQ(patctl({"dsn", member}, around_).err, "");
    sim_.kill("pg3");
    const auto printed = patctl({"dsn", member}, around_);
    EXPECT_EQ(printed.code, 0);
    EXPECT_THAT(printed.err, HasSubstr(sim_.api("pg3").text()));
}

TEST_F(DeadStore, AStatusOfAllClustersIsKeptForEach) {
    EXPECT_EQ(patctl({"status", source_}, around_).code, 0);
    sim_.fault_etcd(Fault::refuse());
    EXPECT_EQ(patctl({"dsn", source_, "demo"}, around_).code, 0);
}

TEST_F(DeadStore, WithoutKnownMembersThereIsAnError) {
    sim_.fault_etcd(Fault::refuse());
    EXPECT_EQ(status().code, 5);
}

TEST_F(DeadStore, TheCacheHasNoSecretsAndCanBeDamaged) {
    EXPECT_EQ(patctl({"status", "etcd3://root:s3cret@" + sim_.etcd().text(), "demo"}, around_).code,
              0);
    for (const auto& file : std::filesystem::recursive_directory_iterator(root_)) {
        if (file.is_regular_file()) {
            std::ifstream stream(file.path());
            const std::string text(std::istreambuf_iterator<char>(stream), {});
            EXPECT_THAT(text, Not(HasSubstr("s3cret")));
            std::ofstream(file.path()) << "{\"members\": 7";
        }
    }
    sim_.fault_etcd(Fault::refuse());
    EXPECT_EQ(status().code, 5) << "a broken file is as good as none";
}

TEST_F(DeadStore, AClientKeepsKnownMembers) {
    Client client{Seeds::from_url(source_).value()};
    EXPECT_FALSE(client.status().is_remembered);
    sim_.fault_etcd(Fault::reset_after_request());
    const auto report = client.status();
    EXPECT_TRUE(report.is_remembered);
    EXPECT_EQ(report.clusters.at(0).primary, "pg1");
    sim_.clear_etcd_fault();
    EXPECT_FALSE(client.status().is_remembered);
}

TEST_F(DeadStore, AMissingMemberIsReportedUntilItIsForgotten) {
    const Words look{"status", "http://" + sim_.api("pg1").text(), "--check", "-fpretty"};
    EXPECT_EQ(patctl(look, around_).code, 0);
    sim_.kill("pg3");
    sim_.expire();
    for (int again = 0; again < 2; ++again) {
        const auto printed = patctl(look, around_);
        EXPECT_EQ(printed.code, 1) << printed.out;
        EXPECT_THAT(printed.out, AllOf(HasSubstr("pg3  was in the DCS earlier"),
                                       HasSubstr("Only if you have removed pg3 for good: "),
                                       HasSubstr("--forget pg3")));
    }
    Words forget = look;
    forget.insert(forget.end(), {"--forget", "pg3", "--forget", "pg9"});
    const auto printed = patctl(forget, around_);
    EXPECT_EQ(printed.code, 0) << "it was removed for good";
    EXPECT_THAT(printed.err, HasSubstr("no partner and no missing member is named pg9"));
}

TEST_F(DeadStore, ACheckWarnsIfNoMemberCanBeRemembered) {
    const Words check{"status", source_, "demo", "--check"};
    EXPECT_EQ(patctl(check, around_).err, "");
    EXPECT_FALSE(std::filesystem::exists(root_ + "/patctl/probe"));

    around_.variables["XDG_CACHE_HOME"] = write("file", "");
    const auto printed = patctl(check, around_);
    EXPECT_EQ(printed.code, 0) << "the cluster is healthy";
    EXPECT_THAT(printed.err, AllOf(HasSubstr("warning: a lost replica can go unnoticed"),
                                   HasSubstr("/file/patctl is not writable (Not a directory)")));
    EXPECT_THAT(patctl(check).err, HasSubstr("cannot be remembered: HOME is not set"));
}

TEST_F(DeadStore, AStatusWithoutAReplicaWarnsIfNoMemberCanBeRemembered) {
    const Words look{"status", "http://" + sim_.api("pg1").text()};
    EXPECT_EQ(patctl(look).err, "");
    sim_.kill("pg2");
    sim_.kill("pg3");
    sim_.expire();
    EXPECT_THAT(patctl(look).err, HasSubstr("warning: a lost replica can go unnoticed"));
}

TEST_F(DeadStore, CompletesCommandsOptionsClustersAndMembers) {
    const auto complete = [&](Words words) {
        words.insert(words.begin(), {"complete", "--"});
        return patctl(words, around_).out;
    };
    EXPECT_EQ(complete({"swi"}), "switchover\n");
    EXPECT_EQ(complete({"status", "--che"}), "--check\n");
    EXPECT_EQ(complete({"status", "-f", "js"}), "json\n");
    EXPECT_EQ(complete({"status", source_, ""}), "demo\n");
    EXPECT_EQ(complete({"restart", source_, "demo", ""}), "pg1\npg2\npg3\n");
    EXPECT_EQ(complete({"switchover", source_, "demo", "--candidate", "pg3"}), "pg3\n");
    sim_.fault_etcd(Fault::refuse());
    EXPECT_EQ(complete({"status", source_, ""}), "");
    for (const char* shell : {"bash", "zsh", "fish"}) {
        EXPECT_THAT(patctl({"completion", shell}).out, HasSubstr("patctl complete --"));
    }
    EXPECT_THAT(patctl({"man"}).out, AllOf(HasSubstr(".TH PATCTL"), HasSubstr(".SS switchover")));
}

}  // namespace
}  // namespace patroni::testing
