// The metrics of the console.
#include "base/wall_now.hpp"
#include "codec/metrics_decoder.hpp"
#include "unit/console/console_fleet.hpp"

#include <patroni/member.hpp>
#include <patroni/store.hpp>

namespace console {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST_F(ConsoleFleet, HasMetrics) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    watch();
    const std::string text = metrics(fleet_, {}, "http://ops");
    EXPECT_THAT(text, HasSubstr("patroni_cluster_verdict{scope=\"one\",store=\"eu1\"} 0\n"));
    EXPECT_THAT(text, HasSubstr("patroni_cluster_members{scope=\"one\",store=\"eu1\"} 2\n"));
    EXPECT_THAT(text, HasSubstr("patctl_store_connected{store=\"eu1\"} 1\n"));
    EXPECT_THAT(text, Not(HasSubstr("patroni_cluster_problem{")));
}

TEST_F(ConsoleFleet, HasMetricsOfAnOutageAcrossTheEndOfAMonth) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    watch();
    const std::chrono::year_month_day today(
        std::chrono::floor<std::chrono::days>(patroni::wall_now()));
    const patroni::WallTime midnight = std::chrono::sys_days(today.year() / today.month() / 1);
    const std::chrono::seconds half(10);
    fleet_.events().on_leader_change(
        "eu1", "one",
        {.at = midnight + half,
         .from = "a2",
         .to = "a1",
         .outage = Outage{.began = midnight - half, .length = 2 * half}});
    const std::string text = metrics(fleet_, {}, "");
    const std::string labels = R"({scope="one",store="eu1"})";
    EXPECT_THAT(text, HasSubstr("cluster_month_outages" + labels + " 0\n"));
    EXPECT_THAT(text, HasSubstr("cluster_previous_month_outages" + labels + " 1\n"));
    EXPECT_THAT(text, HasSubstr("cluster_previous_month_unmeasured_outages" + labels + " 0\n"));
    EXPECT_THAT(text, HasSubstr("cluster_previous_month_outage_seconds" + labels + " 20"));
}

TEST_F(ConsoleFleet, CountsMembersWithoutAKey) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2", "a3"}});
    watch();
    sim_.hang("a3");
    patroni::Store store(patroni::Seeds::etcd3(sim_.etcd().text()).value(), {.writable = true});
    store.write(patroni::StoreWrite::remove("/service/one/members/a3"));
    ASSERT_TRUE(run_until([&] {
        const auto* member = fleet_.find("eu1", "one")->cluster->status().find("a3");
        return member != nullptr && member->has_reason("gone");
    }));
    const auto row = fleet_.find("eu1", "one");
    const patroni::Value cluster = cluster_document(*row);
    EXPECT_EQ(*cluster.find("members"), patroni::Value(3));
    const patroni::Value step = cluster.find("next_steps")->if_array()->at(0);
    EXPECT_THAT(*step.find("command")->if_string(), testing::StartsWith("patctl doctor "));
    EXPECT_THAT(metrics(fleet_, {}, ""),
                HasSubstr("patroni_cluster_members{scope=\"one\",store=\"eu1\"} 3\n"));
    EXPECT_THAT(document(cluster_page(fleet_, *row, true)), HasSubstr("3 members responded"));
}

TEST_F(ConsoleFleet, HasTheMetricsOfMembers) {
    for (const char* version : {"2.1", "3.3", "4.1"}) {
        const std::string name = std::string("v") + version;
        sim_.add_cluster(
            {.scope = name, .patroni_version = version, .members = {name + "a", name + "b"}});
    }
    watch();
    const auto ours = patroni::codec::decode_metrics(member_metrics(fleet_)).value();
    for (const char* member : {"v2.1a", "v2.1b", "v3.3a", "v3.3b", "v4.1a", "v4.1b"}) {
        const auto own = patroni::Member(sim_.api(member).text()).call(patroni::GetMetrics());
        ASSERT_GT(own.data.samples.size(), 15U);
        for (const auto& sample : own.data.samples) {
            SCOPED_TRACE(member + (" " + sample.name));
            const auto* same =
                ours.find(sample.name, {{"scope", std::string(member, 4)}, {"name", member}});
            ASSERT_NE(same, nullptr);
            EXPECT_NEAR(same->value, sample.value, 60) << "times go on";
            EXPECT_TRUE(sample.value > 1 || same->value == sample.value);
        }
    }
    EXPECT_EQ(ours.find("patroni_master", {{"name", "v4.1a"}})->value, 1) << "for old dashboards";
}

}  // namespace
}  // namespace console
