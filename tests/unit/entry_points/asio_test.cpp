#include "unit/entry_points/fake_member.hpp"

#include <patroni/asio.hpp>
#include <patroni/simulator.hpp>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/strand.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>

namespace patroni::testing {
namespace {

namespace asio = boost::asio;
using std::chrono::milliseconds;
using std::chrono::seconds;

using Status = Result<Reply<MemberStatus>>;

Origin origin_of(const ScriptedServer& server) {
    return {false, server.address()};
}

TEST(Asio, CallsBackOnceOnTheObjectsExecutor) {
    FakeMember fake("pg1");
    asio::io_context io;
    AsioLoop loop;
    AsioMember member(io.get_executor(), loop, origin_of(fake.server));
    int calls = 0;
    const auto here = std::this_thread::get_id();
    auto owned = std::make_unique<int>(1);  // Handlers may be move-only.
    member.async_call(GetStatus{}, {}, [&, owned = std::move(owned)](Status reply) {
        ++calls;
        EXPECT_EQ(std::this_thread::get_id(), here);
        EXPECT_EQ(reply->data.name, "pg1");
    });
    EXPECT_EQ(calls, 0);
    io.run();  // The operation keeps the loop running.
    EXPECT_EQ(calls, 1);
}

TEST(Asio, CallsBackOnTheHandlersOwnExecutor) {
    FakeMember fake("pg1");
    asio::io_context io;
    asio::thread_pool pool(1);
    AsioLoop loop;
    AsioMember member(io.get_executor(), loop, origin_of(fake.server));
    const auto strand = asio::make_strand(pool);
    std::atomic<bool> on_strand = false;
    member.async_call(GetStatus{}, {}, asio::bind_executor(strand, [&](const Status&) {
                          on_strand = strand.running_in_this_thread();
                      }));
    pool.join();
    EXPECT_TRUE(on_strand);
    EXPECT_EQ(io.run(), 0U);
}

TEST(Asio, ReturnsAFuture) {
    FakeMember fake("pg1");
    asio::io_context io;
    AsioLoop loop;
    AsioClient client(io.get_executor(), loop, Seeds::members(fake.server.text()).value());
    auto report = client.async_status(seconds(5), asio::use_future);
    auto found = client.async_discover(seconds(5), asio::use_future);
    io.run();
    EXPECT_EQ(report.get()->clusters.at(0).primary, "pg1");
    EXPECT_EQ(found.get()->members.size(), 1U);
}

asio::awaitable<void> ask_all(AsioMember* member, AsioMonitor* monitor, int* answers) {
    auto status = co_await member->async_call(GetStatus{}, {}, asio::use_awaitable);
    *answers += status && status->data.name == "pg1" ? 1 : 0;
    const RawRequest request{.target = "/cluster", .headers = {{"X-Long", std::string(100, 'x')}}};
    auto raw = co_await member->async_call(request, {.timeout = seconds(5)}, asio::use_awaitable);
    *answers += raw && raw->status == 200 ? 1 : 0;
    auto later = member->async_call(RawRequest(request), {}, asio::deferred);  // It keeps a copy.
    auto again = co_await std::move(later)(asio::use_awaitable);
    *answers += again ? 1 : 0;
    auto primary = co_await monitor->async_select(Selector{}, seconds(5), asio::use_awaitable);
    *answers += primary && primary->member.name == "pg1" ? 1 : 0;
    auto report = co_await monitor->async_status({}, seconds(5), asio::use_awaitable);
    *answers += report && report->cluster({}).primary == "pg1" ? 1 : 0;
}

TEST(Asio, IsAwaitable) {
    FakeMember fake("pg1");
    asio::io_context io;
    AsioLoop loop;
    AsioMember member(io.get_executor(), loop, origin_of(fake.server));
    AsioMonitor monitor(io.get_executor(), loop, "http://" + fake.server.text());
    int answers = 0;
    asio::co_spawn(io, ask_all(&member, &monitor, &answers), asio::detached);
    io.run();
    EXPECT_EQ(answers, 5);
}

class AsioCancel : public ::testing::Test {
protected:
    FakeMember silent_{"pg1", "primary", {.status = false, .cluster = false}};
    asio::io_context io_;
    AsioLoop loop_;
    asio::cancellation_signal signal_;

