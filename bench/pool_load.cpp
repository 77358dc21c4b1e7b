// Measures patroni::Pool for pool.py and compare.py:  pool_load PART SOURCE "LIBPQ OPTIONS"
// Prints the figures of one round. bench/pool_pgx does the same for `wait` and `acquire`.
#include <patroni/asio.hpp>
#include <patroni/drivers/libpq.hpp>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <iostream>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace {

namespace asio = boost::asio;
using std::chrono::steady_clock;
using Pool = patroni::Pool<patroni::Libpq>;

constexpr int k_connections = 4;
constexpr int k_threads = 8;
constexpr int k_coroutines = 1000;
constexpr std::chrono::seconds k_round{1};

double microseconds_since(steady_clock::time_point start) {
    return std::chrono::duration<double, std::micro>(steady_clock::now() - start).count();
}

double quantile(std::vector<double> values, double part) {
    std::ranges::sort(values);
    return values.at(static_cast<std::size_t>(part * static_cast<double>(values.size() - 1)));
}

double microseconds_each(int count, const auto& function) {
    const auto start = steady_clock::now();
    for (int i = 0; i < count; ++i) {
        function();
    }
    return microseconds_since(start) / count;
}

/// Prints the longest wait for a connection, and the 99th percentile.
void measure_wait(Pool& pool) {
    std::mutex mutex;
    std::vector<double> waits;
    const auto end = steady_clock::now() + k_round;
    const auto run = [&] {
        std::vector<double> own;
        for (auto start = steady_clock::now(); start < end; start = steady_clock::now()) {
            const auto lease = pool.acquire();
            own.push_back(microseconds_since(start));
            patroni::Libpq::query_value(*lease, "SELECT pg_sleep(0.001)");
        }
        const std::lock_guard lock(mutex);
        waits.insert(waits.end(), own.begin(), own.end());
    };
    std::vector<std::jthread> threads(k_threads);
    std::ranges::generate(threads, [&] { return std::jthread(run); });
    threads.clear();
    std::cout << quantile(waits, 1) << ' ' << quantile(waits, 0.99) << '\n';
}

/// Prints the time of `pooled`, the time of `bare`, and their ratio. They take turns in short
/// batches, so that other load affects both alike.
void compare(const auto& pooled, const auto& bare) {
    constexpr int batch = 20;
    std::vector<double> pooled_times;
    std::vector<double> bare_times;
    std::vector<double> ratios;
    for (const auto end = steady_clock::now() + k_round; steady_clock::now() < end;) {
        pooled_times.push_back(microseconds_each(batch, pooled));
        bare_times.push_back(microseconds_each(batch, bare));
        ratios.push_back(pooled_times.back() / bare_times.back());
    }
    std::cout << quantile(pooled_times, 0.5) << ' ' << quantile(bare_times, 0.5) << ' '
              << quantile(ratios, 0.5) << '\n';
}

/// The bare connection is that of the pool, because some server processes are faster than others.
void measure_query(Pool& pool, const std::string& part) {
    PGconn* const bare = pool.acquire()->get();
    const auto query = [](PGconn* connection) {
        patroni::libpq_detail::query_value(connection, "SELECT 1");
    };
    if (part == "query") {
        compare([&] { query(pool.acquire()->get()); }, [&] { query(bare); });
    } else if (part == "control") {
        compare([&] { query(bare); }, [&] { query(bare); });
    } else {
        compare([&] { pool.transaction([&](auto& started) { query(started.connection()); }); },
                [&] {
                    PQclear(PQexec(bare, "BEGIN"));
                    query(bare);
                    PQclear(PQexec(bare, "COMMIT"));
                });
    }
}

/// A read pool can replace a connection, so the bare connection is that of the last lease.
void measure_read(Pool& pool) {
    PGconn* last = nullptr;
    const auto query = [&] { patroni::libpq_detail::query_value(last, "SELECT 1"); };
    compare(
        [&] {
            const auto lease = pool.acquire();
            last = lease->get();
            query();
        },
        query);
}

