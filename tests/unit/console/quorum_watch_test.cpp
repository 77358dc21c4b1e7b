#include "console/watch/quorum_watch.hpp"

#include <gmock/gmock.h>

namespace console {
namespace {

TEST(QuorumWarning, NeedsALostNodeAndNoSpareOne) {
    const auto warning = [](std::size_t count, std::size_t down) {
        std::vector<patroni::EtcdNode> nodes(count, {.name = "e", .is_healthy = true});
        std::fill_n(nodes.begin(), down, patroni::EtcdNode{.name = "lost", .is_healthy = false});
        return quorum_warning("eu1", nodes);
    };
    EXPECT_EQ(warning(1, 0) + warning(3, 0) + warning(5, 1), "");
    EXPECT_THAT(warning(3, 1), testing::HasSubstr("lost is unhealthy"));
    EXPECT_NE(warning(5, 2), "");
}

}  // namespace
}  // namespace console
