// With recorded responses of an API server.
#include "dcs/kubernetes/kubernetes_dialogues.hpp"

#include "codec/cluster_decoder.hpp"
#include "codec/json.hpp"
#include "dcs/kubernetes/pod_status.hpp"
#include "support/store_samples.hpp"
#include "unit/dcs/dialogue_checks.hpp"
#include "unit/dcs/kubernetes_access.hpp"
#include "unit/dcs/watch_checks.hpp"

#include <gmock/gmock.h>

namespace patroni::testing::kubernetes {
namespace {

using dcs::Lost;
using dcs::Open;
using dcs::Refusal;
using dcs::Snapshot;
using dcs::kubernetes::Access;
using dcs::kubernetes::Kind;
using dcs::kubernetes::LeaderClock;
using dcs::kubernetes::ReadObjects;
using dcs::kubernetes::SeenObjects;
using dcs::kubernetes::WatchObjects;
using dcs::kubernetes::WriteKey;
using http_protocol::Request;
using std::chrono::milliseconds;
using std::chrono::seconds;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

std::string patched(const Request& request) {
    return codec::to_json(*codec::parse_json(request.body)->find("metadata")->find("annotations"));
}

TEST(KubernetesRead, EndpointsHaveTheSameKeys) {
    ReadObjects reading("/default/", {access(true), Kind::state});
    EXPECT_THAT(reading.start().target, HasSubstr("/endpoints?labelSelector=application%3Dpatroni"
                                                  "%2Ccluster-name&"));
    const auto now =
        expect_step<Snapshot>(reading.resume(store_sample("kubernetes-list-endpoints")));
    EXPECT_THAT(keys_of(now),
                ::testing::IsSupersetOf({"/default/demoep/config", "/default/demoep/initialize",
                                         "/default/demoep/status"}));
}

TEST(KubernetesLayout, ANewObjectGetsTheLabelsOfItsCluster) {
    WriteKey writing(StoreWrite::put("/pg/hippo-ha/failover", R"({"member":"hippo-1"})"),
                     access_of(Seeds()));
    const auto missing = response(404, R"({"kind":"Status","reason":"NotFound"})");
    EXPECT_THAT(writing.start().target, HasSubstr("/endpoints/hippo-ha-failover"));
    const auto other = expect_step<Request>(writing.resume(missing));
    EXPECT_EQ(other.method + other.target, "GET/api/v1/namespaces/pg/endpoints/hippo-ha-config");
    EXPECT_FALSE(writing.is_write());
    EXPECT_THAT(
        expect_step<Request>(writing.resume(response(200, R"({"metadata":{"labels":{"a":"b"}}})")))
            .body,
        HasSubstr(R"("labels":{"a":"b"})"));
    writing.start();
    writing.resume(missing);
    EXPECT_EQ(expect_step<Refusal>(writing.resume(missing)).error.kind, ErrorKind::not_found)
        << "there is no such cluster";
}

// As kube-apiserver 1.34 returns it.
constexpr const char* k_table_of_pods =
    R"x({"kind":"Table","metadata":{"resourceVersion":"7"},"columnDefinitions":[{"name":"Name"},)x"
    R"x({"name":"Ready"},{"name":"Status"},{"name":"Restarts"},{"name":"Age"},{"name":"IP"},)x"
    R"x({"name":"Node"}],"rows":[{"cells":["demo-0","1/2","Running","3 (5h ago)","2d",)x"
    R"x("10.20.0.1","worker-2"],"object":{"kind":"PartialObjectMetadata","metadata":{)x"
    R"x("name":"demo-0","namespace":"default","resourceVersion":"6","labels":{)x"
    R"x("cluster-name":"demo"},"annotations":{"status":)x"
    R"x("{\"api_url\": \"http://demo-0.demo-pods:8008/patroni\"}"}}}}]})x";

