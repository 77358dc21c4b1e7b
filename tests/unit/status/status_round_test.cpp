#include "base/logging.hpp"
#include "observe/member_notes.hpp"

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <gtest/gtest.h>

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class StatusOfAList : public ::testing::Test {
protected:
    static constexpr std::chrono::seconds k_ttl{45};

    void start(int count) {
        SimulatedCluster cluster;
        cluster.ttl = k_ttl;
        cluster.members.clear();
        for (int number = 1; number <= count; ++number) {
            cluster.members.emplace_back("pg" + std::to_string(number));
        }
        sim.add_cluster(cluster);
        std::string list;
        for (const auto& member : cluster.members) {
            list += sim.api(member.name).text() + ",";
        }
        seeds = Seeds::members(list).value();
        const Discovery discovery = Client(seeds).discover(10s);
        for (const auto& found : discovery.members) {
            for (const auto& member : cluster.members) {
                if (sim.api(member.name) == found.api->address) {
                    names.push_back(member.name);
                }
            }
        }
    }

    std::size_t requests(std::size_t index) const { return sim.traffic(names.at(index)).requests; }

    Simulator sim;
    Seeds seeds;
    std::vector<std::string> names;  ///< In the order of the discovery.
};

/// A round in which the last member is hung, after the others have responded.
class StatusWithAHungMember : public StatusOfAList {
protected:
    StatusWithAHungMember() {
        start(3);
        sim.fault(names[2], Fault::silent());
        client.emplace(runtime, seeds);
        client->start_status(60s, [&](Result<StatusReport> result) { report = std::move(result); });
        for (int turn = 0; turn < 1000 && requests(0) + requests(1) < 2; ++turn) {
            runtime.run_for(10ms);
        }
    }

    Runtime runtime;
    std::optional<Client> client;
    std::optional<Result<StatusReport>> report;
};

TEST_F(StatusWithAHungMember, ReadsTheClusterAfterTheWait) {
    sim.promote("pg2");
    sim.clear_fault(names[2]);
    runtime.run();
    EXPECT_EQ(report.value().value().clusters.at(0).lock_holder, "pg2");
}

TEST_F(StatusOfAList, CountsTheSilenceOfEachMemberSeparately) {
    start(3);
    Client client(seeds);
    sim.fault(names[0], Fault::refuse());
    const auto silent_since = [&] {
        const StatusReport report = client.status(10s);
        std::set<WallTime> times;
        for (const MemberHealth& member : report.clusters.at(0).members) {
            if (const auto& since = observe::memory_of(member).silent_since) {
                times.insert(*since);
            }
        }
        return times;
    };
    const auto before = silent_since();
    sim.fault(names[1], Fault::refuse());
    const auto after = silent_since();
    ASSERT_EQ(after.size(), 2U);
    EXPECT_EQ(before, std::set{*after.begin()});
}

TEST_F(StatusOfAList, UsesAnotherMemberAfterAnError) {
    start(3);
    sim.fault("pg1", Fault::empty_reply().on("/cluster"));
    const ClusterStatus cluster = Client(seeds).status(30s).clusters.at(0);
    EXPECT_EQ(cluster.lock_holder, "pg1");
    EXPECT_EQ(cluster.ttl, k_ttl);
    EXPECT_TRUE(cluster.problems.empty());
}

TEST_F(StatusOfAList, NoticesChangesInLaterRounds) {
    start(3);
    for (const Seeds& source :
         {seeds, Seeds::from_url("http://" + sim.api("pg3").text()).value()}) {
        Client client(source);
        for (const char* leader : {"pg2", "pg1"}) {
            client.status(30s);
            sim.promote(leader);
            EXPECT_EQ(client.status(30s).clusters.at(0).lock_holder, leader);
        }
    }
}

TEST_F(StatusOfAList, FindsANewMemberThroughASeed) {
    start(2);
    Client client("http://" + sim.api("pg2").text());
    EXPECT_EQ(client.status(30s).clusters.at(0).members.size(), 2U);
    sim.add_member("pg3");
    sim.start("pg3");
    const ClusterStatus cluster = client.status(30s).clusters.at(0);
    ASSERT_EQ(cluster.members.size(), 3U);
    EXPECT_TRUE(cluster.members[2].observed_at);
}

TEST_F(StatusOfAList, WaitsForMembersThatAreAllSlow) {
    start(3);
    for (const std::string& name : names) {
        sim.fault(name, Fault::slow(530, 1300ms));  // /patroni and /cluster have two parts.
    }
    const StatusReport report = Client(seeds).status(5s);
    EXPECT_EQ(report.clusters.at(0).lock_holder, "pg1");
    EXPECT_EQ(report.clusters.at(0).ttl, k_ttl);
    EXPECT_TRUE(report.problems.empty());
    EXPECT_GE(report.elapsed, 2600ms) << "both requests were slow";
}

TEST_F(StatusOfAList, ReportsThatTheConfigurationWasNotRead) {
    start(3);
    for (const std::string& name : names) {
        sim.fault(name, Fault::garbage().on("/config"));
    }
    const StatusReport report = Client(seeds).status(10s);
    ASSERT_EQ(report.problems.size(), 1U);
    EXPECT_EQ(report.problems[0].kind, "config_unread");
    EXPECT_EQ(report.problems[0].where, sim.api("pg1").text());
    EXPECT_TRUE(report.problems[0].message.starts_with("GET /config: "));
}

TEST_F(StatusOfAList, NeedsFewMoreRequestsForAHundredMembers) {
    start(100);
    const ClusterStatus cluster = Client(seeds).status(60s).clusters.at(0);
    EXPECT_EQ(cluster.members.size(), 100U);
    EXPECT_TRUE(cluster.problems.empty());
    std::size_t connections = 0;
    for (const std::string& name : names) {
        connections += sim.traffic(name).connections;
    }
    EXPECT_LE(connections, 102U) << "/cluster and /config";
}

TEST_F(StatusOfAList, EndsOnceIfItIsCancelledBetweenTwoBatches) {
    start(30);
    Runtime runtime;
    Operation status;
    int steps = 0;
    ClientOptions options;
    options.log = trace_log([&](std::string_view) {
        if (++steps == 1) {
            runtime.post([&] { status.cancel(); });
        }
    });
    Client client(runtime, seeds, options);
    int calls = 0;
    status = client.start_status(60s, [&](Result<StatusReport> result) {
        ++calls;
        ASSERT_FALSE(result);
        EXPECT_EQ(result.error().kind, ErrorKind::cancelled);
    });
    runtime.run();
    EXPECT_EQ(calls, 1);
    EXPECT_EQ(sim.traffic(names.back()).connections, 0U);
}

}  // namespace
}  // namespace patroni::testing
