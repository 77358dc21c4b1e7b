#include "base/base64.hpp"
#include "codec/json.hpp"
#include "doctor/connection_advice.hpp"
#include "support/scripted_server.hpp"
#include "support/test_with_folder.hpp"
#include "unit/patctl/command_line.hpp"
#include "unit/patctl/reports.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <thread>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

std::string key_value(const std::string& key, const std::string& value) {
    return R"({"key":")" + encode_base64(key) + R"(","value":")" + encode_base64(value) +
           R"(","mod_revision":"3"})";
}

std::optional<std::string> primary(const SeenRequest&) {
    return python_answer(
        200, R"({"state":"running","role":"primary","server_version":150000,"timeline":1,)"
             R"("xlog":{"location":100},"database_system_identifier":"7",)"
             R"("patroni":{"version":"4.1.5","scope":"batman","name":"pg1"}})");
}

ScriptedServer::Script member_with(const std::string& old_words, const std::string& words) {
    return [=](const SeenRequest& request) {
        auto answer = primary(request);
        return answer->replace(answer->find(old_words), old_words.size(), words);
    };
}

class Doctor : public TestWithFolder {
protected:
    /// The response of an etcd with the cluster batman.
    std::optional<std::string> etcd(const SeenRequest& request) const {
        if (request.target == "/version") {
            return http_answer(200, R"({"etcdserver":"3.5.1","etcdcluster":"3.5.0"})");
        }
        if (request.target.starts_with("/v2/")) {
            return http_answer(404, "404 page not found");
        }
        const auto body = codec::parse_json(request.body);
        const Value* key = body ? body->find("key") : nullptr;
        const auto prefix = key != nullptr && key->if_string() != nullptr
                                ? decode_base64(*key->if_string()).value_or("")
                                : std::string();
        const std::string header = R"({"header":{"cluster_id":"77","revision":"5"})";
        std::string more;
        if (!std::string("/service/batman/").starts_with(prefix)) {
            return http_answer(200, header + "}");
        }
        const std::string member = R"({"conn_url":"postgres://127.0.0.1:1/postgres","api_url":")" +
                                   member_url_ + R"(/patroni","state":"running","role":"primary"})";
        if (!sync_.empty()) {
            more = "," + key_value("/service/batman/sync", sync_);
        }
        const std::string config =
            config_.empty() ? "" : key_value("/service/batman/config", config_) + ",";
        return http_answer(200, header + R"(,"kvs":[)" + config +
                                    key_value("/service/batman/initialize", "7") + "," +
                                    key_value("/service/batman/leader", "pg1") + "," +
                                    key_value("/service/batman/members/pg1", member) + more + "]}");
    }

    ScriptedServer member_{primary};
    std::string member_url_ = "http://" + member_.text();
    std::string sync_, config_;  ///< Values of the keys; empty: there is no key.
    ScriptedServer store_{[this](const SeenRequest& request) { return etcd(request); }};
};

TEST_F(Doctor, AHealthyClusterPassesAndEveryValueHasItsPlace) {
    const auto file = write("p.yml", "scope: batman\netcd3:\n  hosts: ['" + store_.text() +
                                         "']\n  password: hush\nctl:\n  authentication:\n"
                                         "    username: admin\n    password: hush\n");
    const auto printed = patctl({"doctor", "-c", file, "-f", "pretty", "-v"},
                                {.variables = {{"PATRONI_CTL_CACERT", "/ca.pem"}}});
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    EXPECT_THAT(printed.out,
                AllOf(HasSubstr("ok   http://" + store_.text() + "  etcd 3.5.1, cluster id 77"),
                      HasSubstr("ok   batman"), HasSubstr("ok   pg1  " + member_url_ + "  primary"),
                      HasSubstr("Patroni 4.1.5"), HasSubstr("INCOMPLETE  no problems found")));
    EXPECT_THAT(printed.out,
                AllOf(HasSubstr(file + ":3"), HasSubstr("ctl.authentication.username"),
                      HasSubstr("admin"), HasSubstr("PATRONI_CTL_CACERT"), HasSubstr("(set)")));
    EXPECT_THAT(printed.out + printed.err, Not(HasSubstr("hush")));
}