TEST(KubernetesTables, HaveThePodOfAMember) {
    ReadObjects reading("/default/", {access(), Kind::pods});
    EXPECT_THAT(header_of(reading.start(), "Accept"), HasSubstr("as=Table"));
    http_protocol::Response response;
    response.status = 200;
    response.body = k_table_of_pods;
    const auto now = expect_step<Snapshot>(reading.resume(response));
    ASSERT_THAT(now.entries, ::testing::SizeIs(1));
    EXPECT_EQ(now.entries[0].object->pod,
              (Pod{"10.20.0.1", "worker-2", "Running", "1/2", "3 (5h ago)"}));
    auto keys = now.entries;
    keys[0].key = "members/demo-0";
    const Cluster cluster = codec::decode_cluster("demo", "/default/demo/", keys);
    EXPECT_EQ(cluster.members.at(0).api->ip, "10.20.0.1")
        << "only the namespace of the pod resolves its name";
}

// A watch sends the names of the columns only with its first event.
TEST(KubernetesTables, KeepTheirColumns) {
    dcs::kubernetes::ObjectTable table;
    table.objects_in(*codec::parse_json(k_table_of_pods));
    const auto later = table.objects_in(
        *codec::parse_json(R"({"kind":"Table","columnDefinitions":null,"rows":[{"cells":["demo-0",)"
                           R"("0/2","Pending",0,"1s","<none>","<none>"],"object":{}}]})"));
    ASSERT_THAT(later, ::testing::SizeIs(1));
    EXPECT_EQ(dcs::kubernetes::pod_of(later[0]), (Pod{"", "", "Pending", "0/2", "0"}));
}

TEST(KubernetesTables, HaveTheAddressesOfAService) {
    const auto addresses = [](const std::string& cell) {
        dcs::kubernetes::ObjectTable table;
        return dcs::kubernetes::addresses_of(
            table
                .objects_in(*codec::parse_json(
                    R"({"kind":"Table","columnDefinitions":[{"name":"Name"},{"name":"Endpoints"}],)"
                    R"("rows":[{"cells":["demo",")" +
                    cell + R"("],"object":{}}]})"))
                .at(0));
    };
    EXPECT_THAT(addresses("10.20.0.1:5432,10.20.0.1:8008").value(), ElementsAre("10.20.0.1"));
    EXPECT_THAT(addresses("<none>").value(), IsEmpty());
    EXPECT_FALSE(addresses("10.20.0.1:1,10.20.0.2:1,10.20.0.3:1 + 2 more..."));
}

class KubernetesWatch : public ::testing::Test {
protected:
    WatchObjects watch{"/default/demo/", {access(), Kind::state}, std::make_shared<SeenObjects>()};

    void begin() {
        EXPECT_EQ(wants(watch.start("a")), "read");
        const auto step =
            watch.on_read(Snapshot{{{"/default/demo/leader", "demo-0", 490}}, 491, ""});
        EXPECT_THAT(expect_step<Open>(step.next).request.target,
                    HasSubstr("watch=true&allowWatchBookmarks=true&resourceVersion=491"));
    }
};

TEST_F(KubernetesWatch, ReportsASwitchover) {
    begin();
    const auto step =
        watch.on_received(store_sample("kubernetes-watch-configmaps-switchover").body);
    std::vector<std::string> leaders;
    for (const auto& event : step.events) {
        for (const auto& change : std::get<dcs::WatchChanges>(event).changes) {
            const std::string value = change.removed ? "nobody" : change.entry.value;
            if (change.entry.key.ends_with("/leader") &&
                (leaders.empty() || leaders.back() != value)) {
                leaders.push_back(value);
            }
        }
    }
    EXPECT_THAT(leaders, ElementsAre("demo-0", "nobody", "demo-1"));
    EXPECT_EQ(wants(watch.on_ended()), "open") << "the server ends each stream after an hour";
    EXPECT_THAT(expect_step<Open>(watch.start("b").next).request.target,
                HasSubstr("resourceVersion=530"));
}

