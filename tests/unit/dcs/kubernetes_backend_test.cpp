// A Kubernetes backend, and an API server on loopback with recorded responses.
#include "dcs/backend.hpp"
#include "support/event_loop.hpp"
#include "support/scripted_server.hpp"
#include "support/store_samples.hpp"
#include "unit/dcs/dialogue_checks.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>

namespace patroni::testing::kubernetes_backend {
namespace {

using dcs::WatchChanges;
using dcs::WatchConnected;
using dcs::WatchEnded;
using dcs::WatchEvent;
using dcs::WatchLost;
using dcs::WatchSnapshot;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

const std::string k_nothing = R"({"metadata":{"resourceVersion":"7"},"items":[]})";

const std::string k_hippo =
    R"({"metadata":{"resourceVersion":"7"},"items":[{"metadata":{"name":"hippo","namespace":)"
    R"("default","labels":{"postgres-operator.crunchydata.com/patroni":"hippo"},)"
    R"("annotations":{"leader":"hippo-0"}}}]})";

/// The cluster `demo` in ConfigMaps. Its first watch contains a switchover.
class ApiServer {
public:
    Origin origin() const { return {false, server_.address()}; }
    std::atomic<bool> fails = false;
    std::atomic<bool> forbids = false;
    std::atomic<bool> has_hippo = false;  ///< A cluster of another operator, in Endpoints.
    std::atomic<bool> forbids_endpoints = false;
    std::atomic<bool> forbids_apps = false;
    std::atomic<bool> ends_streams = false;        ///< Immediately.
    std::atomic<bool> forgets_configmaps = false;  ///< Their history.
    std::atomic<bool> forgets_pods = false;
    std::atomic<bool> has_pods = true;
    std::atomic<int> configmap_reads = 0;
    std::size_t count() const { return server_.requests().size(); }

private:
    std::optional<std::string> answer(const SeenRequest& seen) {
        const auto has = [&](const char* text) {
            return seen.target.find(text) != std::string::npos;
        };
        if (fails) {
            return http_answer(500, "");
        }
        if (forbids || (forbids_endpoints && has("/endpoints")) ||
            (forbids_apps && has("/apps/"))) {
            const auto forbidden = store_sample("kubernetes-auth-forbidden", 0);
            return http_answer(forbidden.status, forbidden.body);
        }
        if (has("watch=true") && has("/configmaps") && forgets_configmaps) {
            return http_answer(410, "");
        }
        if (has("watch=true") && has("/pods") && forgets_pods) {
            return http_answer(410, "");
        }
        if (!has("watch=true") && has("/configmaps") && !has("limit=1")) {
            ++configmap_reads;
        }
        if (!has("watch=true") && has("/pods") && !has_pods) {
            return http_answer(200, k_nothing);
        }
        if (has("watch=true") && ends_streams) {
            return http_answer(200, "");
        }
        if (has("watch=true")) {
            return has("/configmaps") && !has_sent_switchover_.exchange(true)
                       ? std::optional(http_answer(
                             200, store_sample("kubernetes-watch-configmaps-switchover").body))
                       : std::nullopt;
        }
        return http_answer(
            200, has("/endpoints")
                     ? has_hippo && has("crunchydata") ? k_hippo : k_nothing
                     : store_sample("kubernetes-list-common-snapshot", has("/pods") ? 0 : 1).body);
    }

    std::atomic<bool> has_sent_switchover_ = false;
    ScriptedServer server_{[this](const SeenRequest& seen) { return answer(seen); }};
};

class KubernetesBackend : public ::testing::Test {
protected:
    void watch(const std::string& prefix = "/default/demo/") {
        operation = backend->start_watch({prefix, milliseconds(200)}, [this](WatchEvent event) {
            events.push_back(std::move(event));
            if (destroys) {
                backend.reset();
            }
        });
    }

