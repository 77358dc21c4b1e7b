// Which cluster a call without a scope takes.
#include "support/failure_of.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

class OnlyScope : public ::testing::Test {
protected:
    /// The keys of the cluster are not where a client of registrator looks for them.
    void register_cluster(SimulatedCluster cluster) {
        cluster.name_space = "private";
        sim_.add_cluster(cluster);
        sim_.register_in_etcd("postgres", cluster.scope);
    }

    void register_with_slow_neighbour() {
        register_cluster({});
        register_cluster({.scope = "robin", .members = {"r1"}});
        sim_.silence("r1");
    }

    std::string url() const { return "etcd://" + sim_.etcd().text() + "/postgres-8008"; }
    Seeds registrator() const { return Seeds::registrator(url()).value(); }
    Printed run(std::vector<std::string> words) const {
        words.insert(words.end(), {"--registrator", url(), "--timeout=10"});
        return patctl(words);
    }

    Simulator sim_;
};

TEST_F(OnlyScope, IsNotTheFasterOfTwoClusters) {
    register_with_slow_neighbour();
    Monitor monitor(registrator());
    EXPECT_THAT(failure_of([&] { monitor.select({}, 3s); }).message,
                HasSubstr("may have another cluster than \"batman\". Give the scope"));
    EXPECT_EQ(monitor.select({.scope = "batman"}, 5s).member.api->address, sim_.api("pg1"));
}

TEST_F(OnlyScope, OfAReportIsNotTheFasterCluster) {
    register_with_slow_neighbour();
    const StatusReport report = Client(registrator()).status(10s);
    EXPECT_EQ(report.find(""), nullptr);
    EXPECT_THAT(failure_of([&] { report.cluster(""); }).message, HasSubstr("Give the scope"));
    EXPECT_EQ(report.cluster("batman").primary, "container-pg1");
}

TEST_F(OnlyScope, OfACommandIsNotTheFasterCluster) {
    register_with_slow_neighbour();
    for (std::vector<std::string> command : {std::vector<std::string>{"explain"},
                                             {"wait", "--for=primary"},
                                             {"api", "GET", "/cluster"},
                                             {"show-config"},
                                             {"history"}}) {
        const Printed unnamed = run(command);
        EXPECT_NE(unnamed.code, 0) << command.front() << ": " << unnamed.out;
        command.emplace_back("batman");
        const Printed named = run(command);
        EXPECT_EQ(named.code, 0) << command.front() << ": " << named.err;
    }
}

TEST_F(OnlyScope, IsAwaitedUntilTheSilentContainerResponds) {
    register_cluster({.patroni_version = "0.90"});
    sim_.silence("pg3");
    std::string reason;
    const auto on_progress = [&](const Progress& progress) {
        reason += progress.message;
        sim_.silence("pg3", false);
    };
    Maintenance maintenance(registrator());
    EXPECT_EQ(maintenance.run(WaitFor{}, {.timeout = 60s, .on_progress = on_progress}).scope,
              "batman");
    EXPECT_THAT(reason, HasSubstr("Give the scope"));
}

TEST_F(OnlyScope, NeedsNoResponseOfAListedMember) {
    register_cluster({});
    sim_.silence("pg3");
    EXPECT_EQ(run({"explain"}).code, 0);
    EXPECT_EQ(Monitor(registrator()).select({}, 10s).member.api->address, sim_.api("pg1"));
}

TEST_F(OnlyScope, IsTakenWhenTheSilentContainerResponds) {
    register_cluster({.patroni_version = "0.90"});  // It does not list its members.
    sim_.silence("pg3");
    Monitor monitor(registrator());
    failure_of([&] { monitor.select({}, 3s); });
    sim_.silence("pg3", false);
    EXPECT_EQ(monitor.select({}, 20s).member.api->address, sim_.api("pg1"));
}

TEST_F(OnlyScope, IsNotTheNeighbourOfAClusterThatIsDown) {
    sim_.add_cluster({.scope = "robin", .members = {"r1"}});
    const Seeds seeds = Seeds::etcd3(sim_.etcd().text()).value();
    Monitor before(seeds);
    before.select({}, 5s);
    const auto known = before.known();
    sim_.add_cluster({});
    sim_.kill("r1");
    sim_.expire();
    EXPECT_THAT(failure_of([&] { Monitor(seeds, {.known = known}).select({}, 5s); }).message,
                HasSubstr("several clusters"));
}

TEST_F(OnlyScope, IgnoresLeftoverKeys) {
    sim_.add_cluster({});
    for (const std::string scope : {"alfred", "robin"}) {
        sim_.put(SimulatedStore::etcd3, "/service/" + scope + "/initialize", "7");
        sim_.put(SimulatedStore::etcd3, "/service/" + scope + "/config", "{}");
    }
    const std::string etcd = sim_.etcd().text();
    const Seeds seeds = Seeds::etcd3(etcd).value();
    EXPECT_EQ(Monitor(seeds).select({}, 5s).member.name, "pg1");
    for (const char* command : {"dsn", "wait", "explain"}) {
        const Printed printed = patctl({command, "--etcd3", etcd});
        EXPECT_EQ(printed.code, 0) << command << ": " << printed.err;
    }
}

}  // namespace
}  // namespace patroni::testing
