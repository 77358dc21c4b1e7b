// Reads once per second from the nearest replica that is at most 16 MB behind. If there is none, it
// reads from the primary:  10_near_replica etcd3://10.0.0.1 SCOPE "dbname=app user=app"
#include <patroni/monitor.hpp>

#include <chrono>
#include <iostream>
#include <libpq-fe.h>
#include <memory>
#include <string>
#include <thread>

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
        while (true) {
            const patroni::Selection replica = monitor.select(near, std::chrono::seconds(60));
            const std::unique_ptr<PGconn, decltype(&PQfinish)> connection(
                PQconnectdb(("host=" + replica.postgres.host +
                             " port=" + std::to_string(replica.postgres.port) +
                             " connect_timeout=2 " + argv[3])
                                .c_str()),
                &PQfinish);
            const std::unique_ptr<PGresult, decltype(&PQclear)> result(
                PQexec(connection.get(), "select count(*) from written"), &PQclear);
            if (PQresultStatus(result.get()) == PGRES_TUPLES_OK) {
                std::cout << PQgetvalue(result.get(), 0, 0) << " rows, read from "
                          << replica.member.name << std::endl;
            } else {
                std::cerr << PQerrorMessage(connection.get());
            }
            std::this_thread::sleep_for(std::chrono::seconds(1));
        }
    } catch (const patroni::Failure& failure) {
        std::cerr << to_line(failure.error()) << '\n';
        return 1;
    }
}
