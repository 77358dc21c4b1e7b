#include "report/commit_path.hpp"

#include "codec/json.hpp"
#include "observe/member_notes.hpp"

#include <patroni/types/problem_kind.hpp>

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

/// pg1 is the primary, and pg2 its synchronous standby.
ClusterStatus strict_cluster(const char* tags_of_pg3) {
    ClusterStatus cluster;
    cluster.primary = "pg1";
    for (const char* name : {"pg1", "pg2", "pg3"}) {
        MemberHealth& member = cluster.members.emplace_back();
        member.name = name;
        member.role_source = FactSource::live;
        member.state = "running";
    }
    cluster.members[2].tags = codec::parse_json(tags_of_pg3).value();
    return cluster;
}

report::CommitPath strict_path(const ClusterStatus& cluster, const char* level = "on") {
    const Value parameters = Value::object({{"synchronous_commit", level}});
    return {cluster, Value::object({{"synchronous_mode", true},
                                    {"synchronous_mode_strict", true},
                                    {"postgresql", Value::object({{"parameters", parameters}})}})};
}

bool blocks_without_pg2(const ClusterStatus& cluster, const char* level = "on") {
    const auto is_pg2 = [](const std::string& name) { return name == "pg2"; };
    return !strict_path(cluster, level).without(is_pg2).is_open();
}

TEST(CommitsInStrictMode, DoNotCountOnANosyncReplicaSincePatroni5) {
    ClusterStatus cluster = strict_cluster(R"({"nosync": true})");
    cluster.members[0].patroni_version = "4.1.6";
    EXPECT_FALSE(blocks_without_pg2(cluster));
    cluster.members[0].patroni_version = "5.0.0";
    EXPECT_TRUE(blocks_without_pg2(cluster));
}

TEST(CommitsInStrictMode, NeedAReplicaInASiteThatPatroniAccepts) {
    ClusterStatus cluster = strict_cluster("{}");
    observe::set_notes(cluster.members[0], {.site = "east"});
    observe::set_notes(cluster.members[1], {.site = "west"});
    const auto path = [&](const char* mode) {
        return report::CommitPath(cluster, Value::object({{"synchronous_mode", true},
                                                          {"synchronous_mode_strict", true},
                                                          {"synchronous_cross_site", mode}}));
    };
    const auto is_pg2 = [](const std::string& name) { return name == "pg2"; };
    EXPECT_TRUE(path("balanced").without(is_pg2).is_open());
    EXPECT_TRUE(path("prefer_local").without(is_pg2).is_blocked()) << "pg3 has no site";
    observe::set_notes(cluster.members[2], {.site = "east"});
    EXPECT_TRUE(path("prefer_remote").without(is_pg2).is_open());
    EXPECT_TRUE(path("Remote_Only").without(is_pg2).is_blocked());
    EXPECT_TRUE(path("local_only").with_primary("pg3").is_open());
    EXPECT_TRUE(path("local_only").with_primary("pg2").is_blocked());
}

TEST(CommitsInStrictMode, AreNotOpenBecauseTheSyncKeyNamesALostStandby) {
    Cluster published;
    published.leader = "pg1";
    published.sync = SyncState{"pg1", {"pg2"}, {}};
    published.members.emplace_back().name = "pg1";
    published.members[0].patroni_version = "5.0.0";
    const auto config =
        Value::object({{"synchronous_mode", true}, {"synchronous_mode_strict", true}});
    EXPECT_FALSE(report::CommitPath(published, config).is_open());
    published.members.emplace_back().name = "pg2";
    published.members[1].state = "streaming";
    EXPECT_TRUE(report::CommitPath(published, config).is_open());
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
    const auto is_pg1 = [](const std::string& name) { return name == "pg1"; };
    EXPECT_TRUE(strict_path(cluster).with_primary("pg2").without(is_pg1).is_blocked());
}

TEST(CommitsInStrictMode, DoNotWaitWithALocalSynchronousCommit) {
    EXPECT_FALSE(blocks_without_pg2(strict_cluster(R"({"nostream": true})"), "local"));
}

}  // namespace
}  // namespace patroni::testing
