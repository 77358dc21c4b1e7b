// Objects that a child process has inherited.
#include "base/random_engine.hpp"
#include "support/failure_of.hpp"
#include "transport/digest.hpp"
#include "transport/no_fork.hpp"

#include <patroni/asio.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/member_group.hpp>
#include <patroni/simulator.hpp>

#include <boost/asio/io_context.hpp>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <cstdio>
#include <functional>
#include <future>
#include <optional>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <vector>

namespace patroni::testing {
namespace {

class Fork : public ::testing::Test {
protected:
    static constexpr std::chrono::seconds k_ample{30};

    Fork() {
        sim_->add_cluster({});
        seeds_ = Seeds::etcd3(sim_->etcd().text(), "batman").value();
        api_ = {false, sim_->api("pg1")};
    }

    /// Fails the test if `work` hangs, throws or has a failed expectation.
    static void in_child(const std::function<void()>& work) {
        static_cast<void>(std::fflush(nullptr));
        const pid_t child = ::fork();
        ASSERT_GE(child, 0);
        if (child == 0) {
            ::alarm(60);
            EXPECT_NO_THROW(work());
            static_cast<void>(std::fflush(nullptr));
            ::_exit(HasFailure() ? 1 : 0);
        }
        int status = -1;
        ::waitpid(child, &status, 0);
        EXPECT_EQ(status, 0);
    }

    static void expect_refusal(const std::function<void()>& call) {
        EXPECT_EQ(failure_of(call).kind, ErrorKind::config);
    }

