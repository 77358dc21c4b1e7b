#include "maintenance/commit_check.hpp"

#include "codec/json.hpp"

#include <patroni/problem_kind.hpp>

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

/// pg1 is the primary, and pg2 its synchronous standby.
ClusterStatus strict_cluster(const char* tags_of_pg3) {
    ClusterStatus cluster;
    cluster.primary = "pg1";
    cluster.sync.emplace().strict = true;
    for (const char* name : {"pg1", "pg2", "pg3"}) {
        MemberHealth& member = cluster.members.emplace_back();
        member.name = name;
        member.role_source = FactSource::live;
        member.state = "running";
    }
    cluster.members[2].tags = codec::parse_json(tags_of_pg3).value();
    return cluster;
}

bool blocks_without_pg2(const ClusterStatus& cluster) {
    return maintenance::blocks_commits(
        cluster, "pg1", [](const MemberHealth& member) { return member.name == "pg2"; }, {});
}

TEST(CommitsInStrictMode, NeedAReplicaThatStreamsFromThePrimary) {
    for (const char* tags : {"{}", R"({"nosync": true})", R"({"nofailover": true})",
                             R"({"replicatefrom": "pg1"})", R"({"replicatefrom": "removed"})"}) {
        EXPECT_FALSE(blocks_without_pg2(strict_cluster(tags))) << tags;
    }
    for (const char* tags : {R"({"nostream": true})", R"({"replicatefrom": "pg2"})"}) {
        EXPECT_TRUE(blocks_without_pg2(strict_cluster(tags))) << tags;
    }
}

TEST(CommitsInStrictMode, DoNotRelyOnAReplicaThatIsNotKnownToStream) {
    ClusterStatus silent = strict_cluster("{}");
    silent.members[2].role_source = FactSource::dcs;
    EXPECT_TRUE(blocks_without_pg2(silent));
    for (const char* reason : {problem_kind::not_streaming, problem_kind::lagging}) {
        ClusterStatus disconnected = strict_cluster("{}");
        disconnected.members[2].reasons = {reason};
        EXPECT_TRUE(blocks_without_pg2(disconnected)) << reason;
    }
}

TEST(CommitsInStrictMode, LoseADelayedReplicaWithALeaderChange) {
    const ClusterStatus cluster = strict_cluster(R"({"nofailover": true, "noloadbalance": true})");
    EXPECT_FALSE(blocks_without_pg2(cluster));
    EXPECT_TRUE(maintenance::blocks_commits(
        cluster, "pg2", [](const MemberHealth& member) { return member.name == "pg1"; }, {}));
}

TEST(CommitsInStrictMode, DoNotWaitWithALocalSynchronousCommit) {
    ClusterStatus cluster = strict_cluster(R"({"nostream": true})");
    cluster.sync->commits_wait = false;
    EXPECT_FALSE(blocks_without_pg2(cluster));
}

}  // namespace
}  // namespace patroni::testing