/// Prints the time to acquire and to release an idle connection.
void measure_acquire(Pool& pool) {
    std::vector<double> times(200);
    std::ranges::generate(times, [&] { return microseconds_each(1000, [&] { pool.acquire(); }); });
    std::cout << quantile(times, 0.5) << '\n';
}

void select_one(patroni::Libpq::Transaction& transaction) {
    transaction.execute("SELECT 1");
}

/// Returns the time for each transaction of `k_threads` threads that share `count` transactions.
double run_threads(Pool& pool, int count) {
    std::atomic<int> left = count;
    const auto run = [&] {
        while (left-- > 0) {
            pool.transaction(select_one);
        }
    };
    const auto start = steady_clock::now();
    std::vector<std::jthread> threads(k_threads);
    std::ranges::generate(threads, [&] { return std::jthread(run); });
    threads.clear();
    return microseconds_since(start) / count;
}

// NOLINTNEXTLINE(cppcoreguidelines-avoid-reference-coroutine-parameters): its caller waits
asio::awaitable<void> run_coroutine(patroni::AsioPool<patroni::Libpq>& pool, int& left) {
    while (left-- > 0) {
        co_await pool.async_transaction(select_one, asio::use_awaitable);
    }
}

/// The same for `k_coroutines` coroutines on this thread.
double run_coroutines(asio::io_context& io, patroni::AsioPool<patroni::Libpq>& pool, int count) {
    int left = count;
    const auto start = steady_clock::now();
    for (int i = 0; i < k_coroutines; ++i) {
        asio::co_spawn(io, run_coroutine(pool, left), [](const std::exception_ptr& error) {
            if (error) {
                std::rethrow_exception(error);
            }
        });
    }
    io.restart();
    io.run();
    return microseconds_since(start) / count;
}

/// Prints the time for each transaction of the AsioPool and of the blocking pool, and the ratio of
/// their transactions a second. Each pool has a connection for each thread.
void measure_coroutines(patroni::Monitor& monitor, const patroni::Libpq& driver) {
    constexpr int batch = 10 * k_coroutines;
    asio::io_context io;
    patroni::AsioPool awaited{io.get_executor(), monitor, driver, {.max_connections = k_threads}};
    Pool blocking{monitor, driver, {.max_connections = k_threads}};
    run_coroutines(io, awaited, k_coroutines);  // No round measures a login.
    run_threads(blocking, k_coroutines);
    // In this order, a steady change of other load affects both alike.
    double awaited_time = run_coroutines(io, awaited, batch) / 2;
    const double blocking_time = (run_threads(blocking, batch) + run_threads(blocking, batch)) / 2;
    awaited_time += run_coroutines(io, awaited, batch) / 2;
    std::cout << awaited_time << ' ' << blocking_time << ' ' << blocking_time / awaited_time
              << '\n';
}

}  // namespace

int main(int argc, char** argv) try {
    if (argc != 4) {
        std::cerr << "usage: see the head of the source\n";
        return 2;
    }
    const std::string part = argv[1];
    patroni::Monitor monitor{argv[2]};
    if (part == "coroutines") {
        measure_coroutines(monitor, patroni::Libpq{argv[3]});
        return 0;
    }
    patroni::PoolOptions options{.max_connections = k_connections};
    if (part == "read") {
        options.selector = {.target = patroni::Selector::Target::replica,
                            .max_lag_bytes = 1024 * 1024,
                            .or_primary = false};
    }
    Pool pool{monitor, patroni::Libpq{argv[3]}, options};
    {
        std::vector<Pool::Lease> leases;  // No round measures a login.
        for (int i = 0; i < k_connections; ++i) {
            patroni::Libpq::query_value(*leases.emplace_back(pool.acquire()), "SELECT pg_sleep(0)");
        }
    }
    if (part == "wait") {
        measure_wait(pool);
    } else if (part == "acquire") {
        measure_acquire(pool);
    } else if (part == "read") {
        measure_read(pool);
    } else {
        measure_query(pool, part);
    }
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}
