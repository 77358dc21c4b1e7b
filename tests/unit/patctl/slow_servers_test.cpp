// Commands with hung, slow and wrong servers.
#include "base/base64.hpp"
#include "base/logging.hpp"
#include "support/failure_of.hpp"
#include "support/scripted_server.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <thread>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;
using Words = std::vector<std::string>;

class SlowServers : public ::testing::Test {
protected:
    SlowServers() { sim_.add_cluster({.scope = "demo"}); }

    Printed ask(Words words, const std::string& hosts = "") const {
        const Words source{"--etcd3", hosts.empty() ? sim_.etcd().text() : hosts, "demo"};
        words.insert(words.end(), source.begin(), source.end());
        return patctl(words);
    }

    Simulator sim_;
    ScriptedServer silent_{[](const SeenRequest&) { return std::nullopt; }};
};

TEST_F(SlowServers, WaitWorksBesideAHungMember) {
    sim_.silence("pg2");
    for (const char* time : {"600ms", "1", "2"}) {
        const auto printed = ask({"wait", "--for", "primary", "--timeout", time});
        EXPECT_EQ(printed.code, 0) << time << printed.err;
    }
    const auto printed = ask({"wait", "--for", "ok", "--timeout", "1"});
    EXPECT_EQ(printed.code, 1);
    EXPECT_THAT(printed.err, HasSubstr("the time limit has passed; now: DEGRADED"));
}

TEST_F(SlowServers, ATimeoutIsNotReportedAsCancelled) {
    sim_.silence("pg2");
    for (const Words& words : {Words{"restart", "--rolling", "--dry-run"}, Words{"explain"},
                               Words{"switchover", "--candidate", "pg3", "--dry-run"}}) {
        Words limited = words;
        limited.insert(limited.end(), {"--timeout", "1"});
        const auto printed = ask(limited);
        EXPECT_THAT(printed.out + printed.err, Not(HasSubstr("cancelled"))) << words.front();
    }
    const auto printed = ask({"wait", "--timeout", "1"}, silent_.text());
    EXPECT_EQ(printed.code, 5);
    EXPECT_THAT(printed.err, AllOf(StartsWith("patctl: timeout: http://" + silent_.text()),
                                   HasSubstr("POST /v3/kv/range: no response in ")));
}

TEST_F(SlowServers, DsnWarnsOfAHungPatroni) {
    sim_.silence("pg1");
    const auto printed = ask({"dsn", "--wait", "10"});
    EXPECT_EQ(printed.code, 0) << printed.err;
    EXPECT_THAT(printed.out, HasSubstr("port=" + std::to_string(sim_.postgres("pg1").port)));
    EXPECT_THAT(printed.err, HasSubstr("warning: Patroni on pg1 does not respond"));
}

TEST_F(SlowServers, DsnNamesTheDcs) {
    auto printed = ask({"dsn", "--timeout", "1"}, silent_.text());
    EXPECT_EQ(printed.code, 5);
    EXPECT_THAT(printed.err, HasSubstr("timeout: http://" + silent_.text() +
                                       ": did not list the members in time"));
    printed = patctl({"dsn", "--etcd3", sim_.etcd().text(), "nosuch", "--timeout", "1"});
    EXPECT_EQ(printed.code, 5);
    EXPECT_THAT(printed.err, HasSubstr("not_found: http://" + sim_.etcd().text() +
                                       ": no Patroni cluster has keys at /service/nosuch/"));
}

TEST_F(SlowServers, ATimeoutSuggestsALongerOne) {
    for (const char* command : {"status", "discover"}) {
        EXPECT_THAT(ask({command, "--timeout", "300ms"}, silent_.text()).err,
                    HasSubstr("On a slow network: --timeout 10"))
            << command;
    }
}

TEST_F(SlowServers, ALongerTimeoutAlsoAppliesToTheHandshakeWithEtcd) {
    const auto printed = ask({"discover", "--timeout", "10"}, "https://" + silent_.text());
    EXPECT_THAT(printed.err, ::testing::ContainsRegex("no TLS handshake in [23][0-9]{3} ms"));
}

TEST_F(SlowServers, AWaitEndsAtErrorsThatDoNotGoAway) {
    ScriptedServer strict(
        [](const SeenRequest&) { return http_answer(401, R"({"error":"invalid auth token"})"); });
    sim_.tls_etcd(SimulatedTls::expired);
    for (const std::string& source : {"etcd3://" + strict.text(), "https://" + sim_.etcd().text(),
                                      "etcd3+https://" + sim_.etcd().text()}) {
        const auto begun = steady_clock::now();
        const auto printed = patctl({"wait", source, "demo", "--timeout", "20"});
        EXPECT_LT(steady_clock::now() - begun, milliseconds(5000)) << source;
        EXPECT_NE(printed.code, 0) << source;
        EXPECT_THAT(printed.err, StartsWith("patctl: ")) << source;
    }
}

TEST_F(SlowServers, TheEndpointThatAnsweredIsNamed) {
    const auto printed =
        patctl({"status", "--etcd3", silent_.text() + "," + sim_.etcd().text(), "nosuch"});
    EXPECT_THAT(printed.err, StartsWith("patctl: not_found: http://" + sim_.etcd().text() + ": "));
}