TEST_F(Doctor, AMissingRestApiLoginIsNamedButNoFailure) {
    ScriptedServer strict([](const SeenRequest& request) -> std::optional<std::string> {
        return request.method == "GET"
                   ? primary(request)
                   : python_answer(401, "no auth header received", "text/plain");
    });
    member_url_ = "http://" + strict.text();
    const auto file = write("p.yml", "scope: batman\netcd3: {host: '" + store_.text() + "'}\n");
    const auto printed = patctl({"doctor", "-c", file, "-f", "pretty"});
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    EXPECT_THAT(printed.out, AllOf(HasSubstr("ok   pg1"), HasSubstr("Set ctl.authentication")));
}

TEST_F(Doctor, AWrongRestApiPasswordIsAFailure) {
    ScriptedServer strict([](const SeenRequest& request) -> std::optional<std::string> {
        if (request.method == "GET") {
            return primary(request);
        }
        EXPECT_EQ(request.method + " " + request.target + " " + request.body, "PATCH /config {}")
            << "it changes nothing, whoever takes it";
        const bool right =
            request.head.find("Basic " + encode_base64("admin:right")) != std::string::npos;
        return right ? python_answer(400, "<html>", "text/html")
                     : python_answer(401, "not authenticated", "text/plain");
    });
    member_url_ = "http://" + strict.text();
    for (const std::string password : {"right", "wrong"}) {
        const auto file = write("p.yml", "scope: batman\netcd3: {host: '" + store_.text() +
                                             "'}\nctl:\n  authentication:\n    username: admin\n"
                                             "    password: " +
                                             password + "\n");
        const auto printed = patctl({"doctor", "-c", file, "-f", "pretty"});
        if (password == "right") {
            EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
            continue;
        }
        EXPECT_EQ(printed.code, 5) << printed.out;
        EXPECT_THAT(printed.out, AllOf(HasSubstr("FAIL pg1"), HasSubstr("not authenticated"),
                                       HasSubstr("restapi.authentication"), HasSubstr(file + ":4"),
                                       Not(HasSubstr("wrong"))));
    }
}

TEST_F(Doctor, AnExpiredMemberKeyIsAFailure) {
    sync_ = R"({"leader":"pg1","sync_standby":"pg9"})";
    const auto printed = patctl({"doctor", "--etcd3", store_.text(), "batman", "-f", "pretty"});
    EXPECT_EQ(printed.code, 3) << printed.out;
    EXPECT_THAT(printed.out, AllOf(HasSubstr("ok   pg1"), HasSubstr("FAIL pg9"),
                                   HasSubstr("/service/batman/sync")));
}

TEST_F(Doctor, AReplicaWithoutStreamingIsAFailure) {
    ScriptedServer replica([](const SeenRequest& request) {
        auto answer = *member_with("primary", "replica")(request);
        return answer.replace(answer.find("pg1"), 3, "pg2");
    });
    ScriptedServer standby_leader(member_with("primary", "standby_leader"));
    for (const bool is_standby_cluster : {false, true}) {
        std::vector<std::string> words{"doctor", "-fpretty", "--members"};
        words.push_back(is_standby_cluster ? standby_leader.text()
                                           : member_.text() + "," + replica.text());
        const auto printed = patctl(words);
        EXPECT_THAT(printed.out, AllOf(HasSubstr(is_standby_cluster ? "FAIL pg1" : "FAIL pg2"),
                                       HasSubstr("PostgreSQL log")));
        EXPECT_THAT(printed.out, Not(HasSubstr("patctl reinit"))) << "the cause is unknown";
    }
}

TEST_F(Doctor, AStoppedPostgresIsAFailure) {
    ScriptedServer broken([](const SeenRequest&) {
        return python_answer(503, R"({"state": "start failed", "role": "replica", "patroni":)"
                                  R"( {"version": "4.1.5", "scope": "batman", "name": "pg1"}})");
    });
    member_url_ = "http://" + broken.text();
    const auto printed = patctl({"doctor", "--etcd3", store_.text(), "batman", "-f", "pretty"});
    EXPECT_EQ(printed.code, 5) << printed.out;
    EXPECT_THAT(printed.out, AllOf(HasSubstr("FAIL pg1"), HasSubstr("start failed")));
}

