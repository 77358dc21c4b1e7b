// Reads once per second from the nearest replica that is at most 16 MB behind. If there is none, it
// reads from the primary:  10_near_replica etcd3://10.0.0.1 SCOPE "dbname=app user=app"
#include <patroni/drivers/libpq.hpp>

#include <chrono>
#include <iostream>
#include <string>
#include <thread>

using patroni::Libpq;

void count_rows(patroni::Pool<Libpq>& pool) {
    try {
        const std::string line = pool.transaction([](Libpq::Transaction& transaction) {
            const Libpq::Rows rows = transaction.execute("select count(*) from written");
            const std::string count = PQgetvalue(rows.get(), 0, 0);
            return count + " rows, read from " + transaction.server();
        });
        std::cout << line << std::endl;
    } catch (const std::exception& error) {
        std::cerr << error.what() << '\n';
    }
}

int main(int argc, char** argv) {
    if (argc != 4) {
        std::cerr << "usage: 10_near_replica SOURCE SCOPE \"LIBPQ OPTIONS\"\n";
        return 2;
    }
    try {
        auto seeds = patroni::Seeds::from_url(argv[1]).value();
        seeds.scope = argv[2];
        patroni::Monitor monitor{seeds};
        const patroni::Selector near{.target = patroni::Selector::Target::replica,
                                     .max_lag_bytes = 16 * 1024 * 1024};
        patroni::Pool pool{monitor, Libpq{argv[3]}, {.selector = near}};
        while (true) {
            count_rows(pool);
            std::this_thread::sleep_for(std::chrono::seconds(1));
        }
    } catch (const patroni::Failure& failure) {
        std::cerr << failure.error() << '\n';
        return 1;
    }
}
