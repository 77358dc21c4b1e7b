// Writes ten rows per second to the primary, through switchovers and failovers:
//   08_always_write etcd3://10.0.0.1 SCOPE "dbname=app user=app"     (create table written (n int))
// A row whose result is unknown is reported and not written again, because it may be committed.
#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>

#include <chrono>
#include <iostream>
#include <libpq-fe.h>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <sys/socket.h>
#include <thread>

namespace {

struct Session {
    std::unique_ptr<PGconn, decltype(&PQfinish)> connection{nullptr, &PQfinish};
    patroni::HostPort endpoint;
    std::uint64_t generation = 0;
};

/// Throws patroni::Failure after 60 seconds without a primary.
Session connect(patroni::Monitor& monitor, patroni::PoolGuard& guard, const std::string& options) {
    while (true) {
        Session session;
        session.endpoint = monitor.select({}, std::chrono::seconds(60)).postgres;
        session.generation = guard.generation(session.endpoint);
        session.connection.reset(PQconnectdb(("host=" + session.endpoint.host +
                                              " port=" + std::to_string(session.endpoint.port) +
                                              " connect_timeout=2 " + options)
                                                 .c_str()));
        if (PQstatus(session.connection.get()) == CONNECTION_OK) {
            return session;
        }
        std::cerr << PQerrorMessage(session.connection.get());
        guard.report_error(session.endpoint, 0, "");
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
}

/// True if the connection has ended, which can happen after the commit. With any other error, the
/// server has rejected the statement. 40003 is statement_completion_unknown.
bool may_be_committed(std::string_view sqlstate) {
    return sqlstate.empty() || sqlstate.starts_with("08") || sqlstate.starts_with("57P") ||
           sqlstate == "40003";
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 4) {
        std::cerr << "usage: 08_always_write SOURCE SCOPE \"LIBPQ OPTIONS\"\n";
        return 2;
    }
    try {
        auto seeds = patroni::Seeds::from_url(argv[1]).value();
        seeds.scope = argv[2];
        patroni::Monitor monitor{seeds};
        patroni::PoolGuard guard{monitor, {}};
        Session session = connect(monitor, guard, argv[3]);
        // A hung server would resume its statement later, when another member is already the
        // primary. So the monitor's thread closes the connection even while it is in use.
        std::mutex mutex;
        int in_use = -1;
        guard.on_clear([&](const patroni::PoolClear& clear) {
            const std::lock_guard lock(mutex);
            if (clear.cut_in_use && in_use >= 0 && clear.endpoint == session.endpoint) {
                shutdown(in_use, SHUT_RDWR);
            }
        });
        const auto use = [&](int socket) {
            const std::lock_guard lock(mutex);
            in_use = socket;
        };
        for (int n = 1;;) {
            // An old primary may still accept writes without the lock. They would be lost.
            if (!guard.is_current(session.endpoint, session.generation)) {
                session = connect(monitor, guard, argv[3]);
                continue;
            }
            const std::string insert = "insert into written values (" + std::to_string(n) + ")";
            use(PQsocket(session.connection.get()));
            const std::unique_ptr<PGresult, decltype(&PQclear)> result(
                PQexec(session.connection.get(), insert.c_str()), &PQclear);
            use(-1);
            if (PQresultStatus(result.get()) == PGRES_COMMAND_OK) {
                std::cout << n++ << ' ' << session.endpoint.text() << std::endl;
                std::this_thread::sleep_for(std::chrono::milliseconds(100));
                continue;
            }
            const char* field = PQresultErrorField(result.get(), PG_DIAG_SQLSTATE);
            const std::string_view sqlstate = field != nullptr ? field : "";
            std::cerr << PQerrorMessage(session.connection.get());
            guard.report_error(session.endpoint, session.generation, sqlstate);
            if (may_be_committed(sqlstate)) {
                std::cerr << "row " << n++ << " may have been committed, so it is not repeated\n";
            }
            std::this_thread::sleep_for(std::chrono::milliseconds(50));
            session = connect(monitor, guard, argv[3]);
        }
    } catch (const patroni::Failure& failure) {
        std::cerr << to_line(failure.error()) << '\n';
        return 1;
    }
}
