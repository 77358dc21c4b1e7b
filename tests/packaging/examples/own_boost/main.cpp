// A program with its own Boost.Asio: its version, macros and flags differ from those of libpatroni.
#ifdef BOOST_ASIO_SEPARATE_COMPILATION
#include <boost/asio/impl/src.hpp>
#endif
#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <chrono>
#include <csignal>
#include <iostream>

namespace asio = boost::asio;

namespace {

constexpr std::chrono::milliseconds k_pause{1};

asio::awaitable<void> connect_to_closed_port() {
    asio::steady_timer timer(co_await asio::this_coro::executor, k_pause);
    co_await timer.async_wait(asio::use_awaitable);
    asio::ip::tcp::socket socket(co_await asio::this_coro::executor);
    const asio::ip::tcp::endpoint closed(asio::ip::address_v4::loopback(), 1);
    try {
        co_await socket.async_connect(closed, asio::use_awaitable);
    } catch (const boost::system::system_error& error) {
        if (error.code() == asio::error::connection_refused) {
            std::cout << "coroutine\n";
        }
    }
}

}  // namespace

// Prints one line for each part that works.
int main() {
    std::cout << std::unitbuf;
    patroni::Simulator simulator;
    simulator.add_cluster({.scope = "batman"});
    patroni::Client client{simulator.api("pg1").text()};
    std::cout << "primary " << client.status().clusters.at(0).primary.value_or("none") << '\n';

    asio::thread_pool pool(1);
    asio::post(pool, [] { std::cout << "thread\n"; });
    pool.join();

    asio::io_context io;
    asio::signal_set signals(io, SIGUSR1);
    signals.async_wait([&](boost::system::error_code error, int) {
        std::cout << (error ? "no signal\n" : "signal\n");
        asio::co_spawn(io, connect_to_closed_port, asio::detached);
    });
    asio::steady_timer timer(io, k_pause);
    timer.async_wait([](boost::system::error_code error) {
        std::cout << (error ? "no timer\n" : "timer\n");
        std::raise(SIGUSR1);
    });
    io.run();
}
