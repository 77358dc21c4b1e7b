#include "base/text.hpp"
#include "support/scripted_server.hpp"

#include <patroni/client.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>

namespace patroni {
namespace {

using namespace std::chrono_literals;

/// An etcd with credentials that has the cluster "demo" with a leader.
class SharedStores : public ::testing::Test {
protected:
    static std::optional<std::string> answer(const testing::SeenRequest& request) {
        const auto& target = request.target;
        return testing::http_answer(
            200, target == "/version" ? R"({"etcdserver":"3.5.1","etcdcluster":"3.5.0"})"
                 : target.ends_with("authenticate")
                     ? R"({"token":"t"})"
                     : R"({"header":{"cluster_id":"1","revision":"3"},)"
                       R"("kvs":[{"key":"L3NlcnZpY2UvZGVtby9sZWFkZXI=",)"
                       R"("value":"cGcx","mod_revision":"3"}],"count":"1"})");
    }

    std::ptrdiff_t logins() const {
        return std::ranges::count_if(etcd_.targets(), [](const std::string& target) {
            return target.ends_with("authenticate");
        });
    }

    Seeds seeds(std::string password = "secret") const {
        Seeds seeds = Seeds::etcd3(etcd_.text(), "demo").value();
        seeds.user = "root";
        seeds.password = Secret(std::move(password));
        return seeds;
    }

    /// Runs until there were this many responses.
    void run(int answers) {
        while (answers_ < answers && std::chrono::steady_clock::now() < end_) {
            runtime_.run_for(100ms);
        }
        EXPECT_EQ(answers_, answers);
    }

    template <class T>
    auto count() {
        return [this](const Result<T>& result) {
            EXPECT_TRUE(result) << to_line(result.error());
            ++answers_;
            runtime_.stop();
        };
    }

    testing::ScriptedServer etcd_{answer};
    Runtime runtime_;
    int answers_ = 0;
    std::chrono::steady_clock::time_point end_ = std::chrono::steady_clock::now() + 30s;
};

TEST_F(SharedStores, ShareOneLogin) {
    Store store(runtime_, seeds());
    Client client(runtime_, seeds());
    Store second(runtime_, seeds());
    store.start_clusters("demo", 5s, count<std::vector<Cluster>>());
    run(1);
    client.start_discover(5s, count<Discovery>());
    run(2);
    second.start_clusters("demo", 5s, count<std::vector<Cluster>>());
    run(3);
    EXPECT_EQ(logins(), 1);
    Store other(runtime_, seeds("another"));
    other.start_clusters("demo", 5s, count<std::vector<Cluster>>());
    run(4);
    EXPECT_EQ(logins(), 2) << "other credentials";
}

TEST_F(SharedStores, EndSeparately) {
    Store store(runtime_, seeds());
    auto dropped = std::make_unique<Store>(runtime_, seeds());
    dropped->start_clusters("demo", 5s,
                            [&](const auto&) { EXPECT_TRUE(dropped) << "its Store has ended"; });
    store.start_clusters("demo", 5s, [&](const auto& clusters) {
        dropped.reset();
        count<std::vector<Cluster>>()(clusters);
    });
    dropped->start_watch("demo", {},
                         [&](const StoreEvent&) { EXPECT_TRUE(dropped) << "its Store has ended"; });
    run(1);
    store.start_clusters("demo", 5s, count<std::vector<Cluster>>());
    run(2);
    runtime_.run_for(50ms);
}

}  // namespace
}  // namespace patroni
