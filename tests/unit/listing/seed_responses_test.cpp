#include "unit/status/published_ports.hpp"

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>

#include <gmock/gmock.h>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

std::vector<bool> health(Client& client) {
    const StatusReport report = client.status(30s);
    std::vector<bool> healthy;
    for (const MemberHealth& member : report.clusters.at(0).members) {
        healthy.push_back(member.healthy);
    }
    return healthy;
}

using SeedResponses = PublishedPorts;

TEST_F(SeedResponses, CountEachMemberOnceInEachRun) {
    Client first(all_seeds());
    EXPECT_THAT(health(first), ElementsAre(true, true, true));
    EXPECT_THAT(health(first), ElementsAre(true, true, true));
    EXPECT_THAT(known_to_json(first.known()), Not(HasSubstr(url("pg2"))));
    Client second(all_seeds(), {.known = first.known()});
    EXPECT_THAT(health(second), ElementsAre(true, true, true));
    EXPECT_TRUE(second.status(30s).problems.empty());
}

TEST_F(SeedResponses, CountAStoppedMemberOnce) {
    Client client(Seeds::api(url("pg1") + "," + url("pg2") + "," + closed_port().text()).value());
    EXPECT_THAT(health(client), ElementsAre(true, true, false));
}

TEST_F(SeedResponses, FollowALoadBalancer) {
    std::atomic<const char*> target = "pg1";
    const ScriptedServer balancer(
        [&](const SeenRequest& request) { return forward(target.load(), request); });
    Client client(Seeds::api(balancer.text()).value());
    EXPECT_EQ(client.status(30s).clusters.at(0).primary, "pg1");
    target = "pg3";
    const ClusterStatus cluster = client.status(30s).clusters.at(0);
    EXPECT_EQ(cluster.members.size(), 3U);
    EXPECT_FALSE(cluster.find("pg1")->observed_at);
    EXPECT_TRUE(cluster.find("pg3")->observed_at);
}

TEST_F(SeedResponses, IgnoreANamesakeOnAReusedPort) {
    Simulator other;
    other.add_cluster({.system_identifier = "42"});
    const auto seeds = Seeds::api(url("pg1") + "," + other.api("pg2").text()).value();
    const StatusReport report = Client(seeds).status(30s);
    for (const ClusterStatus& cluster : report.clusters) {
        for (const MemberHealth& member : cluster.members) {
            EXPECT_FALSE(member.discovered.name == "pg2" && member.observed_at);
        }
    }
}

TEST_F(SeedResponses, GetNoChangeOfOneMember) {
    const auto report = Maintenance(all_seeds()).run(RestartMembers{.which = {.names = {"pg2"}}});
    EXPECT_THAT(report.plan.refusal.value().message, HasSubstr("--address"));
    EXPECT_TRUE(report.steps.empty());
}

TEST_F(SeedResponses, GetAChangeOfTheCluster) {
    const auto report =
        Maintenance(all_seeds()).run(Switchover{.candidate = "pg2"}, {.dry_run = true});
    EXPECT_TRUE(report.succeeded());
    EXPECT_EQ(report.plan.requests.at(0).api.address.text(), url("pg1"));
}

TEST_F(SeedResponses, ServeAMonitor) {
    const Selection selection = Monitor(all_seeds()).select({}, 30s);
    EXPECT_EQ(selection.member.name, "pg1");
    EXPECT_EQ(selection.topology->members.size(), 3U);
}

class SeedResponsesWithoutNames : public PublishedPorts {
protected:
    SeedResponsesWithoutNames() : PublishedPorts({.patroni_version = "2.1.7"}) {}
};

TEST_F(SeedResponsesWithoutNames, ShowThePrimaryByItsRole) {
    Client client(Seeds::api(url("pg1") + "," + url("pg2")).value());
    EXPECT_THAT(health(client), ElementsAre(true, false, false));
}

TEST_F(SeedResponsesWithoutNames, CountEachMemberOnce) {
    Client client(all_seeds());
    EXPECT_THAT(health(client), ElementsAre(true, true, true));
    EXPECT_THAT(health(client), ElementsAre(true, true, true));
    Client second(all_seeds(), {.known = client.known()});
    EXPECT_THAT(health(second), ElementsAre(true, true, true));
}

}  // namespace
}  // namespace patroni::testing
