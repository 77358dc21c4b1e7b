#include "console/site/changes.hpp"

#include "support/event_loop.hpp"
#include "support/own_file.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

namespace console {
namespace {

using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;
using testing::StartsWith;

/// Simulated clusters, with a script instead of patctl.
class ChangesOfAFleet : public patroni::testing::TestWithRuntime {
protected:
    ChangesOfAFleet() {
        sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
        fleet_.add("eu1", patroni::Seeds::etcd3(sim_.etcd().text()).value(), {}, "");
        fleet_.start();
        run_until([&] { return fleet_.stores().front()->is_complete(); });
        write_program("echo '{\"outcome\":{\"message\":\"carried out\"}}'");
    }

    /// `work` runs without --dry-run.
    void write_program(const std::string& work) const {
        std::ofstream(program_) << "#!/bin/sh\ncase \"$*\" in *--dry-run*) echo "
                                   "'{\"summary\":\"pause it\"}'; exit;; esac\n"
                                << work << "\n";
        std::filesystem::permissions(program_, std::filesystem::perms::owner_all);
    }
    std::shared_ptr<const Change> planned(const std::string& member = "") {
        std::shared_ptr<const Change> found;
        changes_.plan(*fleet_.find("eu1", "one"), *find_change_kind("pause"), member, false, "anna",
                      [&](const std::shared_ptr<const Change>& change) { found = change; });
        EXPECT_TRUE(run_until([&] { return found != nullptr; }));
        return found;
    }
    std::shared_ptr<const Change> executed() {
        const auto change = planned();
        EXPECT_TRUE(changes_.execute(change->id, "anna"));
        EXPECT_TRUE(run_until([&] { return change->ended.has_value(); }));
        return change;
    }

    std::string program_ = patroni::testing::own_file("program");
    patroni::Simulator sim_;
    FleetMonitor fleet_{runtime_, [](const WatchedStore&, const WatchedCluster*) {}};
    std::string audit_;
    Changes changes_{runtime_,
                     fleet_,
                     {.program = program_, .audit = [this](const auto& line) { audit_ += line; }},
                     [](const Change&) {}};
};

TEST_F(ChangesOfAFleet, ArePlannedThenExecutedOnce) {
    const auto change = planned();
    EXPECT_EQ(change->refusal, "");
    EXPECT_EQ(change->plan.size(), 1U);
    EXPECT_TRUE(fleet_.events().all().empty());
    ASSERT_TRUE(changes_.execute(change->id, "anna"));
    ASSERT_TRUE(run_until([&] { return change->ended.has_value(); }));
    EXPECT_EQ(change->outcome, "done");
    ASSERT_TRUE(changes_.execute(change->id, "ben"));
    ASSERT_EQ(fleet_.events().all().size(), 1U);
    EXPECT_THAT(fleet_.events().all().front().text, StartsWith("anna: pause it; done after"));
    EXPECT_THAT(audit_, HasSubstr("\"audit\":\"begin\""));
    EXPECT_THAT(audit_, HasSubstr("\"audit\":\"end\""));
}

TEST_F(ChangesOfAFleet, ReportTheWarningsOfTheResult) {
    write_program(
        "echo '{\"warnings\":[\"sessions are closed\"],\"notices\":[\"a1 is silent\",\"check "
        "it\"]}'");
    EXPECT_THAT(executed()->result,
                AllOf(StartsWith("after "), EndsWith(" s. a1 is silent. check it")));
}

TEST_F(ChangesOfAFleet, ReportAnUnknownOutcome) {
    write_program("echo 'patctl: the connection broke' >&2; exit 4");
    const auto change = executed();
    EXPECT_EQ(change->outcome, "unknown");
    EXPECT_EQ(change->result, "the connection broke");
}

TEST_F(ChangesOfAFleet, AreRefusedForAClusterThatHasChanged) {
    const auto change = planned();
    sim_.promote("a2");
    ASSERT_TRUE(
        run_until([&] { return fleet_.find("eu1", "one")->cluster->published().leader == "a2"; }));
    const auto refused = changes_.execute(change->id, "anna");
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, patroni::ErrorKind::conflict);
}

TEST_F(ChangesOfAFleet, OnlyAcceptMembersOfTheStore) {
    EXPECT_EQ(planned("a2")->refusal, "");
    EXPECT_THAT(planned("http://10.0.0.1/")->refusal, HasSubstr("there is no member"));
    EXPECT_THAT(planned(std::string("a2\0x", 4))->refusal, HasSubstr("there is no member"));
}

TEST_F(ChangesOfAFleet, AreRefusedWithoutAPlan) {
    std::ofstream(program_) << "#!/bin/sh\nkill -9 $$\n";
    EXPECT_THAT(planned()->refusal, HasSubstr("try again"));
    std::ofstream(program_) << "#!/bin/sh\nexit 0\n";
    EXPECT_THAT(planned()->refusal, HasSubstr("try again"));
}

TEST_F(ChangesOfAFleet, HaveAnUnknownOutcomeWhenKilled) {
    write_program("kill -9 $$");
    EXPECT_EQ(executed()->outcome, "unknown");
}

TEST_F(ChangesOfAFleet, AreRefusedAfterAnotherChange) {
    const auto first = planned();
    const auto second = planned();
    ASSERT_TRUE(changes_.execute(first->id, "anna"));
    ASSERT_TRUE(run_until([&] { return first->ended.has_value(); }));
    EXPECT_EQ(changes_.execute(second->id, "ben").error().kind, patroni::ErrorKind::conflict);
}

TEST_F(ChangesOfAFleet, RunOneAtATime) {
    write_program("sleep 2");
    const auto first = planned();
    const auto second = planned();
    ASSERT_TRUE(changes_.execute(first->id, "anna"));
    const auto refused = changes_.execute(second->id, "ben");
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("anna is changing this cluster now"));
    changes_.stop_all();
    EXPECT_TRUE(first->ended) << "the result is known";
    EXPECT_EQ(first->outcome, "failed");
}

}  // namespace
}  // namespace console
