#include "postgres/connection.hpp"

#include "unit/patroni-router/scripted_postgres.hpp"

#include <gtest/gtest.h>

#include <string>

namespace patroni::postgres {
namespace {

TEST(Connection, ReturnsTheReasonOfAFailure) {
    const auto connection = Connection::open({{"host", "/nonexistent"},
                                              {"port", "5432"},
                                              {"user", "nobody"},
                                              {"password", "s3cret"},
                                              {"dbname", "none"}});
    if (!connection) {
        // libpq is not installed.
        EXPECT_EQ(connection.error().kind, patroni::ErrorKind::unsupported);
        EXPECT_NE(connection.error().message.find("libpq5"), std::string::npos);
        return;
    }
    EXPECT_FALSE(connection->is_open());
    EXPECT_EQ(connection->failure().sqlstate, "");
    EXPECT_NE(connection->failure().text.find("/nonexistent"), std::string::npos);
    EXPECT_EQ(connection->failure().text.find("s3cret"), std::string::npos);
}

TEST(Connection, RefusesAnUnknownOption) {
    const auto connection = Connection::open({{"no_such_option", "1"}});
    if (!connection) {
        GTEST_SKIP() << connection.error().message;
    }
    EXPECT_FALSE(connection->is_open());
    EXPECT_NE(connection->failure().text.find("no_such_option"), std::string::npos);
}

/// Returns what the client sends if the server requests the password in clear text.
std::string response_to_clear_text(const std::function<void(const Parameters&)>& connect) {
    using namespace std::string_literals;
    std::string response;
    {
        patroni::testing::ScriptedPostgres server;
        server.set_scripts({[&](patroni::testing::BlockingSocket& client) {
            const std::string size = client.receive(4);
            client.receive(static_cast<unsigned char>(size.back()) - size.size());
            client.send("R\0\0\0\x08\0\0\0\x03"s);
            response = client.receive("p\0\0\0\x0bs3cret\0"s.size());
        }});
        connect({{"host", "127.0.0.1"},
                 {"port", std::to_string(server.port())},
                 {"user", "pgbouncer"},
                 {"password", "s3cret"},
                 {"sslmode", "disable"},
                 {"gssencmode", "disable"}});
    }
    return response;
}

TEST(Connection, SendsAClearTextPasswordOnlyToAServerThatTheUserHasNamed) {
    static constexpr std::chrono::seconds k_limit{10};
    const auto libpq = load_libpq();
    if (!libpq || (*libpq)->version() < 160000) {
        GTEST_SKIP() << "needs libpq 16";
    }
    const auto sent = [](auto open) {
        return response_to_clear_text(open).find("s3cret") != std::string::npos;
    };
    EXPECT_TRUE(sent([](const Parameters& to) { std::ignore = Connection::open(to, k_limit); }));
    EXPECT_FALSE(sent([](Parameters to) { std::ignore = Connection::open_warily(to, k_limit); }));
}

}  // namespace
}  // namespace patroni::postgres