TEST_F(SlowServers, MembersWithoutARequestAreNotReported) {
    ClientOptions options;
    // Simulates the time to decode a large response.
    options.log = trace_log([](std::string_view line) {
        if (line.find("status 200") != std::string_view::npos) {
            std::this_thread::sleep_for(milliseconds(400));
        }
    });
    Client client(Seeds::from_url("etcd3://" + sim_.etcd().text() + "/").value(), options);
    const Error error = failure_of([&] { client.status(milliseconds(400)); });
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_THAT(to_line(error), AllOf(StartsWith("http://" + sim_.etcd().text()),
                                      HasSubstr("no time was left to query the members")));
}

TEST_F(SlowServers, CommandsOfPatronictlRespectTheTimeout) {
    for (const char* command : {"list", "topology", "history", "version"}) {
        const auto begun = steady_clock::now();
        const auto printed = ask({command, "--timeout", "300ms"}, silent_.text());
        EXPECT_LT(steady_clock::now() - begun, milliseconds(2000)) << command;
        EXPECT_EQ(printed.code, 1);
        EXPECT_THAT(printed.err, HasSubstr("--timeout SECONDS")) << command;
        EXPECT_THAT(patctl({command, "-h"}).out,
                    HasSubstr("Usage: patctl " + std::string(command)));
    }
    sim_.silence("pg1");
    const auto begun = steady_clock::now();
    patctl({"list", "http://" + sim_.api("pg1").text(), "--timeout", "300ms"});
    EXPECT_LT(steady_clock::now() - begun, milliseconds(2000));
}

TEST_F(SlowServers, DoctorReportsMissingKeys) {
    for (const char* key : {"leader", "members/pg1", "members/pg2", "members/pg3"}) {
        sim_.remove(SimulatedStore::etcd3, std::string("/service/demo/") + key);
    }
    const auto printed = ask({"doctor", "-fpretty"});
    EXPECT_NE(printed.code, 0);
    EXPECT_THAT(printed.out, Not(HasSubstr("no problems found")));
}

TEST(WrongServers, GetAdviceThatFitsTheResponse) {
    const struct {
        std::string answer;
        const char* source;
        const char* advice;
    } table[] = {
        {http_answer(500, "No cluster leader"), "--consul", "consul operator raft list-peers"},
        {http_answer(500, R"({"errorCode":300,"message":"Raft Internal Error"})"), "--etcd",
         "etcdctl endpoint status"},
        {http_answer(307, ""), "--etcd3", "redirects to another address"},
        {http_answer(301, ""), "--consul", "or redirects to another address"},
        {http_answer(502, "<html>"), "--etcd3", "Another program answers there"},
    };
    for (const auto& row : table) {
        ScriptedServer server([&](const SeenRequest&) { return row.answer; });
        const auto printed = patctl({"doctor", row.source, server.text(), "demo", "-fpretty"});
        EXPECT_EQ(printed.code, 5);
        EXPECT_THAT(printed.out, AllOf(HasSubstr(row.advice), Not(HasSubstr("()"))));
    }
}

TEST(WrongServers, DoNotRevealSecrets) {
    const std::string secret = "S3\"cr/t&Pa55";
    // The authentication request, and a later one.
    for (const bool takes_login : {false, true}) {
        ScriptedServer proxy([&](const SeenRequest& request) {
            const bool is_login = request.target == "/v3/auth/authenticate";
            return is_login && takes_login
                       ? http_answer(200, R"({"token":"t0ken.1"})")
                       : http_answer(502, "<html>POST " + request.head + request.body + " of " +
                                              encode_base64("u:" + secret) + ", " + secret);
        });
        Surroundings around;
        around.typed_password = secret;
        for (const Words& words :
             {Words{"status", "-vv"}, Words{"status", "-fjson"}, Words{"doctor", "-fpretty"},
              Words{"dsn", "--timeout", "1"}, Words{"dcs", "dump"}}) {
            Words all = words;
            all.insert(all.end(), {"--etcd3", proxy.text(), "demo", "--user", "u"});
            const auto printed = patctl(all, around);
            const std::string text = printed.out + printed.err;
            EXPECT_THAT(text, HasSubstr("HTTP 502 from something before etcd"));
            for (const char* part : {"cr/t", "Pa55", "t0ken", "UGE1N"}) {
                EXPECT_THAT(text, Not(HasSubstr(part))) << words.front();
            }
        }
    }
}

TEST(WrongServers, APasswordForThePartnerCausesAWarning) {
    const std::string dead = closed_port().text();
    const auto printed = patctl({"status", "--api", dead, "--partner", "etcd3://u:pa55@" + dead});
    EXPECT_THAT(printed.err, AllOf(HasSubstr("a password in an argument"), Not(HasSubstr("pa55"))));
}

TEST(WrongServers, APasswordInAVariableCausesNoWarning) {
    Surroundings around;
    around.variables["PATCTL_SOURCE"] = "etcd3://u:pa55@" + closed_port().text();
    const auto printed = patctl({"status", "demo"}, around);
    EXPECT_THAT(printed.err, AllOf(HasSubstr("connect_refused"), Not(HasSubstr("argument"))));
}

}  // namespace
}  // namespace patroni::testing
