// For test_pool.py: pool_hook_tour SOURCE SCOPE "LIBPQ OPTIONS" "STATEMENT OF ON_CONNECT" STATEMENT
// Runs the statement twice in a pool of one connection. It prints one line for each driver, with
// Pool and with AsioPool.
#include <patroni/asio_pool.hpp>
#include <patroni/drivers/libpq.hpp>
#include <patroni/drivers/libpqxx.hpp>

#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>

#include <atomic>
#include <iostream>
#include <string>

namespace {

void execute(pqxx::work& work, const std::string& statement) {
    work.exec(statement);
}
void execute(patroni::Libpq::Transaction& transaction, const std::string& statement) {
    transaction.execute(statement);
}

class Tour {
public:
    Tour(const patroni::Seeds& seeds, std::string on_connect, std::string statement)
        : on_connect_(std::move(on_connect)), statement_(std::move(statement)), monitor_(seeds) {
        monitor_.select();
        monitor_.start_events([this](const patroni::TopologyEvent& event) {
            withdrawn_ += event.kind == patroni::TopologyEvent::Kind::not_writable ? 1 : 0;
        });
    }

    template <class Driver>
    void run(const Driver& driver) {
        const auto on_connect = [this](auto& transaction) {
            ++hooks_;
            execute(transaction, on_connect_);
        };
        const auto work = [this](auto& transaction) { execute(transaction, statement_); };

        patroni::Pool pool{monitor_, driver, {.max_connections = 1}, on_connect};
        print<Driver>(pool, [&] { pool.transaction(work); });

        boost::asio::thread_pool handlers(1);
        patroni::AsioPool asio_pool{
            handlers.get_executor(), monitor_, driver, {.max_connections = 1}, on_connect};
        print<Driver>(asio_pool,
                      [&] { asio_pool.async_transaction(work, boost::asio::use_future).get(); });
    }

private:
    template <class Driver>
    void print(const auto& pool, const auto& transaction) {
        for (int i = 0; i < 2; ++i) {
            try {
                transaction();
                std::cout << "ok ";
            } catch (const std::exception& error) {
                std::cout << Driver::sqlstate(error).value_or(error.what()) << ' ';
            }
        }
        std::cout << "hooks=" << hooks_.exchange(0) << " idle=" << pool.statistics().idle
                  << " withdrawn=" << withdrawn_ << '\n';
    }

    std::string on_connect_;
    std::string statement_;
    std::atomic<int> hooks_ = 0;
    std::atomic<int> withdrawn_ = 0;
    patroni::Monitor monitor_;
};

}  // namespace

int main(int argc, char** argv) try {
    if (argc != 6) {
        std::cerr << "usage: see the head of the source\n";
        return 2;
    }
    auto seeds = patroni::Seeds::from_url(argv[1]).value();
    seeds.scope = argv[2];
    Tour tour(seeds, argv[4], argv[5]);
    tour.run(patroni::Libpq{argv[3]});
    tour.run(patroni::Libpqxx{argv[3]});
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}
