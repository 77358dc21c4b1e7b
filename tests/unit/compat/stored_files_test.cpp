// What users have stored with a release opens today, whole. Its own programs wrote these files;
// the oldest ones of `patctl serve --history` are in tests/data/history.
#include "base/wall_now.hpp"
#include "check_patroni/state_file.hpp"
#include "client_config/known_members.hpp"
#include "client_config/known_partners.hpp"
#include "codec/roster_types.hpp"
#include "codec/source_name.hpp"
#include "console/fleet/memory_codec.hpp"
#include "console/history/event_history.hpp"
#include "console/history/events.hpp"
#include "console/site/access.hpp"
#include "support/own_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace {

namespace fs = std::filesystem;
using ::testing::ElementsAre;

/// A release, and what its files contain.
struct Release {
    std::string commit;
    std::string configuration_hash;
    std::string token;
};

void PrintTo(const Release& release, std::ostream* out) {
    *out << release.commit;
}

/// A copy of what a release stored, because some files are opened for writing.
class StoredCopy : public ::testing::Test {
protected:
    explicit StoredCopy(const std::string& commit) {
        fs::remove_all(folder_);
        fs::copy(fs::path(PATRONI_TEST_DATA).parent_path() / "compat" / commit / "stored", folder_,
                 fs::copy_options::recursive);
    }
    ~StoredCopy() override { fs::remove_all(folder_); }

    std::string file(const std::string& name) const { return folder_ / name; }

    patroni::client_config::Environment with_cache() const {
        patroni::client_config::Environment environment;
        environment.variable = [this](const std::string& name) {
            return name == "XDG_CACHE_HOME" ? std::optional(file("cache")) : std::nullopt;
        };
        return environment;
    }

    patroni::RosterState cached_for(const patroni::Seeds& source) const {
        return to_roster_state(patroni::client_config::load_known_members(source, with_cache()));
    }

    std::unique_ptr<console::EventHistory> open_history() const {
        return console::EventHistory::open(file("history.db"),
                                           [](const std::string& line) { ADD_FAILURE() << line; })
            .value();
    }

    const fs::path folder_ = patroni::testing::own_file("stored");
};

class StoredFiles : public StoredCopy, public ::testing::WithParamInterface<Release> {
protected:
    StoredFiles() : StoredCopy(GetParam().commit) {}
};

TEST_P(StoredFiles, TellWhatTheChecksRemember) {
    EXPECT_EQ(check_patroni::StateFile(file("timeline.state")).find("timeline"), patroni::Value(3));
    EXPECT_EQ(check_patroni::StateFile(file("configuration.state")).find("hash"),
              patroni::Value(GetParam().configuration_hash));
}

TEST_P(StoredFiles, TellWhoMayComeToTheConsole) {
    console::Access access;
    ASSERT_TRUE(access.read_tokens(file("tokens")));
    patroni::http_protocol::Request request;
    request.headers = {{"Authorization", "Bearer " + GetParam().token}};
    EXPECT_EQ(access.visitor(request, "127.0.0.1").name, "anna");
}

TEST_P(StoredFiles, TellWhichMembersWereFoundLast) {
    const auto known = cached_for(patroni::Seeds::etcd3("127.0.0.1:2379", "demo").value());
    std::vector<std::string> names;
    for (const auto& member : known.members) {
        names.push_back(member.name.value() + " " + member.api.value().text() + " " +
                        member.postgres.value().text());
    }
    EXPECT_THAT(names, ElementsAre("pg1 http://127.0.0.1:1 127.0.0.1:5432",
                                   "pg2 http://127.0.0.1:2 127.0.0.2:5432"));
}

TEST_P(StoredFiles, TellWhatHappened) {
    if (GetParam().commit == "a66eb7d") {
        return;  // See tests/data/history.
    }
    const auto history = console::EventHistory::open(file("history.db"), [](const std::string&) {});
    ASSERT_TRUE(history) << to_line(history.error());
    const auto events = (*history)->read(10);
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events.front().member, "pg2");
}

