#include "entry_points/primary_search.hpp"
#include "support/failure_of.hpp"
#include "support/version_name.hpp"
#include "unit/entry_points/fake_member.hpp"
#include "unit/entry_points/listed.hpp"

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <thread>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class PrimaryOfVersion : public ::testing::TestWithParam<std::string> {};

TEST_P(PrimaryOfVersion, FindsThePrimaryFromEachSource) {
    Simulator sim;
    sim.add_cluster({.patroni_version = GetParam()});
    sim.register_in_etcd("postgresql");
    const bool v2 = GetParam() == "0.90" || GetParam() == "1.6";
    const std::string etcd = sim.etcd().text();
    for (const auto& seeds :
         {listed(sim, {"pg2", "pg1", "pg3"}),
          Seeds::registrator("etcd://" + etcd + "/postgresql-8008").value(),
          v2 ? Seeds::etcd2(etcd, "batman").value() : Seeds::etcd3(etcd, "batman").value()}) {
        Client client{seeds};
        const auto primary = client.writable_primary();
        EXPECT_EQ(primary.scope, "batman");
        EXPECT_EQ(primary.api->address, sim.api("pg1"));
        // 0.90 does not report its timeline.
        EXPECT_EQ(primary.timeline.value_or(1), 1);
        EXPECT_EQ(primary.timeline.has_value(), GetParam() != "0.90");
        EXPECT_THAT(primary.other_primaries, IsEmpty());
        const bool store = seeds.kind == Seeds::Kind::etcd2 || seeds.kind == Seeds::Kind::etcd3;
        EXPECT_EQ(primary.lock_source, store                  ? FactSource::dcs
                                       : GetParam() == "0.90" ? FactSource::none
                                                              : FactSource::cluster)
            << to_string(seeds.kind);
        if (store) {
            EXPECT_EQ(primary.postgres, sim.postgres("pg1"));
        }
    }
}

TEST(WritablePrimary, UsesTheScopeOfTheSeeds) {
    Simulator sim;
    sim.add_cluster({.scope = "batman"});
    sim.add_cluster({.scope = "robin", .members = {"robin1"}});
    Seeds seeds = listed(sim, {"robin1", "pg1", "pg2", "pg3"});
    seeds.scope = "batman";
    EXPECT_EQ(Client{seeds}.writable_primary().scope, "batman");
}

TEST_P(PrimaryOfVersion, WaitsForAFailover) {
    Simulator sim{{.time = SimulatedTime::real, .time_scale = 60}};
    sim.add_cluster({.patroni_version = GetParam()});
    Client client{listed(sim, {"pg1", "pg2", "pg3"})};
    sim.kill("pg1");
    const auto primary = client.writable_primary(seconds(20));
    EXPECT_NE(primary.api->address, sim.api("pg1"));
    EXPECT_EQ(primary.timeline.value_or(2), 2);
}

INSTANTIATE_TEST_SUITE_P(Versions, PrimaryOfVersion, ::testing::ValuesIn(Simulator::versions()),
                         [](const auto& tested) { return version_name(tested.param); });

TEST(WritablePrimary, ErrorDescribesEveryMember) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");
    sim.silence("pg3");
    // Beside a slow member, a replica gets no GET /cluster. So only the DCS has the lock holder.
    Client client{Seeds::etcd3(sim.etcd().text(), "batman").value()};
    const auto error = failure_of([&] { client.writable_primary(milliseconds(1500)); });
    EXPECT_EQ(error.kind, ErrorKind::not_found);
    EXPECT_THAT(error.message, HasSubstr("no writable primary in cluster \"batman\": "));
    EXPECT_THAT(error.message,
                ContainsRegex("\"pg1\": [^;]*connection refused[^;]* \\(holds the leader lock\\)"));
    EXPECT_THAT(error.message, HasSubstr("\"pg2\": replica, running; \"pg3\": no response"));
}

/// At whatever time the last attempt starts.
TEST(WritablePrimary, ShortLastAttemptKeepsTheError) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");
    sim.fault("pg2", Fault::slow(200, milliseconds(40)));
    for (const int time : {800, 860, 920, 980, 1040, 1100}) {
        Client client{listed(sim, {"pg1", "pg2", "pg3"})};
        const auto error = failure_of([&] { client.writable_primary(milliseconds(time)); });
        EXPECT_THAT(error.message, HasSubstr("\"pg2\": replica, running")) << time;
    }
}

TEST(WritablePrimary, RejectsAStandbyLeader) {
    Simulator sim;
    sim.add_cluster({.standby_of = HostPort{"127.0.0.1", 1}});
    Client client{listed(sim, {"pg1", "pg2", "pg3"})};
    const auto error = failure_of([&] { client.writable_primary(seconds(2)); });
    EXPECT_EQ(error.kind, ErrorKind::not_found);
    EXPECT_THAT(error.message, HasSubstr("\"batman\", a standby cluster: \"pg1\": standby_leader"));
}

