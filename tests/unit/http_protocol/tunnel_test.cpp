#include "http_protocol/tunnel.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::http_protocol {
namespace {

using namespace std::string_literals;

Origin host_behind(std::string_view proxy, HostPort host = {"api", 6443}) {
    Origin origin{true, std::move(host)};
    origin.way = std::make_shared<const Url>(parse_url(proxy).value());
    return origin;
}

std::string take_unsent(Tunnel& tunnel) {
    std::string text(tunnel.unsent());
    tunnel.sent(text.size());
    return text;
}

/// "open", "more", or the error that ends it.
std::string after(Tunnel& tunnel, std::string_view bytes) {
    const auto is_open = tunnel.receive(bytes);
    return !is_open ? to_line(is_open.error()) : *is_open ? "open" : "more";
}

TEST(Tunnel, HttpConnect) {
    auto tunnel = Tunnel::create(host_behind("http://anna:s3%40cret@p:3128")).value();
    const std::string request = take_unsent(tunnel);
    EXPECT_TRUE(request.starts_with("CONNECT api:6443 HTTP/1.1\r\nHost: api:6443\r\n")) << request;
    EXPECT_TRUE(request.ends_with("\r\nProxy-Authorization: Basic YW5uYTpzM0BjcmV0\r\n\r\n"));
    EXPECT_EQ(after(tunnel, "HTTP/1.1 200 Connection est"), "more");
    EXPECT_EQ(after(tunnel, "ablished\r\nX: y\r\n\r\n"), "open");

    auto plain = Tunnel::create(host_behind("http://p:3128", {"fd00::1", 443})).value();
    const std::string without_login = take_unsent(plain);
    EXPECT_TRUE(without_login.starts_with("CONNECT [fd00::1]:443 HTTP/1.1\r\n"));
    EXPECT_EQ(without_login.find("Proxy-Authorization"), std::string::npos);
}

TEST(Tunnel, HttpRefusalHasTheReason) {
    const auto refusal = [](std::string_view proxy, std::string_view answer) {
        auto tunnel = Tunnel::create(host_behind(proxy)).value();
        return after(tunnel, answer);
    };
    EXPECT_EQ(refusal("http://p:3128", "HTTP/1.1 407 Login, please\r\nContent-Length: 9\r\n\r\n"),
              "it responded with HTTP 407: it requires credentials, as in "
              "http://USER:PASSWORD@HOST:PORT: \"Login, please\"");
    EXPECT_EQ(
        refusal("http://a:b@p:3128", "HTTP/1.1 407 Not YTpi\r\n\r\n"),
        "it responded with HTTP 407: the user or password in its URL is wrong: \"Not (hidden)\"");
    EXPECT_EQ(refusal("http://p:3128", "HTTP/1.0 502 Bad Gateway\r\n\r\n"),
              "it responded with HTTP 502: \"Bad Gateway\"");
    EXPECT_THAT(refusal("http://p:3128", "SSH-2.0-OpenSSH\r\n"), ::testing::HasSubstr("HTTP"));
}

TEST(Tunnel, Socks) {
    auto tunnel = Tunnel::create(host_behind("socks5://p:1080")).value();
    EXPECT_EQ(take_unsent(tunnel), "\5\1\0"s);
    EXPECT_EQ(after(tunnel, "\5"), "more");
    EXPECT_EQ(after(tunnel, "\0"s), "more");
    EXPECT_EQ(take_unsent(tunnel), "\5\1\0\3\3api\x19\x2b"s) << "the proxy finds the address";
    EXPECT_EQ(after(tunnel, "\5\0\0\1\0\0\0\0\0"s), "more");
    EXPECT_EQ(after(tunnel, "\0"s), "open");
}

TEST(Tunnel, SocksWithCredentialsAndAddresses) {
    auto tunnel = Tunnel::create(host_behind("socks5://anna:pw@p", {"10.0.0.1", 443})).value();
    EXPECT_EQ(take_unsent(tunnel), "\5\2\0\2"s);
    EXPECT_EQ(after(tunnel, "\5\2"), "more");
    EXPECT_EQ(take_unsent(tunnel), "\1\4anna\2pw");
    EXPECT_EQ(after(tunnel, "\1\0"s), "more");
    EXPECT_EQ(take_unsent(tunnel), "\5\1\0\1\x0a\0\0\1\1\xbb"s);
    EXPECT_EQ(after(tunnel, "\5\0\0\3\2ab\0"s), "more");
    EXPECT_EQ(after(tunnel, "\0"s), "open");

    auto v6 = Tunnel::create(host_behind("socks5://p", {"::1", 443})).value();
    take_unsent(v6);
    after(v6, "\5\0"s);
    EXPECT_EQ(take_unsent(v6), "\5\1\0\4"s + std::string(15, '\0') + "\1\1\xbb");
}

TEST(Tunnel, SocksRefusal) {
    const auto begin = [](std::string_view proxy) {
        auto tunnel = Tunnel::create(host_behind(proxy)).value();
        take_unsent(tunnel);
        return tunnel;
    };
    auto wants_login = begin("socks5://p");
    EXPECT_EQ(after(wants_login, "\5\xff"),
              "it requires credentials, as in socks5://USER:PASSWORD@HOST:PORT");
    auto refuses_login = begin("socks5://a:b@p");
    after(refuses_login, "\5\2");
    EXPECT_EQ(after(refuses_login, "\1\1"), "the user or password in its URL is wrong");
    auto no_connection = begin("socks5://p");
    after(no_connection, "\5\0"s);
    EXPECT_EQ(after(no_connection, "\5\5"), "it cannot connect: connection refused");
    auto unknown_code = begin("socks5://p");
    after(unknown_code, "\5\0"s);
    EXPECT_EQ(after(unknown_code, "\5\xee"), "it cannot connect: it gave no reason");
    auto http = begin("socks5://p");
    EXPECT_EQ(after(http, "HTTP/1.1 400 Bad Request\r\n\r\n"), "it does not use SOCKS 5");
}

}  // namespace
}  // namespace patroni::http_protocol
