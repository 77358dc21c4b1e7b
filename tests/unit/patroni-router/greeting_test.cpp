#include "patroni-router/greeting.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace patroni::testing {
namespace {

using namespace std::string_literals;
using router::FirstPacket;
using router::Greeting;
using router::parse_first_packet;
using Kind = FirstPacket::Kind;
using Verdict = Greeting::Verdict;

const std::string k_ssl = "\0\0\0\x08\x04\xd2\x16\x2f"s;
const std::string k_gss = "\0\0\0\x08\x04\xd2\x16\x30"s;
const std::string k_cancel = "\0\0\0\x10\x04\xd2\x16\x2e\0\0\0\1\0\0\0\2"s;
const std::string k_startup = "\0\0\0\x13\0\3\0\0user\0app\0\0\0"s;

TEST(FirstPacket, HasAKind) {
    EXPECT_EQ(parse_first_packet(k_ssl).kind, Kind::encryption_request);
    EXPECT_EQ(parse_first_packet(k_gss).kind, Kind::encryption_request);
    EXPECT_EQ(parse_first_packet(k_cancel).kind, Kind::cancel);
    EXPECT_EQ(parse_first_packet(k_startup).kind, Kind::startup);
    EXPECT_EQ(parse_first_packet("\x16\x03\x01").kind, Kind::tls);
    EXPECT_EQ(parse_first_packet("GET / HTTP/1.1\r\n").kind, Kind::unknown);
    // PostgreSQL 14 removed version 2 of the protocol.
    EXPECT_EQ(parse_first_packet("\0\0\0\x13\0\2\0\0user\0app\0\0\0"s).kind, Kind::unknown);
}

TEST(FirstPacket, IsIncompleteUntilTheLastByte) {
    for (const std::string& packet : {k_cancel, k_startup, k_ssl}) {
        for (std::size_t size = 0; size < packet.size(); ++size) {
            EXPECT_EQ(parse_first_packet(packet.substr(0, size)).kind, Kind::incomplete) << size;
        }
    }
}

TEST(Greeting, ContinuesWithoutEncryptionIfTheServerRefusesIt) {
    Greeting greeting;
    greeting.on_client_data(k_ssl);
    EXPECT_EQ(greeting.on_server_data("N"), Verdict::unencrypted);
    EXPECT_EQ(greeting.release_response(), "N");
    greeting.on_client_data(k_startup);
    EXPECT_EQ(greeting.client_data(), k_startup) << "for the next server, if this one shuts down";
    EXPECT_EQ(greeting.on_server_data("R\0\0\0\x08\0\0\0\0"s), Verdict::decided);
}

TEST(Greeting, IsDecidedWhenTheServerAcceptsEncryption) {
    Greeting greeting;
    greeting.on_client_data(k_ssl);
    EXPECT_EQ(greeting.on_server_data("S"), Verdict::decided);
    EXPECT_EQ(greeting.release_response(), "S");
}

TEST(Greeting, NeedsAnotherServerIfThisOneShutsDown) {
    const std::string error =
        router::error_response("57P03", "the database system is shutting down", "");
    for (std::size_t size = 1; size < error.size(); ++size) {
        Greeting greeting;
        greeting.on_client_data(k_startup);
        EXPECT_EQ(greeting.on_server_data(error.substr(0, size)), Verdict::incomplete) << size;
        EXPECT_EQ(greeting.on_server_data(error.substr(size)), Verdict::unavailable) << size;
    }
}

TEST(Greeting, FindsAFullServerUntilTheClientHasSentAPassword) {
    for (const std::string& before : {""s, "R\0\0\0\x08\0\0\0\0"s}) {
        Greeting greeting;
        greeting.on_client_data(k_startup);
        const std::string response = before + router::error_response("53300", "zu viele", "");
        EXPECT_EQ(greeting.on_server_data(response), Verdict::full);
        EXPECT_EQ(greeting.release_response(), response);
    }
}

TEST(Greeting, IsDecidedByAWrongPassword) {
    Greeting greeting;
    greeting.on_client_data(k_startup);
    const std::string error = "E\0\0\0\x1aSFATAL\0C28P01\0Mwrong\0\0"s;
    EXPECT_EQ(greeting.on_server_data(error), Verdict::decided);
    EXPECT_EQ(greeting.release_response(), error);
}

TEST(Greeting, RefusesAClientThatSendsTooMuch) {
    Greeting greeting;
    EXPECT_TRUE(greeting.on_client_data(std::string(10'000, 'x')));
    EXPECT_FALSE(greeting.on_client_data("x"));
}

TEST(Greeting, AcceptsAnErrorOfProtocol2) {
    Greeting greeting;
    greeting.on_client_data(k_startup);
    EXPECT_EQ(greeting.on_server_data("Ecould not fork new process for connection: ...\0"s),
              Verdict::decided);
}

}  // namespace
}  // namespace patroni::testing
