// Requests through a proxy. One connection of the server is both the proxy and the host behind it.
#include "base/logging.hpp"
#include "unit/transport/client_test.hpp"
#include "unit/transport/test_certificates.hpp"

#include <gmock/gmock.h>

namespace patroni::transport::test {
namespace {

using namespace std::string_literals;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::StartsWith;

class ByProxy : public ClientTest {
protected:
    static const TestPki& pki() {
        static const TestPki pki;
        return pki;
    }

    Call call_by(const std::string& scheme, std::uint16_t port, bool tls = true) const {
        Call call = call_to(6443);
        call.origin = Origin{tls, {"api.invalid", 6443}};
        call.origin.way = std::make_shared<const Url>(
            parse_url(scheme + "://anna:s3cret@127.0.0.1:" + std::to_string(port)).value());
        TlsSettings settings;
        settings.ca_file = pki().path("ca.pem");
        call.tls = std::make_shared<const TlsSettings>(std::move(settings));
        return call;
    }
};

TEST_F(ByProxy, AnHttpsHost) {
    const ContextPtr host = pki().server("DNS:api.invalid");
    std::string asked;
    LoopbackServer server([&](Peer& peer) {
        asked = peer.read_request();
        peer.send("HTTP/1.1 200 OK\r\n\r\n");
        peer.start_tls(host.get());
        EXPECT_THAT(peer.read_request(),
                    AllOf(StartsWith("GET / HTTP/1.1\r\nHost: api.invalid:6443\r\n"),
                          ::testing::Not(HasSubstr("Proxy"))));
        peer.send(k_kept_answer);
    });
    EXPECT_EQ(text_of(fetch(call_by("http", server.port()))), "200 ok");
    EXPECT_THAT(asked, StartsWith("CONNECT api.invalid:6443 HTTP/1.1\r\n"));
}

TEST_F(ByProxy, AnHttpsProxy) {
    const ContextPtr proxy = pki().server("IP:127.0.0.1");
    const ContextPtr host = pki().server("DNS:api.invalid");
    const std::string large(300'000, 'x');
    LoopbackServer server(
        [&](Peer& peer) {
            EXPECT_THAT(peer.read_request(), StartsWith("CONNECT "));
            peer.send("HTTP/1.1 200 OK\r\n\r\n");
            peer.start_tls(host.get());
            EXPECT_THAT(peer.read_request(), ::testing::EndsWith(large));
            peer.send("HTTP/1.1 200 OK\r\nContent-Length: 300000\r\n\r\n" + large);
        },
        proxy.get());
    Call call = call_by("https", server.port());
    call.request.method = "POST";
    call.request.body = large;
    const Outcome outcome = fetch(std::move(call));
    ASSERT_TRUE(outcome) << text_of(outcome);
    EXPECT_EQ(outcome->body, large);
}

TEST_F(ByProxy, Socks) {
    const ContextPtr host = pki().server("DNS:api.invalid");
    LoopbackServer server([&](Peer& peer) {
        EXPECT_EQ(peer.read_bytes(4), "\5\2\0\2"s);
        peer.send("\5\0"s);
        EXPECT_EQ(peer.read_bytes(18), "\5\1\0\3\13api.invalid\x19\x2b"s);
        peer.send("\5\0\0\1\0\0\0\0\0\0"s);
        peer.start_tls(host.get());
        peer.read_request();
        peer.send(k_kept_answer);
    });
    EXPECT_EQ(text_of(fetch(call_by("socks5", server.port()))), "200 ok");
}

TEST_F(ByProxy, AnHttpHost) {
    std::string asked;
    LoopbackServer server([&](Peer& peer) {
        asked = peer.read_request();
        peer.send(peer.number() == 1 ? k_kept_answer : "HTTP/1.1 407 Who?\r\n\r\n");
    });
    EXPECT_EQ(text_of(fetch(call_by("http", server.port(), false))), "200 ok");
    EXPECT_THAT(asked, AllOf(StartsWith("GET http://api.invalid:6443/ HTTP/1.1\r\n"),
                             HasSubstr("\r\nHost: api.invalid:6443\r\n"),
                             HasSubstr("\r\nProxy-Authorization: Basic YW5uYTpzM2NyZXQ=\r\n")));
    EXPECT_THAT(text_of(fetch(call_by("http", server.port(), false))),
                HasSubstr(": it responded with HTTP 407: the user or password"));
}

TEST_F(ByProxy, FailuresNameTheProxyAndNoSecret) {
    const auto failure = [&](std::uint16_t port) {
        Call call = call_by("http", port);
        call.deadlines.connect = milliseconds(100);
        std::string trace;
        HttpClient::Options options;
        options.log = trace_log([&](std::string_view line) { trace += line; });
        make_client(std::move(options));
        const Outcome outcome = fetch(std::move(call));
        make_client({});
        EXPECT_FALSE(outcome);
        EXPECT_EQ(outcome.error().delivery, Delivery::not_sent);
        EXPECT_EQ(outcome.error().endpoint, "https://api.invalid:6443");
        std::string line = text_of(outcome);
        for (const char* secret : {"s3cret", "YW5uYTpzM2NyZXQ"}) {
            EXPECT_EQ((line + trace).find(secret), std::string::npos);
        }
        const std::string proxy = "the proxy http://127.0.0.1:" + std::to_string(port) + ": ";
        const auto at = line.find(proxy);
        return at == std::string::npos ? line : line.erase(at, proxy.size());
    };
    LoopbackServer refuses([](Peer& peer) {
        peer.read_request();
        peer.send("HTTP/1.1 403 Forbidden\r\n\r\n");
    });
    LoopbackServer closes([](Peer& peer) { peer.read_request(); });
    LoopbackServer hangs([](Peer& peer) { peer.wait_for_close(); });
    EXPECT_EQ(failure(refuses.port()), "unreachable: it responded with HTTP 403");
    EXPECT_EQ(failure(closes.port()), "reset: it closed the connection without a response");
    EXPECT_EQ(failure(hangs.port()),
              "timeout: no response in 300 ms to the request for a connection to api.invalid:6443");
    EXPECT_THAT(failure(closed_port()),
                StartsWith("connect_refused: connection refused: nothing listens"));
}

}  // namespace
}  // namespace patroni::transport::test