TEST_F(Doctor, ReportsTheProblemsOfStatus) {
    ScriptedServer failsafe(
        member_with(R"("timeline")", R"("failsafe_mode_is_active":true,"timeline")"));
    ScriptedServer replica(member_with("primary", "replica"));
    ScriptedServer stranger(member_with(R"("7")", R"("8")"));
    config_ = R"({"loop_wait":"6s"})";
    const struct {
        std::vector<std::string> source;
        const char* sentence;
    } table[] = {
        {{"--members", failsafe.text()}, "failsafe mode is active"},
        {{"--members", replica.text()}, "no member is a running primary"},
        {{"--members", member_.text() + "," + stranger.text()},
         "two clusters with different system identifiers"},
        {{"--etcd3", store_.text(), "batman"}, "loop_wait"},
    };
    for (const auto& row : table) {
        std::vector<std::string> words = {"doctor", "-f", "pretty"};
        words.insert(words.end(), row.source.begin(), row.source.end());
        const auto printed = patctl(words);
        EXPECT_EQ(printed.code, 3) << printed.out << printed.err;
        EXPECT_THAT(printed.out, AllOf(HasSubstr(row.sentence), HasSubstr("ok   pg1"),
                                       Not(HasSubstr("no problems found"))));
        words[0] = "status";
        EXPECT_THAT(patctl(words).out, HasSubstr(row.sentence));
    }
}

TEST_F(Doctor, GivesTheSuperuserOfAFileOnlyToItsOwnCluster) {
    Simulator sim;
    sim.add_cluster({});
    sim.add_cluster({.scope = "robin", .members = {"r1"}});
    const std::string file = write(
        "patroni.yml", "scope: batman\netcd3: {hosts: '" + sim.etcd().text() +
                           "'}\npostgresql: {authentication: {superuser: {password: own}}}\n");
    const auto has_no_login = HasSubstr("because there are no credentials");
    EXPECT_THAT(patctl({"doctor", "-c", file, "-f", "json", "robin"}).out, has_no_login);
    EXPECT_THAT(patctl({"doctor", "-c", file, "-f", "json"}).out,
                AllOf(HasSubstr("pg1"), Not(has_no_login)));
}

TEST(DoctorsAdvice, DoesNotBlameAFirewallForAHungPatroni) {
    auto member = silent("pg1", 1, ErrorKind::timeout);
    member.error->delivery = Delivery::not_sent;
    EXPECT_THAT(patroni::doctor::member_advice(member, {}), HasSubstr("a firewall blocks it, or"));
    member.postgres_listens = true;
    EXPECT_THAT(patroni::doctor::member_advice(member, {}),
                AllOf(HasSubstr("Patroni is hung"), HasSubstr("Patroni log")));
}

TEST(DoctorWhilePaused, SuggestsHowToStartPostgres) {
    Simulator sim;
    sim.add_cluster({.scope = "demo"});
    sim.maintenance();
    sim.stop_postgres("pg2");
    const auto printed = patctl({"doctor", "etcd3://" + sim.etcd().text(), "demo", "-f", "pretty"});
    EXPECT_EQ(printed.code, 3) << printed.out;
    EXPECT_THAT(printed.out, AllOf(HasSubstr("FAIL pg2"), HasSubstr("patctl restart"),
                                   HasSubstr("patctl resume")));
}

TEST_F(Doctor, ReadsRegistratorEntriesInConsul) {
    const std::string port = std::to_string(member_.address().port);
    ScriptedServer consul([&](const SeenRequest& request) -> std::optional<std::string> {
        if (request.target.starts_with("/v1/agent/self")) {
            return http_answer(200, R"({"Config":{"Version":"1.15.3"}})");
        }
        if (request.target.starts_with("/v1/kv/registry/patroni")) {
            return http_answer(200, R"([{"Key":"registry/patroni/host:pg1:8008","Value":")" +
                                        encode_base64("127.0.0.1:" + port) +
                                        R"(","ModifyIndex":3}])");
        }
        return http_answer(404, "");
    });
    const auto printed =
        patctl({"doctor", "--registrator", "consulkv://" + consul.text() + "/registry/patroni",
                "-f", "pretty"});
    EXPECT_THAT(printed.out, AllOf(HasSubstr("ok   http://" + consul.text() + "  Consul 1.15.3"),
                                   HasSubstr("ok   pg1")))
        << printed.err;
}

TEST_F(Doctor, AWrongScopeListsTheClusters) {
    const auto printed = patctl({"doctor", "--etcd3", store_.text(), "robin", "-f", "pretty"});
    EXPECT_EQ(printed.code, 5) << printed.out;
    EXPECT_THAT(printed.out, AllOf(HasSubstr("FAIL robin"), HasSubstr("clusters: batman"),
                                   HasSubstr("-> Use one of these names")));
}

