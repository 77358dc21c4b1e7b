#include "base/wall_now.hpp"
#include "codec/roster_types.hpp"
#include "discovery/registrator.hpp"
#include "observe/cluster_choice.hpp"
#include "observe/member_notes.hpp"
#include "roster/placement.hpp"
#include "unit/roster/directory_fixture.hpp"

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;

using RememberedMembers = TwoClustersUnderOneKey;

TEST_F(RememberedMembers, OfAStoppedClusterAreFoundInItsKeys) {
    sim_.kill("b1");
    sim_.kill("b2");
    StatusReport report = Client(seeds()).status(k_limit);
    ASSERT_EQ(report.clusters.size(), 2U);
    EXPECT_EQ(report.clusters[1].members.at(0).patroni_name, "b1");
    sim_.expire();
    report = Client(seeds()).status(k_limit);
    EXPECT_EQ(report.clusters.at(0).members.size(), 3U) << "they do not join the other cluster";
    EXPECT_EQ(report.problems.size(), 2U);
}

TEST_F(RememberedMembers, OfPatroni090MayBeAPrimaryWithoutIt) {
    sim_.add_cluster({.scope = "c", .patroni_version = "0.90", .members = {"c1", "c2"}});
    list("c1");
    list("c2");
    sim_.fault("c1", Fault::refuse());
    EXPECT_EQ(Client(seeds()).status(k_limit).clusters.at(2).verdict, Verdict::unknown);
}

TEST_F(RememberedMembers, KeepTheirAddressAfterAFailedRead) {
    sim_.put(SimulatedStore::etcd2, "/pg-5432/a1:patroni:5432", "127.0.0.1:1");
    Client client(seeds());
    client.status(k_limit);
    sim_.fault_etcd(Fault::garbage().on("/v2/keys/pg-5432"));
    EXPECT_EQ(client.status(k_limit).clusters.at(0).leader()->postgres.value().port, 1);
    const StatusReport first = Client(seeds()).status(k_limit);
    EXPECT_EQ(first.clusters.at(0).leader()->postgres, std::nullopt);
    EXPECT_THAT(first.problems, ElementsAre(Field(&Problem::kind, "postgres_unread")));
}

TEST_F(RememberedMembers, OfADcsCanBeForgottenBeforeTheirKeyExpires) {
    const Seeds dcs = Seeds::etcd3(sim_.etcd().text(), "a").value();
    Client client(dcs);
    sim_.kill("a3");
    client.status(k_limit);
    EXPECT_FALSE(client.forget_member("a2")) << "it responds";
    EXPECT_TRUE(client.forget_member("a3"));
    client.status(k_limit);
    sim_.expire();
    Client next(dcs, {.known = known_from_json(known_to_json(client.known())).value()});
    EXPECT_EQ(next.status(k_limit).clusters.at(0).find("a3"), nullptr);
}

TEST_F(RememberedMembers, OfARemovedClusterAreForgottenTogether) {
    Client client(seeds());
    client.status(k_limit);
    EXPECT_FALSE(client.forget_cluster("b")) << "it responds";
    sim_.kill("b1");
    sim_.kill("b2");
    unlist("b1");
    unlist("b2");
    ASSERT_EQ(client.status(k_limit).clusters.size(), 2U);
    EXPECT_FALSE(client.forget_member("b")) << "that is no member";
    EXPECT_FALSE(client.forget_cluster("b1")) << "that is no cluster";
    EXPECT_FALSE(client.forget_cluster(""));
    EXPECT_TRUE(client.forget_cluster("b"));
    EXPECT_THAT(client.status(k_limit).clusters, ElementsAre(Field(&ClusterStatus::scope, "a")));
}

TEST_F(RememberedMembers, OfAClusterThatLeftTheDcsAreNotQueriedAfterItIsForgotten) {
    Client client(Seeds::etcd3(sim_.etcd().text()).value());
    client.status(k_limit);
    sim_.kill("b1");
    sim_.kill("b2");
    client.status(k_limit);
    EXPECT_FALSE(client.forget_cluster("b")) << "the DCS lists its members";
    sim_.expire();
    client.status(k_limit);
    EXPECT_TRUE(client.forget_cluster("b"));
    sim_.fault_etcd(Fault::reset_after_request());
    EXPECT_THAT(client.status(k_limit).clusters, ElementsAre(Field(&ClusterStatus::scope, "a")));
}

TEST_F(RememberedMembers, OfOtherClustersAreNotReportedWithAScope) {
    Client all(Seeds::etcd3(sim_.etcd().text()).value());
    all.status(k_limit);
    const auto only_b = ElementsAre(Field(&ClusterStatus::scope, "b"));
    EXPECT_THAT(Client(seeds("b")).status(k_limit).clusters, only_b);
    sim_.fault_etcd(Fault::refuse());
    Client one(Seeds::etcd3(sim_.etcd().text(), "b").value(), {.known = all.known()});
    EXPECT_THAT(one.status(k_limit).clusters, only_b);
}

TEST_F(RememberedMembers, StayForgottenWhenAnotherProcessSavesLater) {
    Client router(seeds());
    Client user(seeds());
    user.status(k_limit);
    router.status(k_limit);
    sim_.kill("a3");
    sim_.kill("b2");
    user.status(k_limit);
    EXPECT_THROW(user.forget_member("patroni"), Failure);
    ASSERT_TRUE(user.forget_member("patroni", "a"));
    router.status(k_limit);
    user.remember(router.known());
    EXPECT_EQ(to_roster_state(user.known()).members.size(), 5U);
    EXPECT_EQ(user.status(k_limit).clusters.at(0).verdict, Verdict::ok);
}

