#include "dcs_checks/diagnosis_steps.hpp"
#include "support/scripted_server.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using ::testing::HasSubstr;

/// "name:ok tcp:ok tls:skipped ...".
std::string text_of(const std::vector<DiagnosisStep>& steps) {
    std::string text;
    for (const auto& step : steps) {
        text += (text.empty() ? "" : " ") + step.name + ":" + std::string(to_string(step.state));
    }
    return text;
}

TEST(DiagnosisSteps, StatesBeforeAndAfterTheFailure) {
    EXPECT_EQ(text_of(steps_until("", false)),
              "name:ok tcp:ok tls:skipped answer:ok auth:ok read:ok write:ok");
    EXPECT_EQ(text_of(steps_until("", true)),
              "name:ok tcp:ok tls:ok answer:ok auth:ok read:ok write:ok");
    EXPECT_EQ(text_of(steps_until("tls", true)),
              "name:ok tcp:ok tls:failed answer:skipped auth:skipped read:skipped write:skipped");
    EXPECT_EQ(text_of(steps_until("name", false)),
              "name:failed tcp:skipped tls:skipped answer:skipped auth:skipped read:skipped "
              "write:skipped");
}

TEST(DiagnosisSteps, StepOfAnError) {
    const struct {
        ErrorKind kind;
        Delivery delivery;
        int http_status;
        const char* name;
        ErrorStep step = ErrorStep::unknown;
    } table[] = {
        {ErrorKind::resolve, Delivery::not_sent, 0, "name"},
        {ErrorKind::connect_refused, Delivery::not_sent, 0, "tcp"},
        {ErrorKind::unreachable, Delivery::not_sent, 0, "tcp"},
        {ErrorKind::timeout, Delivery::not_sent, 0, "tcp", ErrorStep::tcp},
        {ErrorKind::timeout, Delivery::not_sent, 0, "name", ErrorStep::name},
        {ErrorKind::timeout, Delivery::not_sent, 0, "tls", ErrorStep::tls},
        {ErrorKind::timeout, Delivery::not_sent, 0, "answer", ErrorStep::session},
        {ErrorKind::config, Delivery::not_sent, 0, "auth", ErrorStep::login},
        {ErrorKind::timeout, Delivery::may_have_been_sent, 0, "answer"},
        {ErrorKind::tls, Delivery::not_sent, 0, "tls"},
        {ErrorKind::config, Delivery::not_sent, 0, "tls"},
        {ErrorKind::reset, Delivery::may_have_been_sent, 0, "answer"},
        {ErrorKind::protocol, Delivery::may_have_been_sent, 0, "answer"},
        {ErrorKind::unsupported, Delivery::answered, 404, "answer"},
        {ErrorKind::unauthorized, Delivery::answered, 400, "auth"},
        {ErrorKind::unauthorized, Delivery::answered, 403, "read"},
        {ErrorKind::http_status, Delivery::answered, 503, "read"},
    };
    for (const auto& row : table) {
        Error error;
        error.kind = row.kind;
        error.delivery = row.delivery;
        error.http_status = row.http_status;
        error.step = row.step;
        EXPECT_EQ(failed_step(error), row.name) << row.kind << " " << row.step;
    }
}

TEST(DiagnosisSteps, Product) {
    EXPECT_EQ(product_of_version(R"({"etcdserver":"3.4.23","etcdcluster":"3.4.0"})").version,
              "3.4.23");
    EXPECT_EQ(product_of_version(R"({"etcdserver":7})").name, "");
    EXPECT_EQ(product_of_version(R"({"major":"1","gitVersion":"v1.34.4"})").name, "Kubernetes");
    EXPECT_EQ(product_of_version(R"({"kind":"Status","apiVersion":"v1","code":401})").name,
              "Kubernetes");
    EXPECT_EQ(product_of_version("<html>").name, "");
    EXPECT_EQ(product_of_consul(200, R"({"Config":{"Version":"1.15.3"}})").version, "1.15.3");
    EXPECT_EQ(product_of_consul(403, "Permission denied: token ...").name, "Consul");
    EXPECT_EQ(product_of_consul(404, "").name, "");
}