    /// Runs until there is an event of this kind, or returns nullptr after ten seconds.
    template <class T>
    const T* next() {
        const auto end = steady_clock::now() + std::chrono::seconds(10);
        while (steady_clock::now() < end) {
            while (seen < events.size()) {
                if (const auto* found = std::get_if<T>(&events[seen++])) {
                    return found;
                }
            }
            loop.context.restart();
            loop.context.run_one_until(end);
        }
        return nullptr;
    }
    void run_for(milliseconds time) {
        loop.context.restart();
        loop.context.run_for(time);
    }
    template <class T>
    std::ptrdiff_t count() const {
        return std::ranges::count_if(
            events, [](const WatchEvent& event) { return std::holds_alternative<T>(event); });
    }

    ApiServer server;
    EventLoop loop;
    std::shared_ptr<dcs::Backend> backend = [this] {
        Seeds seeds;
        seeds.kind = Seeds::Kind::kubernetes;
        seeds.endpoints = {server.origin()};
        seeds.name_space = "default";
        return dcs::make_backend(loop.http, seeds).value();
    }();
    std::vector<WatchEvent> events;
    std::size_t seen = 0;
    bool destroys = false;
    Operation operation;
};

TEST_F(KubernetesBackend, AWatchJoinsBothKindsOfObjects) {
    watch();
    ASSERT_TRUE(next<WatchConnected>());
    const auto* snapshot = next<WatchSnapshot>();
    ASSERT_TRUE(snapshot);
    EXPECT_NE(value_of(snapshot->now, "/default/demo/members/demo-2"), "");
    // The switchover may precede the first read of the pods.
    std::string leader = value_of(snapshot->now, "/default/demo/leader");
    while (leader != "demo-1") {
        const auto* changes = next<WatchChanges>();
        ASSERT_TRUE(changes);
        for (const auto& change : changes->changes) {
            leader = change.entry.key.ends_with("/leader") ? change.entry.value : leader;
        }
    }
}

TEST_F(KubernetesBackend, AWatchOfAllClustersKnowsEachLayout) {
    server.has_hippo = true;
    watch("/default/");
    const auto* snapshot = next<WatchSnapshot>();
    ASSERT_TRUE(snapshot);
    EXPECT_EQ(value_of(snapshot->now, "/default/hippo/leader"), "hippo-0");
    EXPECT_NE(value_of(snapshot->now, "/default/demo/leader"), "");
    EXPECT_NE(value_of(snapshot->now, "/default/demo/members/demo-2"), "");
    run_for(milliseconds(300));
    EXPECT_EQ(count<WatchSnapshot>(), 1);
}

TEST_F(KubernetesBackend, AWatchOfAllClustersShowsWhatThisUserMaySee) {
    server.forbids_endpoints = true;
    watch("/default/");
    const auto* snapshot = next<WatchSnapshot>();
    ASSERT_TRUE(snapshot);
    EXPECT_NE(value_of(snapshot->now, "/default/demo/leader"), "");
    run_for(milliseconds(300));
    EXPECT_EQ(count<WatchEnded>(), 0);
    operation.cancel();
    EXPECT_TRUE(next<WatchEnded>());
}

TEST_F(KubernetesBackend, AWatchOfAllClustersEndsWhereNothingMayBeSeen) {
    server.forbids = true;
    watch("/default/");
    const auto* end = next<WatchEnded>();
    ASSERT_TRUE(end);
    EXPECT_EQ(end->error.kind, ErrorKind::unauthorized);
    run_for(milliseconds(300));
    EXPECT_EQ(count<WatchEnded>(), 1);
}

TEST_F(KubernetesBackend, AWatchOfSeveralNamespaces) {
    Seeds seeds;
    seeds.kind = Seeds::Kind::kubernetes;
    seeds.endpoints = {server.origin()};
    seeds.name_space = "default,apps";
    backend = dcs::make_backend(loop.http, seeds).value();
    watch("/default,apps/");
    const auto* snapshot = next<WatchSnapshot>();
    ASSERT_TRUE(snapshot);
    EXPECT_NE(value_of(snapshot->now, "/default,apps/demo@default/members/demo-2"), "");
    operation.cancel();
    ASSERT_TRUE(next<WatchEnded>());

    server.forbids_apps = true;
    watch("/default,apps/");
    const auto* end = next<WatchEnded>();
    ASSERT_TRUE(end);
    EXPECT_NE(end->error.message.find(" in apps"), std::string::npos) << end->error.message;

    for (int i = 0; i < 30; ++i) {
        seeds.name_space += ",n" + std::to_string(i);
    }
    EXPECT_EQ(dcs::make_backend(loop.http, seeds).error().kind, ErrorKind::config);
}

TEST_F(KubernetesBackend, AnOutageOfBothStreamsIsOneLoss) {
    watch();
    ASSERT_TRUE(next<WatchSnapshot>());
    server.fails = true;
    ASSERT_TRUE(next<WatchLost>());
    run_for(milliseconds(1000));
    EXPECT_EQ(count<WatchLost>(), 1);
    server.ends_streams = true;
    server.fails = false;
    EXPECT_TRUE(next<WatchConnected>());
}

TEST_F(KubernetesBackend, AfterAGapInOneStreamThePodsAreReadToo) {
    server.forgets_configmaps = true;
    watch();
    const auto* snapshot = next<WatchSnapshot>();
    ASSERT_TRUE(snapshot);
    ASSERT_NE(value_of(snapshot->now, "/default/demo/members/demo-2"), "");

    server.has_pods = false;
    ASSERT_TRUE(next<WatchSnapshot>());  // Its reads may have begun before.
    snapshot = next<WatchSnapshot>();
    ASSERT_TRUE(snapshot);
    EXPECT_TRUE(snapshot->gap);
    EXPECT_EQ(
        std::ranges::count(snapshot->now.entries, "/default/demo/members/demo-2", &dcs::Entry::key),
        0);
}

TEST_F(KubernetesBackend, AGapInThePodsDoesNotInterruptTheStreamOfTheLeader) {
    server.forgets_pods = true;
    watch();
    ASSERT_TRUE(next<WatchSnapshot>());
    const int reads = server.configmap_reads;

    ASSERT_TRUE(next<WatchSnapshot>());
    ASSERT_TRUE(next<WatchSnapshot>());
    EXPECT_EQ(server.configmap_reads, reads);
}

TEST_F(KubernetesBackend, StreamsThatAlwaysEndAreNoFlood) {
    server.ends_streams = true;
    watch();
    ASSERT_TRUE(next<WatchSnapshot>());
    run_for(milliseconds(3000));
    EXPECT_LT(server.count(), 150U);
}

TEST_F(KubernetesBackend, ACancelledWatchEndsOnce) {
    watch();
    ASSERT_TRUE(next<WatchSnapshot>());
    operation.cancel();
    const auto* end = next<WatchEnded>();
    ASSERT_TRUE(end);
    EXPECT_EQ(end->error.kind, ErrorKind::cancelled);
    run_for(milliseconds(300));
    EXPECT_EQ(count<WatchEnded>(), 1);
}

TEST_F(KubernetesBackend, ItsCallbackMayDestroyIt) {
    destroys = true;
    watch();
    ASSERT_TRUE(next<WatchConnected>());
    run_for(milliseconds(300));
    EXPECT_EQ(events.size(), 1U);
}

TEST_F(KubernetesBackend, AWatchThatMayNotReadEnds) {
    server.forbids = true;
    watch();
    const auto* end = next<WatchEnded>();
    ASSERT_TRUE(end);
    EXPECT_EQ(end->error.kind, ErrorKind::unauthorized);
}

TEST_F(KubernetesBackend, WithoutAnyRightTheWriteIsRefused) {
    server.forbids = true;
    std::optional<Result<StoreOutcome>> slot;
    backend->start_write(StoreWrite::put("/default/demo/config", "{}"),
                         EventLoop::in(milliseconds(5000)),
                         [&](Result<StoreOutcome> result) { slot = std::move(result); });
    ASSERT_TRUE(loop.wait(slot)) << slot->error().message;
    EXPECT_EQ((*slot)->reason, Reason::access_denied);
}

}  // namespace
}  // namespace patroni::testing::kubernetes_backend
