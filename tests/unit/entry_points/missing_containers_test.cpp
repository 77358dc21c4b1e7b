// Registrator removes the entry of a container that has ended.
#include "base/wall_now.hpp"
#include "codec/roster_types.hpp"
#include "support/test_with_folder.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::StartsWith;

/// The directory is the cache.
class EndedContainers : public TestWithFolder {
protected:
    explicit EndedContainers(const SimulatedCluster& cluster = {}) {
        sim_.add_cluster(cluster);
        around_.variables["XDG_CACHE_HOME"] = root_;
        for (const std::string member : {"pg1", "pg2", "pg3"}) {
            list_as(member, "container-" + member);
        }
    }

    static std::string key_of(const std::string& container) {
        return "/pg-8008/host:" + container + ":8008";
    }
    void list_as(const std::string& member, const std::string& container) {
        sim_.put(SimulatedStore::etcd2, key_of(container), sim_.api(member).text());
    }
    void end_container_of(const std::string& member) {
        sim_.kill(member);
        sim_.remove(SimulatedStore::etcd2, key_of("container-" + member));
    }
    Printed status(const std::vector<std::string>& options = {}) {
        std::vector<std::string> words{"status", "--registrator", url_, "-fpretty"};
        words.insert(words.end(), options.begin(), options.end());
        return patctl(words, around_);
    }
    static std::vector<std::string> gone_members(Client& client) {
        std::vector<std::string> names;
        for (const ClusterStatus& cluster : client.status(30s).clusters) {
            for (const MemberHealth& member : cluster.members) {
                if (member.has_reason(problem_kind::gone)) {
                    names.push_back(member.name);
                }
            }
        }
        return names;
    }

    Simulator sim_;
    std::string url_ = "etcd://" + sim_.etcd().text() + "/pg-8008";
    Surroundings around_;
};

class EndedContainersOfOldPatroni : public EndedContainers {
protected:
    EndedContainersOfOldPatroni() : EndedContainers({.patroni_version = "0.90"}) {}
};

TEST_F(EndedContainers, AreReportedUntilTheyAreForgotten) {
    ASSERT_THAT(status().out, StartsWith("OK"));
    end_container_of("pg3");
    sim_.advance(40s);
    for (int run = 0; run < 2; ++run) {
        EXPECT_THAT(status().out, AllOf(StartsWith("DEGRADED"), HasSubstr("1 of 2 replicas"),
                                        HasSubstr("was listed by registrator"),
                                        HasSubstr("--forget container-pg3")));
    }
    EXPECT_THAT(status({"--forget", "container-pg3"}).out, StartsWith("OK"));
    EXPECT_THAT(status().out, StartsWith("OK"));
}

TEST_F(EndedContainersOfOldPatroni, AreReported) {
    ASSERT_THAT(status().out, StartsWith("OK"));
    end_container_of("pg3");
    EXPECT_THAT(status().out, AllOf(StartsWith("DEGRADED"), HasSubstr("container-pg3")));
}

TEST_F(EndedContainers, AreNoticedByAClientThatHasSeenThem) {
    Client client(Seeds::registrator(url_).value());
    EXPECT_THAT(gone_members(client), IsEmpty());
    sim_.kill("pg3");
    EXPECT_THAT(gone_members(client), IsEmpty()) << "it is still listed";
    end_container_of("pg3");
    sim_.advance(40s);
    EXPECT_THAT(gone_members(client), ElementsAre("container-pg3"));
}

TEST_F(EndedContainers, AreNotReportedASecondTimeUnderTheirNameInPatroni) {
    ASSERT_THAT(status().out, StartsWith("OK"));
    end_container_of("pg1");
    EXPECT_THAT(status().out,
                AllOf(HasSubstr("2 of 3 members"), HasSubstr("container-pg1 has the leader lock")))
        << "it still has a member key";
    sim_.advance(40s);
    sim_.promote("pg2");
    EXPECT_THAT(status().out, AllOf(StartsWith("DEGRADED"), HasSubstr("1 of 2 replicas")));
    end_container_of("pg3");
    sim_.advance(40s);
    EXPECT_THAT(status().out, AllOf(HasSubstr("0 of 2 replicas"), HasSubstr("container-pg3")));
}

TEST_F(EndedContainers, AreNotHiddenByAFormerLeaderThatIsStillListed) {
    ASSERT_THAT(status().out, StartsWith("OK"));
    sim_.kill("pg1");
    end_container_of("pg3");
    sim_.advance(40s);
    sim_.promote("pg2");
    EXPECT_THAT(status().out, HasSubstr("container-pg3"));
}

TEST_F(EndedContainersOfOldPatroni, AreNoMembersForRouting) {
    const Seeds seeds = Seeds::registrator(url_).value();
    const Known known = to_known({.members = {{.name = "container-pg3",
                                               .scope = "batman",
                                               .api = Origin{false, sim_.api("pg3")},
                                               .postgres = sim_.postgres("pg3")}},
                                  .found_at = wall_now()});
    end_container_of("pg3");
    Client client(seeds, {.known = known});
    ASSERT_THAT(gone_members(client), ElementsAre("container-pg3"));
    Monitor monitor(seeds, {.known = known});
    monitor.select({}, 30s);
    EXPECT_EQ(monitor.topology()->find("container-pg3"), nullptr);
}

TEST_F(EndedContainers, PreventARollingRestartEvenBeforeTheirKeyExpires) {
    end_container_of("pg3");
    const Printed printed =
        patctl({"restart", "--registrator", url_, "--rolling", "--dry-run"}, around_);
    EXPECT_EQ(printed.code, 1);
    EXPECT_THAT(printed.err, HasSubstr("pg3 is a member of the cluster, but the source does not"));
}

TEST_F(EndedContainers, AreReplacedByANewOneAtTheSameAddress) {
    ASSERT_THAT(status().out, StartsWith("OK"));
    sim_.remove(SimulatedStore::etcd2, key_of("container-pg3"));
    list_as("pg3", "another-container");
    EXPECT_THAT(status().out, StartsWith("OK"));
}

TEST_F(EndedContainers, BelongOnlyToTheirOwnCluster) {
    sim_.add_cluster({.scope = "other", .members = {"other1"}});
    list_as("other1", "container-other1");
    Client client(Seeds::registrator(url_).value());
    EXPECT_THAT(gone_members(client), IsEmpty());
    end_container_of("other1");
    EXPECT_THAT(gone_members(client), ElementsAre("container-other1"));
    EXPECT_EQ(client.status(30s).clusters.at(0).verdict, Verdict::ok);
}

}  // namespace
}  // namespace patroni::testing
