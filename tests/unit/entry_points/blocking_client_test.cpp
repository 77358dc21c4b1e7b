#include "base/logging.hpp"
#include "codec/roster_types.hpp"
#include "support/failure_of.hpp"
#include "support/store_samples.hpp"
#include "unit/entry_points/fake_member.hpp"
#include "unit/entry_points/listed.hpp"

#include <patroni/client.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

TEST(BlockingClient, QueriesEachMemberAndClusterOnce) {
    FakeMember primary("p");
    FakeMember replica("r", "replica");
    Client client(listed({&primary.server, &replica.server}));
    const auto report = client.status();
    ASSERT_EQ(report.clusters.size(), 1U);
    EXPECT_EQ(report.clusters[0].primary, "p");
    EXPECT_EQ(report.source, "members");
    EXPECT_GT(report.elapsed.count(), 0);
    EXPECT_GT(report.observed_at.time_since_epoch().count(), 0);
    auto targets = primary.server.targets();
    const auto others = replica.server.targets();
    targets.insert(targets.end(), others.begin(), others.end());
    std::sort(targets.begin(), targets.end());
    EXPECT_THAT(targets, ElementsAre("/cluster", "/config", "/patroni", "/patroni"))
        << "nobody streams from the leader: do commits wait for somebody?";
}

TEST(BlockingClient, CanBeUsedAgain) {
    FakeMember primary("p");
    Client client(listed({&primary.server}));
    for (int i = 0; i < 3; ++i) {
        EXPECT_EQ(client.status().clusters.at(0).verdict, Verdict::ok) << i;
        EXPECT_EQ(client.discover().members.size(), 1U);
    }
}

TEST(BlockingClient, QueriesASeedForClusterOnce) {
    FakeMember primary("p");
    Client client("http://" + primary.server.text());
    EXPECT_EQ(client.status().clusters.at(0).primary, "p");
    EXPECT_THAT(primary.server.targets(),
                ElementsAre("/patroni", "/cluster", "/patroni", "/config"));
}

TEST(BlockingClient, DoesNotQueryOldMembersForCluster) {
    FakeMember primary("p", "primary", {}, "1.5.6");
    Client client(listed({&primary.server}));
    EXPECT_EQ(client.status().clusters.at(0).verdict, Verdict::ok);
    EXPECT_THAT(primary.server.targets(), ElementsAre("/patroni"));
}

TEST(BlockingClient, DoesNotRepeatABlockedRequestOnAnotherMember) {
    FakeMember primary("p", "primary", {.status = true, .cluster = false});
    FakeMember replica("r", "replica");
    Client client(listed({&primary.server, &replica.server}));
    const auto report = client.status(milliseconds(1000));
    EXPECT_EQ(report.clusters.at(0).lock_source, FactSource::none);
    EXPECT_EQ(report.clusters.at(0).primary, "p");
    EXPECT_THAT(replica.server.targets(), ElementsAre("/patroni"));
}

TEST(BlockingClient, IsMovable) {
    FakeMember primary("p");
    Client first(listed({&primary.server}));
    Client second = std::move(first);
    EXPECT_EQ(second.status().clusters.at(0).primary, "p");
}

TEST(BlockingClient, ThrowsForAnUnreachableSource) {
    Client client("http://" + closed_port().text());
    EXPECT_EQ(failure_of([&] { client.discover(); }).kind, ErrorKind::connect_refused);
    EXPECT_EQ(failure_of([&] { client.status(); }).kind, ErrorKind::connect_refused);
}

TEST(BlockingClient, ReportsUnreachableMembers) {
    Client client(Seeds::members(closed_port().text()).value());
    const auto report = client.status();
    ASSERT_EQ(report.clusters.size(), 1U);
    ASSERT_EQ(report.clusters[0].members.size(), 1U);
    EXPECT_EQ(report.clusters[0].members[0].error->kind, ErrorKind::connect_refused);
    EXPECT_EQ(report.clusters[0].verdict, Verdict::unknown);
}