TEST(WritablePrimary, RejectsAPrimaryWithoutLock) {
    Simulator sim;
    sim.add_cluster({});
    sim.maintenance();
    sim.remove(SimulatedStore::etcd3, "/service/batman/leader");
    Client client{listed(sim, {"pg1", "pg2", "pg3"})};
    const auto error = failure_of([&] { client.writable_primary(milliseconds(1500)); });
    EXPECT_EQ(error.kind, ErrorKind::not_found);
    EXPECT_THAT(error.message, HasSubstr("\"pg1\": primary, running (without the leader lock)"));
}

/// In the first report, pg1 has this role and no lock. In the next ones it is the primary, and the
/// lock holder is unknown.
Result<WritablePrimary> found_after(Role first) {
    int looks = 0;
    PrimarySearchSteps steps;
    steps.get_status = [&](milliseconds, Callback<void(Result<StatusReport>)> done) {
        MemberHealth member;
        member.name = "pg1";
        const bool is_first = ++looks == 1;
        member.role = is_first ? first : Role::primary;
        member.role_source = FactSource::live;
        member.holds_lock = is_first ? std::optional(false) : std::nullopt;
        ClusterStatus cluster;
        cluster.scope = "demo";
        cluster.members = {member};
        if (member.role == Role::primary) {
            cluster.primaries_seen = {"pg1"};
            cluster.primary = "pg1";
        }
        StatusReport report;
        report.clusters = {cluster};
        done(report);
        return Operation();
    };
    steps.wait = [](milliseconds time, Callback<void()> done) {
        std::this_thread::sleep_for(time);
        done();
        return Operation();
    };
    std::optional<Result<WritablePrimary>> found;
    find_writable_primary(steps, "", seconds(1),
                          [&](Result<WritablePrimary> result) { found = std::move(result); });
    EXPECT_GT(looks, 1);
    return found.value();
}

TEST(WritablePrimary, RemembersALostLock) {
    const auto found = found_after(Role::primary);
    ASSERT_FALSE(found);
    EXPECT_EQ(found.error().kind, ErrorKind::not_found);
}

TEST(WritablePrimary, AcceptsAPromotedReplica) {
    const auto found = found_after(Role::replica);
    ASSERT_TRUE(found);
    EXPECT_EQ(found->member, "pg1");
}

TEST(WritablePrimary, SeveralClustersNeedAScope) {
    Simulator sim;
    sim.add_cluster({});
    sim.add_cluster({.scope = "robin"});
    Client client{listed(sim, {"batman/pg1", "batman/pg2", "robin/pg1", "robin/pg2"})};
    const auto error = failure_of([&] { client.writable_primary(); });
    EXPECT_EQ(error.kind, ErrorKind::config);
    EXPECT_THAT(error.message, HasSubstr("\"batman\", \"robin\""));
    EXPECT_EQ(client.writable_primary(seconds(5), "robin").api->address, sim.api("robin/pg1"));
    EXPECT_EQ(failure_of([&] { client.writable_primary(seconds(2), "joker"); }).kind,
              ErrorKind::not_found);
}

TEST(WritablePrimary, CanBeCancelledBetweenAttempts) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");
    Runtime runtime;
    Client client{runtime, listed(sim, {"pg1", "pg2", "pg3"})};
    std::optional<Result<WritablePrimary>> answer;
    auto operation =
        client.start_writable_primary(seconds(30), {}, [&](Result<WritablePrimary> result) {
            answer = std::move(result);
            runtime.stop();
        });
    // pg2 has responded to both requests.
    std::thread canceller([&] {
        while (sim.traffic("pg2").requests < 2 ||
               sim.traffic("pg2").open + sim.traffic("pg3").open > 0) {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
        }
        runtime.post([&] { operation.cancel(); });
    });
    const Stopwatch watch;
    runtime.run();
    canceller.join();
    ASSERT_TRUE(answer);
    EXPECT_EQ(answer->error().kind, ErrorKind::cancelled);
    EXPECT_LT(watch.elapsed(), seconds(5));
}

TEST(WritablePrimary, DropsCallbacksWithTheClient) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");  // Without a leader it retries.
    for (const int after_ms : {0, 20, 120, 250}) {
        SCOPED_TRACE(after_ms);
        Runtime runtime;
        std::optional<Client> client;
        client.emplace(runtime, Seeds::members(sim.api("pg2").text()).value());
        int calls = 0;
        client->start_writable_primary(seconds(30), "", [&](const auto&) { ++calls; });
        std::thread owner([&] {
            std::this_thread::sleep_for(milliseconds(after_ms));
            runtime.post([&] { client.reset(); });
        });
        runtime.run();  // Ends, because nothing is pending.
        owner.join();
        runtime.run();
        EXPECT_EQ(calls, 0);
        EXPECT_FALSE(client);
    }
}

TEST(WritablePrimary, RetriesTheSource) {
    Simulator sim;
    sim.add_cluster({});
    Client client{Seeds::etcd3(sim.etcd().text(), "batman").value()};
    sim.fault_etcd(Fault::reset_after_request().once());
    EXPECT_EQ(client.writable_primary().member, "pg1");
}

}  // namespace
}  // namespace patroni::testing