TEST_F(KubernetesWatch, ReadsAgainAfterTheRevisionHasExpired) {
    begin();
    EXPECT_EQ(wants(watch.on_received(store_sample("kubernetes-watch-expired").body)), "read");
}

TEST_F(KubernetesWatch, ALineThatIsNoEventEndsTheTurn) {
    begin();
    EXPECT_EQ(wants(watch.on_received("{}\n")), "refuse");
}

class KubernetesLeaderClock : public ::testing::Test {
protected:
    static LeaderClock::Time at(int second) { return LeaderClock::Time(seconds(second)); }

    /// `written` is the time on the leader's clock.
    void see(const std::string& leader, int written, int now,
             LeaderClock::Arrival arrival = LeaderClock::Arrival::on_time) {
        clock.on_lease({.key = "k",
                        .state = leader + " " + std::to_string(written),
                        .ttl = seconds(20),
                        .renewed = WallTime(seconds(written))},
                       "default/demo", arrival, at(now));
    }

    LeaderClock clock;
};

TEST_F(KubernetesLeaderClock, ALeaderWithoutRenewalIsDead) {
    see("pg1", 1, 0);
    see("pg1", 1, 15);
    clock.confirm(at(17));
    EXPECT_THAT(clock.expire(at(19)), IsEmpty());
    EXPECT_THAT(clock.expire(at(20)), ElementsAre("k"));
    EXPECT_THAT(clock.expire(at(22)), IsEmpty()) << "it is reported once";
    see("pg1", 1, 22);
    EXPECT_THAT(clock.expire(at(22)), ElementsAre("k")) << "a new read has found it again";
    see("pg2", 1, 22);
    clock.confirm(at(40));
    EXPECT_THAT(clock.expire(at(42)), ElementsAre("k"));
}

TEST_F(KubernetesLeaderClock, OnlyARecentReadOfTheLeaseConfirmsIt) {
    see("pg1", 1, 0);
    clock.confirm(at(14));
    clock.confirm(at(18), "default/other");
    EXPECT_THAT(clock.expire(at(21)), IsEmpty());
    EXPECT_TRUE(clock.is_in_doubt(at(21)));
    clock.confirm(at(21), "default/demo");
    EXPECT_THAT(clock.expire(at(21)), ElementsAre("k"));
}

TEST_F(KubernetesLeaderClock, KnowsWhenALeaseIsReadAndWhenItEnds) {
    see("pg1", 1, 0);
    EXPECT_EQ(clock.next_due(at(0)), at(17));
    EXPECT_EQ(clock.next_due(at(17)), at(20));
    EXPECT_EQ(clock.next_due(at(20)), LeaderClock::Time::max());
}

TEST_F(KubernetesLeaderClock, OnlyOneClockDatesALateRenewal) {
    const auto late = LeaderClock::Arrival::late;
    see("pg1", 500, 0);
    see("pg1", 505, 12, late);
    EXPECT_EQ(clock.next_due(at(24)), at(25));
    see("pg1", 400, 13, late);
    EXPECT_EQ(clock.next_due(at(32)), at(33)) << "the leader's clock was set back";
    see("pg2", 401, 30, late);
    EXPECT_EQ(clock.next_due(at(49)), at(50));
}

