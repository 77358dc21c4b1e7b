#include "dcs/kubernetes/pod_status.hpp"

#include "codec/json.hpp"
#include "codec/pod_text.hpp"

#include <gmock/gmock.h>

namespace patroni::testing::pod_status {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

/// Patroni's container is the second one.
Pod pod(const std::string& status, const std::string& metadata = "") {
    return dcs::kubernetes::pod_of(
        codec::parse_json(
            R"({"metadata":{)" + metadata +
            R"(},"spec":{"nodeName":"n1","containers":[{"name":"exporter"},{"name":"postgres"}]},"status":{)" +
            status + "}}")
            .value());
}

const std::string k_runs = R"({"name":"postgres","ready":true,"state":{"running":{}}})";
const std::string k_crashes =
    R"("state":{"waiting":{"reason":"CrashLoopBackOff"}},"lastState":{"terminated":{"reason":"OOMKilled","exitCode":137}}})";

TEST(PodStatus, ARunningPodHasNoFault) {
    const Pod found = pod(
        R"("phase":"Running","conditions":[{"type":"Ready","status":"True"}],"containerStatuses":[)" +
        k_runs +
        R"(],"initContainerStatuses":[{"state":{"terminated":{"reason":"Completed","exitCode":0}}}])");
    EXPECT_EQ(found.fault, "");
    EXPECT_EQ(found.container, "postgres");
    EXPECT_FALSE(codec::is_down(found));
}

TEST(PodStatus, ACrashHasTheReasonOfItsLastEnd) {
    const Pod found =
        pod(R"("phase":"Running","containerStatuses":[{"name":"postgres",)" + k_crashes + "]");
    EXPECT_EQ(found.is_running, false);
    EXPECT_THAT(
        codec::pod_problem(found),
        AllOf(HasSubstr("CrashLoopBackOff: container postgres ended with OOMKilled, exit code 137"),
              HasSubstr("memory limit")));
}

TEST(PodStatus, PatroniRunsWhileAnotherContainerCrashes) {
    const Pod found = pod(R"("phase":"Running","containerStatuses":[)" + k_runs +
                          R"(,{"name":"exporter",)" + k_crashes + "]");
    EXPECT_THAT(codec::pod_cause(found), HasSubstr("container exporter"));
    EXPECT_FALSE(codec::is_down(found));
}

TEST(PodStatus, OnALostNodeOnlyTheConditionChanges) {
    const Pod found = pod(
        R"("phase":"Running","conditions":[{"type":"Ready","status":"False"}],"containerStatuses":[)" +
        k_runs + "]");
    EXPECT_EQ(found.is_running, std::nullopt);
    EXPECT_EQ(codec::pod_cause(found), "has a pod on the node n1, which is not ready");
    EXPECT_EQ(
        pod(R"("phase":"Running","conditions":[{"type":"Ready","status":"False","reason":"ReadinessGatesNotReady"}],"containerStatuses":[)" +
            k_runs + "]")
            .fault,
        "NotReady");
}

TEST(PodStatus, AFinishedPodHasReleasedItsAddress) {
    EXPECT_EQ(pod(R"("phase":"Running","podIP":"127.0.0.2")").ip, "127.0.0.2");
    EXPECT_EQ(pod(R"("phase":"Failed","reason":"Evicted","podIP":"127.0.0.2")").ip, "");
    EXPECT_EQ(pod(R"("phase":"Succeeded","podIP":"127.0.0.2")").ip, "");
}

TEST(PodStatus, OtherFaultsHaveTheirMessage) {
    const auto cause = [](const std::string& status) { return codec::pod_cause(pod(status)); };
    EXPECT_THAT(cause(R"("phase":"Failed","reason":"Evicted","message":"low on \u001b memory.")"),
                ::testing::EndsWith("Evicted: low on \\x1b memory"));
    EXPECT_THAT(
        cause(
            R"("phase":"Pending","conditions":[{"type":"PodScheduled","status":"False","message":"0/3 nodes"}])"),
        HasSubstr("Pending: 0/3 nodes"));
    EXPECT_THAT(
        cause(
            R"("phase":"Pending","initContainerStatuses":[{"state":{"waiting":{"reason":"ImagePullBackOff","message":"no image"}}}])"),
        HasSubstr("ImagePullBackOff: no image"));
    EXPECT_EQ(pod(R"("phase":"Running")", R"("deletionTimestamp":"2030-01-01T00:00:00Z")").fault,
              "Terminating");
}

}  // namespace
}  // namespace patroni::testing::pod_status
