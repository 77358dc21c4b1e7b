// Reads continuously for bench/reads.py, which breaks replicas during the run:
//   replica_reader new|kept "LIBPQ OPTIONS"
//   replica_reader pool "LIBPQ OPTIONS" SOURCE [MAX_LAG_BYTES]
// With `new`, one thread opens a connection for each read. With `kept`, each of eight threads keeps
// a connection until a read fails. With `pool`, eight threads share a Pool. No read is repeated.
//
// Prints a line for each read: its start in seconds of the monotonic clock, and either the port of
// the server with the number in the table `heartbeat`, or "failed".
#include <patroni/drivers/libpq.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace {

using patroni::Libpq;

constexpr std::size_t k_threads = 8;
constexpr std::chrono::milliseconds k_pause_after_failure{250};
// The sleep keeps a connection busy without load on the processor.
constexpr const char* k_query =
    "SELECT current_setting('port') || ' ' || n FROM heartbeat, pg_sleep(0.25)";

void print(std::chrono::steady_clock::time_point start, const std::string& result) {
    static std::mutex mutex;
    const std::lock_guard lock(mutex);
    const std::chrono::duration<double> seconds = start.time_since_epoch();
    std::cout << std::fixed << seconds.count() << ' ' << result << '\n' << std::flush;
}

[[noreturn]] void repeat(const auto& read) {
    while (true) {
        const auto start = std::chrono::steady_clock::now();
        try {
            print(start, read());
        } catch (const std::exception&) {
            print(start, "failed");
            std::this_thread::sleep_for(k_pause_after_failure);
        }
    }
}

void run_threads(const auto& function) {
    std::vector<std::jthread> threads(k_threads);
    for (std::jthread& thread : threads) {
        thread = std::jthread(function);
    }
}

Libpq::Connection connect(const char* options) {
    return patroni::libpq_detail::owned(PQconnectdb(options));
}

void read_with_new_connections(const char* options) {
    repeat([&] {
        Libpq::Connection connection = connect(options);
        return Libpq::query_value(connection, k_query);
    });
}

void read_with_kept_connection(const char* options) {
    Libpq::Connection connection = connect(options);
    repeat([&] {
        if (PQstatus(connection.get()) != CONNECTION_OK) {
            connection = connect(options);
        }
        return Libpq::query_value(connection, k_query);
    });
}

void read_with_pool(const char* options, const char* source,
                    std::optional<std::uint64_t> max_lag_bytes) {
    const patroni::Selector selector{.target = patroni::Selector::Target::replica,
                                     .max_lag_bytes = max_lag_bytes};
    patroni::Monitor monitor{source};
    patroni::Pool pool{
        monitor, Libpq{options}, {.selector = selector, .max_connections = k_threads}};
    const auto read = [&] {
        auto lease = pool.acquire();
        try {
            return Libpq::query_value(*lease, k_query);
        } catch (const patroni::LibpqError& error) {
            lease.report_error(error.sqlstate);
            throw;
        }
    };
    run_threads([&] { repeat(read); });
}

}  // namespace

int main(int argc, char** argv) try {
    const std::string mode = argc > 1 ? argv[1] : "";
    if (mode == "new" && argc == 3) {
        read_with_new_connections(argv[2]);
    } else if (mode == "kept" && argc == 3) {
        run_threads([&] { read_with_kept_connection(argv[2]); });
    } else if (mode == "pool" && argc == 4) {
        read_with_pool(argv[2], argv[3], std::nullopt);
    } else if (mode == "pool" && argc == 5) {
        read_with_pool(argv[2], argv[3], std::stoull(argv[4]));
    } else {
        std::cerr << "usage: see the head of the source\n";
        return 2;
    }
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}
