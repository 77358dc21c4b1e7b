// A small pool for libpqxx that connects to the primary only. Four threads write with it:
//   09_pool etcd3://10.0.0.1 SCOPE "dbname=app user=app"             (create table written (n int))
// A row whose commit has an unknown result is reported and not written again.
#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>

#include <atomic>
#include <chrono>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <pqxx/pqxx>
#include <string>
#include <syncstream>
#include <sys/socket.h>
#include <thread>
#include <vector>

// Without the TCP settings, a statement waits for up to two minutes after a network outage.
constexpr const char* k_timeouts =
    " connect_timeout=2 tcp_user_timeout=10000 keepalives_idle=5 keepalives_interval=1 ";

class Pool {
public:
    struct Lent {
        std::unique_ptr<pqxx::connection> connection;
        patroni::HostPort endpoint;
        std::uint64_t generation = 0;
        int socket = -1;
    };

    Pool(patroni::Monitor& monitor, std::string options)
        : monitor_(monitor), guard_(monitor, {}), options_(std::move(options)) {
        guard_.on_clear([this](const patroni::PoolClear& clear) {
            drop_stale();
            if (clear.cut_in_use) {
                close_lent(clear.endpoint);
            }
        });
    }

    /// Returns an idle connection that is not stale, or a new one. Waits for a primary.
    Lent borrow() {
        drop_stale();
        {
            const std::lock_guard lock(mutex_);
            if (!idle_.empty()) {
                Lent lent = std::move(idle_.back());
                idle_.pop_back();
                lent_.emplace(lent.socket, lent.endpoint);
                return lent;
            }
        }
        Lent lent;
        lent.endpoint = monitor_.select({}, std::chrono::seconds(60)).postgres;
        lent.generation = guard_.generation(lent.endpoint);
        try {
            lent.connection = std::make_unique<pqxx::connection>(
                "host=" + lent.endpoint.host + " port=" + std::to_string(lent.endpoint.port) +
                k_timeouts + options_);
        } catch (const pqxx::broken_connection&) {
            guard_.report_error(lent.endpoint, 0, "");
            throw;
        }
        lent.socket = lent.connection->sock();
        {
            const std::lock_guard lock(mutex_);
            lent_.emplace(lent.socket, lent.endpoint);
        }
        // The primary may have changed in the meantime.
        if (!guard_.is_current(lent.endpoint, lent.generation)) {
            take_back(lent);
            return borrow();
        }
        return lent;
    }

    void give_back(Lent lent) {
        take_back(lent);
        const std::lock_guard lock(mutex_);
        idle_.push_back(std::move(lent));
    }

    /// Call this instead of `give_back` after an error. `sqlstate` is "" if the connection broke.
    void report(const Lent& lent, const std::string& sqlstate) {
        take_back(lent);
        guard_.report_error(lent.endpoint, lent.generation, sqlstate);
    }

private:
    void take_back(const Lent& lent) {
        const std::lock_guard lock(mutex_);
        lent_.erase(lent.socket);
    }

    /// Closes connections even in the middle of a statement, because their writes could be lost.
    void close_lent(const patroni::HostPort& endpoint) {
        const std::lock_guard lock(mutex_);
        for (const auto& [socket, where] : lent_) {
            if (where == endpoint) {
                ::shutdown(socket, SHUT_RDWR);
            }
        }
    }

    void drop_stale() {
        const std::lock_guard lock(mutex_);
        std::erase_if(idle_, [this](const Lent& lent) {
            return !guard_.is_current(lent.endpoint, lent.generation);
        });
    }

    patroni::Monitor& monitor_;
    std::mutex mutex_;
    std::vector<Lent> idle_;
    std::map<int, patroni::HostPort> lent_;  // by socket
    patroni::PoolGuard guard_;
    const std::string options_;
};

enum class Written { yes, no, unknown };

/// Writes one row in a transaction. Throws patroni::Failure after 60 seconds without a primary.
Written write_row(Pool& pool, int n) {
    Pool::Lent lent;
    // A transaction that fails before its commit is rolled back, so it can be repeated.
    Written after_error = Written::no;
    try {
        lent = pool.borrow();
        pqxx::work transaction(*lent.connection);
        transaction.exec("insert into written values (" + std::to_string(n) + ")");
        after_error = Written::unknown;
        transaction.commit();
    } catch (const pqxx::failure& error) {
        std::osyncstream(std::cerr) << error.what() << '\n';
        if (lent.connection) {
            const auto* sql_error = dynamic_cast<const pqxx::sql_error*>(&error);
            pool.report(lent, sql_error != nullptr ? sql_error->sqlstate() : "");
        }
        return after_error;
    }
    std::osyncstream(std::cout) << n << ' ' << lent.endpoint.text() << std::endl;
    pool.give_back(std::move(lent));
    return Written::yes;
}

/// Writes rows until a thread fails. An exception must not leave a thread: that aborts the program.
void write_rows(Pool& pool, std::atomic<int>& next, std::atomic<bool>& has_failed) {
    try {
        for (int n = next++; !has_failed;) {
            const Written written = write_row(pool, n);
            if (written == Written::unknown) {
                std::osyncstream(std::cerr)
                    << "row " << n << " may have been committed, so it is not repeated\n";
            }
            if (written != Written::no) {
                n = next++;
            }
            std::this_thread::sleep_for(std::chrono::milliseconds(50));
        }
    } catch (const std::exception& error) {
        std::osyncstream(std::cerr) << error.what() << '\n';
        has_failed = true;
    }
}

int main(int argc, char** argv) {
    if (argc != 4) {
        std::cerr << "usage: 09_pool SOURCE SCOPE \"LIBPQ OPTIONS\"\n";
        return 2;
    }
    try {
        auto seeds = patroni::Seeds::from_url(argv[1]).value();
        seeds.scope = argv[2];
        patroni::Monitor monitor{seeds};
        Pool pool(monitor, argv[3]);
        std::atomic<int> next{1};
        std::atomic<bool> has_failed{false};
        std::vector<std::jthread> threads;
        for (int i = 0; i < 4; ++i) {
            threads.emplace_back([&] { write_rows(pool, next, has_failed); });
        }
    } catch (const patroni::Failure& failure) {
        std::cerr << to_line(failure.error()) << '\n';
    }
    return 1;  // The threads end only after a failure.
}
