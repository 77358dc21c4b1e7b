#include "patroni-router/watched_clusters.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::StartsWith;

TEST(WatchedClusters, LogAMemberThatDoesNotRespondAtTheStart) {
    Runtime runtime;
    std::vector<std::string> log;
    router::WatchedClusters clusters(
        runtime, [&](const std::string& line) { log.push_back(line); },
        [] { return Result<void>(); });
    clusters.use(clusters.prepare({{.name = "demo",
                                    .seeds = Seeds::api("127.0.0.1:1").value(),
                                    .monitor = {},
                                    .ports = {},
                                    .source = {}}}));
    for (int i = 0; i < 50 && log.empty(); ++i) {
        runtime.run_for(std::chrono::milliseconds(100));
    }
    EXPECT_THAT(log, ElementsAre(StartsWith("demo: the source cannot be read, and no member is "
                                            "known: http://127.0.0.1:1")));
}

}  // namespace
}  // namespace patroni::testing