INSTANTIATE_TEST_SUITE_P(
    Of, StoredFiles,
    ::testing::Values(Release{"a66eb7d", "204883da56c8aac17e58501bb8fbeee7",
                              "1ebaafcf334206959e4b2b595ab08630ef6cc056ac0e31183e11899b7e078ce2"},
                      Release{"f37cc00e", "34727c28ff91464a9df36e011b3c3a02",
                              "12bae95a3eef1245b768ade93842a931d09f4dbddbcb3aaa2ea4e05725450ed7"}));

// 0.2.0 added outages and the reasons of silences to the history.
TEST(StoredHistory, KeepsOutagesAndReasons) {
    const fs::path file = patroni::testing::own_file("history-0.2.0.db");
    fs::copy_file(fs::path(PATRONI_TEST_DATA).parent_path() / "compat/v0.2.0/stored/history.db",
                  file, fs::copy_options::overwrite_existing);
    const auto history = console::EventHistory::open(file, [](const std::string&) {});
    ASSERT_TRUE(history) << to_line(history.error());

    const auto events = (*history)->read(10);
    ASSERT_EQ(events.size(), 2U);
    EXPECT_EQ(events.back().facts.reason, "patching");
    const auto outages = (*history)->read_outages({}, 10);
    ASSERT_EQ(outages.size(), 1U);
    EXPECT_EQ(outages.front().member, "pg2");
    EXPECT_TRUE(outages.front().facts.is_switchover);
    const console::Outage outage = outages.front().facts.outage.value();
    EXPECT_EQ(outage.limits.at_least.count(), 0);
    EXPECT_EQ(outage.limits.at_most, outage.length);
    EXPECT_TRUE((*history)->read_states().contains({"eu1", "demo"}));
}

/// The files describe three real clusters: "shop", whose containers are all named "patroni",
/// "east", and its standby cluster "west". The console saw a failover after shop1 was killed.
class StoredBy44b8e4a5 : public StoredCopy {
protected:
    StoredBy44b8e4a5() : StoredCopy("44b8e4a5") {}
};

constexpr const char* k_shop_identifier = "7725529784178797970";
constexpr const char* k_east_identifier = "7725529811357126166";

std::vector<std::string> lines_of(const std::vector<patroni::RosterEntry>& members) {
    std::vector<std::string> lines;
    for (const auto& member : members) {
        lines.push_back(member.scope.value() + " " + member.name.value() + " " +
                        member.api.value().text() + " " + member.postgres.value().text());
    }
    return lines;
}

patroni::Partnership east_and_west(const std::string& source) {
    const auto api = [](const char* url) { return patroni::parse_origin(url, 8008).value(); };
    return {
        .system_identifier = k_east_identifier,
        .upstream = {"east", source, {api("http://127.0.0.1:8004"), api("http://127.0.0.1:8005")}},
        .follower = {"west", source, {api("http://127.0.0.1:8006")}}};
}

/// A time in the future is read as the present, and the clock of this machine can be behind.
void expect_past_time(patroni::WallTime time, const std::string& stored) {
    if (patroni::to_iso(patroni::wall_now()) > stored) {
        EXPECT_EQ(patroni::to_iso(time), stored);
    }
}

