// Four threads write to the primary with a pool for libpqxx, through switchovers and failovers:
//   09_pool etcd3://10.0.0.1 SCOPE "dbname=app user=app"             (create table written (n int))
#include <patroni/pool.hpp>

#include <atomic>
#include <chrono>
#include <iostream>
#include <optional>
#include <pqxx/pqxx>
#include <string>
#include <syncstream>
#include <thread>
#include <vector>

struct Libpqxx {
    // libpqxx 6 would reconnect on its own, even to a former primary.
    struct Connection : pqxx::connection {
        explicit Connection(const std::string& text) : pqxx::connection(text) {
#if PQXX_VERSION_MAJOR < 7
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
            inhibit_reactivation(true);
#endif
        }
    };
    struct Transaction {
        // If the program has caught an error, COMMIT would roll back and report success.
        void commit() {
            work.exec("SELECT");
            work.commit();
        }
        operator pqxx::work&() { return work; }

        pqxx::work work;
    };

    Connection connect(const patroni::HostPort& server) const {
        // Without the TCP settings, a statement waits for up to two minutes after a network outage.
        return Connection("host=" + server.host + " port=" + std::to_string(server.port) +
                          " connect_timeout=2 tcp_user_timeout=10000 keepalives_idle=5"
                          " keepalives_interval=1 " +
                          options);
    }
    static int socket(const Connection& connection) { return connection.sock(); }
    static Transaction begin(Connection& connection) { return {pqxx::work(connection)}; }
    static std::optional<std::string> sqlstate(const std::exception& exception) {
        if (const auto* error = dynamic_cast<const pqxx::sql_error*>(&exception)) {
            return error->sqlstate();
        }
        // In libpqxx 6, these two have no SQLSTATE.
        if (dynamic_cast<const pqxx::statement_completion_unknown*>(&exception) != nullptr) {
            return "40003";
        }
        if (dynamic_cast<const pqxx::transaction_rollback*>(&exception) != nullptr) {
            return "40000";
        }
        if (dynamic_cast<const pqxx::broken_connection*>(&exception) != nullptr) {
            return "";
        }
        return std::nullopt;
    }

    std::string options;
};

void write_row(patroni::Pool<Libpqxx>& pool, int n) {
    try {
        const std::string server = pool.transaction([n](pqxx::work& work) {
            work.exec("insert into written values (" + std::to_string(n) + ")");
            return std::string(work.conn().hostname()) + ":" + work.conn().port();
        });
        std::osyncstream(std::cout) << n << ' ' << server << std::endl;
    } catch (const std::exception& error) {
        // After a patroni::Failure with the delivery `may_have_been_sent`, the row may exist.
        std::osyncstream(std::cerr) << "row " << n << ": " << error.what() << '\n';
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
        patroni::Pool pool{monitor, Libpqxx{argv[3]}};
        std::atomic<int> next{1};
        std::vector<std::jthread> threads;
        for (int i = 0; i < 4; ++i) {
            threads.emplace_back([&] {
                for (;; std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
                    write_row(pool, next++);
                }
            });
        }
    } catch (const patroni::Failure& failure) {
        std::cerr << to_line(failure.error()) << '\n';
        return 1;
    }
}
