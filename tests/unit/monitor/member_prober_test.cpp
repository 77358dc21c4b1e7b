#include "monitor/member_prober.hpp"

#include "codec/cluster_decoder.hpp"
#include "support/scripted_server.hpp"

#include <boost/asio/io_context.hpp>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <memory>
#include <string>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// Returns the number of probes of an unreachable lock holder: waits for `expected` probes, then
/// for `extra_time`.
std::size_t count_probes(milliseconds min_interval, std::size_t expected, milliseconds extra_time) {
    const ScriptedServer api([](const SeenRequest&) { return ""; });
    const std::string member = R"({"api_url":"http://)" + api.text() +
                               R"(/patroni","conn_url":"postgres://)" + closed_port().text() +
                               R"(/postgres","role":"primary","state":"running"})";
    const Cluster cluster = codec::decode_cluster(
        "demo", "/service/demo/", {{"leader", "pg1", 1}, {"members/pg1", member, 2}});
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

}  // namespace
}  // namespace patroni::testing
