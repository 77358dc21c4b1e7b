// tests/servers/one_host/test_asio_pool.py uses an AsioPool with real servers.
#include "unit/pool/pool_fixture.hpp"

#include <patroni/asio.hpp>

#include <boost/asio/bind_allocator.hpp>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/io_context_strand.hpp>
#include <boost/asio/strand.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>

#include <algorithm>
#include <latch>
#include <set>
#include <sys/wait.h>
#include <unistd.h>

namespace patroni::testing::pool {
namespace {

namespace asio = boost::asio;
using namespace std::chrono_literals;

/// Its commit calls `on_commit` first.
struct CommitDriver : FakeDriver {
    struct Transaction : FakeDriver::Transaction {
        Transaction(Connection& connection_in, const CommitDriver& driver_in)
            : FakeDriver::Transaction(connection_in), driver(driver_in) {}
        // NOLINTNEXTLINE(bugprone-derived-method-shadowing-base-method): the pool knows the type
        void commit() const {
            driver.on_commit(*this);
            FakeDriver::Transaction::commit();
        }
        const CommitDriver& driver;
    };
    Transaction begin(Connection& connection) const { return {connection, *this}; }

    std::function<void(const FakeDriver::Transaction&)> on_commit;
};

/// A call of work without a result.
struct AsioCall {
    auto token() {
        return asio::bind_cancellation_slot(signal.slot(), [this](std::exception_ptr thrown) {
            ++completions;
            exception = std::move(thrown);
        });
    }
    void cancel() { signal.emit(asio::cancellation_type::terminal); }
    bool has_succeeded() const { return completions == 1 && !exception; }
    /// "kind delivery"
    std::string failure() const {
        EXPECT_EQ(completions, 1);
        try {
            if (exception) {
                std::rethrow_exception(exception);
            }
        } catch (const Failure& failure) {
            return std::string(to_string(failure.error().kind)) + " " +
                   std::string(to_string(failure.error().delivery));
        }
        return "none";
    }

    asio::cancellation_signal signal;
    int completions = 0;
    std::exception_ptr exception;
};

struct MemoryUse {
    std::atomic<int> allocated = 0;
    std::atomic<int> freed = 0;
};

template <class T>
struct CountingAllocator {
    using value_type = T;

    explicit CountingAllocator(MemoryUse& use_in) : use(&use_in) {}
    template <class Other>
    explicit(false) CountingAllocator(const CountingAllocator<Other>& other) : use(other.use) {}

    T* allocate(std::size_t count) {
        ++use->allocated;
        return std::allocator<T>().allocate(count);
    }
    void deallocate(T* memory, std::size_t count) {
        ++use->freed;
        std::allocator<T>().deallocate(memory, count);
    }
    bool operator==(const CountingAllocator&) const = default;

    MemoryUse* use;
};

class AsioPoolTest : public PoolTest {
protected:
    AsioPool<FakeDriver> make_asio_pool(PoolOptions options = {.timeout = 1h}) {
        return {io_.get_executor(), *monitor_, FakeDriver{&database_}, std::move(options)};
    }
    void run() {
        io_.restart();
        io_.run();
    }
    void run_until_complete(const AsioCall& call) {
        io_.restart();
        while (call.completions == 0) {
            ASSERT_EQ(io_.run_one(), 1U);
        }
    }
    void await(asio::awaitable<void> coroutine) {
        auto done = asio::co_spawn(io_, std::move(coroutine), asio::use_future);
        run();
        done.get();
    }
    /// Occupies a thread of the pool until `release_` is counted down.
    void occupy(AsioPool<FakeDriver>& pool, AsioCall& call) {
        const int before = database_.begun;
        pool.async_transaction([this](Transaction&) { release_.wait(); }, call.token());
        wait_until([&] { return database_.begun > before; });
    }
    static void nothing(Transaction&) {}
    static void never(Transaction&) { ADD_FAILURE() << "the work has run"; }