TEST_F(Doctor, AWrongNamespaceIsNamed) {
    const auto printed =
        patctl({"doctor", "--etcd3", store_.text(), "--namespace", "db", "batman", "-f", "pretty"});
    EXPECT_EQ(printed.code, 5) << printed.out;
    EXPECT_THAT(printed.out, AllOf(HasSubstr("namespace db"),
                                   HasSubstr("'namespace' must be that of the members")));
}

TEST_F(Doctor, TheOtherApiOfEtcdIsChecked) {
    ScriptedServer both([this](const SeenRequest& request) -> std::optional<std::string> {
        return request.target.starts_with("/v2/")
                   ? http_answer(404, R"({"errorCode":100,"message":"Key not found"})")
                   : etcd(request);
    });
    const auto printed = patctl({"doctor", "--etcd", both.text(), "batman", "-f", "pretty"});
    EXPECT_EQ(printed.code, 5) << printed.out;
    EXPECT_THAT(printed.out, HasSubstr("use the etcd3 section"));
}

TEST_F(Doctor, WithoutTheV2ApiItSuggestsV3) {
    const auto file = write("p.yml", "scope: batman\netcd: {host: '" + store_.text() + "'}\n");
    const auto printed = patctl({"doctor", "-c", file, "-f", "pretty"});
    EXPECT_EQ(printed.code, 5) << printed.out;
    EXPECT_THAT(printed.out,
                AllOf(HasSubstr("FAIL"), HasSubstr("answer: "),
                      HasSubstr("name the section etcd3 instead of etcd (" + file + ":2)")));
}

TEST_F(Doctor, AnUnreachableMemberIsAFailure) {
    member_url_ = "http://127.0.0.1:1";
    const auto file = write("p.yml", "scope: batman\netcd3: {host: '" + store_.text() + "'}\n");
    const auto printed = patctl({"doctor", "-c", file, "-f", "json"});
    EXPECT_EQ(printed.code, 5) << "no member is responding";
    const auto document = codec::parse_json(printed.out);
    ASSERT_TRUE(document) << printed.out;
    EXPECT_EQ(*document->find("format"), Value("patroni.doctor/1"));
    EXPECT_EQ(*document->find("healthy"), Value(false));
    const auto& members = *document->find("members")->if_array();
    ASSERT_EQ(members.size(), 1U);
    EXPECT_EQ(*members[0].find("error"), Value("connect_refused"));
    EXPECT_THAT(*members[0].find("advice")->if_string(), HasSubstr("restapi.connect_address"));
    EXPECT_EQ(*document->find("scope")->find("found"), Value(true));
}

TEST_F(Doctor, EndpointsOfTwoClustersAreRefused) {
    ScriptedServer foreign([this](const SeenRequest& request) {
        auto answer = etcd(request);
        const auto id = answer->find(R"("cluster_id":"77")");
        return id == std::string::npos ? answer : std::optional(answer->replace(id + 14, 2, "78"));
    });
    const auto printed =
        patctl({"doctor", "--etcd3", store_.text() + "," + foreign.text(), "batman", "-f", "tsv"});
    EXPECT_EQ(printed.code, 3) << printed.out;
    EXPECT_THAT(printed.out,
                AllOf(HasSubstr("2 different etcd clusters"), HasSubstr("cluster id 78")));
}

TEST_F(Doctor, ADeadDcsEndsTheCheck) {
    for (const auto* format : {"pretty", "tsv", "json", "yaml"}) {
        const auto printed =
            patctl({"doctor", "--etcd3", "127.0.0.1:1", "batman", "--timeout", "1", "-f", format});
        EXPECT_EQ(printed.code, 5) << printed.out;
        EXPECT_THAT(printed.out, HasSubstr("2379")) << "the port that it could have been";
        EXPECT_THAT(printed.out, Not(HasSubstr("api_url\": \"http")));
    }
}

TEST_F(Doctor, ALostQuorumIsOneFailure) {
    ScriptedServer left([this](const SeenRequest& request) {
        return request.target == "/version" ? etcd(request) : std::nullopt;
    });
    const std::string hosts = "127.0.0.1:1," + left.text() + ",127.0.0.1:2";
    for (const char* command : {"doctor", "status"}) {
        const auto printed =
            patctl({command, "--etcd3", hosts, "batman", "--timeout", "1", "-f", "pretty"});
        EXPECT_EQ(printed.code, 5);
        EXPECT_THAT(printed.out + printed.err, HasSubstr("lost its quorum")) << command;
    }
}