    std::optional<Simulator> sim_{std::in_place};
    Seeds seeds_;
    Origin api_;
};

TEST_F(Fork, AMonitorFailsInTheChildAndContinuesInTheParent) {
    std::optional<Monitor> monitor{seeds_};
    std::optional<PoolGuard> guard{std::in_place, *monitor, Selector()};
    const HostPort primary = monitor->select().postgres;
    const auto generation = guard->generation(primary);
    Operation events = monitor->start_events([](const TopologyEvent&) {});
    in_child([&] {
        EXPECT_EQ(monitor->topology(), nullptr);
        expect_refusal([&] { monitor->select(); });
        expect_refusal([&] { monitor->start_select({}, k_ample, [](const auto&) {}); });
        expect_refusal([&] { monitor->start_events([](const auto&) {}); });
        expect_refusal([&] { const PoolGuard another(*monitor, {}); });
        EXPECT_FALSE(guard->is_current(primary, generation));
        EXPECT_EQ(guard->generation(primary), 0U);
        guard->report_error(primary, generation, "");
        guard->on_clear(nullptr);
        events.cancel();
        EXPECT_THROW(sim_->promote("pg3"), std::logic_error);
        guard.reset();
        monitor.reset();
        sim_.reset();
    });
    EXPECT_TRUE(guard->is_current(primary, generation));
    sim_->promote("pg2");
    EXPECT_EQ(monitor->select({.names = {"pg2"}}).member.name, "pg2");
}

TEST_F(Fork, BlockingObjectsFailInTheChildAndCanBeReplaced) {
    Client client{seeds_};
    Store store{seeds_};
    Member member{api_};
    MemberGroup group{{api_}};
    const std::vector<std::function<void()>> calls = {
        [&] { client.status(k_ample); },
        [&] { store.clusters("batman", k_ample); },
        [&] { member.call(GetStatus{}, {.timeout = k_ample}); },
        [&] { group.first_good(GetStatus{}, {.timeout = k_ample}); },
    };
    const auto call_all = [&] { std::ranges::for_each(calls, [](const auto& call) { call(); }); };
    call_all();
    in_child([&] {
        std::ranges::for_each(calls, expect_refusal);
        client = Client{seeds_};
        store = Store{seeds_};
        member = Member{api_};
        group = MemberGroup{{api_}};
        call_all();
    });
    EXPECT_NO_THROW(call_all());
}

TEST_F(Fork, ARuntimeFailsInTheChildAndKeepsItsWatchInTheParent) {
    std::optional<Runtime> runtime{std::in_place};
    std::optional<Store> store{std::in_place, *runtime, seeds_};
    std::string wanted = "pg1";
    std::optional<std::string> leader;
    Operation watch = store->start_watch("batman", {}, [&](const StoreEvent& event) {
        EXPECT_NE(event.kind, StoreEvent::Kind::lost);
        if (event.cluster) {
            leader = event.cluster->leader;
        }
        if (leader == wanted) {
            runtime->stop();
        }
    });
    runtime->run_for(k_ample);
    Operation read = store->start_clusters("batman", k_ample, [](const auto&) {});
    EXPECT_FALSE(runtime->is_inherited());
    in_child([&] {
        EXPECT_TRUE(runtime->is_inherited());
        expect_refusal([&] { runtime->run(); });
        expect_refusal([&] { runtime->run_for(k_ample); });
        expect_refusal([&] { runtime->run_until_stopped(); });
        expect_refusal([&] { runtime->post([] {}); });
        expect_refusal([&] { store->start_fleet(k_ample, [](const auto&) {}); });
        expect_refusal([&] { const Client client(*runtime, seeds_); });
        expect_refusal([&] { const Monitor monitor(*runtime, seeds_); });
        watch.cancel();
        read.cancel();
        runtime->stop();
        store.reset();
        runtime.reset();
    });
    wanted = "pg2";
    sim_->promote("pg2");
    runtime->run_for(k_ample);
    EXPECT_EQ(leader, "pg2");
}

TEST_F(Fork, AsioObjectsFailInTheChildAndContinueInTheParent) {
    boost::asio::io_context io;
    std::optional<AsioLoop> loop{std::in_place};
    std::optional<AsioMonitor> monitor{std::in_place, io.get_executor(), *loop, seeds_};
    const auto select = [&](const std::string& member) {
        const Selector selector{.names = {member}};
        std::optional<Result<Selection>> selected;
        monitor->async_select(selector, k_ample,
                              [&](Result<Selection> result) { selected = std::move(result); });
        io.restart();
        io.run();
        return selected.value();
    };
    ASSERT_TRUE(select("pg1"));
    in_child([&] {
        EXPECT_EQ(select("pg1").error().kind, ErrorKind::config);
        EXPECT_EQ(monitor->topology(), nullptr);
        expect_refusal([&] { const AsioStore store(io.get_executor(), *loop, seeds_); });
        monitor.reset();
        loop.reset();
    });
    sim_->promote("pg2");
    EXPECT_TRUE(select("pg2"));
}

TEST_F(Fork, ANewMonitorWorksInTheChild) {
#if defined(__SANITIZE_THREAD__)
    GTEST_SKIP() << "ThreadSanitizer allows no thread after a fork";
#elif defined(__has_feature)
#if __has_feature(thread_sanitizer)
    GTEST_SKIP() << "ThreadSanitizer allows no thread after a fork";
#endif
#endif
    std::optional<Monitor> monitor{seeds_};
    monitor->select();
    in_child([&] {
        monitor.emplace(seeds_);
        EXPECT_EQ(monitor->select().member.name, "pg1");
        monitor.reset();
    });
}

TEST_F(Fork, AChildDoesNotKeepTheConnectionsOfItsParentOpen) {
    std::optional<Monitor> monitor{seeds_};
    monitor->select();
    ASSERT_GT(sim_->etcd_traffic().open, 0U);
    const pid_t child = ::fork();
    ASSERT_GE(child, 0);
    if (child == 0) {
        ::sleep(60);
        ::_exit(0);
    }
    monitor.reset();
    const auto end = std::chrono::steady_clock::now() + k_ample;
    while (sim_->etcd_traffic().open != 0 && std::chrono::steady_clock::now() < end) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    EXPECT_EQ(sim_->etcd_traffic().open, 0U);
    ::kill(child, SIGKILL);
    ::waitpid(child, nullptr, 0);
}

TEST_F(Fork, WaitsForAThreadThatCallsOpenssl) {
    std::atomic<bool> has_returned = false;
    std::promise<void> entered;
    const std::jthread thread([&] {
        const transport::NoFork no_fork;
        entered.set_value();
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        EXPECT_TRUE(transport::sha256("a nested call"));
        has_returned = true;
    });
    entered.get_future().wait();
    in_child([&] {
        EXPECT_TRUE(has_returned);
        EXPECT_TRUE(transport::sha256("a call in the child"));
    });
    EXPECT_TRUE(transport::sha256("a call in the parent"));
}

TEST_F(Fork, AChildHasItsOwnRandomNumbers) {
    const auto of_parent = random_engine();
    in_child([&] { EXPECT_NE(random_engine(), of_parent); });
    EXPECT_EQ(random_engine(), of_parent);
}

}  // namespace
}  // namespace patroni::testing