    asio::io_context io_;
    std::latch release_{1};
};

TEST_F(AsioPoolTest, TheHandlerGetsTheExceptionOfOnConnect) {
    std::atomic<int> calls = 0;
    AsioPool pool(io_.get_executor(), *monitor_, FakeDriver{&database_}, {.max_connections = 1},
                  [&](Transaction&) {
                      if (++calls == 1) {
                          throw SqlError("42704");
                      }
                  });
    auto first = pool.async_transaction(never, asio::use_future);
    auto second = pool.async_transaction(nothing, asio::use_future);
    run();
    EXPECT_THROW(first.get(), SqlError);
    second.get();
    EXPECT_EQ(calls, 2);
    EXPECT_EQ(database_.open, 1);
}

TEST_F(AsioPoolTest, ACoroutineGetsEachKindOfResult) {
    struct WithoutDefault {
        explicit WithoutDefault(int number_in) : number(number_in) {}
        const int number;
    };
    using Rows = std::unique_ptr<int, void (*)(int*)>;
    auto pool = make_asio_pool();
    const auto coroutine = [&]() -> asio::awaitable<void> {
        std::string local = "a text that is too long for the string itself";
        co_await pool.async_transaction([&](auto&) { local = "changed"; }, asio::use_awaitable);
        EXPECT_EQ(local, "changed");

        const std::string text = co_await pool.async_transaction(
            [local](Transaction&) { return local; }, {.timeout = 1h}, asio::use_awaitable);
        EXPECT_EQ(text, "changed");

        const std::unique_ptr<int> one = co_await pool.async_transaction(
            [number = std::make_unique<int>(1)](Transaction&) mutable { return std::move(number); },
            asio::use_awaitable);
        EXPECT_EQ(*one, 1);

        const std::optional<WithoutDefault> two = co_await pool.async_transaction(
            [](Transaction&) { return WithoutDefault(2); }, asio::use_awaitable);
        EXPECT_EQ(two.value().number, 2);

        int three = 3;
        const Rows rows = co_await pool.async_transaction(
            [&](Transaction&) { return Rows(&three, [](int*) {}); }, asio::use_awaitable);
        EXPECT_EQ(*rows, 3);
    };
    await(coroutine());
    EXPECT_EQ(database_.commits.size(), 5U);
}

TEST_F(AsioPoolTest, ACoroutineGetsTheExceptionsOfTheBlockingPool) {
    auto pool = make_asio_pool();
    std::vector<std::string> caught;
    const auto coroutine = [&](int (*work)(Transaction&)) -> asio::awaitable<void> {
        try {
            co_await pool.async_transaction(work, asio::use_awaitable);
        } catch (const SqlError& error) {
            caught.emplace_back(error.what());
        } catch (const Failure& failure) {
            caught.emplace_back(to_string(failure.error().delivery));
        } catch (const std::out_of_range&) {
            caught.emplace_back("own");
        }
    };
    await(coroutine([](Transaction&) -> int { throw SqlError("23505"); }));
    await(coroutine([](Transaction&) -> int { throw std::out_of_range(""); }));
    database_.commit_errors = {""};
    await(coroutine([](Transaction&) { return 1; }));
    EXPECT_THAT(caught, ElementsAre("23505", "own", "may_have_been_sent"));
}

TEST_F(AsioPoolTest, AcceptsFuturesAndStartsADeferredCallLater) {
    auto pool = make_asio_pool();
    auto later = pool.async_transaction([](Transaction&) { return 2; }, asio::deferred);
    EXPECT_EQ(pool.async_transaction([](Transaction&) { return 1; }, asio::use_future).get(), 1);
    EXPECT_EQ(database_.begun, 1);
    EXPECT_EQ(std::move(later)(asio::use_future).get(), 2);
}

TEST_F(AsioPoolTest, CallsAHandlerThroughItsOwnExecutor) {
    asio::io_context other;
    auto pool = make_asio_pool();
    AsioCall call;
    pool.async_transaction(nothing, asio::bind_executor(other, call.token()));
    other.run();
    EXPECT_TRUE(call.has_succeeded());
}

TEST_F(AsioPoolTest, KeepsItsOwnContextRunningForAHandlerWithAnotherExecutor) {
    asio::io_context other;
    asio::io_context::strand strand(other);
    auto pool = make_asio_pool();
    AsioCall call;
    pool.async_transaction([&](Transaction&) { release_.wait(); },
                           asio::bind_executor(strand, call.token()));
    io_.poll();
    EXPECT_FALSE(io_.stopped());
    release_.count_down();
    run();
    other.run();
    EXPECT_TRUE(call.has_succeeded());
}

TEST_F(AsioPoolTest, UsesTheAllocatorOfTheHandlerAndFreesBeforeItsCall) {
    auto pool = make_asio_pool();
    MemoryUse use;
    int unfreed = -1;
    const auto handler = [&](const std::exception_ptr&) { unfreed = use.allocated - use.freed; };
    pool.async_transaction([&](Transaction&) { EXPECT_EQ(use.allocated - use.freed, 1); },
                           asio::bind_allocator(CountingAllocator<char>(use), handler));
    run();
    EXPECT_EQ(unfreed, 0);
}

TEST_F(AsioPoolTest, OutlivesItsContextWhichEndsAllCalls) {
    auto own = std::make_unique<asio::io_context>();
    AsioPool pool(asio::make_strand(*own), *monitor_, FakeDriver{&database_},
                  {.max_connections = 1, .timeout = 1h});
    auto local = std::make_shared<int>();
    const std::weak_ptr<int> watched = local;
    const auto coroutine = [&](std::shared_ptr<int>) -> asio::awaitable<void> {
        const auto work = [&](Transaction& transaction) {
            EXPECT_THROW(transaction.hang(), SqlError);
            EXPECT_FALSE(watched.expired()) << "the work may use the locals of its coroutine";
        };
        co_await pool.async_transaction(work, asio::use_awaitable);
        ADD_FAILURE() << "the coroutine was resumed";
    };
    asio::co_spawn(*own, coroutine(std::move(local)), asio::detached);
    own->poll();
    AsioCall queued;
    pool.async_transaction(never, asio::bind_executor(io_, queued.token()));
    wait_until([&] { return database_.begun == 1; });

    own.reset();
    EXPECT_TRUE(watched.expired());
    EXPECT_FALSE(pool.get_executor());
    AsioCall dropped;
    AsioCall late;
    pool.async_transaction(never, dropped.token());
    pool.async_transaction(never, asio::bind_executor(io_, late.token()));
    run();
    EXPECT_EQ(dropped.completions, 0);
    EXPECT_EQ(queued.failure(), "cancelled not_sent");
    EXPECT_EQ(late.failure(), "cancelled not_sent");
}

TEST_F(AsioPoolTest, TheContextOfAHandlerEndsOnlyItsOwnCalls) {
    auto other = std::make_unique<asio::io_context>();
    auto pool = make_asio_pool({.max_connections = 1, .timeout = 1h});
    auto captured = std::make_shared<int>();
    const auto handler = [captured](const std::exception_ptr&) { ADD_FAILURE(); };
    pool.async_transaction([](Transaction& started) { started.hang(); },
                           asio::bind_executor(*other, handler));
    pool.async_transaction(never, asio::bind_executor(asio::make_strand(*other), handler));
    AsioCall own;
    pool.async_transaction(nothing, own.token());
    wait_until([&] { return database_.begun == 1; });
    other.reset();
    EXPECT_EQ(captured.use_count(), 2);
    run();
    EXPECT_TRUE(own.has_succeeded());
}

TEST_F(AsioPoolTest, ServesManyCallsOnFewThreads) {
    auto pool = make_asio_pool({.max_connections = 3, .timeout = 1h});
    std::mutex mutex;
    std::set<std::thread::id> threads;
    const auto work = [&](Transaction&) {
        release_.wait();
        const std::lock_guard lock(mutex);
        threads.insert(std::this_thread::get_id());
    };
    std::vector<AsioCall> calls(1000);
    for (AsioCall& call : calls) {
        pool.async_transaction(work, call.token());
    }
    wait_until([&] { return database_.begun == 3; });
    EXPECT_EQ(pool.statistics().waiting, 997U);
    release_.count_down();
    run();
    EXPECT_EQ(std::count_if(calls.begin(), calls.end(), std::mem_fn(&AsioCall::has_succeeded)),
              1000);
    EXPECT_EQ(threads.size(), 3U);
    EXPECT_EQ(pool.statistics().waiting, 0U);
}

TEST_F(AsioPoolTest, ALongQueueAndABlockedThreadDoNotHoldBackAResult) {
    auto pool = make_asio_pool({.max_connections = 1, .timeout = 1h});
    std::latch is_queued(1);
    AsioCall first;
    pool.async_transaction([&](Transaction&) { is_queued.wait(); }, first.token());
    std::vector<AsioCall> calls(100);
    for (AsioCall& call : calls) {
        pool.async_transaction([&](Transaction&) { release_.wait(); }, call.token());
    }
    is_queued.count_down();
    run_until_complete(first);
    EXPECT_TRUE(first.has_succeeded());
    release_.count_down();
    run();
}

TEST_F(AsioPoolTest, ServesCallsInOrder) {
    auto pool = make_asio_pool({.max_connections = 1, .timeout = 1h});
    std::vector<int> served;
    std::array<AsioCall, 4> calls;
    occupy(pool, calls[0]);
    for (int i = 1; i <= 3; ++i) {
        pool.async_transaction([&, i](Transaction&) { served.push_back(i); },
                               {.timeout = std::chrono::hours(5 - i)},
                               calls.at(static_cast<std::size_t>(i)).token());
    }
    release_.count_down();
    run();
    EXPECT_THAT(served, ElementsAre(1, 2, 3));
}

TEST_F(AsioPoolTest, AQueuedCallEndsWhileAllThreadsAreBlocked) {
    auto pool = make_asio_pool({.max_connections = 1, .timeout = 1h});
    AsioCall blocking;
    AsioCall cancelled;
    AsioCall overdue;
    occupy(pool, blocking);
    pool.async_transaction(never, cancelled.token());
    cancelled.signal.emit(asio::cancellation_type::total);
    EXPECT_EQ(pool.statistics().waiting, 1U);
    pool.async_transaction(never, {.timeout = 10ms}, overdue.token());
    run_until_complete(overdue);
    cancelled.cancel();
    cancelled.cancel();
    EXPECT_EQ(cancelled.completions, 0);
    run_until_complete(cancelled);
    EXPECT_EQ(pool.statistics().waiting, 0U);
    release_.count_down();
    run();
    EXPECT_EQ(overdue.failure(), "timeout not_sent");
    EXPECT_EQ(cancelled.failure(), "cancelled not_sent");
    EXPECT_TRUE(blocking.has_succeeded());
}

TEST_F(AsioPoolTest, TheWaitOfThePoolLimitsTheQueue) {
    auto pool =
        make_asio_pool({.selector = {.names = {"pg9"}}, .max_connections = 1, .timeout = 10ms});
    AsioCall patient;
    AsioCall queued;
    pool.async_transaction(never, {.timeout = 1h}, patient.token());
    pool.async_transaction(never, queued.token());
    run_until_complete(queued);
    EXPECT_EQ(queued.failure(), "timeout not_sent");
    EXPECT_THAT(error_of([&] { std::rethrow_exception(queued.exception); }).message,
                ::testing::Not(HasSubstr("max_connections")));
    patient.cancel();
    run();
    EXPECT_EQ(patient.failure(), "cancelled not_sent");
}

/// The calls would take hours if their limits began after the queue.
TEST_F(AsioPoolTest, ACallKeepsTheDeadlineThatItHadInTheQueue) {
    PoolCore core(
        *monitor_, {.selector = {.names = {"pg9"}}, .timeout = 10h},
        [](const HostPort&) { return PoolCore::Slot(); },
        [](const std::exception&) { return std::nullopt; }, {});
    for (const auto timeout : {0h, 10h}) {
        const auto call = [&] {
            core.run_transaction({}, {.timeout = timeout}, nullptr,
                                 std::chrono::steady_clock::now() + 10ms);
        };
        EXPECT_EQ(error_of(call).kind, ErrorKind::timeout);
    }
}

TEST_F(AsioPoolTest, ACancelledCallEndsOnlyAfterItsWork) {
    auto pool = make_asio_pool();
    AsioCall call;
    occupy(pool, call);
    call.cancel();
    io_.poll();
    EXPECT_EQ(call.completions, 0);
    release_.count_down();
    run();
    EXPECT_EQ(call.failure(), "cancelled not_sent");
    EXPECT_THAT(database_.commits, ElementsAre());
}

TEST_F(AsioPoolTest, AnInterruptedCommitMayHaveBeenSent) {
    std::atomic<int> commits = 0;
    const auto hang = [&](const Transaction& transaction) {
        ++commits;
        transaction.hang();
    };
    AsioPool pool(io_.get_executor(), *monitor_, CommitDriver{{&database_}, hang}, {.timeout = 1h});
    AsioCall cancelled;
    pool.async_transaction(nothing, cancelled.token());
    wait_until([&] { return commits == 1; });
    cancelled.cancel();
    run();
    EXPECT_EQ(cancelled.failure(), "cancelled may_have_been_sent");

    for (auto timeout = 20ms; commits == 1; timeout *= 2) {
        AsioCall overdue;
        pool.async_transaction(nothing, {.timeout = timeout}, overdue.token());
        run();
        EXPECT_EQ(overdue.failure(),
                  commits == 1 ? "timeout not_sent" : "timeout may_have_been_sent");
    }
}

TEST_F(AsioPoolTest, AConfirmedCommitSucceedsDespiteACancellation) {
    std::atomic<bool> is_committing = false;
    const auto confirm_late = [&](const Transaction&) {
        is_committing = true;
        release_.wait();
    };
    AsioPool pool(io_.get_executor(), *monitor_, CommitDriver{{&database_}, confirm_late},
                  {.timeout = 1h});
    AsioCall call;
    pool.async_transaction(nothing, call.token());
    wait_until([&] { return is_committing.load(); });
    call.cancel();
    release_.count_down();
    run();
    EXPECT_TRUE(call.has_succeeded());
}

TEST_F(AsioPoolTest, CloseEndsTheQueueAndLetsATransactionFinish) {
    auto pool = make_asio_pool({.max_connections = 1, .timeout = 1h});
    AsioCall running;
    AsioCall queued;
    AsioCall late;
    occupy(pool, running);
    pool.async_transaction(never, queued.token());
    pool.close();
    pool.async_transaction(never, late.token());
    EXPECT_EQ(queued.completions + late.completions, 0);
    release_.count_down();
    run();
    EXPECT_TRUE(running.has_succeeded());
    EXPECT_EQ(queued.failure(), "cancelled not_sent");
    EXPECT_EQ(late.failure(), "cancelled not_sent");
}

TEST_F(AsioPoolTest, TheDestructorEndsAllCalls) {
    AsioCall running;
    AsioCall queued;
    AsioCall late;
    auto deferred = [&] {
        auto pool = make_asio_pool({.max_connections = 1, .timeout = 1h});
        pool.async_transaction([](Transaction& started) { started.hang(); }, running.token());
        pool.async_transaction(never, queued.token());
        wait_until([&] { return database_.begun == 1; });
        return pool.async_transaction(never, asio::deferred);
    }();
    EXPECT_EQ(database_.open, 0);
    running.cancel();
    std::move(deferred)(late.token());
    run();
    for (const AsioCall* call : {&running, &queued, &late}) {
        EXPECT_EQ(call->failure(), "cancelled not_sent");
    }
}

TEST_F(AsioPoolTest, TheWorkMayOwnThePoolAndEndsBeforeItsHandler) {
    auto pool = std::make_shared<AsioPool<FakeDriver>>(io_.get_executor(), *monitor_,
                                                       FakeDriver{&database_});
    const std::weak_ptr<void> watched = pool;
    AsioPool<FakeDriver>& borrowed = *pool;
    Callback<void(Transaction&)> work = [owner = std::move(pool)](Transaction&) {};
    bool had_ended = false;
    borrowed.async_transaction(std::move(work),
                               [&](const std::exception_ptr&) { had_ended = watched.expired(); });
    run();
    EXPECT_TRUE(had_ended);
    EXPECT_EQ(database_.commits.size(), 1U);
}

TEST_F(AsioPoolTest, FollowsThePrimaryAfterItsAsioMonitorWasDestroyed) {
    monitor_->select();
    std::optional<AsioMonitor> monitor(std::in_place, io_.get_executor(), AsioLoop(),
                                       Seeds::etcd3(sim_.etcd().text(), "batman").value());
    AsioPool pool(io_.get_executor(), *monitor, FakeDriver{&database_}, {.timeout = 1h});
    monitor.reset();
    int attempts = 0;
    const auto work = [&](Transaction& transaction) {
        if (++attempts == 1) {
            sim_.promote("pg2");
            transaction.hang();
        }
    };
    pool.async_transaction(work, asio::use_future).get();
    EXPECT_THAT(database_.commits, ElementsAre(address_of("pg2")));
}

TEST_F(AsioPoolTest, ReturnsAndAcceptsThePositionOfACommit) {
    const auto respond = [](std::string_view) { return "000000020000000000000003 0/3000100"; };
    AsioPool pool(io_.get_executor(), *monitor_, QueryDriver{{&database_}, respond});
    const auto [result, position] =
        pool.async_transaction_with_position([](Transaction&) { return 7; }, asio::use_future)
            .get();
    EXPECT_EQ(result, 7);
    EXPECT_EQ(position.lower, Lsn(0x3000100));
    EXPECT_EQ(pool.async_transaction_with_position(nothing, asio::use_future).get(), position);

    auto without_queries = make_asio_pool();
    AsioCall read;
    without_queries.async_transaction(never, {.after = position}, read.token());
    run();
    EXPECT_EQ(read.failure(), "config not_sent");
}

TEST_F(AsioPoolTest, AChildProcessLeavesTheCallsOfItsParentAlone) {
    std::optional<AsioPool<FakeDriver>> pool(std::in_place, io_.get_executor(), *monitor_,
                                             FakeDriver{&database_});
    AsioCall running;
    char byte = 0;
    const auto work = [&](Transaction& transaction) {
        release_.wait();
        EXPECT_EQ(::recv(transaction.connection.client.number(), &byte, 1, MSG_DONTWAIT), -1);
    };
    pool->async_transaction(work, running.token());
    wait_until([&] { return database_.begun == 1; });
    const pid_t child = ::fork();
    if (child == 0) {
        ::alarm(60);
        asio::io_context own;
        AsioCall refused;
        pool->async_transaction(never, asio::bind_executor(own, refused.token()));
        running.cancel();
        pool.reset();
        own.run();
        ::_exit(refused.failure() == "config not_sent" ? 0 : 1);
    }
    int status = -1;
    ::waitpid(child, &status, 0);
    EXPECT_EQ(status, 0);
    release_.count_down();
    run();
    EXPECT_TRUE(running.has_succeeded());
}

}  // namespace
}  // namespace patroni::testing::pool