TEST_F(Doctor, OneDeadServerOfThreeIsNoLostQuorum) {
    const auto waits = [this](const SeenRequest& request) {
        return request.target == "/version" ? etcd(request) : std::nullopt;
    };
    ScriptedServer first(waits);
    ScriptedServer second(waits);
    const std::string hosts = closed_port().text() + "," + first.text() + "," + second.text();
    for (const char* command : {"doctor", "status"}) {
        const auto printed = patctl({command, "--etcd3", hosts, "batman", "--timeout", "1"});
        EXPECT_EQ(printed.code, 5);
        EXPECT_THAT(printed.out + printed.err, Not(HasSubstr("lost its quorum"))) << command;
    }
}

TEST_F(Doctor, APortWithoutTlsNeedsNoCa) {
    member_url_.replace(0, 4, "https");
    for (const char* protocol : {"https", "http"}) {
        const auto file =
            write("p.yml", "scope: batman\netcd3: {protocol: " + std::string(protocol) +
                               ", host: '" + store_.text() + "'}\n");
        for (const char* command : {"doctor", "status"}) {
            const auto printed = patctl({command, "-c", file, "-f", "pretty"});
            EXPECT_THAT(printed.out + printed.err, Not(HasSubstr("cacert"))) << command;
        }
        EXPECT_THAT(patctl({"doctor", "-c", file, "-f", "pretty"}).out,
                    HasSubstr("his port does not use TLS"))
            << protocol;
    }
}

TEST_F(Doctor, ShowsThePlaceOfShortCredentials) {
    for (const std::string section : {"restapi", "ctl"}) {
        const auto file = write("p.yml", "scope: batman\netcd3: {host: '" + store_.text() + "'}\n" +
                                             section + ": {auth: 'admin:hush'}\n");
        const auto printed = patctl({"doctor", "-c", file, "-f", "tsv"});
        EXPECT_THAT(printed.out, AllOf(HasSubstr(section + ".auth\t\t\t(set)\t\t" + file + ":3"),
                                       Not(HasSubstr("hush"))));
    }
}

TEST_F(Doctor, MembersAloneAreASource) {
    const auto printed = patctl({"doctor", "--members", member_.text(), "-f", "pretty"});
    EXPECT_EQ(printed.code, 0) << printed.out;
    EXPECT_THAT(printed.out, AllOf(HasSubstr("pg1"), Not(HasSubstr("DCS ("))));
}

TEST_F(Doctor, AMemberThatTheSourceLacksIsANote) {
    Simulator simulator;
    simulator.add_cluster({});
    const auto printed = patctl({"doctor", "--members", simulator.api("pg1").text(), "-fpretty"});
    EXPECT_EQ(printed.code, 0) << printed.out;
    EXPECT_THAT(printed.out,
                AllOf(HasSubstr("pg2 is a member of the cluster"), Not(HasSubstr("FAIL"))));
}

TEST_F(Doctor, AWrongConfigurationSendsNoRequest) {
    const auto file = write("p.yml", "scope: x\netcd3:\n  hosts: [h]\n  port: http\n");
    const auto printed = patctl({"doctor", "-c", file});
    EXPECT_EQ(printed.code, 2);
    EXPECT_THAT(printed.err, HasSubstr(file + ":4: etcd3.port: expected a port"));
}

TEST_F(Doctor, ShowsTheKubernetesUser) {
    const auto file = write("kubeconfig",
                            "current-context: west\n"
                            "contexts: [{name: west, context: {cluster: c, user: anna}}]\n"
                            "clusters: [{name: c, cluster: {server: 'http://127.0.0.1:1/k8s'}}]\n"
                            "users: [{name: anna, user: {token: s3cret}}]\n");
    const auto printed = patctl({"doctor", "--kubernetes", "db", "-f", "pretty"},
                                {.variables = {{"HOME", root_}, {"KUBECONFIG", file}}});
    EXPECT_THAT(printed.out, AllOf(HasSubstr("context west, user anna"), HasSubstr(file + ":2"),
                                   HasSubstr("http://127.0.0.1:1/k8s"), Not(HasSubstr("s3cret"))));
}