TEST(BlockingClient, ThrowsConfigForWrongUse) {
    EXPECT_EQ(failure_of([] { Client client(""); }).kind, ErrorKind::config);
    EXPECT_EQ(failure_of([] { Client client("http://h:99999"); }).kind, ErrorKind::config);
    EXPECT_EQ(failure_of([] { Client client(Seeds{}); }).kind, ErrorKind::config);
    Client client("http://127.0.0.1:1");
    EXPECT_EQ(failure_of([&] { client.start_status(milliseconds(1), [](auto) {}); }).kind,
              ErrorKind::config);
    EXPECT_EQ(failure_of([&] { client.start_discover(milliseconds(1), [](auto) {}); }).kind,
              ErrorKind::config);
}

struct SilentRow {
    const char* what;
    Behaviour seed;
    bool as_seed;
};

class BoundedTime : public ::testing::TestWithParam<SilentRow> {};

TEST_P(BoundedTime, EndsInTime) {
    FakeMember quiet("q", "primary", GetParam().seed);
    Client client(GetParam().as_seed ? Seeds::api(quiet.server.text()).value()
                                     : listed({&quiet.server}));
    const Stopwatch watch;
    try {
        const auto report = client.status(milliseconds(400));
        EXPECT_EQ(report.clusters.size(), 1U);
    } catch (const Failure& failure) {
        EXPECT_EQ(failure.error().kind, ErrorKind::timeout);
    }
    EXPECT_LT(watch.elapsed(), milliseconds(400 + 1000));
    EXPECT_GE(watch.elapsed(), milliseconds(150));
}

INSTANTIATE_TEST_SUITE_P(
    Phases, BoundedTime,
    ::testing::Values(SilentRow{"source", {.status = true, .cluster = false}, true},
                      SilentRow{"member", {.status = false, .cluster = true}, false},
                      SilentRow{"member_behind_a_seed", {.status = false, .cluster = true}, true},
                      SilentRow{"cluster", {.status = true, .cluster = false}, false},
                      SilentRow{"everything", {.status = false, .cluster = false}, false}),
    [](const auto& test) { return std::string(test.param.what); });

TEST(BlockingClient, UnreachableMemberLeavesTimeForCluster) {
    FakeMember primary("p");
    FakeMember quiet("q", "replica", {.status = false, .cluster = false});
    Client client(listed({&primary.server, &quiet.server}));
    const auto report = client.status(milliseconds(1500));
    EXPECT_EQ(report.clusters.at(0).lock_source, FactSource::cluster);
    EXPECT_EQ(report.clusters[0].primary, "p");
    EXPECT_EQ(report.clusters[0].members.size(), 2U);
}

TEST(BlockingClient, ReportsOnceWhatItWaitsFor) {
    FakeMember primary("p");
    FakeMember quiet("q", "replica", {.status = false, .cluster = false});
    std::vector<std::vector<std::string>> told;
    ClientOptions options;
    options.waiting_after = milliseconds(400);
    options.on_waiting = [&](const std::vector<std::string>& names) { told.push_back(names); };
    Client client(listed({&primary.server, &quiet.server}), options);
    client.status(milliseconds(1500));
    EXPECT_THAT(told, ElementsAre(ElementsAre(quiet.server.text())));
    told.clear();
    Client quick(listed({&primary.server}), options);
    quick.status(milliseconds(500));
    EXPECT_THAT(told, ElementsAre());
}

TEST(BlockingClient, ReportsThatItWaitsForTheSource) {
    FakeMember quiet("q", "primary", {.status = false, .cluster = false});
    std::vector<std::string> told;
    ClientOptions options;
    options.waiting_after = milliseconds(50);
    options.on_waiting = [&](const std::vector<std::string>& names) { told = names; };
    Client client(Seeds::api(quiet.server.text()).value(), options);
    failure_of([&] { client.status(milliseconds(300)); });
    EXPECT_THAT(told, ElementsAre("http://" + quiet.server.text()));
}

TEST(BlockingClient, SeedWithAHungDcsReportsItself) {
    FakeMember alone("q", "primary", {.cluster = false});
    const auto report = Client(Seeds::api(alone.server.text()).value()).status(milliseconds(1500));
    ASSERT_EQ(report.clusters.size(), 1U);
    EXPECT_EQ(report.clusters[0].primary, "q");
    EXPECT_EQ(report.problems.at(0).kind, "timeout");
}

