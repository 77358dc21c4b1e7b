// Each function of a blocking class has its counterpart. asio_test.cpp tests the completion.
#include <patroni/asio.hpp>
#include <patroni/simulator.hpp>

#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <gtest/gtest.h>

#include <optional>

namespace patroni::testing {
namespace {

class AsioFunctions : public ::testing::Test {
protected:
    static constexpr std::chrono::seconds k_timeout{5};

    AsioFunctions() { sim_.add_cluster({}); }

    std::string source() const { return "etcd3://" + sim_.etcd().text(); }
    std::size_t members_of(AsioClient& client) const {
        return client.async_status(k_timeout, future_).get()->cluster("batman").members.size();
    }
    std::size_t members_of(AsioMonitor& monitor) const {
        return monitor.async_status("", k_timeout, future_).get()->cluster("batman").members.size();
    }
    void remove_pg3() {
        sim_.kill("pg3");
        sim_.advance(std::chrono::minutes(1));
    }

    Simulator sim_;
    boost::asio::thread_pool handlers_{1};
    boost::asio::any_io_executor executor_ = handlers_.get_executor();
    boost::asio::use_future_t<> future_;
    AsioLoop loop_;
};

TEST_F(AsioFunctions, AMemberKnowsItsOriginAndVersion) {
    AsioMember member(executor_, loop_, sim_.api("pg1").text());
    EXPECT_EQ(member.origin().address, sim_.api("pg1"));
    EXPECT_FALSE(member.version());
    EXPECT_TRUE(member.async_call(GetStatus{}, {}, future_).get());
    EXPECT_TRUE(member.version());
}

TEST_F(AsioFunctions, AClientRemembersAndForgets) {
    AsioClient first(executor_, loop_, source());
    EXPECT_EQ(members_of(first), 3U);
    EXPECT_GE(first.status_delay().count(), 0);
    remove_pg3();

    AsioClient second(executor_, loop_, source());
    second.remember(first.known());
    EXPECT_EQ(members_of(second), 3U);
    EXPECT_TRUE(second.forget_member("pg3"));
    EXPECT_EQ(members_of(second), 2U);
    EXPECT_FALSE(second.forget_cluster("robin"));
}

TEST_F(AsioFunctions, AMonitorDiscoversRemembersAndForgets) {
    AsioClient client(executor_, loop_, source());
    EXPECT_EQ(members_of(client), 3U);
    remove_pg3();

    AsioMonitor monitor(executor_, loop_, source());
    EXPECT_EQ(monitor.async_discover(k_timeout, future_).get()->clusters.size(), 1U);
    monitor.remember(client.known());
    EXPECT_EQ(members_of(monitor), 3U);
    EXPECT_TRUE(monitor.forget_member("pg3", "batman"));
    EXPECT_EQ(members_of(monitor), 2U);
    EXPECT_FALSE(monitor.known().empty());
}

TEST_F(AsioFunctions, AMonitorEndsSelectionsOfAForgottenClusterAndAfterClose) {
    AsioMonitor monitor(executor_, loop_, source());
    const Selector none{.tags = {{"site", "none"}}, .scope = "batman"};
    auto waiting = monitor.async_select(none, std::chrono::hours(1), future_);
    EXPECT_EQ(members_of(monitor), 3U);
    monitor.forget_cluster("batman");
    EXPECT_EQ(waiting.get().error().kind, ErrorKind::not_found);

    monitor.close();
    EXPECT_EQ(monitor.async_select({}, k_timeout, future_).get().error().kind,
              ErrorKind::cancelled);
}

TEST_F(AsioFunctions, AStoreReadsAndRemovesKeys) {
    sim_.put(SimulatedStore::etcd3, "/service/old/config", "{}");
    AsioStore store(executor_, loop_, source(), {.writable = true});
    const std::string path = store.path("old");
    EXPECT_EQ(store.async_fleet(k_timeout, future_).get()->clusters.size(), 2U);
    EXPECT_EQ(store.async_snapshot(path, k_timeout, future_).get()->at(path + "config").value,
              "{}");
    EXPECT_TRUE(store.async_remove_cluster("old", std::nullopt, k_timeout, future_).get());
    EXPECT_TRUE(store.async_snapshot(path, k_timeout, future_).get()->empty());
    EXPECT_EQ(store.async_snapshot("old", k_timeout, future_).get().error().kind,
              ErrorKind::config);
}

TEST_F(AsioFunctions, ADialogCanDeclineAChange) {
    AsioMaintenance maintenance(executor_, loop_, source());
    int plans = 0;
    const Dialog<ChangeReport> dialog{.on_plan = [&](const ChangeReport&) { ++plans; },
                                      .confirm = [](const ChangeReport&) { return false; }};
    const auto report =
        maintenance.async_run(Switchover{}, {.scope = "batman"}, dialog, future_).get();
    EXPECT_EQ(report.error().kind, ErrorKind::cancelled);
    EXPECT_EQ(plans, 1);
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(AsioFunctions, AMaintenanceSharesTheMemoryOfAMonitorAndOutlivesIt) {
    std::optional<AsioMonitor> monitor(std::in_place, executor_, loop_, source());
    AsioMaintenance maintenance(executor_, *monitor);
    EXPECT_EQ(members_of(*monitor), 3U);
    remove_pg3();
    EXPECT_EQ(members_of(*monitor), 3U);
    EXPECT_TRUE(maintenance.async_forget_member("pg3", "batman", future_).get().value());
    EXPECT_EQ(members_of(*monitor), 2U);

    monitor.reset();
    maintenance.forget_cluster("batman");
    const auto cluster = maintenance.async_run(WaitFor{}, {.scope = "batman"}, future_).get();
    EXPECT_EQ(cluster.value().members.size(), 2U);
}

}  // namespace
}  // namespace patroni::testing
