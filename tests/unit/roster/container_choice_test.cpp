#include "codec/roster_types.hpp"
#include "entry_points/member_search.hpp"
#include "unit/roster/directory_fixture.hpp"

#include <patroni/maintenance.hpp>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

class ChoiceOfCluster : public TwoClustersUnderOneKey {
protected:
    std::size_t requests_to(const std::vector<std::string>& members) const {
        std::size_t sum = 0;
        for (const std::string& member : members) {
            sum += sim_.traffic(member).requests;
        }
        return sum;
    }
    std::size_t requests_to_a() const { return requests_to({"a1", "a2", "a3"}); }
    Printed get(const std::string& member, std::vector<std::string> more = {}) const {
        more.insert(more.begin(), {"api", "GET", "/patroni", "--member", member});
        return run(std::move(more));
    }
};

TEST_F(ChoiceOfCluster, CommandsForOneClusterLeaveTheKnownOthersAlone) {
    ASSERT_EQ(run({"status"}).code, 0);
    const std::size_t before = requests_to_a();
    for (const std::vector<std::string>& command : {std::vector<std::string>{"status", "b"},
                                                    {"wait", "b", "--for=ok"},
                                                    {"discover", "b"},
                                                    {"api", "GET", "/cluster", "b"},
                                                    {"health", "b2", "/replica", "b"},
                                                    {"reload", "b", "--yes"},
                                                    {"switchover", "b", "--dry-run"}}) {
        const Printed printed = run(command);
        EXPECT_EQ(printed.code, 0) << command.front() << ": " << printed.out << printed.err;
        EXPECT_EQ(requests_to_a(), before) << command.front();
    }
}

TEST_F(ChoiceOfCluster, AReadOfAKnownContainerIsOneRequest) {
    ASSERT_EQ(get("patroni@b2").code, 0);
    const std::size_t others = requests_to({"a1", "a2", "a3", "b1"});
    const std::size_t own = requests_to({"b2"});
    EXPECT_EQ(get("patroni@b2").code, 0);
    EXPECT_EQ(requests_to({"b2"}), own + 1);
    EXPECT_EQ(get("b2").code, 0) << "a name in Patroni is confirmed first";
    EXPECT_EQ(requests_to({"b2"}), own + 3);
    EXPECT_EQ(requests_to({"a1", "a2", "a3", "b1"}), others);
}

TEST_F(ChoiceOfCluster, ReachesEachContainerByTheNameThatDiscoverLists) {
    ASSERT_EQ(run({"status"}).code, 0);
    sim_.add_cluster({.scope = "c", .members = {"c1"}});
    list("c1");
    EXPECT_THAT(run({"discover"}).out, HasSubstr("patroni@c1"));
    EXPECT_THAT(get("patroni@c1").out, HasSubstr("\"c1\""));
}

TEST_F(ChoiceOfCluster, DoesNotTrustItsMemoryWhenAKeyLeadsToAnotherCluster) {
    Client client(seeds());
    client.status(k_limit);
    RosterState known = to_roster_state(client.known());
    for (RosterEntry& member : known.members) {
        if (member.api->address == sim_.api("a3")) {
            member.scope = "b";
        }
    }
    const auto chosen =
        choose_members(seeds(), {.known = to_known(known)},
                       {.cluster = "b", .member = "patroni@a3", .timeout = k_limit});
    ASSERT_FALSE(chosen);
    EXPECT_THAT(chosen.error().message, HasSubstr("there is no member patroni@a3"));
}

TEST_F(ChoiceOfCluster, AChangeFindsAMemberThatItRemembersInAnotherCluster) {
    Client client(seeds());
    client.status(k_limit);
    RosterState known = to_roster_state(client.known());
    for (RosterEntry& member : known.members) {
        if (member.api->address == sim_.api("b1")) {
            member.scope = "a";
            member.memory.system_identifier = "9";
        }
    }
    const auto report = Maintenance(seeds(), {.known = to_known(known)})
                            .run(ReloadMembers{}, {.scope = "b", .dry_run = true});
    EXPECT_EQ(report.plan.requests.size(), 2U);
}

TEST_F(ChoiceOfCluster, AChangeWithoutAScopeDoesNotGoToTheFasterCluster) {
    sim_.fault("b1", Fault::silent());
    sim_.fault("b2", Fault::silent());
    const auto reload = [&](const std::string& cluster) {
        return Maintenance(seeds()).run(ReloadMembers{}, {.scope = cluster, .dry_run = true});
    };
    try {
        std::ignore = reload("");
        ADD_FAILURE() << "a cluster was chosen";
    } catch (const Failure& failure) {
        EXPECT_EQ(failure.error().kind, ErrorKind::config);
        EXPECT_THAT(failure.error().message, HasSubstr("scope"));
    }
    EXPECT_FALSE(reload("a").plan.refusal);
}

