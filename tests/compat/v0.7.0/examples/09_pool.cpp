// Four threads write to the primary with a pool for libpqxx, through switchovers and failovers:
//   09_pool etcd3://10.0.0.1 SCOPE "dbname=app user=app"             (create table written (n int))
#include <patroni/drivers/libpqxx.hpp>

#include <atomic>
#include <chrono>
#include <iostream>
#include <pqxx/pqxx>
#include <string>
#include <syncstream>
#include <thread>
#include <vector>

using patroni::Libpqxx;

void write_row(patroni::Pool<Libpqxx>& pool, int n) {
    try {
        const std::string server = pool.transaction([n](Libpqxx::Transaction& transaction) {
            transaction.work.exec("insert into written values (" + std::to_string(n) + ")");
            return transaction.server();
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
        std::cerr << failure.error() << '\n';
        return 1;
    }
}