TEST_F(Doctor, AnAddressThatRefusesConnectionsIsAFailure) {
    Simulator sim;
    sim.add_cluster({.scope = "demo"});
    const std::string member = "http://localhost:" + std::to_string(sim.api("pg3").port);
    const Surroundings around{.variables = {{"XDG_CACHE_HOME", root_}}};
    EXPECT_EQ(patctl({"doctor", member, "-fpretty"}, around).code, 0);
    EXPECT_EQ(patctl({"status", member}, around).code, 0);
    sim.kill("pg3");
    sim.expire();
    for (const char* format : {"pretty", "tsv", "json"}) {
        const auto printed = patctl({"doctor", member, "-f", format}, around);
        EXPECT_EQ(printed.code, 3) << printed.out;
        EXPECT_THAT(printed.out, AllOf(HasSubstr(member), HasSubstr("REST API")));
    }
    EXPECT_THAT(patctl({"doctor", member, "-fpretty"}, around).out, HasSubstr("FAIL localhost:"));
}

TEST_F(Doctor, TheFirstLineNamesTheFirstFailure) {
    member_url_ = "http://127.0.0.1:1";
    EXPECT_THAT(patctl({"doctor", "--etcd3", store_.text(), "batman", "-fpretty"}).out,
                ::testing::StartsWith("FAIL  no member responded"));
    EXPECT_THAT(patctl({"doctor", "--etcd3", store_.text(), "robin", "-fpretty"}).out,
                ::testing::StartsWith("FAIL  robin: "));
    EXPECT_THAT(patctl({"doctor", "--etcd3", "127.0.0.1:1", "batman", "-fpretty"}).out,
                ::testing::StartsWith("FAIL  http://127.0.0.1:1 "));
}

TEST_F(Doctor, AnOpenPortIsNoFirewall) {
    ScriptedServer silent([](const SeenRequest&) { return std::nullopt; });
    const auto printed =
        patctl({"doctor", "zookeeper://" + silent.text(), "--timeout", "1", "-fpretty"});
    EXPECT_THAT(printed.out, AllOf(HasSubstr("accepts connections"), Not(HasSubstr("firewall"))));
}

TEST_F(Doctor, ASlowDcsMayHaveAQuorum) {
    // The server has one thread, so a delay of another request would also delay the version.
    ScriptedServer slow([this](const SeenRequest& request) -> std::optional<std::string> {
        if (request.target != "/version") {
            return std::nullopt;
        }
        return etcd(request);
    });
    const auto printed =
        patctl({"doctor", "--etcd3", slow.text(), "batman", "--timeout", "500ms", "-fpretty"});
    EXPECT_THAT(printed.out,
                AllOf(HasSubstr("--timeout 10"), HasSubstr("etcdctl endpoint status")));
}

TEST_F(Doctor, AWebServerIsNoPatroni) {
    ScriptedServer nginx(
        [](const SeenRequest&) { return python_answer(404, "<html>nginx</html>", "text/html"); });
    const auto printed = patctl({"doctor", "http://" + nginx.text(), "-fpretty"});
    EXPECT_THAT(printed.out,
                AllOf(HasSubstr("-> "), HasSubstr("port 8008"), HasSubstr("FAIL  " + nginx.text())))
        << printed.err;
}

TEST_F(Doctor, AnUnauthorizedConsulNeedsAToken) {
    ScriptedServer consul([](const SeenRequest&) { return http_answer(401, "Unauthorized"); });
    const auto printed = patctl({"doctor", "consul://" + consul.text(), "batman", "-fpretty"});
    EXPECT_THAT(printed.out, AllOf(HasSubstr("token"), Not(HasSubstr("Another program"))));
}

TEST_F(Doctor, WaitGivesASlowDcsMoreTime) {
    ScriptedServer slow([this](const SeenRequest& request) {
        std::this_thread::sleep_for(std::chrono::milliseconds(2300));
        return etcd(request);
    });
    const auto printed = patctl({"wait", "--etcd3", slow.text(), "batman", "--timeout", "15"},
                                {.err_is_terminal = true});
    EXPECT_EQ(printed.code, 0) << printed.err;
    EXPECT_THAT(printed.err, HasSubstr("no response")) << "the first error is printed immediately";
}

}  // namespace
}  // namespace patroni::testing
