#include "report/published_status.hpp"

#include "report/fleet_summary.hpp"
#include "report/status_report.hpp"

#include <gmock/gmock.h>

namespace patroni::testing::published_status {
namespace {

using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class PodsOutOfReach : public ::testing::Test {
protected:
    PodsOutOfReach() {
        stored.scope = "demo";
        stored.leader = "demo-0";
        for (const char* name : {"demo-0", "demo-1"}) {
            PublishedMember& member = stored.members.emplace_back();
            member.name = name;
            member.api = Origin{false, {name, 8008}};
            member.role = stored.leader == name ? Role::primary : Role::replica;
            member.state = stored.leader == name ? "running" : "streaming";
            member.pod.emplace().ip = "10.0.0." + std::to_string(stored.members.size());
        }
    }

    StatusReport report(int http_status = 403) const {
        Census discovery;
        discovery.source = "kubernetes";
        discovery.clusters.emplace("demo", stored);
        std::vector<observe::Observation> observations;
        for (const PublishedMember& member : stored.members) {
            discovery.members.push_back({.name = member.name,
                                         .scope = "demo",
                                         .api = member.api,
                                         .postgres = {},
                                         .registrator = {}});
            observations.emplace_back().answer = Error{
                .kind = ErrorKind::unreachable, .message = "no way", .http_status = http_status};
        }
        StatusReport result = report::assemble_report(discovery, observations, {});
        report::set_verdicts_from_pods(discovery, now, result);
        return result;
    }
    ClusterStatus status() const { return report().clusters.at(0); }

    const WallTime now{std::chrono::hours(500'000)};
    Cluster stored;
};

TEST_F(PodsOutOfReach, AfterScalingToZeroNoMemberHasAPod) {
    stored.members.clear();
    stored.leader.reset();
    stored.gone.push_back(
        {.name = "demo-0", .named_by = "history", .api = {}, .may_have_led = true});
    std::string messages;
    for (const ClusterProblem& problem : status().problems) {
        messages += problem.message + "\n";
    }
    EXPECT_THAT(messages, HasSubstr("has no pod"));
    EXPECT_THAT(messages, ::testing::Not(HasSubstr("Patroni")));
}

TEST_F(PodsOutOfReach, ALeaderThatMissesItsRenewalsIsNotOk) {
    stored.lock_renewed_at = now - std::chrono::seconds(20);
    EXPECT_EQ(status().verdict, Verdict::ok);
    stored.lock_renewed_at = now - std::chrono::seconds(21);
    EXPECT_EQ(status().verdict, Verdict::unknown);
    EXPECT_THAT(status().problems.front().message, HasSubstr("has not renewed the leader lock"));
}

TEST_F(PodsOutOfReach, ASecondPublishedPrimaryIsNamed) {
    stored.members.back().role = Role::primary;
    stored.members.back().role_reported = "primary";
    EXPECT_TRUE(status().has_problem(problem_kind::former_leader_unseen));
}

TEST_F(PodsOutOfReach, StoppedContainersHaveNoLeader) {
    for (PublishedMember& member : stored.members) {
        member.pod->fault = "CrashLoopBackOff";
        member.pod->is_running = false;
    }
    EXPECT_EQ(status().verdict, Verdict::no_leader);
    EXPECT_EQ(report(0).clusters.at(0).verdict, Verdict::no_leader) << "also if they were queried";
}

TEST_F(PodsOutOfReach, AHealthyClusterIsOkWithoutAClaimAboutWrites) {
    EXPECT_EQ(to_line(status()),
              "OK  demo  primary demo-0 holds its lock (not queried); 1 of 1 replica healthy");
    EXPECT_THAT(report().problems, ElementsAre(Field(&Problem::message, HasSubstr("Not checked"))));
}

TEST_F(PodsOutOfReach, PodsThatMayBeQueriedMustRespond) {
    EXPECT_EQ(report(0).clusters.at(0).verdict, Verdict::unknown);
    EXPECT_THAT(report(0).problems, IsEmpty());
}

TEST_F(PodsOutOfReach, ThePodOverridesWhatItsMemberHasPublished) {
    for (const std::size_t index : {1U, 0U}) {
        stored.members[index].pod->fault = "CrashLoopBackOff";
        stored.members[index].pod->is_running = false;
        const Verdict expected = index == 0 ? Verdict::no_leader : Verdict::degraded;
        EXPECT_EQ(status().verdict, expected);
        EXPECT_THAT(status().members[index].reasons,
                    ::testing::Contains(problem_kind::not_running));
        EXPECT_EQ(report::summarize(stored, "demo").verdict, expected);
    }
}

TEST_F(PodsOutOfReach, AServiceMustRouteToTheLeader) {
    stored.service_addresses = {"10.0.0.2"};
    stored.missing_labels = {"role=master"};
    EXPECT_THAT(status().problems,
                ElementsAre(Field(&ClusterProblem::message, HasSubstr("selects role=master"))));
    EXPECT_THAT(report::summarize(stored, "demo").reasons,
                ElementsAre(problem_kind::service_address));
}

TEST_F(PodsOutOfReach, APromotionCanBeOverdue) {
    stored.leader.reset();
    stored.lock_expired_at = now - std::chrono::minutes(20);
    EXPECT_EQ(status().verdict, Verdict::no_leader);
    EXPECT_TRUE(status().has_problem(problem_kind::promotion_overdue));
}

}  // namespace
}  // namespace patroni::testing::published_status
