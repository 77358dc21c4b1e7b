// An HTTP server on one thread that keeps responding during a switchover or a failover:
//   14_http_server etcd3://10.0.0.1 "dbname=shop" 8080   (create table orders (item text unique))
//   curl -d figs http://127.0.0.1:8080/orders
//   curl http://127.0.0.1:8080/health
#include <patroni/asio.hpp>
#include <patroni/drivers/libpq.hpp>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http.hpp>

#include <chrono>
#include <csignal>
#include <iostream>
#include <string>

namespace asio = boost::asio;
namespace http = boost::beast::http;
using namespace std::chrono_literals;
using asio::ip::tcp;
using Pool = patroni::AsioPool<patroni::Libpq>;
using Request = http::request<http::string_body>;
using Response = http::response<http::string_body>;

static Response text(http::status status, const std::string& line) {
    return {status, 11, line + '\n'};
}

// The server ends only when no request waits for its response.
struct OpenRequest {
    OpenRequest() { ++count; }
    ~OpenRequest() { --count; }
    OpenRequest(const OpenRequest&) = delete;
    OpenRequest& operator=(const OpenRequest&) = delete;

    static inline int count = 0;
};

// Each reference is to an object of `main`, or of a coroutine that waits for the call.
// NOLINTBEGIN(cppcoreguidelines-avoid-reference-coroutine-parameters)

// Only this coroutine waits for the primary. The thread serves other requests in the meantime.
static asio::awaitable<Response> add_order(Pool& pool, const std::string& item) {
    try {
        co_await pool.async_transaction(
            [&](auto& transaction) {
                transaction.execute("insert into orders values ($1)", {item});
            },
            {.timeout = 5s}, asio::use_awaitable);
        co_return text(http::status::created, "stored");
    } catch (const patroni::Failure& failure) {
        std::cerr << failure.error() << '\n';
        if (failure.error().delivery == patroni::Delivery::may_have_been_sent) {
            co_return text(http::status::gateway_timeout, "the order may have been stored");
        }
        co_return text(http::status::service_unavailable, "the order was not stored. Try again");
    } catch (const patroni::LibpqError& error) {
        if (error.sqlstate == "23505") {  // unique_violation
            co_return text(http::status::conflict, "this order exists already");
        }
        std::cerr << error.what() << '\n';
        co_return text(http::status::internal_server_error, "the order was not stored");
    }
}

static asio::awaitable<Response> respond(Pool& pool, const Request& request) {
    if (request.method() == http::verb::post && request.target() == "/orders") {
        co_return co_await add_order(pool, request.body());
    }
    if (request.method() == http::verb::get && request.target() == "/health") {
        co_return text(http::status::ok, to_line(pool.statistics()));
    }
    co_return text(http::status::not_found, "use POST /orders or GET /health");
}

// An error of the socket ends this coroutine, and closes the connection.
static asio::awaitable<void> serve(Pool& pool, tcp::socket socket) {
    boost::beast::tcp_stream stream(std::move(socket));
    boost::beast::flat_buffer buffer;
    for (bool keep_alive = true; keep_alive;) {
        Request request;
        stream.expires_after(60s);
        co_await http::async_read(stream, buffer, request, asio::use_awaitable);
        const OpenRequest open;
        Response response = co_await respond(pool, request);
        keep_alive = request.keep_alive();
        response.version(request.version());
        response.keep_alive(keep_alive);
        response.prepare_payload();
        stream.expires_after(60s);
        co_await http::async_write(stream, response, asio::use_awaitable);
    }
}

static asio::awaitable<void> accept_clients(Pool& pool, tcp::acceptor& acceptor) {
    for (;;) {
        auto [error, socket] = co_await acceptor.async_accept(asio::as_tuple(asio::use_awaitable));
        if (error) {  // The process may have no free descriptor.
            std::cerr << "cannot accept a client: " << error.message() << '\n';
            asio::steady_timer pause(acceptor.get_executor(), 100ms);
            co_await pause.async_wait(asio::use_awaitable);
        } else {
            asio::co_spawn(acceptor.get_executor(), serve(pool, std::move(socket)), asio::detached);
        }
    }
}

// NOLINTEND(cppcoreguidelines-avoid-reference-coroutine-parameters)

int main(int argc, char** argv) try {
    if (argc != 4) {
        std::cerr << "usage: 14_http_server SOURCE \"LIBPQ OPTIONS\" PORT\n";
        return 2;
    }
    asio::io_context io;
    patroni::Monitor monitor{argv[1]};
    Pool pool{io.get_executor(), monitor, patroni::Libpq{argv[2]}, {.max_connections = 8}};

    const auto port = static_cast<asio::ip::port_type>(std::stoi(argv[3]));
    tcp::acceptor acceptor(io, {asio::ip::address_v4::loopback(), port});
    asio::co_spawn(io, accept_clients(pool, acceptor), asio::detached);
    asio::signal_set signals(io, SIGINT, SIGTERM);
    bool is_closed = false;
    signals.async_wait([&](const auto&, int) {
        pool.close();  // Running transactions finish, and all others fail without an effect.
        is_closed = true;
    });
    while (!is_closed || OpenRequest::count > 0) {
        io.run_one();
    }
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}
