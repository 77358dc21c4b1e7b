// The `exec` program of a kubeconfig must not block the Runtime of a user.
#include "support/failure_of.hpp"
#include "support/own_file.hpp"
#include "support/scripted_server.hpp"

#include <patroni/runtime.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

class KubernetesLoginWait : public ::testing::Test {
protected:
    KubernetesLoginWait() { std::filesystem::remove(permission_); }

    /// The program runs `script` as soon as the test has called `permit`.
    Seeds seeds(const std::string& script) const {
        Seeds seeds;
        seeds.kind = Seeds::Kind::kubernetes;
        seeds.name_space = "default";
        seeds.endpoints = {Origin{false, server_.address()}};
        seeds.kubernetes.token_command = {
            "sh", "-c", "until [ -e " + permission_ + " ]; do sleep 0.02; done; " + script};
        return seeds;
    }
    void permit() const { std::ofstream(permission_) << "\n"; }

    Operation start_read(Store& store, std::chrono::milliseconds limit) {
        error_.reset();
        return store.start_clusters("demo", limit,
                                    [this](const Result<std::vector<Cluster>>& read) {
                                        error_ = read ? Error() : read.error();
                                        runtime_.stop();
                                    });
    }

    const std::string token_ = R"(echo '{"status":{"token":"abc"}}')";
    const std::string permission_ = own_file("permission");
    ScriptedServer server_{[](const SeenRequest&) { return http_answer(403, "{}"); }};
    Runtime runtime_;
    std::optional<Error> error_;
};

TEST_F(KubernetesLoginWait, ARequestIsSentAfterTheLogin) {
    Store store(runtime_, seeds(token_));
    start_read(store, 60s);
    runtime_.run_for(100ms);
    EXPECT_FALSE(error_);
    EXPECT_TRUE(server_.requests().empty());

    permit();
    runtime_.run_until_stopped();
    ASSERT_FALSE(server_.requests().empty());
    for (const SeenRequest& request : server_.requests()) {
        EXPECT_THAT(request.head, HasSubstr("Authorization: Bearer abc"));
    }
}

TEST_F(KubernetesLoginWait, ACallKeepsItsTimeLimit) {
    Store store(runtime_, seeds(token_));
    start_read(store, 100ms);
    runtime_.run_until_stopped();
    EXPECT_EQ(error_.value().kind, ErrorKind::timeout);
    EXPECT_THAT(error_->message, HasSubstr("login"));
}

TEST_F(KubernetesLoginWait, ACallCanBeCancelled) {
    Store store(runtime_, seeds(token_));
    Operation read = start_read(store, 60s);
    runtime_.run_for(50ms);
    read.cancel();
    runtime_.run_until_stopped();
    EXPECT_EQ(error_.value().kind, ErrorKind::cancelled);
}

TEST_F(KubernetesLoginWait, AFailedLoginIsTheErrorOfTheCall) {
    permit();
    Store store(runtime_, seeds("exit 1"));
    start_read(store, 60s);
    runtime_.run_until_stopped();
    EXPECT_EQ(error_.value().kind, ErrorKind::config);
    EXPECT_TRUE(server_.requests().empty());
}

TEST_F(KubernetesLoginWait, ABlockingStoreLogsInWhenItIsCreated) {
    permit();
    EXPECT_THAT(failure_of([&] { Store{seeds("exit 1")}; }).message, HasSubstr("no token"));
}

}  // namespace
}  // namespace patroni::testing
