#include "patroni-router/router_settings.hpp"

#include "rest/address_map.hpp"
#include "support/own_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <fstream>
#include <string>

namespace patroni::testing {
namespace {

using router::RouterSettings;
using ::testing::HasSubstr;
using ::testing::Not;

Result<RouterSettings> read_text(const std::string& text) {
    const std::string file = own_file("patroni-router.yml");
    std::ofstream(file) << text;
    return router::read_router_file(file);
}

constexpr const char* k_cluster = "clusters:\n  demo:\n    etcd3: {hosts: [\"10.0.0.1:2379\"]}\n";

/// The file is empty, so its name is its format. This one is that of cbba8995.
TEST(RouterFile, FindsThePauseFileOfAnEarlierRelease) {
    const auto read = read_text(std::string(k_cluster) + R"(
drivers:
  - {pgbouncer: host=127.0.0.1 port=6432, database: app, port: demo/primary}
)");
    ASSERT_TRUE(read) << to_line(read.error());
    EXPECT_THAT(read->drivers.at(0).mark, ::testing::EndsWith("paused-5657386607005866042"));
}

TEST(RouterFile, ReadsAddressesForItsOwnClusterOnly) {
    const auto addresses = [](const std::string& cluster) {
        return read_text("clusters: {demo: {" + cluster + "}}")
            .value()
            .clusters.at(0)
            .seeds.addresses;
    };
    const std::string ctl = ", ctl: {addresses: {pg1: localhost}}";
    EXPECT_EQ(addresses("scope: a, etcd3: {host: localhost}" + ctl).at("a/pg1").postgres,
              (HostPort{"localhost", 5432}));
    EXPECT_EQ(addresses("api: [localhost]" + ctl).size(), 1U);
    EXPECT_THROW(addresses("api: [localhost], addresses: {pg1: '5433:5432'}"), Failure);
}

TEST(RouterFile, ConfiguresPorts) {
    const auto read = read_text(std::string(k_cluster) + R"(
    backend_port: 6432
    addresses: {pg1: "192.0.2.11:5432"}
    ports:
      primary: {listen: "127.0.0.1:5000", role: primary, wait: 1.5s}
      reports:
        listen: ["*:5002", "unix:/run/patroni-router"]
        role: replica
        max_lag: 16MB
        tags: {zone: a}
        fallback: wait
        on_promote: cut
      worker1: {listen: "[::1]:5011", role: primary, group: 1}
limits: {max_sessions: 500, drain: 2s}
status_listen: off
drivers:
  - {haproxy: /run/haproxy.sock, server: [r/1, r/2], port: demo/reports}
)");
    ASSERT_TRUE(read) << to_line(read.error());
    EXPECT_EQ(read->clusters[0].seeds.scope, "demo");
    EXPECT_EQ(read->limits.sessions, 500U);
    EXPECT_FALSE(read->status);
    EXPECT_EQ(read->drivers[0].servers, (std::vector<std::string>{"r/1", "r/2"}));
    const auto* primary = read->find_port("demo/primary");
    EXPECT_EQ(primary->wait, std::chrono::milliseconds(1500));
    TopologyMember pg1;
    pg1.name = "pg1";
    pg1.postgres = HostPort{"pg1", 5432};
    std::vector<RosterEntry> members(1);
    members[0].name = "pg1";
    members[0].api = Origin{false, {"pg1", 8008}};
    rest::map_addresses(read->clusters[0].seeds, members);
    TopologyMember mapped = pg1;
    mapped.api = members[0].api;
    mapped.postgres = members[0].postgres;
    EXPECT_EQ(primary->address_of(mapped).text(), "192.0.2.11:6432");
    router::PortSettings behind_pooler;
    behind_pooler.selector.pooler = true;
    EXPECT_EQ(behind_pooler.address_of(pg1).text(), "pg1:5432") << "the member publishes no pooler";
    pg1.pooler = mapped.pooler = HostPort{"pg1", 6432};
    EXPECT_EQ(behind_pooler.address_of(mapped).text(), "192.0.2.11:5432");
    EXPECT_EQ(behind_pooler.address_of(pg1).text(), "pg1:6432");
    EXPECT_EQ(router::PortSettings().address_of(pg1).text(), "pg1:5432");
    const auto* reports = read->find_port("demo/reports");
    EXPECT_EQ(reports->listen[0].text(), "0.0.0.0:5002");
    EXPECT_EQ(reports->listen[1].path, "/run/patroni-router/.s.PGSQL.5002");
    EXPECT_EQ(reports->selector.max_lag_bytes, 16U << 20);
    EXPECT_FALSE(reports->selector.or_primary);
    EXPECT_TRUE(reports->cut_promoted);
    EXPECT_EQ(read->find_port("demo/worker1")->selector.group, 1);
}

TEST(RouterFile, ReadsTheLimitOfTheAge) {
    const auto limit = [](const std::string& setting) {
        return read_text(k_cluster + ("    ports: {a: {listen: [], role: replica" + setting + "}}"))
            .value()
            .find_port("demo/a")
            ->selector.max_lag_seconds;
    };
    EXPECT_EQ(limit(""), std::nullopt);
    EXPECT_EQ(limit(", max_lag_seconds: 10"), 10);
    EXPECT_EQ(limit(", max_lag_seconds: 0"), 0);
    EXPECT_EQ(limit(", max_lag_seconds: 0.5"), 0.5);
    EXPECT_EQ(limit(", max_lag_seconds: 2min"), 120);
    EXPECT_EQ(limit(", max_lag_seconds: off"), INFINITY);
    EXPECT_EQ(limit(", max_lag_seconds: 'off'"), INFINITY);
}

TEST(RouterFile, HasDefaultPorts) {
    const auto read = read_text(k_cluster);
    ASSERT_TRUE(read) << to_line(read.error());
    EXPECT_EQ(read->find_port("demo/primary")->listen[0].text(), "127.0.0.1:5000");
    EXPECT_EQ(read->find_port("demo/replica")->listen[0].text(), "127.0.0.1:5001");
}

TEST(RouterFile, CanNameMembersInsteadOfADcs) {
    const auto read = read_text("clusters: {demo: {api: [10.0.0.1, \"10.0.0.2:8009\"]}}");
    ASSERT_TRUE(read) << to_line(read.error());
    EXPECT_EQ(read->clusters[0].seeds.kind, Seeds::Kind::api);
    EXPECT_EQ(read->clusters[0].seeds.endpoints[1].text(), "http://10.0.0.2:8009");
}

TEST(RouterFile, CanBePatronisFile) {
    const auto read = read_text("scope: demo\netcd3: {hosts: [\"10.0.0.1:2379\"]}\n");
    ASSERT_TRUE(read) << to_line(read.error());
    EXPECT_EQ(read->clusters[0].name, "demo");
    EXPECT_NE(read->find_port("demo/replica"), nullptr);
}

TEST(RouterFile, CanNamePatronisFileAndAScope) {
    const std::string file = own_file("patroni.yml");
    std::ofstream(file) << "scope: other\nconsul: {host: \"10.0.0.7:8500\"}\n";
    const auto read = read_text(k_cluster + ("    patroni: " + file) + "\n    scope: shop\n");
    ASSERT_TRUE(read) << to_line(read.error());
    EXPECT_EQ(read->clusters[0].seeds.kind, Seeds::Kind::consul);
    EXPECT_EQ(read->clusters[0].seeds.scope, "shop");
}

/// Patroni ignores it as well.
TEST(RouterFile, WarnsOfAnUnknownKeyInADcsSection) {
    const auto read =
        read_text("clusters:\n  demo:\n    etcd3: {hosts: [\"10.0.0.1:2379\"], usrname: me}\n");
    ASSERT_TRUE(read) << to_line(read.error());
    EXPECT_THAT(read->warnings,
                ElementsAre(HasSubstr("patroni-router.yml:3: etcd3.usrname is not a known key")));
}

TEST(RouterFile, ReportsAMistypedKeyInsteadOfAMissingSource) {
    const auto message_of = [](const char* text) {
        const auto read = read_text(text);
        return read ? "" : to_line(read.error());
    };
    EXPECT_THAT(message_of("scope: demo\nETCD3: {hosts: [\"10.0.0.1:2379\"]}\n"),
                HasSubstr("patroni-router.yml:2: ETCD3 is not a known key; did you mean etcd3?"));
    EXPECT_THAT(message_of("SCOPE: demo\netcd3: {hosts: [\"10.0.0.1:2379\"]}\n"),
                HasSubstr("patroni-router.yml:1: SCOPE is not a known key; did you mean scope?"));
    EXPECT_THAT(message_of("CLUSTERS: {demo: {api: [10.0.0.1]}}\n"),
                HasSubstr("CLUSTERS is not a known key; did you mean clusters?"));
    EXPECT_THAT(message_of("clusters: {demo: {ETCD3: {hosts: [\"10.0.0.1:2379\"]}}}\n"),
                HasSubstr("ETCD3 is not a known key; did you mean etcd3?"));
}

TEST(RouterFile, NamesNoOptionThatTheRouterDoesNotHave) {
    for (const char* text : {"scope: demo\n", "scope: demo\nraft: {self_addr: \"10.0.0.1:2222\"}\n",
                             "clusters: {demo: {raft: {self_addr: \"10.0.0.1:2222\"}}}\n"}) {
        const auto read = read_text(text);
        ASSERT_FALSE(read) << text;
        EXPECT_THAT(to_line(read.error()), Not(HasSubstr("--api"))) << text;
    }
}

struct WrongFile {
    const char* more;
    const char* message;
};

class WrongRouterFile : public ::testing::TestWithParam<WrongFile> {};

TEST_P(WrongRouterFile, IsAnErrorWithItsLine) {
    const auto read = read_text(std::string(k_cluster) + GetParam().more);
    ASSERT_FALSE(read);
    EXPECT_EQ(read.error().kind, ErrorKind::config);
    EXPECT_THAT(to_line(read.error()), HasSubstr(GetParam().message));
}

INSTANTIATE_TEST_SUITE_P(
    Each, WrongRouterFile,
    ::testing::Values(
        WrongFile{"limit: {}\n",
                  "patroni-router.yml:4: limit is not a known key; did you mean limits?"},
        WrongFile{"    ports: {a: {listne: 1, role: primary}}\n",
                  ":4: clusters.demo.ports.a.listne"},
        WrongFile{"    ports: {a: {role: primary}}\n", "needs `listen`"},
        WrongFile{"    ports: {a: {listen: \"127.0.0.1:5000\", role: king}}\n",
                  "expected one of primary, replica"},
        WrongFile{"    ports: {a: {listen: \"5000\", role: primary}}\n",
                  "the host is missing, such as 127.0.0.1:5000"},
        WrongFile{"  two:\n    etcd3: {host: h}\n",
                  ":4: clusters.two: 127.0.0.1:5000 is used twice"},
        WrongFile{"  demo:\n    etcd3: {host: h}\n",
                  ":4: clusters.demo is set twice, also in line 2"},
        WrongFile{"  no:\n    etcd3: {host: h}\n", ":4: clusters.false is not read as a string"},
        WrongFile{"    ports: {a: {listen: \"pg.example.com:5000\", role: primary}}\n",
                  "expected an IP address of this host"},
        WrongFile{"    ports: {a: {listen: [\"127.0.0.1:1\", \"127.0.0.1:1\"], role: primary}}\n",
                  "is used twice"},
        WrongFile{"    ports: {a: {listen: [], role: primary, wait: soon}}\n", "expected a time"},
        WrongFile{"    ports: {a: {listen: [], role: replica, max_lag: much}}\n",
                  "expected a size"},
        WrongFile{"    ports: {a: {listen: [], role: replica, max_lag_seconds: -1}}\n",
                  "max_lag_seconds: expected seconds"},
        WrongFile{"    ports: {a: {listen: [], role: replica, max_lag_seconds: 16MB}}\n",
                  "max_lag_seconds: expected seconds"},
        WrongFile{"    ports: {a: {listen: [], role: replica, max_lag_seconds: on}}\n",
                  "max_lag_seconds: expected seconds"},
        WrongFile{"    ports: {}\n", "contains no port"},
        WrongFile{"limits: {max_sessions: 0}\n", "expected a number, 1 or more"},
        WrongFile{"drivers: [{exec: [a], port: demo/other}]\n",
                  "expected the name of a port, such as demo/primary"},
        WrongFile{"drivers: [{port: demo/primary}]\n", "expected exec, haproxy or pgbouncer"},
        WrongFile{"  two: {}\n", "needs the source of the cluster"},
        WrongFile{"  two:\n    etcd4: {host: h}\n", ":5: clusters.two.etcd4"},
        WrongFile{"status_listen: here\n", "status_listen"}),
    [](const auto& file) { return "File" + std::to_string(file.index); });

}  // namespace
}  // namespace patroni::testing