TEST_F(RememberedMembers, OfAnEarlierReleaseAreNotCountedTwice) {
    RosterState old{.members = to_entries(Client(seeds()).discover(k_limit).members)};
    for (RosterEntry& member : old.members) {
        member = {.name = "patroni",
                  .scope = member.registrator->host.substr(0, 1),
                  .api = member.api,
                  .postgres = member.postgres,
                  .memory = {.led_by = "patroni"}};
    }
    old.found_at = wall_now();
    sim_.kill("a3");
    sim_.expire();
    const StatusReport report = Client(seeds(), {.known = to_known(old)}).status(k_limit);
    EXPECT_THAT(report.problems, ElementsAre());
    EXPECT_EQ(report.clusters.at(0).members.size(), 3U);
    EXPECT_FALSE(observe::notes_of(report.clusters.at(0).member("patroni@a3")).may_have_led);
}

TEST_F(RememberedMembers, ThatWereForgottenTooEarlyAreFoundWithoutTheDcs) {
    Client client(Seeds::etcd3(sim_.etcd().text(), "a").value());
    sim_.kill("a3");
    client.status(k_limit);
    ASSERT_TRUE(client.forget_member("a3"));
    sim_.start("a3");
    sim_.promote("a3");
    sim_.fault_etcd(Fault::reset_after_request());
    EXPECT_EQ(client.status(k_limit).clusters.at(0).primary, "a3");
}

TEST_F(RememberedMembers, AreNotMistakenForANamesakeWithoutData) {
    Client client(seeds());
    const std::string key = observe::memory_of(*client.status(k_limit).clusters.at(0).leader()).key;
    twin_.add_cluster({.scope = "a", .members = {"first"}, .system_identifier = "9"});
    twin_.add_member("a1");
    put("twin:patroni", twin_, "a1");
    const auto own = [&] {
        return observe::select_cluster(client.status(k_limit).clusters, "a").value();
    };
    EXPECT_EQ(own().lock_holder, "patroni@a1");
    sim_.kill("a1");
    unlist("a1");
    const RosterEntry ended = observe::entry_of(own().members.at(0));
    EXPECT_EQ(ended.memory.key, key);
    EXPECT_EQ(ended.api.value().address, sim_.api("a1"));
}

TEST_F(RememberedMembers, KeepTheirNameWhenAnotherContainerGetsTheirPort) {
    Client client(seeds());
    client.status(k_limit);
    sim_.kill("a3");
    unlist("a3");
    list("a3", "billing");  // It is starting, and the member key of a3 still has this address.
    for (int round = 0; round < 2; ++round) {
        const StatusReport report = client.status(k_limit);
        EXPECT_NE(report.clusters.at(0).find("patroni@a3"), nullptr);
        EXPECT_EQ(report.clusters.at(0).find("billing"), nullptr);
        EXPECT_THAT(report.problems, ElementsAre(Field(&Problem::kind, "unplaced_container")));
    }
}

TEST(ReusedPort, BelongsToTheContainerThatHasRespondedLast) {
    const WallTime now = wall_now();
    RosterEntry primary;
    primary.registrator_id = primary.memory.key = "primary";
    primary.postgres = HostPort{"127.0.0.1", 5432};
    primary.memory.responded_at = now - 1min;
    RosterEntry skipped = primary;
    primary.memory.silent_since = now;
    for (const WallTime responded_at : {now - 1h, now}) {
        skipped.memory.responded_at = responded_at;
        roster::Members members{primary};
        roster::Observations observations{{.answer = Error{.kind = ErrorKind::connect_refused}}};
        roster::settle_ended_containers(members, observations, {&skipped, 1}, now);
        EXPECT_EQ(members[0].postgres.has_value(), responded_at < now);
    }
}

TEST(SavedMembers, OfAnotherKindAreAnError) {
    for (const char* text : {"", "[]", R"({"members": []})"}) {
        EXPECT_EQ(known_from_json(text).error().kind, ErrorKind::decode) << text;
    }
    EXPECT_TRUE(known_from_json(known_to_json({})));
}

TEST(ListedPorts, WithoutTheAddressOfTheHostAreNotCalledStale) {
    const auto found =
        discovery::members_of_registrator("/s-8008",
                                          {{{"/s-8008/one:pg:8008", "127.0.1.1:8008", 3},
                                            {"/s-8008/two:pg:8008", "127.0.1.1:8008", 4}}},
                                          {});
    ASSERT_THAT(found.problems, ElementsAre(Field(&Problem::kind, "local_address")));
    EXPECT_THAT(found.problems[0].message, HasSubstr("-ip"));
}

TEST(ListedPorts, WithOneIdOnTwoNodesAreMatchedByTheirHost) {
    const auto found = discovery::members_of_registrator(
        "/s-8008", {{{"/s-8008/pg", "127.0.0.2:8008", 3}, {"/s-8008/pg", "127.0.0.3:8008", 4}}},
        {{{"/s-5432/pg", "127.0.0.3:5432", 5}, {"/s-5432/pg", "127.0.0.2:5432", 6}}});
    ASSERT_EQ(found.members.size(), 2U);
    for (const DiscoveredMember& member : found.members) {
        EXPECT_EQ(member.postgres.value().host, member.api->address.host);
        EXPECT_EQ(member.name, "pg@" + member.api->address.host);
    }
}

}  // namespace
}  // namespace patroni::testing