TEST(BlockingClient, SeedWithoutMembersReportsItself) {
    const std::string own =
        R"({"state":"running","role":"primary","server_version":150020,"xlog":{"location":1000},)"
        R"("timeline":1,"database_system_identifier":"","patroni":{"version":"4.1.4",)"
        R"("scope":"demo","name":"q"}})";
    std::string cluster;
    ScriptedServer seed([&](const SeenRequest& request) -> std::optional<std::string> {
        return request.target == "/cluster" ? cluster : http_answer(200, own);
    });
    const auto look = [&](std::string answer) {
        cluster = std::move(answer);
        const auto report = Client(Seeds::api(seed.text()).value()).status(milliseconds(1500));
        EXPECT_EQ(report.clusters.size(), 1U) << cluster;
        EXPECT_EQ(report.clusters.at(0).primary, "q") << cluster;
        EXPECT_EQ(report.clusters.at(0).system_identifier, std::nullopt) << "it says an empty one";
        return report.problems.size();
    };
    // A proxy responds with 502 where Patroni closes the connection.
    EXPECT_GT(look(http_answer(502, "<html>Bad Gateway</html>")), 0U);
    EXPECT_GT(look(http_answer(200, R"({"members":[],"scope":"demo"})")), 0U);
    EXPECT_EQ(look(http_answer(200, R"({"members":[{"role":"leader","state":"running",)"
                                    R"("api_url":"http://)" +
                                        seed.text() + R"(/patroni"}],"scope":"demo"})")),
              0U)
        << "a member without a name is asked for it";
}

TEST(BlockingClient, TraceHasNoSecrets) {
    ScriptedServer store([](const SeenRequest& request) -> std::optional<std::string> {
        return request.target == "/v3/auth/authenticate"
                   ? http_answer(200, R"({"header":{"revision":"1"},"token":"TOKEN-hush"})")
                   : http_answer(200, store_sample("etcd3-read-missing").body);
    });
    auto seeds = Seeds::etcd3("user:password-hush@" + store.text()).value();
    std::string lines;
    ClientOptions options;
    options.log = trace_log([&](std::string_view line) { lines += std::string(line) + "\n"; });
    Client client(std::move(seeds), options);
    EXPECT_EQ(failure_of([&] { client.discover(); }).kind, ErrorKind::not_found);
    ASSERT_EQ(store.requests().size(), 3U) << "the diagnosis also reads with the v2 API";
    EXPECT_THAT(store.requests()[1].head, HasSubstr("TOKEN-hush"));
    EXPECT_THAT(lines, HasSubstr(store.text()));
    EXPECT_THAT(lines, HasSubstr("/v3/kv/range"));
    EXPECT_THAT(lines, Not(HasSubstr("hush")));
}

TEST(BlockingClient, AcceptsOnlyNodesOfTheSameDcs) {
    ScriptedServer node([](const SeenRequest&) {
        return http_answer(200, R"({"header":{"cluster_id":"7","revision":"1","raft_term":"1"}})");
    });
    for (const auto* id : {"7", "8"}) {
        ClientOptions options;
        options.known = to_known({.store = {.id = id, .nodes = {{false, node.address()}}}});
        Client client(Seeds::etcd3("127.0.0.1:1", "demo").value(), options);
        const Error error = failure_of([&] { client.discover(); });
        EXPECT_EQ(error.kind,
                  std::string(id) == "7" ? ErrorKind::not_found : ErrorKind::connect_refused);
        EXPECT_THAT(error.message, Not(HasSubstr("another store"))) << "nobody has named that one";
    }
}

TEST(BlockingClient, IsThreadSafe) {
    FakeMember primary("p");
    FakeMember replica("r", "replica");
    Client client(listed({&primary.server, &replica.server}));
    std::atomic<int> good{0};
    const auto work = [&] {
        for (int i = 0; i < 5; ++i) {
            const auto report = client.status();
            good += report.clusters.size() == 1 && report.clusters[0].primary == "p" ? 1 : 0;
            good += client.discover().members.size() == 2 ? 1 : 0;
        }
    };
    std::thread other(work);
    work();
    other.join();
    EXPECT_EQ(good, 20);
}

}  // namespace
}  // namespace patroni::testing
