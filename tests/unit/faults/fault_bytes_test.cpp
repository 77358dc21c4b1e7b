// TLS that breaks at an exact byte of the handshake or the response, for every query, command and
// source.
#include "support/descriptors.hpp"
#include "unit/faults/byte_relay.hpp"
#include "unit/faults/fault_lab.hpp"
#include "unit/faults/faulty_member.hpp"
#include "unit/faults/member_calls.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <ostream>
#include <unistd.h>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using Then = Cut::Then;
using Kind = Seeds::Kind;

/// The position of the fault. A run without faults counts the records first.
enum class At {
    first_byte,
    first_header,    ///< In the header of the server's first record.
    server_hello,    ///< In the body of that record.
    last_handshake,  ///< In the last record of the server's handshake.
    handshake_end,   ///< The client continues, the server does not.
    ticket,          ///< In a record before the response.
    before_answer,
    in_head,
    after_head,  ///< Only for responses with a body.
    in_body,     ///< Only for responses with a body.
    before_goodbye,
    in_goodbye,
    request,  ///< In the client's record with the request.
};

struct BytesRow {
    const char* name;
    At at;
    Then then;
    Expected expected;
    /// True if the row also applies to sources. etcd's responses have other records, so only faults
    /// up to `before_answer` do.
    bool is_for_sources = false;
};
void PrintTo(const BytesRow& row, std::ostream* out) {
    *out << row.name;
}

constexpr Expected k_tls_unsent = ends(ErrorKind::tls, k_not_sent);
constexpr Expected k_reset_unsent = ends(ErrorKind::reset, k_not_sent);
constexpr Expected k_reset_perhaps = ends(ErrorKind::reset, k_perhaps);
constexpr Expected k_reset_answered = ends(ErrorKind::reset, k_answered);
/// The client may notice the invalid TLS or the closed connection first.
constexpr Expected k_no_request{.kind = ErrorKind::reset,
                                .delivery = k_perhaps,
                                .or_kind = ErrorKind::tls,
                                .or_delivery = k_not_sent};

const BytesRow k_bytes_rows[] = {
    {"close_at_first_byte", At::first_byte, Then::close, k_tls_unsent, true},
    {"close_in_first_header", At::first_header, Then::close, k_tls_unsent, true},
    {"close_in_server_hello", At::server_hello, Then::close, k_tls_unsent, true},
    {"close_in_last_handshake", At::last_handshake, Then::close, k_tls_unsent, true},
    {"reset_at_first_byte", At::first_byte, Then::reset, k_reset_unsent, true},
    {"reset_in_server_hello", At::server_hello, Then::reset, k_reset_unsent, true},
    {"reset_in_last_handshake", At::last_handshake, Then::reset, k_reset_unsent, true},
    {"garbage_at_first_byte", At::first_byte, Then::garbage, k_tls_unsent, true},
    {"garbage_in_server_hello", At::server_hello, Then::garbage, k_tls_unsent, true},
    {"garbage_in_last_handshake", At::last_handshake, Then::garbage, k_tls_unsent, true},
    {"flip_in_server_hello", At::server_hello, Then::flip, k_tls_unsent, true},
    {"flip_in_last_handshake", At::last_handshake, Then::flip, k_tls_unsent, true},
    {"stall_at_first_byte", At::first_byte, Then::stall, times_out(k_not_sent), true},
    {"stall_in_last_handshake", At::last_handshake, Then::stall, times_out(k_not_sent), true},
    {"close_after_handshake", At::handshake_end, Then::close, k_reset_perhaps, true},
    {"reset_after_handshake", At::handshake_end, Then::reset, k_no_request, true},
    {"stall_after_handshake", At::handshake_end, Then::stall, times_out(k_perhaps), true},
    {"close_in_ticket", At::ticket, Then::close, k_reset_perhaps, true},
    {"garbage_in_ticket", At::ticket, Then::garbage, ends(ErrorKind::tls, k_perhaps), true},
    {"close_before_answer", At::before_answer, Then::close, k_reset_perhaps},
    {"garbage_before_answer", At::before_answer, Then::garbage, ends(ErrorKind::tls, k_perhaps)},
    {"close_in_head", At::in_head, Then::close, k_reset_perhaps},
    {"reset_in_head", At::in_head, Then::reset, k_reset_perhaps},
    {"flip_in_head", At::in_head, Then::flip, ends(ErrorKind::tls, k_perhaps)},
    {"stall_in_head", At::in_head, Then::stall, times_out(k_perhaps)},
    {"close_after_head", At::after_head, Then::close, k_reset_answered},
    {"reset_after_head", At::after_head, Then::reset, k_reset_answered},
    {"garbage_after_head", At::after_head, Then::garbage, ends(ErrorKind::tls, k_answered)},
    {"stall_after_head", At::after_head, Then::stall, times_out(k_answered)},
    {"close_in_body", At::in_body, Then::close, k_reset_answered},
    {"reset_in_body", At::in_body, Then::reset, k_reset_answered},
    {"flip_in_body", At::in_body, Then::flip, ends(ErrorKind::tls, k_answered)},
    // Python before 3.11 and proxies omit close_notify, so a complete response is valid without it.
    {"no_close_notify", At::before_goodbye, Then::close, Expected{}},
    {"half_a_close_notify", At::in_goodbye, Then::close, Expected{}},
    {"request_cut_by_reset", At::request, Then::reset, k_reset_perhaps},
    {"request_cut_by_silence", At::request, Then::stall, times_out(k_perhaps)},
};

