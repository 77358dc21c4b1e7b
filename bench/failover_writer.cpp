// Writes rows continuously for bench/failover.py, which changes the leader during the run:
//   failover_writer TABLE "LIBPQ OPTIONS" [SOURCE SCOPE [pool] | tested]
// With SOURCE, a Monitor selects the server, and a PoolGuard closes stale connections. Otherwise
// libpq uses the options. With `tested`, the connection is tested before each use, as pools do, and
// silently replaced if it has ended. With `pool`, each row is a transaction of a Pool.
//
// Prints a line for each attempt: milliseconds since 1970, the number and the result. The result is
// "+" with the port of the server that acknowledged the row, or an error: an SQLSTATE, "lost" or
// "connect".
#include <patroni/drivers/libpq.hpp>
#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>

#include <chrono>
#include <cstdio>
#include <libpq-fe.h>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <sys/socket.h>
#include <thread>

namespace {

using Connection = std::unique_ptr<PGconn, decltype(&PQfinish)>;

class Way {
public:
    Way(std::string options, const char* source, const char* scope) : options_(std::move(options)) {
        if (source != nullptr) {
            auto seeds = patroni::Seeds::from_url(source).value();
            seeds.scope = scope;
            monitor_.emplace(std::move(seeds));
            guard_.emplace(*monitor_, patroni::Selector{});
            // As patroni::Pool does.
            guard_->on_clear([this](const patroni::PoolClear& clear) {
                const std::lock_guard lock(mutex_);
                if (clear.cut_in_use && in_use_ >= 0 && clear.endpoint == endpoint_) {
                    ::shutdown(in_use_, SHUT_RDWR);
                }
            });
        }
    }

    Connection connect() {
        std::string where;
        if (monitor_) {
            endpoint_ = monitor_->select({}, std::chrono::minutes(5)).postgres;
            generation_ = guard_->generation(endpoint_);
            where = " host=" + endpoint_.host + " port=" + std::to_string(endpoint_.port);
        }
        return {PQconnectdb((options_ + where).c_str()), &PQfinish};
    }
    /// -1: no statement is running.
    void use(int socket) {
        const std::lock_guard lock(mutex_);
        in_use_ = socket;
    }
    bool is_current() const { return !guard_ || guard_->is_current(endpoint_, generation_); }
    void report(bool was_connected, const char* sqlstate) {
        if (guard_) {
            guard_->report_error(endpoint_, was_connected ? generation_ : 0,
                                 sqlstate != nullptr ? sqlstate : "");
        }
    }

private:
    std::string options_;
    std::optional<patroni::Monitor> monitor_;
    std::optional<patroni::PoolGuard> guard_;
    patroni::HostPort endpoint_;
    std::uint64_t generation_ = 0;
    std::mutex mutex_;
    int in_use_ = -1;
};

bool is_alive(PGconn* connection) {
    const std::unique_ptr<PGresult, decltype(&PQclear)> result(PQexec(connection, ""), &PQclear);
    return PQresultStatus(result.get()) == PGRES_EMPTY_QUERY;
}

void tell(long n, const char* what) {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    std::printf(
        "%lld %ld %s\n",
        static_cast<long long>(std::chrono::duration_cast<std::chrono::milliseconds>(now).count()),
        n, what);
    std::fflush(stdout);
}

std::string insertion(const std::string& table, long n) {
    return "insert into " + table + " values (" + std::to_string(n) +
           ") returning '+' || current_setting('port')";
}

[[noreturn]] void write_with_pool(const std::string& table, const char* options, const char* source,
                                  const char* scope) {
    patroni::Monitor monitor{source};
    patroni::Pool pool{monitor,
                       patroni::Libpq{options},
                       {.selector = {.scope = scope}, .timeout = std::chrono::minutes(5)}};
    for (long n = 1;; ++n) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
        try {
            const auto result = pool.transaction(
                [&](auto& transaction) { return transaction.execute(insertion(table, n)); });
            tell(n, PQgetvalue(result.get(), 0, 0));
        } catch (const std::exception&) {
            tell(n, "lost");
        }
    }
}

}  // namespace

int main(int argc, char** argv) {
    const bool is_tested = argc == 4 && argv[3] == std::string("tested");
    const bool has_pool = argc == 6 && argv[5] == std::string("pool");
    if (argc != 3 && argc != 5 && !is_tested && !has_pool) {
        std::fputs("usage: see the head of the source\n", stderr);
        return 2;
    }
    try {
        if (has_pool) {
            write_with_pool(argv[1], argv[2], argv[3], argv[4]);
        }
        Way way(argv[2], argc == 5 ? argv[3] : nullptr, argc == 5 ? argv[4] : nullptr);
        const std::string table = argv[1];
        Connection connection{nullptr, &PQfinish};
        for (long n = 1;; ++n) {
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
            if (!connection || !way.is_current() || (is_tested && !is_alive(connection.get()))) {
                connection = way.connect();
                if (PQstatus(connection.get()) != CONNECTION_OK) {
                    way.report(false, nullptr);
                    connection.reset();
                    tell(n, "connect");
                    continue;
                }
            }
            const std::string insert = insertion(table, n);
            way.use(PQsocket(connection.get()));
            const std::unique_ptr<PGresult, decltype(&PQclear)> result(
                PQexec(connection.get(), insert.c_str()), &PQclear);
            way.use(-1);
            if (PQresultStatus(result.get()) == PGRES_TUPLES_OK) {
                tell(n, PQgetvalue(result.get(), 0, 0));
                continue;
            }
            const char* sqlstate = PQresultErrorField(result.get(), PG_DIAG_SQLSTATE);
            tell(n, sqlstate != nullptr ? sqlstate : "lost");
            way.report(true, sqlstate);
            connection.reset();
        }
    } catch (const patroni::Failure& failure) {
        std::fprintf(stderr, "%s\n", to_line(failure.error()).c_str());
        return 1;
    }
}