TEST_F(StoredBy44b8e4a5, CacheKeepsContainersWithEqualAndUniqueNames) {
    const auto known =
        cached_for(patroni::Seeds::registrator("etcd://127.0.0.1:2379/patroni-8008").value());

    EXPECT_THAT(lines_of(known.members),
                ElementsAre("east db1 http://127.0.0.1:8004 127.0.0.1:5404",
                            "east db2 http://127.0.0.1:8005 127.0.0.1:5405",
                            "shop patroni http://127.0.0.1:8001 127.0.0.1:5401",
                            "shop patroni http://127.0.0.1:8002 127.0.0.1:5402",
                            "shop patroni http://127.0.0.1:8003 127.0.0.1:5403"));
    expect_past_time(known.found_at, "2026-12-31T18:01:30.662Z");
    std::set<std::string> keys;
    for (const auto& member : known.members) {
        SCOPED_TRACE(member.api.value().text());
        EXPECT_EQ(member.memory.system_identifier,
                  member.scope == "shop" ? k_shop_identifier : k_east_identifier);
        EXPECT_EQ(member.alias, member.name.value());
        EXPECT_FALSE(member.seen_at || member.memory.silent_since || member.memory.is_forgotten);
        // The file has only the name of each leader, which fits all containers of "shop".
        EXPECT_EQ(member.memory.was_primary, member.name == "db1");
        keys.insert(member.memory.key);
    }
    EXPECT_EQ(keys.size(), known.members.size());
}

TEST_F(StoredBy44b8e4a5, CacheKeepsTheDcsOfAStandbyCluster) {
    const auto known = cached_for(patroni::Seeds::etcd3("127.0.0.1:2379", "west").value());

    ASSERT_THAT(lines_of(known.members),
                ElementsAre("west west1 http://127.0.0.1:8006 127.0.0.1:5406"));
    EXPECT_EQ(known.members.front().memory.led_by, "west1");
    EXPECT_EQ(known.members.front().memory.system_identifier, k_east_identifier);
    EXPECT_THAT(known.configs.at("west").find("synchronous_mode"),
                ::testing::Pointee(patroni::Value(false)));
    EXPECT_EQ(known.store.id, "17487600843014386348");
    ASSERT_EQ(known.store.nodes.size(), 1U);
    EXPECT_EQ(known.store.nodes.front().text(), "http://127.0.0.1:2379");
}

TEST_F(StoredBy44b8e4a5, CacheAndHistoryKeepPartners) {
    const auto source = patroni::Seeds::etcd3("127.0.0.1:2379", "west").value();
    EXPECT_THAT(patroni::client_config::load_partnerships(with_cache()),
                ElementsAre(east_and_west(patroni::codec::source_of_site(source))));

    const auto states = open_history()->read_states();
    EXPECT_THAT(console::decode_partnerships(states.at({"", "partners"})),
                ElementsAre(east_and_west("etcd3")));
}

