// Writes ten rows per second to the primary with a pool for libpq, through leader changes:
//   08_always_write etcd3://10.0.0.1 SCOPE "dbname=app user=app"     (create table written (n int))
#include <patroni/pool.hpp>

#include <chrono>
#include <iostream>
#include <libpq-fe.h>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <thread>

struct SqlError : std::runtime_error {
    SqlError(const PGconn* connection, const char* state)
        : std::runtime_error(PQerrorMessage(connection)), sqlstate(state != nullptr ? state : "") {}
    std::string sqlstate;  // It is empty if the connection has failed.
};

class Transaction {
public:
    explicit Transaction(PGconn* connection) : connection_(connection) { execute("BEGIN"); }
    ~Transaction() {
        if (PQtransactionStatus(connection_) != PQTRANS_IDLE) {
            PQclear(PQexec(connection_, "ROLLBACK"));
        }
    }
    Transaction(const Transaction&) = delete;
    Transaction& operator=(const Transaction&) = delete;

    void execute(const std::string& statement) {
        const std::unique_ptr<PGresult, decltype(&PQclear)> result(
            PQexec(connection_, statement.c_str()), &PQclear);
        const ExecStatusType status = PQresultStatus(result.get());
        if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK) {
            const bool is_open = PQstatus(connection_) == CONNECTION_OK;
            throw SqlError(connection_,
                           is_open ? PQresultErrorField(result.get(), PG_DIAG_SQLSTATE) : nullptr);
        }
    }
    void commit() {
        // After an error, COMMIT would roll back and report success. Any other statement fails.
        execute(PQtransactionStatus(connection_) == PQTRANS_INERROR ? "SELECT" : "COMMIT");
    }
    std::string server() const {
        return std::string(PQhost(connection_)) + ":" + PQport(connection_);
    }

private:
    PGconn* connection_;
};

struct Libpq {
    using Connection = std::unique_ptr<PGconn, decltype(&PQfinish)>;

    Connection connect(const patroni::HostPort& server) const {
        // Without the TCP settings, a statement waits for up to two minutes after a network outage.
        const std::string text = "host=" + server.host + " port=" + std::to_string(server.port) +
                                 " connect_timeout=2 tcp_user_timeout=10000 keepalives_idle=5"
                                 " keepalives_interval=1 " +
                                 options;
        Connection connection(PQconnectdb(text.c_str()), &PQfinish);
        if (PQstatus(connection.get()) != CONNECTION_OK) {
            throw SqlError(connection.get(), nullptr);
        }
        return connection;
    }
    static int socket(const Connection& connection) { return PQsocket(connection.get()); }
    static Transaction begin(Connection& connection) { return Transaction(connection.get()); }
    static std::optional<std::string> sqlstate(const std::exception& exception) {
        const auto* error = dynamic_cast<const SqlError*>(&exception);
        return error != nullptr ? std::optional(error->sqlstate) : std::nullopt;
    }

    std::string options;
};

void write_row(patroni::Pool<Libpq>& pool, int n) {
    try {
        const std::string server = pool.transaction([n](Transaction& transaction) {
            transaction.execute("insert into written values (" + std::to_string(n) + ")");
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
    } catch (const std::exception& error) {
        std::cerr << error.what() << '\n';
        return 1;
    }
}
