// Finds the primary and queries all members in a coroutine of Boost.Asio:
//     07_asio http://10.0.0.1:8008[,URL...]
#include <patroni/asio.hpp>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <chrono>
#include <iostream>
#include <string>

namespace asio = boost::asio;

asio::awaitable<void> show(patroni::AsioMonitor& monitor, patroni::AsioClient& client,
                           int& exit_code) {
    const auto primary = co_await monitor.async_select(patroni::Selector{}, std::chrono::seconds(2),
                                                       asio::use_awaitable);
    if (!primary) {
        std::cerr << primary.error() << '\n';
        co_return;
    }
    std::cout << "writes go to " << primary->postgres.text() << '\n';

    const auto report = co_await client.async_status(std::chrono::seconds(2), asio::use_awaitable);
    if (!report) {
        std::cerr << report.error() << '\n';
        co_return;
    }
    for (const auto& cluster : report->clusters) {
        std::cout << cluster.scope << ": " << to_string(cluster.verdict) << '\n';
    }
    exit_code = 0;
}

int main(int argc, char** argv) {
    auto seeds = patroni::Seeds::api(argc > 1 ? argv[1] : "http://127.0.0.1:8008");
    if (!seeds) {
        std::cerr << seeds.error() << '\n';
        return 2;
    }
    asio::io_context io;
    patroni::AsioLoop loop;  // runs libpatroni on its own thread
    patroni::AsioMonitor monitor(io.get_executor(), loop, *seeds);
    patroni::AsioClient client(io.get_executor(), loop, *seeds);
    int exit_code = 1;
    asio::co_spawn(io, show(monitor, client, exit_code), asio::detached);
    io.run();
    return exit_code;
}
