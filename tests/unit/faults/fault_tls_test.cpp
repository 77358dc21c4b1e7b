// Servers with a wrong certificate, or without TLS on an https port, and an unresponsive name
// server.
#include "status/status_round.hpp"
#include "support/descriptors.hpp"
#include "support/hung_name_service.hpp"
#include "unit/faults/fault_lab.hpp"
#include "unit/faults/faulty_member.hpp"
#include "unit/faults/member_calls.hpp"

#include <boost/asio/io_context.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <ostream>
#include <unistd.h>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using ::testing::HasSubstr;
using Kind = Seeds::Kind;

constexpr milliseconds k_ample(10'000);

struct TlsRow {
    const char* name;
    SimulatedTls shown;
    ErrorKind kind;
    std::chrono::milliseconds total;
    const char* words;  ///< Part of the error message.
    TlsCause cause;
};
void PrintTo(const TlsRow& row, std::ostream* out) {
    *out << row.name;
}

class FaultTls : public ::testing::TestWithParam<TlsRow> {
protected:
    FaultTls() : ca_file_(::testing::TempDir() + "fault-ca-" + std::to_string(::getpid())) {
        std::ofstream(ca_file_) << lab_.sim.ca_certificate();
        settings_.ca_file = ca_file_;
    }
    ~FaultTls() override { std::filesystem::remove(ca_file_); }

    Seeds with_https(Seeds seeds) const {
        for (auto& origin : seeds.endpoints) {
            origin.tls = true;
        }
        seeds.tls = settings_;
        return seeds;
    }
    ClientOptions options() const {
        ClientOptions options;
        options.member_tls = settings_;
        return options;
    }

    /// A server without TLS waits for the end of a line, like real ones. If the random bytes of the
    /// handshake contain a line end, it responds immediately.
    ErrorKind kind_after(std::size_t answers) const {
        return GetParam().shown == SimulatedTls::off && answers > 0 ? ErrorKind::tls
                                                                    : GetParam().kind;
    }

    FaultLab lab_;
    std::string ca_file_;
    TlsSettings settings_;
};

TEST_P(FaultTls, EndsWithItsKindOnEveryPath) {
    for (const Kind kind : {Kind::api, Kind::etcd2, Kind::etcd3, Kind::registrator}) {
        SCOPED_TRACE(to_string(kind));
        lab_.sim.tls_etcd(GetParam().shown);
        lab_.sim.tls(FaultLab::member(kind, "pg1"), GetParam().shown);
        count_cell();
        Client client(with_https(lab_.seeds(kind)), options());
        const auto requests = [&] {
            return lab_.sim.etcd_traffic().requests +
                   lab_.sim.traffic(FaultLab::member(kind, "pg1")).requests;
        };
        const auto before = requests();
        const auto start = std::chrono::steady_clock::now();
        const auto error = thrown_by([&] { client.status(GetParam().total); });
        expect_no_hang(start, GetParam().total);
        ASSERT_TRUE(error);
        EXPECT_EQ(error->kind, kind_after(requests() - before)) << to_line(*error);
        EXPECT_EQ(error->delivery, Delivery::not_sent);
        EXPECT_THAT(error->message, HasSubstr(GetParam().words));
        EXPECT_EQ(error->step, ErrorStep::tls);
        EXPECT_EQ(error->tls_cause, GetParam().cause);
        EXPECT_TRUE(lab_.all_connections_ended());
    }
}

TEST_P(FaultTls, OfOneMemberLeavesTheOthersAlone) {
    for (const auto* name : {"pg1", "pg2", "pg3"}) {
        const bool bad = name == std::string("pg2");
        lab_.sim.tls(FaultLab::member(Kind::members, name),
                     bad ? GetParam().shown : SimulatedTls::valid);
    }
    count_cell();
    Client client(with_https(lab_.seeds(Kind::members)), options());
    const StatusReport report = client.status(GetParam().total);
    const HostPort bad = lab_.sim.api(FaultLab::member(Kind::members, "pg2"));
    std::size_t rows = 0;
    for (const auto& cluster : report.clusters) {
        for (const auto& member : cluster.members) {
            ++rows;
            ASSERT_EQ(member.error.has_value(), member.discovered.api->address == bad)
                << member.name;
            if (member.error) {
                EXPECT_EQ(
                    member.error->kind,
                    kind_after(lab_.sim.traffic(FaultLab::member(Kind::members, "pg2")).requests));
                EXPECT_EQ(member.error->delivery, Delivery::not_sent);
            }
        }
    }
    EXPECT_EQ(rows, 3U);
    EXPECT_TRUE(lab_.all_connections_ended());
}

TEST_P(FaultTls, EndsEveryCallUnsent) {
    FaultyMember server;
    server.tls(GetParam().shown);
    std::ofstream(ca_file_) << server.ca_certificate();
    MemberOptions member_options;
    member_options.tls = settings_;
    for (const MemberCall& call : member_calls()) {
        SCOPED_TRACE(call.name);
        count_cell();
        Member member("https://" + server.address().text(), member_options);
        const milliseconds total =
            GetParam().kind == ErrorKind::timeout ? milliseconds(120) : k_ample;
        const auto before = server.requests();
        const auto start = std::chrono::steady_clock::now();
        const CallEnd end = call.run(member, {.timeout = total});
        expect_no_hang(start, total);
        EXPECT_TRUE(server.all_connections_ended());
        const auto seen = server.requests() - before;
        EXPECT_LE(seen, GetParam().shown == SimulatedTls::off ? 1U : 0U);
        ASSERT_TRUE(end.failure);
        EXPECT_THAT(end.failure->message, HasSubstr(GetParam().words));
        expect_end(end, call.is_write, ends(kind_after(seen), k_not_sent));
    }
}

INSTANTIATE_TEST_SUITE_P(
    Certificates, FaultTls,
    ::testing::Values(TlsRow{"plain_http", SimulatedTls::off, ErrorKind::timeout, milliseconds(400),
                             "https", TlsCause::not_tls},
                      TlsRow{"expired", SimulatedTls::expired, ErrorKind::tls, k_ample, "expired",
                             TlsCause::expired},
                      TlsRow{"wrong_name", SimulatedTls::wrong_name, ErrorKind::tls, k_ample,
                             "not valid for 127.0.0.1", TlsCause::other_name},
                      TlsRow{"unknown_ca", SimulatedTls::unknown_ca, ErrorKind::tls, k_ample,
                             "not trusted", TlsCause::untrusted}),
    [](const auto& test) { return std::string(test.param.name); });

/// A TLS port responds to plain HTTP with an alert, possibly after the request was sent.
TEST(FaultPlain, OnATlsPortIsToldToEveryCall) {
    FaultyMember server;
    server.tls(SimulatedTls::valid);
    for (const MemberCall& call : member_calls()) {
        SCOPED_TRACE(call.name);
        count_cell();
        Member member("http://" + server.address().text());
        const CallEnd end = call.run(member, {.timeout = k_ample});
        EXPECT_TRUE(server.all_connections_ended());
        EXPECT_EQ(server.requests(), 0U);
        // Some writes query the version first. That query fails, so the write is not sent.
        expect_end(end, call.is_write,
                   {.kind = ErrorKind::protocol,
                    .delivery = k_perhaps,
                    .or_kind = ErrorKind::reset,
                    .or_delivery = k_not_sent});
    }
}

/// A Client has no option for the name server, so the test sets a resolver.
TEST(FaultDns, ANameServerThatNeverAnswersIsATimeout) {
    FaultLab lab;
    const HungNameService names;
    for (const Kind kind :
         {Kind::members, Kind::api, Kind::etcd2, Kind::etcd3, Kind::registrator}) {
        SCOPED_TRACE(to_string(kind));
        count_cell();
        Seeds seeds = lab.seeds(kind);
        seeds.endpoints.resize(1);
        seeds.endpoints[0].address.host = "pg1.silent.invalid";
        boost::asio::io_context context;
        transport::HttpClient::Options options;
        options.resolver = std::make_shared<transport::SystemResolver>(context, names.lookup());
        transport::HttpClient http(context, options);
        std::optional<Error> error;
        const milliseconds total(1000);
        const auto dispatcher = std::make_shared<requests::Dispatcher>(http);
        const auto round = std::make_shared<StatusRound>(
            *dispatcher,
            discovery::Request{seeds, nullptr, std::chrono::steady_clock::now() + total}, nullptr,
            [&](Result<StatusReport> report) {
                error = report ? report->clusters.at(0).members.at(0).error
                               : std::optional(report.error());
            });
        const std::size_t descriptors = open_descriptors();
        const auto start = std::chrono::steady_clock::now();
        round->start();
        context.run();
        expect_no_hang(start, total);
        ASSERT_TRUE(error);
        EXPECT_EQ(error->kind, ErrorKind::timeout) << to_line(*error);
        EXPECT_EQ(error->delivery, Delivery::not_sent);
        EXPECT_THAT(error->message, HasSubstr("was not resolved"));
        EXPECT_EQ(error->step, ErrorStep::name);
        // The loop opened its own descriptors with the first socket, before the count.
        EXPECT_EQ(open_descriptors(), descriptors);
    }
}

}  // namespace
}  // namespace patroni::testing
