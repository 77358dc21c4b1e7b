#include "patroni-router/login_reader.hpp"

#include "unit/patroni-router/scripted_postgres.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::testing {
namespace {

using router::LoginReader;

constexpr auto k_server_turn = LoginReader::State::waits_for_server;
constexpr auto k_client_turn = LoginReader::State::waits_for_client;
constexpr auto k_login_ended = LoginReader::State::ended;

std::string big_endian(std::size_t number, int bytes) {
    std::string text;
    for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
        text += static_cast<char>(number >> shift & 0xff);
    }
    return text;
}

std::string typed_message(char type, const std::string& body) {
    return type + big_endian(body.size() + 4, 4) + body;
}

std::string authentication(std::size_t code, const std::string& data = "") {
    return typed_message('R', big_endian(code, 4) + data);
}

/// The content looks like the end of a login without encryption.
std::string tls_record(char type, std::size_t size) {
    return type + "\3\3"s + big_endian(size, 2) + std::string(size, 'Z');
}
std::string tls_handshake(std::size_t size) {
    return tls_record(0x16, size);
}
std::string tls_data(std::size_t size) {
    return tls_record(0x17, size);
}
std::string gss_packet(std::size_t size) {
    return big_endian(size, 4) + std::string(size, 'Z');
}

struct LoginStep {
    bool is_from_client;
    std::string bytes;
    LoginReader::State after;
};

LoginStep client_sends(std::string bytes, LoginReader::State after = k_server_turn) {
    return {true, std::move(bytes), after};
}
LoginStep server_sends(std::string bytes, LoginReader::State after) {
    return {false, std::move(bytes), after};
}

void play_step(LoginReader& reader, const LoginStep& step, std::size_t piece_size) {
    for (std::size_t at = 0; at < step.bytes.size(); at += piece_size) {
        ASSERT_NE(reader.state(), k_login_ended) << "at byte " << at;
        const auto piece = std::string_view(step.bytes).substr(at, piece_size);
        if (step.is_from_client) {
            reader.on_client_data(piece);
        } else {
            reader.on_server_data(piece);
        }
    }
    EXPECT_EQ(reader.state(), step.after);
}

