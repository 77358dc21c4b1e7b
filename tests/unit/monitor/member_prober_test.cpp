#include "monitor/member_prober.hpp"

#include "codec/cluster_decoder.hpp"
#include "support/idle_clock.hpp"
#include "support/scripted_server.hpp"

#include <boost/asio/io_context.hpp>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

Cluster cluster_with_leader_at(const HostPort& api) {
    const std::string member = R"({"api_url":"http://)" + api.text() +
                               R"(/patroni","conn_url":"postgres://)" + closed_port().text() +
                               R"(/postgres","role":"primary","state":"running"})";
    return codec::decode_cluster("demo", "/service/demo/",
                                 {{"leader", "pg1", 1}, {"members/pg1", member, 2}});
}

/// Returns the number of probes of an unreachable lock holder: waits for `expected` probes, then
/// for `extra_time`.
std::size_t count_probes(milliseconds min_interval, std::size_t expected, milliseconds extra_time) {
    const ScriptedServer api([](const SeenRequest&) { return ""; });
    const Cluster cluster = cluster_with_leader_at(api.address());
    boost::asio::io_context context;
    transport::HttpClient http(context);
    topology::LiveCluster live("demo", std::nullopt);
    RequestBudget budget;
    std::unique_ptr<MemberProber> prober;
    const auto update = [&] { prober->update({.min_interval = min_interval}); };
    prober = std::make_unique<MemberProber>(http, nullptr, live, budget, update);
    live.on_cluster_changed(&cluster, steady_clock::now());
    live.start_events();
    update();
    const auto end = steady_clock::now() + std::chrono::seconds(20);
    while (steady_clock::now() < end && api.requests().size() < expected) {
        context.run_one_for(milliseconds(20));
    }
    context.run_for(extra_time);
    return api.requests().size();
}

TEST(MemberProber, RepeatsTheProbeSoon) {
    EXPECT_EQ(count_probes(milliseconds(1), 4, milliseconds(0)), 4U);
}

/// A refused connection to PostgreSQL belongs to the same probe.
TEST(MemberProber, KeepsTheMinimumInterval) {
    EXPECT_EQ(count_probes(std::chrono::minutes(1), 2, std::chrono::seconds(1)), 2U);
}

bool failed_probe_needs_poll_in_overload(const HostPort& api) {
    const IdleClock clock;
    const Cluster cluster = cluster_with_leader_at(api);
    boost::asio::io_context context;
    transport::HttpClient http(context);
    topology::LiveCluster live("demo", std::nullopt);
    RequestBudget budget;
    MemberProber prober(http, nullptr, live, budget, [] {});
    live.on_cluster_changed(&cluster, steady_clock::now());
    live.start_events();
    while (!prober.needs_poll(Overload::none) && clock.elapsed() < std::chrono::seconds(20)) {
        prober.update({});
        context.restart();
        context.run_one_for(milliseconds(20));
    }
    EXPECT_TRUE(prober.needs_poll(Overload::none));
    return prober.needs_poll(Overload::seen_once);
}

TEST(MemberProber, BlamesAnOverloadForATimeoutButNotForARefusal) {
    const ScriptedServer busy([](const SeenRequest&) { return std::nullopt; });
    EXPECT_FALSE(failed_probe_needs_poll_in_overload(busy.address()));
    EXPECT_TRUE(failed_probe_needs_poll_in_overload(closed_port()));
}

}  // namespace
}  // namespace patroni::testing