const std::string k_range = R"({"header":{"cluster_id":"77","revision":"5"}})";

/// An etcd with this response to a range request.
ScriptedServer::Script etcd(int status, std::string range, std::string alarms = "{}") {
    return [status, range, alarms](const SeenRequest& request) -> std::optional<std::string> {
        if (request.target == "/version") {
            return http_answer(200, R"({"etcdserver":"3.5.1","etcdcluster":"3.5.0"})");
        }
        if (request.target == "/v3/maintenance/alarm") {
            return http_answer(200, alarms);
        }
        return http_answer(status, range);
    };
}

Seeds seeds_at(const std::vector<std::string>& addresses) {
    std::string list;
    for (const auto& address : addresses) {
        list += (list.empty() ? "" : ",") + address;
    }
    return Seeds::etcd3(list, "demo").value();
}

TEST(Diagnosis, FullEtcd) {
    ScriptedServer full(etcd(200, k_range, R"({"alarms":[{"memberID":"7","alarm":"NOSPACE"}]})"));
    const auto found = diagnose_endpoints(seeds_at({full.text()}), {});
    ASSERT_TRUE(found && found->at(0).error);
    EXPECT_THAT(to_line(*found->at(0).error), ::testing::HasSubstr("alarm NOSPACE"));
    EXPECT_EQ(text_of(found->at(0).steps), text_of(steps_until("write", false)));
}

TEST(Diagnosis, ChecksEachEndpoint) {
    ScriptedServer good(etcd(200, k_range));
    ScriptedServer locked(etcd(400, R"({"code":3,"message":"etcdserver: user name is empty"})"));
    ScriptedServer denied(etcd(403, R"({"code":7,"message":"etcdserver: permission denied"})"));
    ScriptedServer lost(etcd(503, R"({"code":14,"message":"etcdserver: no leader"})"));
    ScriptedServer other([](const SeenRequest&) { return http_answer(404, "404 page not found"); });
    ScriptedServer silent([](const SeenRequest&) { return std::nullopt; });
    const std::string refusing = [] {
        ScriptedServer gone([](const SeenRequest&) { return std::nullopt; });
        return gone.text();
    }();
    const auto started = std::chrono::steady_clock::now();
    const auto found = diagnose_endpoints(
        seeds_at({good.text(), locked.text(), denied.text(), lost.text(), other.text(),
                  silent.text(), refusing, "no-such-host.onion:1"}),
        {.timeout = milliseconds(700)});
    EXPECT_LT(std::chrono::steady_clock::now() - started, milliseconds(1500));
    ASSERT_TRUE(found);
    ASSERT_EQ(found->size(), 8U);
    const char* failed[] = {"", "auth", "read", "read", "answer", "answer", "tcp", "name"};
    for (std::size_t i = 0; i < found->size(); ++i) {
        const auto& one = (*found)[i];
        EXPECT_EQ(text_of(one.steps), text_of(steps_until(failed[i], false)))
            << one.endpoint.text() << (one.error ? " " + to_line(*one.error) : "");
        EXPECT_EQ(one.error.has_value(), *failed[i] != '\0');
    }
    EXPECT_EQ((*found)[0].product, "etcd");
    EXPECT_EQ((*found)[0].version, "3.5.1");
    EXPECT_EQ((*found)[0].store_id, "77");
    EXPECT_EQ((*found)[4].product, "");
}

TEST(Diagnosis, EtcdWithHungReads) {
    ScriptedServer hung([](const SeenRequest& request) {
        return request.target == "/version" ? etcd(200, "")(request) : std::nullopt;
    });
    const auto found = diagnose_endpoints(seeds_at({hung.text()}), {.timeout = milliseconds(300)});
    ASSERT_TRUE(found && found->at(0).error);
    EXPECT_EQ(found->at(0).error->kind, ErrorKind::timeout);
    EXPECT_EQ(text_of(found->at(0).steps), text_of(steps_until("read", false)));
}

