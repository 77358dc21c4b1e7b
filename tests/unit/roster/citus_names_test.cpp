#include "base/cluster_name.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

TEST(NameOfCluster, HasAGroupOnlyIfItEndsWithANumber) {
    EXPECT_EQ(ClusterName::parse("cit/1"), (ClusterName{"cit", 1}));
    for (const char* scope : {"cit", "7", "team/shop", "cit/01", "cit/"}) {
        EXPECT_EQ(ClusterName::parse(scope), (ClusterName{scope, std::nullopt}));
    }
    EXPECT_TRUE(selects_cluster("cit", "cit/1"));
    EXPECT_FALSE(selects_cluster("cit/1", "cit/10"));
}

/// The simulator has no Citus. So each group is a cluster of its own, with a copy of its keys.
class CitusCommands : public ::testing::Test {
protected:
    CitusCommands() {
        add_group(coordinator_, "0", "c1");
        add_group(worker_, "1", "w1");
    }

    void add_group(Simulator& group, const std::string& number, const std::string& member) {
        group.add_cluster({.scope = "cit", .members = {member}, .system_identifier = "7" + number});
        const auto put = [&](const std::string& key, const std::string& value) {
            dcs_.put(SimulatedStore::etcd3, "/service/cit/" + number + "/" + key, value);
        };
        put("initialize", "7" + number);
        put("config", R"({"ttl": 3)" + number + "}");
        put("leader", member);
        put("members/" + member,
            Value::object({{"role", "primary"},
                           {"state", "running"},
                           {"api_url", "http://" + group.api(member).text() + "/patroni"},
                           {"conn_url", "postgres://" + group.postgres(member).text()}})
                .to_json());
    }
    Printed run(std::vector<std::string> words, const char* timeout = "--timeout=60") const {
        words.insert(words.end(), {"--etcd3", dcs_.etcd().text(), timeout});
        return patctl(words);
    }

    Simulator dcs_;
    Simulator coordinator_;
    Simulator worker_;
};

TEST_F(CitusCommands, DsnPrintsTheNamedGroup) {
    EXPECT_THAT(run({"dsn", "cit"}).out,
                HasSubstr(std::to_string(coordinator_.postgres("c1").port)));
    EXPECT_THAT(run({"dsn", "cit/1", "--uri"}).out, HasSubstr(worker_.postgres("w1").text()));
    EXPECT_NE(run({"dsn", "cit/7"}, "--timeout=1").code, 0);
}

TEST_F(CitusCommands, ThoseOfPatronictlFindTheGroups) {
    EXPECT_THAT(run({"list", "cit"}).out, AllOf(HasSubstr("c1"), HasSubstr("w1")));
    EXPECT_THAT(run({"list", "cit/1"}).out, AllOf(Not(HasSubstr("c1")), HasSubstr("w1")));
    EXPECT_THAT(run({"show-config", "cit"}).out, HasSubstr("ttl: 30"));
    EXPECT_THAT(run({"show-config", "cit/1"}).out, HasSubstr("ttl: 31"));
}

TEST_F(CitusCommands, WaitNeedsEveryGroup) {
    EXPECT_EQ(run({"wait", "cit", "--for=primary"}).code, 0);
    EXPECT_EQ(run({"wait", "cit", "--for=member=w1:running"}).code, 0);
    worker_.kill("w1");
    EXPECT_EQ(run({"wait", "cit/0", "--for=primary"}).code, 0);
    EXPECT_NE(run({"wait", "cit", "--for=primary"}, "--timeout=1").code, 0);
}

}  // namespace
}  // namespace patroni::testing
