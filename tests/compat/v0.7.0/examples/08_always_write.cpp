// Writes ten rows per second to the primary with a pool for libpq, through leader changes:
//   08_always_write etcd3://10.0.0.1 SCOPE "dbname=app user=app"     (create table written (n int))
#include <patroni/drivers/libpq.hpp>

#include <chrono>
#include <iostream>
#include <string>
#include <thread>

using patroni::Libpq;
using SqlError = patroni::LibpqError;
using Transaction = Libpq::Transaction;

void write_row(patroni::Pool<Libpq>& pool, int n) {
    try {
        const std::string server = pool.transaction([n](Transaction& transaction) {
            transaction.execute("insert into written values ($1)", {n});
            return transaction.server();
        });
        std::cout << n << ' ' << server << std::endl;
    } catch (const patroni::Failure& failure) {
        if (failure.error().delivery == patroni::Delivery::not_sent) {
            throw;
        }
        std::cerr << "row " << n << " may have been committed, so it is not repeated\n";
    }
}

int main(int argc, char** argv) {
    if (argc != 4) {
        std::cerr << "usage: 08_always_write SOURCE SCOPE \"LIBPQ OPTIONS\"\n";
        return 2;
    }
    try {
        auto seeds = patroni::Seeds::from_url(argv[1]).value();
        seeds.scope = argv[2];
        patroni::Monitor monitor{seeds};
        patroni::Pool pool{monitor, Libpq{argv[3]}, {.timeout = std::chrono::seconds(60)}};
        for (int n = 1;; ++n) {
            write_row(pool, n);
            std::this_thread::sleep_for(std::chrono::milliseconds(100));
        }
    } catch (const SqlError& error) {
        std::cerr << "SQLSTATE " << error.sqlstate << ": " << error.what() << '\n';
        return 1;
    } catch (const std::exception& error) {
        std::cerr << error.what() << '\n';
        return 1;
    }
}