TEST(Diagnosis, KubernetesPath) {
    ScriptedServer server([](const SeenRequest& request) {
        return http_answer(200, request.target == "/k8s/west/version"
                                    ? R"({"gitVersion":"v1.34.4"})"
                                    : R"({"kind":"List","metadata":{"resourceVersion":"5"}})");
    });
    Seeds seeds = seeds_at({server.text()});
    seeds.kind = Seeds::Kind::kubernetes;
    seeds.kubernetes.path = "/k8s/west";
    seeds.token = Secret("hush");
    const auto found = diagnose_endpoints(seeds, {.timeout = milliseconds(2000)});
    ASSERT_TRUE(found);
    EXPECT_EQ(found->at(0).version, "v1.34.4");
    EXPECT_THAT(server.requests().front().head, HasSubstr("Authorization: Bearer hush"));
}

TEST(Diagnosis, EndsBeforeTheTimeout) {
    ScriptedServer good(etcd(200, k_range));
    const auto started = std::chrono::steady_clock::now();
    ASSERT_TRUE(diagnose_endpoints(seeds_at({good.text()}), {.timeout = milliseconds(5000)}));
    EXPECT_LT(std::chrono::steady_clock::now() - started, milliseconds(2500));
}

TEST(Diagnosis, EndsWithAnIdleConnection) {
    const auto keeping = [](const SeenRequest& request) {
        auto answer = *etcd(200, k_range)(request);
        return answer.replace(answer.find("close"), 5, "keep-alive");
    };
    ScriptedServer good(keeping);
    const auto started = std::chrono::steady_clock::now();
    const auto found = diagnose_endpoints(seeds_at({good.text()}), {.timeout = milliseconds(5000)});
    ASSERT_TRUE(found);
    EXPECT_FALSE(found->at(0).error);
    EXPECT_LT(std::chrono::steady_clock::now() - started, milliseconds(2500));
}

TEST(Diagnosis, WrongPassword) {
    ScriptedServer server([](const SeenRequest& request) -> std::optional<std::string> {
        if (request.target.ends_with("/auth/authenticate")) {
            return http_answer(400, R"({"code":3,"message":"etcdserver: authentication failed, )"
                                    R"(invalid user ID or password"})");
        }
        return http_answer(200, R"({"etcdserver":"3.4.23"})");
    });
    auto seeds = seeds_at({server.text()});
    seeds.user = "u";
    seeds.password = Secret("hush");
    std::string trace;
    const auto found = diagnose_endpoints(
        seeds, {.timeout = milliseconds(2000), .log = {LogLevel::trace, [&](const LogEvent& event) {
                                                           trace += event.message + "\n";
                                                       }}});
    ASSERT_TRUE(found);
    EXPECT_EQ(text_of(found->at(0).steps), text_of(steps_until("auth", false)));
    EXPECT_THAT(trace, HasSubstr("/version"));
    EXPECT_EQ(trace.find("hush"), std::string::npos);
}

TEST(Diagnosis, AnotherServer) {
    for (const int status : {401, 403, 404, 500, 501}) {
        ScriptedServer other([status](const SeenRequest&) {
            return python_answer(status, "<html>no</html>", "text/html");
        });
        auto seeds = seeds_at({other.text()});
        seeds.user = "u";
        const auto found = diagnose_endpoints(seeds, {.timeout = milliseconds(2000)});
        ASSERT_TRUE(found);
        EXPECT_EQ(text_of(found->at(0).steps), text_of(steps_until("answer", false))) << status;
    }
}

TEST(Diagnosis, SeedsWithoutDcs) {
    const auto found = diagnose_endpoints(Seeds::members("h:1").value());
    ASSERT_FALSE(found);
    EXPECT_EQ(found.error().kind, ErrorKind::config);
}

}  // namespace
}  // namespace patroni::testing