Cut cut_of(const BytesRow& row, const Relayed& good, bool has_body) {
    const std::size_t answer = good.records - (has_body ? 3 : 2);
    const auto from_server = [&](std::size_t record, std::size_t byte) {
        return Cut{row.then, Cut::From::server, record, byte};
    };
    switch (row.at) {
        case At::first_byte:
            return from_server(0, 0);
        case At::first_header:
            return from_server(0, 3);
        case At::server_hello:
            return from_server(0, 30);
        case At::last_handshake:
            return from_server(good.flight - 1, 20);
        case At::handshake_end:
            return from_server(good.flight, 0);
        case At::ticket:
            return from_server(good.flight, 20);
        case At::before_answer:
            return from_server(answer, 0);
        case At::in_head:
            return from_server(answer, 20);
        case At::after_head:
            return from_server(answer + 1, 0);
        case At::in_body:
            return from_server(answer + 1, 15);
        case At::before_goodbye:
            return from_server(good.records - 1, 0);
        case At::in_goodbye:
            return from_server(good.records - 1, 10);
        case At::request:
            break;
    }
    // The second to last record: the last one is the client's close_notify.
    return {row.then, Cut::From::client, good.client_records - 2, 30};
}

class FaultBytes : public ::testing::TestWithParam<BytesRow> {
protected:
    FaultBytes()
        : ca_file_(::testing::TempDir() + "fault-bytes-ca-" + std::to_string(::getpid())) {}
    ~FaultBytes() override { std::filesystem::remove(ca_file_); }

    TlsSettings trusting(const std::string& ca) {
        std::ofstream(ca_file_) << ca;
        TlsSettings settings;
        settings.ca_file = ca_file_;
        return settings;
    }

    std::string ca_file_;
};

TEST_P(FaultBytes, EveryCallOfAMember) {
    const BytesRow& row = GetParam();
    FaultyMember server;
    server.tls(SimulatedTls::valid);
    ByteRelay relay(server.address());
    const std::string url = "https://" + relay.address().text();
    const MemberOptions options{.tls = trusting(server.ca_certificate())};
    for (const MemberCall& call : member_calls()) {
        if ((row.at == At::after_head || row.at == At::in_body) && !call.has_body()) {
            continue;
        }
        SCOPED_TRACE(call.name);
        count_cell();
        Member member(url, options);
        relay.cut({});
        // Opens what a process opens only once, and caches the version.
        member.call(GetStatus{});
        ASSERT_FALSE(call.run(member, {}).failure);
        const Relayed good = relay.relayed();
        const std::size_t descriptors = open_descriptors();
        const std::size_t before = server.requests();
        relay.cut(cut_of(row, good, call.has_body()));
        const auto start = std::chrono::steady_clock::now();
        const CallEnd end = call.run(member, {.timeout = time_for(row.expected)});
        expect_no_hang(start, time_for(row.expected));
        relay.relayed();
        EXPECT_LE(server.requests() - before, 1U);
        EXPECT_TRUE(server.all_connections_ended());
        EXPECT_EQ(open_descriptors(), descriptors);
        expect_end(end, call.is_write, row.expected);
    }
}

TEST_P(FaultBytes, EverySource) {
    const BytesRow& row = GetParam();
    if (!row.is_for_sources) {
        GTEST_SUCCEED();
        return;
    }
    FaultLab lab;
    for (const Kind kind : {Kind::api, Kind::etcd2, Kind::etcd3, Kind::registrator}) {
        SCOPED_TRACE(to_string(kind));
        count_cell();
        lab.heal();
        Seeds seeds = lab.seeds(kind);
        ByteRelay relay(seeds.endpoints.at(0).address);
        lab.sim.tls_etcd(SimulatedTls::valid);
        lab.sim.tls(FaultLab::member(kind, "pg1"), SimulatedTls::valid);
        seeds.endpoints = {Origin{.tls = true, .address = relay.address()}};
        seeds.tls = trusting(lab.sim.ca_certificate());
        ClientOptions options;
        options.member_tls = seeds.tls;
        // A seed gets two requests. The fault hits the first, which has a full handshake.
        if (kind == Kind::api) {
            Member(seeds.endpoints.at(0), {.tls = seeds.tls}).call(GetStatus{});
        } else {
            Client(seeds, options).discover();
        }
        const Relayed good = relay.relayed();
        const std::size_t descriptors = open_descriptors();
        relay.cut(cut_of(row, good, true));
        const auto start = std::chrono::steady_clock::now();
        const auto error =
            thrown_by([&] { Client(seeds, options).discover(time_for(row.expected)); });
        expect_no_hang(start, time_for(row.expected));
        relay.relayed();
        EXPECT_TRUE(lab.all_connections_ended());
        EXPECT_EQ(open_descriptors(), descriptors);
        ASSERT_TRUE(error);
        expect_error(*error, row.expected);
    }
}

INSTANTIATE_TEST_SUITE_P(Tls, FaultBytes, ::testing::ValuesIn(k_bytes_rows),
                         [](const auto& test) { return std::string(test.param.name); });

}  // namespace
}  // namespace patroni::testing
