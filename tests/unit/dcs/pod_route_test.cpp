// A pod and an API server on loopback. A closed port stands for a pod without a route.
#include "dcs/kubernetes/pod_route.hpp"

#include "base/text.hpp"
#include "support/event_loop.hpp"
#include "support/scripted_server.hpp"
#include "unit/dcs/dialogue_checks.hpp"
#include "unit/dcs/kubernetes_access.hpp"

#include <gmock/gmock.h>

namespace patroni::testing::pod_route {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

std::string status_of(int code) {
    return http_answer(code, R"({"kind":"Status","status":"Failure","message":"because"})");
}

class PodRouteTest : public ::testing::Test {
protected:
    PodRouteTest() {
        seeds.endpoints = {Origin{false, api_server.address()}};
        seeds.token = Secret("t0ken");
        seeds.kubernetes.context = "west";
    }

    Result<http_protocol::Response> send(const HostPort& address, const char* method = "GET") {
        routes = routes ? routes : kubernetes::access_of(seeds).routes();
        transport::Call call;
        call.origin = {.address = address,
                       .proxy = dcs::kubernetes::make_pod_route(routes, {"pg", "demo-0"})};
        call.request.method = method;
        call.request.target = "/patroni?x=1";
        call.request.headers = {{"Authorization", "Basic cGF0cm9uaTpwdw=="}};
        origin = call.origin;
        std::optional<Result<http_protocol::Response>> result;
        loop.http.start(std::move(call), [&](auto answer) { result = std::move(answer); });
        while (!result) {
            loop.context.restart();
            loop.context.run_one();
        }
        return *std::move(result);
    }

    std::atomic<int> proxy_status = 200;
    ScriptedServer api_server{[this](const SeenRequest& seen) {
        return std::optional(contains(seen.target, "accessreviews")
                                 ? http_answer(201, R"({"status":{"allowed":false}})")
                             : proxy_status == 200 ? http_answer(503, "proxied")
                                                   : status_of(proxy_status));
    }};
    ScriptedServer pod{
        [](const SeenRequest&) { return std::optional(http_answer(200, "direct")); }};
    const HostPort closed{"127.0.0.1", 1};
    Seeds seeds;
    EventLoop loop;
    std::shared_ptr<dcs::kubernetes::PodRoutes> routes;
    Origin origin;
};

TEST_F(PodRouteTest, AfterADirectConnectionTheApiServerGetsNothing) {
    EXPECT_EQ(send(pod.address())->body, "direct");
    const std::size_t before = api_server.requests().size();
    const Error error = send(closed).error();
    EXPECT_EQ(error.kind, ErrorKind::connect_refused);
    EXPECT_FALSE(is_out_of_reach(error));
    EXPECT_FALSE(is_behind_proxy(origin));
    EXPECT_FALSE(may_lack_route_to_postgres(origin));
    EXPECT_THAT(api_server.requests(), SizeIs(before));
    EXPECT_THAT(pod.requests(), SizeIs(1));
}

TEST_F(PodRouteTest, WithoutARouteTheApiServerForwardsTheRequest) {
    EXPECT_EQ(send(closed)->body, "proxied") << "the status of Patroni is no error of the proxy";
    EXPECT_TRUE(is_behind_proxy(origin));
    const SeenRequest seen = api_server.requests().at(0);
    EXPECT_EQ(seen.target, "/api/v1/namespaces/pg/pods/demo-0:1/proxy/patroni?x=1");
    EXPECT_THAT(seen.head,
                ::testing::AllOf(HasSubstr("Bearer t0ken"), ::testing::Not(HasSubstr("Basic"))))
        << "the password of the member does not go this way";
}

TEST_F(PodRouteTest, TheDetourSaysNothingAboutPostgresOnceThatWasReached) {
    EXPECT_TRUE(send(closed));
    EXPECT_TRUE(may_lack_route_to_postgres(origin));
    note_postgres_reached(origin);
    EXPECT_TRUE(send(closed));
    EXPECT_TRUE(is_behind_proxy(origin));
    EXPECT_FALSE(may_lack_route_to_postgres(origin));
}

TEST_F(PodRouteTest, TheOptionSkipsTheDirectWay) {
    seeds.kubernetes.through_api_server = true;
    for (const auto& [code, kind] : {std::pair{503, ErrorKind::unreachable},
                                     {403, ErrorKind::unauthorized},
                                     {401, ErrorKind::unauthorized},
                                     {404, ErrorKind::not_found}}) {
        proxy_status = code;
        const Error error = send(pod.address()).error();
        EXPECT_EQ(error.kind, kind) << code;
        EXPECT_EQ(error.server_text.raw(), "because");
    }
    EXPECT_THAT(pod.requests(), IsEmpty());
}

TEST_F(PodRouteTest, ARefusalIsRememberedButAPodIsStillTriedDirectly) {
    proxy_status = 403;
    seeds.kubernetes.uses_kubectl = true;
    for (int i = 0; i < 3; ++i) {
        const Error error = send(closed).error();
        EXPECT_TRUE(is_out_of_reach(error));
        EXPECT_THAT(error.message, HasSubstr("get pods/proxy or to create pods/exec"));
    }
    EXPECT_THAT(api_server.requests(), SizeIs(2));
    EXPECT_THAT(send(closed, "POST").error().message, HasSubstr("create pods/proxy"));
}

TEST_F(PodRouteTest, TheOutputOfExecIsAResponse) {
    using dcs::kubernetes::exec_response;
    EXPECT_EQ(exec_response("a warning\n"
                            R"({"status": 503, "date": null, "body": "{}"})"
                            "\n")
                  ->status,
              503);
    EXPECT_EQ(exec_response(R"({"error": "ConnectionRefusedError"})").error().kind,
              ErrorKind::connect_refused);
    EXPECT_TRUE(is_out_of_reach(
        exec_response(R"(Error from server (Forbidden): cannot create resource "pods/exec")")
            .error()));
    EXPECT_FALSE(exec_response(""));
}

}  // namespace
}  // namespace patroni::testing::pod_route