/// Plays the steps in pieces of several sizes.
void expect_login(const std::string& greeting, const std::vector<LoginStep>& steps) {
    for (const std::size_t piece_size : {1U, 2U, 3U, 7U, 100'000U}) {
        LoginReader reader(greeting);
        for (std::size_t i = 0; i < steps.size(); ++i) {
            SCOPED_TRACE("step " + std::to_string(i) + ", pieces of " + std::to_string(piece_size));
            play_step(reader, steps[i], piece_size);
        }
    }
}

const std::string k_parameter = typed_message('S', "TimeZone\0Z\0"s);
const std::string k_welcome = k_authentication_ok + k_parameter + k_ready_for_query;
const std::string k_login_error = typed_message('E', "C28P01\0\0"s);

TEST(LoginReader, EndsWithReadyForQuery) {
    expect_login(k_startup_message, {server_sends(k_authentication_ok, k_server_turn),
                                     server_sends(k_parameter, k_server_turn),
                                     server_sends(typed_message('N', "Mhint\0\0"s), k_server_turn),
                                     server_sends(k_ready_for_query, k_login_ended)});
}

TEST(LoginReader, EndsWithAnErrorEvenAfterTheAuthentication) {
    expect_login(k_startup_message, {server_sends(k_login_error, k_login_ended)});
    expect_login(k_startup_message,
                 {server_sends(k_authentication_ok + k_login_error, k_login_ended)});
}

TEST(LoginReader, FollowsPasswordAndMd5) {
    for (const std::string& request : {authentication(3), authentication(5, "ZEZE")}) {
        expect_login(k_startup_message, {server_sends(request, k_client_turn),
                                         client_sends(typed_message('p', "secret\0"s)),
                                         server_sends(k_welcome, k_login_ended)});
    }
}

TEST(LoginReader, FollowsScram) {
    expect_login(k_startup_message,
                 {server_sends(authentication(10, "SCRAM-SHA-256\0\0"s), k_client_turn),
                  client_sends(typed_message('p', "first")),
                  server_sends(authentication(11, k_ready_for_query), k_client_turn),
                  client_sends(typed_message('p', "final")),
                  server_sends(authentication(12, "v=proof"), k_server_turn),
                  server_sends(k_welcome, k_login_ended)});
}

TEST(LoginReader, FollowsGssAuthentication) {
    expect_login(k_startup_message,
                 {server_sends(authentication(7), k_client_turn),
                  client_sends(typed_message('p', std::string(3000, 't'))),
                  server_sends(authentication(8, "token") + k_authentication_ok, k_server_turn),
                  server_sends(k_ready_for_query, k_login_ended)});
}

TEST(LoginReader, SkipsNegotiateProtocolVersion) {
    expect_login(k_startup_message,
                 {server_sends(typed_message('v', std::string(8, '\0')), k_server_turn),
                  server_sends(authentication(3), k_client_turn)});
}

TEST(LoginReader, WaitsForTheRestOfAPassword) {
    const std::string password = typed_message('p', "secret\0"s);
    expect_login(
        k_startup_message + password.substr(0, 2),
        {server_sends(authentication(3), k_client_turn),
         client_sends(password.substr(2, 6), k_client_turn), client_sends(password.substr(8))});
}

TEST(LoginReader, WaitsForTheClientAfterRefusedEncryption) {
    for (const std::string& request : {k_ssl_request, k_gss_encryption_request}) {
        expect_login(request, {server_sends("N", k_client_turn)});
        expect_login(request, {server_sends(k_login_error, k_login_ended)});
    }
}

TEST(LoginReader, SurvivesImpossibleLengths) {
    expect_login(
        k_startup_message,
        {server_sends("S\0\0\0\0"s, k_server_turn), server_sends("R\0\0\0\4"s, k_server_turn),
         server_sends("R\xff\xff\xff\xff"s + k_welcome, k_server_turn)});
}

TEST(LoginReader, FollowsScramInTls13) {
    expect_login(k_ssl_request,
                 {server_sends("S", k_client_turn), client_sends(tls_handshake(512)),
                  server_sends(tls_handshake(122) + tls_data(2000), k_client_turn),
                  client_sends(tls_record(0x14, 1) + tls_data(69) + tls_data(80)),
                  server_sends(tls_data(74) + tls_data(74) + tls_data(60), k_client_turn),
                  client_sends(tls_data(100)), server_sends(tls_data(110), k_client_turn),
                  client_sends(tls_data(180)), server_sends(tls_data(480), k_login_ended)});
}

TEST(LoginReader, FollowsTrustInTls12) {
    expect_login(k_ssl_request,
                 {server_sends("S", k_client_turn), client_sends(tls_handshake(200)),
                  server_sends(tls_handshake(2000), k_client_turn),
                  client_sends(tls_handshake(70) + tls_record(0x14, 1) + tls_handshake(40)),
                  server_sends(tls_handshake(1000), k_client_turn), client_sends(tls_data(80)),
                  server_sends(tls_data(336), k_login_ended)});
}

TEST(LoginReader, FollowsDirectTls) {
    const std::string hello = tls_handshake(512);
    EXPECT_EQ(LoginReader(hello).state(), k_server_turn);
    EXPECT_EQ(LoginReader(hello.substr(0, 1)).state(), k_client_turn);
    expect_login(
        hello.substr(0, 3),
        {client_sends(hello.substr(3)), server_sends(tls_data(2000), k_client_turn),
         client_sends(tls_data(69) + tls_data(80)), server_sends(tls_data(420), k_login_ended)});
}

TEST(LoginReader, EndsIfAnEncryptedSessionIsBusy) {
    LoginReader reader(tls_handshake(512));
    for (int i = 0; i < 9; ++i) {
        reader.on_server_data(tls_data(40));
        reader.on_client_data(tls_data(40));
    }
    EXPECT_EQ(reader.state(), k_login_ended);
}

TEST(LoginReader, FollowsGssEncryption) {
    expect_login(k_gss_encryption_request,
                 {server_sends("G", k_client_turn), client_sends(gss_packet(700)),
                  server_sends(gss_packet(400), k_client_turn), client_sends(gss_packet(120)),
                  server_sends(gss_packet(460), k_login_ended)});
}

}  // namespace
}  // namespace patroni::testing