TEST(KubernetesWrite, APatchDependsOnTheRevision) {
    const std::string config = R"({"ttl":31,"loop_wait":10,"retry_timeout":10})";
    WriteKey writing(StoreWrite::put_if("/default/probe/config", config, 2890), access());
    const Request request = writing.start();
    EXPECT_EQ(request.method, "PATCH");
    EXPECT_EQ(request.target, "/api/v1/namespaces/default/configmaps/probe-config");
    EXPECT_EQ(header_of(request, "Content-Type"), "application/strategic-merge-patch+json");
    EXPECT_THAT(request.body, HasSubstr(R"("resourceVersion":"2890")"));
    EXPECT_TRUE(writing.is_write());
    const auto done =
        expect_step<StoreOutcome>(writing.resume(store_sample("kubernetes-config-cas-ok")));
    EXPECT_EQ(done.kind, OutcomeKind::done);
    EXPECT_EQ(done.revision, 2891U);

    writing.start();
    const auto look =
        expect_step<Request>(writing.resume(store_sample("kubernetes-config-cas-conflict")));
    EXPECT_EQ(look.method, "GET");
    EXPECT_FALSE(writing.is_write());
    const auto conflict =
        expect_step<StoreOutcome>(writing.resume(store_sample("kubernetes-config-cas-ok")));
    EXPECT_TRUE(conflict.conflict());
    EXPECT_EQ(conflict.current->revision, 2891U);
}

TEST(KubernetesWrite, AnObjectThatIsNotThereIsCreated) {
    WriteKey writing(
        StoreWrite::put("/default/probe/failover", R"({"leader":"probe-0","member":"probe-1"})"),
        access());
    EXPECT_EQ(patched(writing.start()),
              R"({"leader":"probe-0","member":"probe-1","scheduled_at":null,"site":null})");
    const auto create =
        expect_step<Request>(writing.resume(store_sample("kubernetes-missing-object", 1)));
    EXPECT_EQ(create.method, "POST");
    EXPECT_EQ(create.target, "/api/v1/namespaces/default/configmaps");
    EXPECT_EQ(
        expect_step<StoreOutcome>(writing.resume(store_sample("kubernetes-failover-put"))).revision,
        2894U);
}

TEST(KubernetesWrite, ARemovedRequestHasNoAnnotations) {
    WriteKey writing(StoreWrite::put_if("/default/probe/failover", "{}", 2894), access());
    EXPECT_EQ(patched(writing.start()),
              R"({"leader":null,"member":null,"scheduled_at":null,"site":null})");
}

TEST(KubernetesWrite, ANewKeyIsNoOldOne) {
    WriteKey writing(StoreWrite::create("/default/probe/config", "{}"), access());
    EXPECT_EQ(writing.start().method, "GET");
    EXPECT_TRUE(expect_step<StoreOutcome>(writing.resume(store_sample("kubernetes-config-cas-ok")))
                    .conflict());
    writing.start();
    EXPECT_EQ(
        expect_step<Request>(writing.resume(store_sample("kubernetes-missing-object", 0))).method,
        "POST");
}

TEST(KubernetesWrite, ACitusGroupHasObjectsOfItsOwn) {
    WriteKey writing(StoreWrite::put("/default/demo/2/config", "{}"), access());
    const Request request = writing.start();
    EXPECT_THAT(request.target, HasSubstr("/demo-2-config"));
    EXPECT_THAT(request.body, HasSubstr(R"("citus-group":"2")"));
}

TEST(KubernetesWrite, AGatewayTimeoutLeavesTheOutcomeOpen) {
    WriteKey writing(StoreWrite::put("/default/demo/config", "{}"), access());
    writing.start();
    EXPECT_TRUE(std::holds_alternative<Lost>(writing.resume(response(504, "{}"))));
}

TEST(KubernetesWrite, OnlyPatronisKeys) {
    const auto refused = WriteKey::check(StoreWrite::put("/default/demo/mine", "1"));
    ASSERT_TRUE(refused);
    EXPECT_EQ(refused->kind, ErrorKind::unsupported);
    EXPECT_FALSE(WriteKey::check(StoreWrite::put("/default/demo/config", "{}")));
}

TEST(KubernetesRead, AServerBelowAPath) {
    Seeds seeds;
    seeds.kubernetes.path = "/k8s/clusters/c-1";
    EXPECT_THAT(ReadObjects("/pg/", {access_of(seeds)}).start().target,
                ::testing::StartsWith("/k8s/clusters/c-1/api/v1/namespaces/pg/"));
}

}  // namespace
}  // namespace patroni::testing::kubernetes