    void emit_after_it_was_sent(asio::cancellation_type type) {
        timer_.emplace(io_, milliseconds(20));
        timer_->async_wait([this, type](boost::system::error_code) {
            if (silent_.server.targets().empty()) {
                return emit_after_it_was_sent(type);
            }
            signal_.emit(type);
        });
    }

private:
    std::optional<asio::steady_timer> timer_;
};

TEST_F(AsioCancel, CancelsARead) {
    AsioMember member(io_.get_executor(), loop_, origin_of(silent_.server));
    std::optional<Status> end;
    const Stopwatch watch;
    member.async_call(GetStatus{}, {},
                      asio::bind_cancellation_slot(signal_.slot(),
                                                   [&](Status reply) { end = std::move(reply); }));
    emit_after_it_was_sent(asio::cancellation_type::total);
    io_.run();
    ASSERT_TRUE(end);
    EXPECT_EQ(end->error().kind, ErrorKind::cancelled);
    EXPECT_LT(watch.elapsed(), seconds(5));
    signal_.emit(asio::cancellation_type::all);  // The slot is free again.
}

TEST_F(AsioCancel, SentWriteIsUnknown) {
    AsioMember member(io_.get_executor(), loop_, origin_of(silent_.server));
    std::optional<Result<Reply<Outcome>>> end;
    member.async_call(
        Reload{}, {.timeout = seconds(20)},
        asio::bind_cancellation_slot(signal_.slot(), [&](auto reply) { end = std::move(reply); }));
    emit_after_it_was_sent(asio::cancellation_type::total);  // Ignored: the write may be executed.
    asio::steady_timer timer(io_);
    std::function<void()> end_it = [&] {
        timer.expires_after(milliseconds(150));
        timer.async_wait([&](boost::system::error_code) {
            EXPECT_FALSE(end);
            if (silent_.server.targets().empty()) {
                return end_it();
            }
            signal_.emit(asio::cancellation_type::terminal);
        });
    };
    end_it();
    io_.run();
    ASSERT_TRUE(end && *end);
    EXPECT_EQ((*end)->data.kind, OutcomeKind::unknown);
    EXPECT_EQ((*end)->data.reason, Reason::cancelled);
}

TEST_F(AsioCancel, SendsNothingBeforeTheStart) {
    AsioMember member(io_.get_executor(), loop_, origin_of(silent_.server));
    for (int i = 0; i < 50; ++i) {
        std::optional<Result<Reply<Outcome>>> end;
        member.async_call(Reload{}, {.timeout = seconds(10)},
                          asio::bind_cancellation_slot(
                              signal_.slot(), [&](auto reply) { end = std::move(reply); }));
        signal_.emit(asio::cancellation_type::terminal);
        io_.restart();
        io_.run();
        ASSERT_TRUE(end);
        EXPECT_TRUE(*end ? (*end)->data.kind == OutcomeKind::unknown
                         : end->error().kind == ErrorKind::cancelled);
    }
}

TEST_F(AsioCancel, DestroyedObject) {
    std::optional<Status> end;
    {
        AsioMember member(io_.get_executor(), loop_, origin_of(silent_.server));
        member.async_call(GetStatus{}, {}, [&](Status reply) { end = std::move(reply); });
        while (silent_.server.targets().empty()) {
            std::this_thread::sleep_for(milliseconds(1));
        }
    }
    EXPECT_FALSE(end);
    io_.run();
    ASSERT_TRUE(end);
    EXPECT_EQ(end->error().kind, ErrorKind::cancelled);
    EXPECT_EQ(end->error().delivery, Delivery::may_have_been_sent);
}

asio::awaitable<void> wait_for_nobody(AsioMember* member, bool* ended) {
    const auto reply =
        co_await member->async_call(GetStatus{}, {.timeout = seconds(30)}, asio::use_awaitable);
    *ended = !reply && reply.error().kind == ErrorKind::cancelled;
}

TEST_F(AsioCancel, CancelsACoroutine) {
    AsioMember member(io_.get_executor(), loop_, origin_of(silent_.server));
    bool ended = false;
    asio::co_spawn(io_, wait_for_nobody(&member, &ended),
                   asio::bind_cancellation_slot(signal_.slot(), asio::detached));
    emit_after_it_was_sent(asio::cancellation_type::terminal);
    const Stopwatch watch;
    io_.run();
    EXPECT_TRUE(ended);
    EXPECT_LT(watch.elapsed(), seconds(5));
}

TEST(Asio, LoopMayEndBeforeItsObjects) {
    FakeMember fake("pg1");
    asio::io_context io;
    auto loop = std::make_unique<AsioLoop>();
    AsioMember member(io.get_executor(), *loop, origin_of(fake.server));
    loop.reset();
    auto reply = member.async_call(GetStatus{}, {}, asio::use_future);
    io.run();
    EXPECT_EQ(reply.get()->data.name, "pg1");
}

TEST(Asio, ReportsRejectedArguments) {
    asio::io_context io;
    AsioLoop loop;
    EXPECT_THROW(AsioStore(io.get_executor(), loop, Seeds::members("127.0.0.1:1").value()),
                 Failure);
    AsioStore store(io.get_executor(), loop, Seeds::etcd3("127.0.0.1:1").value());
    const StoreWrite write = StoreWrite::put_if("/service/demo/config", "{}", 1);
    auto outcome = store.async_write(write, seconds(1), asio::use_future);
    auto clusters = store.async_clusters("demo", seconds(1), asio::use_future);
    auto wrong = store.async_clusters("../demo", seconds(1), asio::use_future);
    io.run();
    EXPECT_EQ(outcome.get().error().kind, ErrorKind::config) << "it only reads";
    EXPECT_EQ(clusters.get().error().kind, ErrorKind::connect_refused);
    EXPECT_EQ(wrong.get().error().kind, ErrorKind::config);
}

TEST(Asio, MonitorEvents) {
    Simulator sim;
    sim.add_cluster({.scope = "demo"});
    sim.run_real_time(30);
    asio::io_context io;
    AsioLoop loop;
    AsioMonitor monitor(io.get_executor(), loop, Seeds::etcd3(sim.etcd().text(), "demo").value());
    const auto guard = monitor.guard();
    std::vector<std::string> told;
    const auto next = [&]() -> asio::awaitable<Result<TopologyEvent>> {
        co_return co_await monitor.async_event(asio::use_awaitable);
    };
    const auto follow = [&]() -> asio::awaitable<void> {
        const auto first = co_await next();
        EXPECT_EQ(first->kind, TopologyEvent::Kind::current);
        const Selector primary;
        const auto lent = co_await monitor.async_select(primary, seconds(5), asio::use_awaitable);
        const std::uint64_t generation = guard->generation(lent->postgres);
        sim.promote("pg2");
        while (told.empty() || told.back() != "writable pg2") {
            const auto event = co_await next();
            told.push_back(std::string(to_string(event->kind)) + " " + event->member);
        }
        EXPECT_EQ(monitor.topology()->writable, "pg2");
        EXPECT_FALSE(guard->is_current(lent->postgres, generation));
    };
    asio::co_spawn(io, follow(), [](const std::exception_ptr& error) { EXPECT_FALSE(error); });
    io.run_for(seconds(20));
    EXPECT_THAT(told, ::testing::Contains("cut pg1"));
}

TEST(Asio, OnlyOneCallerMayWaitForAnEvent) {
    asio::io_context io;
    AsioLoop loop;
    AsioMonitor monitor(io.get_executor(), loop, Seeds::members("127.0.0.1:1").value());
    asio::cancellation_signal stop;
    std::vector<ErrorKind> ends;
    const auto end = [&](const Result<TopologyEvent>& event) {
        ends.push_back(event ? ErrorKind::internal : event.error().kind);
    };
    monitor.async_event(asio::bind_cancellation_slot(stop.slot(), end));
    monitor.async_event(end);
    io.run_for(milliseconds(200));
    stop.emit(asio::cancellation_type::total);
    io.run_for(seconds(5));
    EXPECT_THAT(ends, ::testing::ElementsAre(ErrorKind::config, ErrorKind::cancelled));
}

TEST(Asio, StartsFromManyThreads) {
    FakeMember fake("pg1");
    asio::thread_pool pool(4);
    std::atomic<int> answered = 0;
    {
        AsioLoop loop;
        AsioMember member(pool.get_executor(), loop, origin_of(fake.server));
        std::vector<std::thread> threads;
        for (int i = 0; i < 4; ++i) {
            threads.emplace_back([&] {
                for (int j = 0; j < 5; ++j) {
                    member.async_call(GetStatus{}, {},
                                      [&](const Status& reply) { answered += reply ? 1 : 0; });
                }
            });
        }
        for (auto& thread : threads) {
            thread.join();
        }
        pool.join();
    }
    EXPECT_EQ(answered, 20);
}

}  // namespace
}  // namespace patroni::testing