TEST_F(ChoiceOfCluster, AWriteDoesNotGoToTheFasterMemberOfAName) {
    twin_.add_cluster({.scope = "c", .members = {"b1"}});
    put("twin1:patroni", twin_, "b1");
    twin_.silence("b1");
    for (const char* state : {"without a cache", "with a cache"}) {
        const Printed printed = run({"api", "POST", "/reload", "--member", "b1"});
        EXPECT_EQ(printed.code, 2) << state << ": " << printed.out;
        EXPECT_THAT(printed.err, HasSubstr("Give the scope")) << state;
    }
    EXPECT_EQ(run({"api", "POST", "/reload", "--member", "b1", "b"}).code, 0);
    EXPECT_EQ(run({"api", "POST", "/reload", "--member", sim_.api("b1").text()}).code, 0);
}

TEST_F(ChoiceOfCluster, AStaleKeyDoesNotHideTheOnlyClusterFromAChange) {
    twin_.add_cluster({.scope = "only"});
    twin_.register_in_etcd("pg");
    twin_.put(SimulatedStore::etcd2, "/pg-8008/host:ended:8008", sim_.api("b2").text());
    sim_.kill("b2");
    Maintenance maintenance("registrator+etcd://" + twin_.etcd().text() + "/pg-8008");
    EXPECT_EQ(maintenance.run(SetPause{.on = true}, {.dry_run = true}).plan.scope, "only");
}

TEST_F(ChoiceOfCluster, AWaitDoesNotSaveTheMissingContainersOfOtherClusters) {
    Client client(seeds());
    client.status(k_limit);
    unlist("b1");
    unlist("b2");
    Known saved;
    Maintenance(seeds(), {.known = client.known(),
                          .save_known = [&](auto&, const Known& known) { saved = known; }})
        .run(WaitFor{}, {.scope = "a", .timeout = k_limit});
    EXPECT_EQ(to_roster_state(saved).members.size(), 3U);
}

TEST_F(ChoiceOfCluster, AMaintenanceKnowsWhatItsMonitorKnows) {
    Monitor monitor(seeds());
    Maintenance maintenance(monitor);
    const WaitFor healthy{.state = WaitFor::State::healthy};
    const auto members = [&](const WaitFor& task) {
        return maintenance.run(task, {.scope = "b", .timeout = k_limit}).members.size();
    };
    monitor.status({}, k_limit);
    sim_.kill("b2");
    unlist("b2");
    sim_.expire();
    EXPECT_EQ(members({}), 2U) << "only the Monitor has seen b2";

    EXPECT_TRUE(maintenance.forget_member("b2", "b"));
    EXPECT_EQ(members(healthy), 1U);
    EXPECT_EQ(monitor.status("b", k_limit).clusters.at(0).members.size(), 1U);
    EXPECT_EQ(monitor.status("a", k_limit).clusters.at(0).members.size(), 3U);
}

TEST_F(ChoiceOfCluster, AMonitorSelectsTheLeaderThatItsMaintenanceHasChosen) {
    sim_.run_real_time();
    Monitor monitor(seeds());
    Maintenance maintenance(monitor);
    const auto primary = [&] { return monitor.select({.scope = "a"}, k_limit).postgres; };
    for (const char* candidate : {"a2", "a3", "a1"}) {
        const HostPort before = primary();
        const Switchover task{.candidate = candidate};
        ASSERT_TRUE(maintenance.run(task, {.scope = "a", .dry_run = true}).succeeded());
        EXPECT_EQ(primary(), before);
        ASSERT_TRUE(maintenance.run(task, {.scope = "a", .timeout = k_limit}).succeeded());
        EXPECT_EQ(primary(), sim_.postgres(candidate));
    }
}

TEST_F(ChoiceOfCluster, OneForgetIsEnoughForAMonitorAndItsMaintenance) {
    Monitor monitor(seeds());
    std::size_t clusters_named_b = 0;
    Maintenance maintenance(monitor, {.on_status = [&](auto&, const StatusReport& report) {
                                clusters_named_b = report.clusters.size();
                            }});
    const WaitFor healthy{.state = WaitFor::State::healthy};
    monitor.status({}, k_limit);
    maintenance.run(healthy, {.scope = "b", .timeout = k_limit});
    for (const char* member : {"b1", "b2"}) {
        sim_.kill(member);
        unlist(member);
    }
    monitor.forget_cluster("b");
    twin_.add_cluster({.scope = "b", .members = {"b1"}, .system_identifier = "9"});
    put("host1:new1", twin_, "b1");
    EXPECT_EQ(maintenance.run(healthy, {.scope = "b", .timeout = k_limit}).system_identifier, "9");
    EXPECT_EQ(clusters_named_b, 1U);
}

}  // namespace
}  // namespace patroni::testing