TEST_F(StoredBy44b8e4a5, HistoryKeepsTheLimitsOfAnOutage) {
    const auto outages = open_history()->read_outages({}, 10);

    ASSERT_EQ(outages.size(), 1U);
    const console::Event& event = outages.front();
    EXPECT_EQ(event.store, "etcd3");
    EXPECT_EQ(event.cluster, "shop");
    EXPECT_EQ(event.kind, "leader");
    EXPECT_EQ(event.member, "shop3");
    EXPECT_TRUE(event.facts.is_failover);
    EXPECT_FALSE(event.facts.is_switchover);
    const console::Outage outage = event.facts.outage.value();
    EXPECT_EQ(patroni::to_iso(outage.began), "2026-12-31T18:01:44.982Z");
    EXPECT_EQ(outage.old_leader, "shop1");
    EXPECT_FALSE(outage.is_planned.value() || outage.is_crash || outage.is_estimate);
    EXPECT_EQ(outage.length.value().count(), 21'076);
    EXPECT_EQ(outage.limits.at_least.count(), 18'549);
    EXPECT_EQ(outage.limits.at_most.value().count(), 21'076);
}

TEST_F(StoredBy44b8e4a5, HistoryKeepsAVanishedMember) {
    console::EventLog log;
    log.set_history(open_history());
    const auto vanished = log.vanished("etcd3", "shop");

    ASSERT_THAT(lines_of(vanished), ElementsAre("shop shop1 http://127.0.0.1:8001 127.0.0.1:5401"));
    EXPECT_EQ(vanished.front().memory.led_by, "shop1");
    expect_past_time(vanished.front().seen_at.value(), "2026-12-31T18:02:05.697Z");
    expect_past_time(vanished.front().memory.silent_since.value(), "2026-12-31T18:01:47.311Z");
    EXPECT_EQ(log.all().size(), 1U);  // The failover.
}

TEST_F(StoredBy44b8e4a5, HistoryKeepsTheStateOfEachCluster) {
    const auto states = open_history()->read_states();

    EXPECT_EQ(states.size(), 5U);
    EXPECT_EQ(console::decode_store_memory(states.at({"etcd3", ""})).selection,
              " etcd3://127.0.0.1:2379 service ");
    const auto east = console::decode_cluster_memory(states.at({"etcd3", "east"}));
    EXPECT_EQ(east.leadership.leader, "east1");
    const auto west = console::decode_cluster_memory(states.at({"etcd3", "west"}));
    EXPECT_TRUE(west.published->standby_cluster);

    const auto shop = console::decode_cluster_memory(states.at({"etcd3", "shop"}));
    EXPECT_EQ(patroni::to_iso(shop.watched_until), "2026-12-31T18:02:31.146Z");
    EXPECT_EQ(shop.published->initialize, k_shop_identifier);
    EXPECT_EQ(shop.leadership.leader, "shop3");
    EXPECT_EQ(shop.roles.size(), 7U);
    ASSERT_EQ(shop.problems.size(), 1U);
    EXPECT_EQ(shop.problems.front().what.kind, "gone");
    EXPECT_EQ(shop.problems.front().what.member, "shop1");
    std::vector<std::string> members;
    for (const auto& member : shop.published->members) {
        members.push_back(member.name + " " + member.api.value().text() + " " +
                          member.postgres.value().text());
    }
    EXPECT_THAT(members, ElementsAre("shop2 http://127.0.0.1:8002 127.0.0.1:5402",
                                     "shop3 http://127.0.0.1:8003 127.0.0.1:5403"));
}

/// The files describe a simulated cluster, whose primary pg1 was killed after the cache was
/// written.
class StoredBy030 : public StoredCopy {
protected:
    StoredBy030() : StoredCopy("v0.3.0") {}
};

TEST_F(StoredBy030, CacheKeepsContainers) {
    const auto known =
        cached_for(patroni::Seeds::registrator("etcd://127.0.0.1:56111/patroni-8008").value());

    ASSERT_THAT(lines_of(known.members),
                ElementsAre("shop container-pg1 http://127.0.0.1:43347 127.0.0.1:46723",
                            "shop container-pg2 http://127.0.0.1:45771 127.0.0.1:51571",
                            "shop container-pg3 http://127.0.0.1:40817 127.0.0.1:57065"));
    EXPECT_TRUE(known.members[0].memory.was_primary);
    EXPECT_EQ(known.members[0].memory.key, "762876273594537");
    EXPECT_EQ(known.members[1].memory.led_by, "pg1");
}

TEST_F(StoredBy030, HistoryKeepsAnOutageAndTheLeader) {
    const auto history = open_history();

    const console::Outage outage = history->read_outages({}, 10).at(0).facts.outage.value();
    EXPECT_EQ(outage.limits.at_least.count(), 20'819);
    EXPECT_EQ(outage.limits.at_most.value().count(), 29'932);
    const auto shop = console::decode_cluster_memory(history->read_states().at({"etcd3", "shop"}));
    EXPECT_EQ(shop.leadership.leader, "pg2");
}

/// The files describe a cluster of Patroni 4.1, whose primary node2 was killed after the cache was
/// written. The console ran with `--test-write`.
class StoredBy040 : public StoredCopy {
protected:
    StoredBy040() : StoredCopy("v0.4.0") {}
};

TEST_F(StoredBy040, CacheKeepsContainers) {
    const auto seeds =
        patroni::Seeds::registrator("etcd://127.0.0.1:18811/dingo-postgresql95-8008").value();
    const auto known = cached_for(seeds);

    const std::string prefix = "shop cf-95520c98-2b1c-4a5c-8d3a-";
    ASSERT_THAT(lines_of(known.members),
                ElementsAre(prefix + "000000000001 http://127.0.0.1:22935 127.0.0.1:18154",
                            prefix + "000000000002 http://127.0.0.1:24230 127.0.0.1:17534",
                            prefix + "000000000003 http://127.0.0.1:21331 127.0.0.1:30669"));
    EXPECT_EQ(known.members[0].memory.led_by, "node2");
    EXPECT_TRUE(known.members[1].memory.was_primary);
}

TEST_F(StoredBy040, HistoryKeepsAMeasuredOutageAndTheLeader) {
    const auto history = open_history();

    const console::Outage outage = history->read_outages({}, 10).at(0).facts.outage.value();
    EXPECT_EQ(outage.old_leader, "node2");
    EXPECT_EQ(outage.length.value().count(), 20'648);
    EXPECT_EQ(outage.limits.at_least.count(), 19'534);
    EXPECT_EQ(outage.limits.at_most.value().count(), 20'648);
    const auto shop = console::decode_cluster_memory(history->read_states().at({"etcd3", "shop"}));
    EXPECT_EQ(shop.leadership.leader, "node3");
}

/// The files describe a cluster of Patroni 4.1, whose primary node2 was killed and then forgotten
/// with `status --forget`. The console ran with `--test-write`.
class StoredBy050 : public StoredCopy {
protected:
    StoredBy050() : StoredCopy("v0.5.0") {}
};

TEST_F(StoredBy050, CacheKeepsAForgottenContainer) {
    const auto seeds =
        patroni::Seeds::registrator("etcd://127.0.0.1:26407/dingo-postgresql95-8008").value();
    const auto known = cached_for(seeds);

    const std::string prefix = "shop cf-95520c98-2b1c-4a5c-8d3a-";
    ASSERT_THAT(lines_of(known.members),
                ElementsAre(prefix + "000000000001 http://127.0.0.1:15793 127.0.0.1:31438",
                            prefix + "000000000002 http://127.0.0.1:27121 127.0.0.1:18389",
                            prefix + "000000000003 http://127.0.0.1:29856 127.0.0.1:31965"));
    EXPECT_TRUE(known.members[0].memory.was_primary);
    EXPECT_TRUE(known.members[1].memory.is_forgotten);
    EXPECT_FALSE(known.members[2].memory.is_forgotten);
    EXPECT_EQ(known.members[2].memory.led_by, "node1");
}

TEST_F(StoredBy050, HistoryKeepsAnOutageAndAnOpenProblem) {
    const auto history = open_history();

    const console::Outage outage = history->read_outages({}, 10).at(0).facts.outage.value();
    EXPECT_EQ(outage.old_leader, "node2");
    EXPECT_EQ(outage.limits.at_least.count(), 19'711);
    EXPECT_EQ(outage.limits.at_most.value().count(), 20'830);
    const auto shop = console::decode_cluster_memory(history->read_states().at({"etcd3", "shop"}));
    EXPECT_EQ(shop.leadership.leader, "node1");
    ASSERT_EQ(shop.problems.size(), 1U);
    EXPECT_EQ(shop.problems.front().what.kind, "gone");
    EXPECT_EQ(shop.problems.front().what.member, "node2");
}

/// The files describe a cluster of Patroni 4.1, whose primary node2 was frozen for 8 s and later
/// killed. The console ran with `--test-write`.
class StoredBy060 : public StoredCopy {
protected:
    StoredBy060() : StoredCopy("v0.6.0") {}
};

TEST_F(StoredBy060, CacheKeepsASilentPrimary) {
    const auto seeds =
        patroni::Seeds::registrator("etcd://127.0.0.1:19372/dingo-postgresql95-8008").value();
    const auto known = cached_for(seeds);

    const std::string prefix = "shop cf-95520c98-2b1c-4a5c-8d3a-";
    ASSERT_THAT(lines_of(known.members),
                ElementsAre(prefix + "000000000001 http://127.0.0.1:26518 127.0.0.1:24145",
                            prefix + "000000000002 http://127.0.0.1:16364 127.0.0.1:31072",
                            prefix + "000000000003 http://127.0.0.1:22880 127.0.0.1:27426"));
    EXPECT_FALSE(known.members[0].memory.silent_since);
    EXPECT_TRUE(known.members[1].memory.silent_since);
    EXPECT_TRUE(known.members[1].memory.was_primary);
    EXPECT_EQ(known.members[2].memory.led_by, "node1");
}

TEST_F(StoredBy060, HistoryKeepsWhichOutageIsUnconfirmed) {
    const auto events = open_history()->read_outages({}, 10);

    ASSERT_EQ(events.size(), 2U);
    const console::Outage freeze = events[0].facts.outage.value();
    EXPECT_TRUE(freeze.is_unconfirmed);
    EXPECT_EQ(freeze.limits.at_least.count(), 0);
    EXPECT_EQ(freeze.limits.at_most.value().count(), 8'797);
    EXPECT_EQ(events[0].facts.cause, "no_test_commit");
    const console::Outage failover = events[1].facts.outage.value();
    EXPECT_FALSE(failover.is_unconfirmed);
    EXPECT_EQ(failover.limits.at_least.count(), 20'122);
    EXPECT_EQ(failover.limits.at_most.value().count(), 21'229);
}

/// The files describe two clusters of Patroni 5.0. "old" was stopped, and forgotten with
/// `status --forget`. The primary node1 of "shop" was killed. The console ran with `--test-write`.
class StoredBy070 : public StoredCopy {
protected:
    StoredBy070() : StoredCopy("v0.7.0") {}
};

TEST_F(StoredBy070, CacheKeepsAForgottenClusterAndTheListing) {
    const auto seeds =
        patroni::Seeds::registrator("etcd://127.0.0.1:20844/dingo-postgresql95-8008").value();
    auto known = cached_for(seeds);

    EXPECT_EQ(known.listing.value().size, 3U);
    ASSERT_EQ(known.members.size(), 4U);
    EXPECT_EQ(known.members.front().scope, "old");
    EXPECT_TRUE(known.members.front().memory.is_forgotten);
    expect_past_time(known.members.front().memory.forgotten_at.value(), "2027-01-10T08:45:20.212Z");
    known.members.erase(known.members.begin());
    const std::string prefix = "shop cf-95520c98-2b1c-4a5c-8d3a-";
    EXPECT_THAT(lines_of(known.members),
                ElementsAre(prefix + "000000000001 http://127.0.0.1:19381 127.0.0.1:17496",
                            prefix + "000000000002 http://127.0.0.1:20728 127.0.0.1:28683",
                            prefix + "000000000003 http://127.0.0.1:25114 127.0.0.1:16611"));
    EXPECT_TRUE(known.members[0].memory.silent_since);
    EXPECT_EQ(known.members[1].memory.led_by, "node3");
}

TEST_F(StoredBy070, HistoryKeepsAnOutageAndAFiringAlert) {
    const auto history = open_history();

    const console::Outage outage = history->read_outages({}, 10).at(0).facts.outage.value();
    EXPECT_EQ(outage.old_leader, "node1");
    EXPECT_EQ(outage.limits.at_least.count(), 20'053);
    EXPECT_EQ(outage.limits.at_most.value().count(), 21'368);
    const auto states = history->read_states();
    EXPECT_EQ(console::decode_cluster_memory(states.at({"etcd3", "shop"})).leadership.leader,
              "node3");
    const auto alerts = console::decode_store_memory(states.at({"etcd3", ""})).alerts;
    ASSERT_EQ(alerts.size(), 1U);
    EXPECT_EQ(alerts.at({"old", "writes"}).problem.kind, "nobody_answered");
}

}  // namespace
