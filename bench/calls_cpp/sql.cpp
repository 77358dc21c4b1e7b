// The calls of bench/compare.py that need PostgreSQL, through a Pool and with plain libpq.
#include "bench/calls_cpp/calls.hpp"

#include <patroni/drivers/libpq.hpp>
#include <patroni/monitor.hpp>

#include <atomic>
#include <memory>
#include <string>
#include <thread>
#include <vector>

namespace patroni::bench {
namespace {

struct Database {
    Monitor monitor{setting("SOURCE")};
    Pool<Libpq> pool{monitor, Libpq{setting("LOGIN")}, {.max_connections = 4}};
};

/// Returns -1 if the statement has failed.
int length_of_value(PGconn* connection, const std::string& statement) {
    PGresult* result = PQexec(connection, statement.c_str());
    const int length = PQresultStatus(result) == PGRES_TUPLES_OK ? PQgetlength(result, 0, 0) : -1;
    PQclear(result);
    return length;
}

Call query() {
    return [database = std::make_shared<Database>(), statement = setting("STATEMENT")] {
        return std::to_string(length_of_value(database->pool.acquire()->get(), statement));
    };
}

Call plain_query() {
    const std::shared_ptr<PGconn> connection(PQconnectdb(setting("PLAIN_LOGIN").c_str()), PQfinish);
    return [connection, statement = setting("STATEMENT")] {
        return std::to_string(length_of_value(connection.get(), statement));
    };
}

/// Each of 16 threads runs 100 statements. The result is the sum of the lengths.
Call compete() {
    return [database = std::make_shared<Database>(), statement = setting("STATEMENT")] {
        std::atomic<int> total = 0;
        std::vector<std::jthread> threads(16);
        for (std::jthread& thread : threads) {
            thread = std::jthread([&] {
                for (int count = 0; count < 100; ++count) {
                    total += length_of_value(database->pool.acquire()->get(), statement);
                }
            });
        }
        threads.clear();
        return std::to_string(total);
    };
}

}  // namespace
}  // namespace patroni::bench

int main() {
    namespace bench = patroni::bench;
    return bench::serve({{"query", bench::query},
                         {"plain_query", bench::plain_query},
                         {"compete", bench::compete}});
}
