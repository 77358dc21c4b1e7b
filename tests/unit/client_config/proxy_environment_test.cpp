// The cases are those of Go's httpproxy.
#include "client_config/proxy_environment.hpp"

#include <gtest/gtest.h>

#include <map>

namespace patroni::client_config {
namespace {

std::string proxy_of(std::string_view server, const std::map<std::string, std::string>& variables) {
    Environment environment;
    environment.variable = [&](const std::string& name) -> std::optional<std::string> {
        const auto found = variables.find(name);
        return found == variables.end() ? std::nullopt : std::optional(found->second);
    };
    const auto proxy = proxy_of_environment(parse_origin(server, 0).value(), environment);
    return proxy ? proxy->text() : "none";
}

TEST(ProxyOfEnvironment, EachSchemeHasItsVariable) {
    const std::map<std::string, std::string> both = {{"HTTP_PROXY", "plain:3128"},
                                                     {"https_proxy", "https://secure"}};
    EXPECT_EQ(proxy_of("http://a.b", both), "http://plain:3128");
    EXPECT_EQ(proxy_of("https://a.b", both), "https://secure:443");
    EXPECT_EQ(proxy_of("https://a.b", {{"HTTP_PROXY", "plain"}}), "none");
    EXPECT_EQ(proxy_of("https://a.b", {{"HTTPS_PROXY", ""}, {"https_proxy", "p"}}), "http://p:80");
    EXPECT_EQ(proxy_of("https://a.b", {{"HTTPS_PROXY", "socks5://p"}}), "socks5://p:1080");
    EXPECT_EQ(proxy_of("https://a.b", {{"HTTPS_PROXY", "http://p:x"}}), "none");
    EXPECT_EQ(proxy_of("http://a.b", {{"HTTP_PROXY", "p"}, {"REQUEST_METHOD", "GET"}}), "none");
}

TEST(ProxyOfEnvironment, Exceptions) {
    const std::string exceptions =
        "foobar.com, .barbaz.net, *.wildcard.io, 192.168.1.1, 192.168.1.2:81, 192.168.1.3:80, "
        "10.0.0.0/30, 2001:db8::52:0:1, [2001:db8::52:0:2]:443, [2001:db8::52:0:3]:80, "
        "2002:db8:a::45/64, :1, ";
    const auto is_excepted = [](const std::string& host, const std::string& list) {
        return proxy_of("http://" + host + ":80", {{"HTTP_PROXY", "p"}, {"no_proxy", list}}) ==
               "none";
    };
    for (const char* host :
         {"localhost", "127.0.0.1", "127.0.0.2", "[::1]", "192.168.1.1", "192.168.1.3", "10.0.0.2",
          "[2001:db8::52:0:1]", "[2001:db8::52:0:3]", "[2002:db8:a::123]", "www.barbaz.net",
          "foobar.com", "WWW.Foobar.com", "nested.wildcard.io"}) {
        EXPECT_TRUE(is_excepted(host, exceptions)) << host;
    }
    for (const char* host :
         {"[::2]", "192.168.1.2", "192.168.1.4", "10.0.0.4", "[2001:db8::52:0:2]",
          "[fe80::424b:c8be:1643:a1b6]", "barbaz.net", "foofoobar.com", "baz.com", "localhost.net",
          "local.localhost", "barbarbaz.net", "wildcard.io", "awildcard.io"}) {
        EXPECT_FALSE(is_excepted(host, exceptions)) << host;
        EXPECT_TRUE(is_excepted(host, "a, *")) << host;
    }
}

}  // namespace
}  // namespace patroni::client_config
