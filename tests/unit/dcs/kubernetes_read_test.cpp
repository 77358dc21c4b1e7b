// The listings of all layouts become one state.
#include "codec/cluster_decoder.hpp"
#include "codec/json.hpp"
#include "dcs/kubernetes/joined_read.hpp"
#include "dcs/kubernetes/kubernetes_dialogues.hpp"
#include "support/store_samples.hpp"
#include "unit/dcs/dialogue_checks.hpp"
#include "unit/dcs/kubernetes_access.hpp"

#include <gmock/gmock.h>

namespace patroni::testing::kubernetes_read {
namespace {

using dcs::Snapshot;
using dcs::kubernetes::Access;
using dcs::kubernetes::JoinedRead;
using kubernetes::access_of;
using ::testing::AllOf;
using ::testing::Contains;
using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::SizeIs;

http_protocol::Response list_of(const std::string& items, int revision = 7) {
    return response(200, R"({"metadata":{"resourceVersion":")" + std::to_string(revision) +
                             R"("},"items":[)" + items + "]}");
}

std::string object(const std::string& name, const std::string& notes, const std::string& rest = "",
                   const std::string& labels = R"("cluster-name":"demo")", int revision = 6) {
    return R"({"metadata":{"name":")" + name + R"(","namespace":"pg","resourceVersion":")" +
           std::to_string(revision) + R"(","labels":{)" + labels + R"(},"annotations":{)" + notes +
           "}}" + (rest.empty() ? "" : "," + rest) + "}";
}

std::string lock(const std::string& holder, const std::string& year) {
    return R"("leader":")" + holder + R"(","optime":"1","renewTime":")" + year +
           R"(-01-01T00:00:00+00:00")";
}

const std::string k_status = R"("status":"{}")";
const std::string k_running = R"("status":{"phase":"Running","podIP":"10.0.0.1"})";
const std::string k_hippo = R"("postgres-operator.crunchydata.com/patroni":"hippo")";

class KubernetesJoinedRead : public ::testing::Test {
protected:
    /// A request gets the first response whose text is in its target, or else an empty list.
    Result<Snapshot> read(const std::string& prefix, const Access& access) {
        rounds.clear();
        JoinedRead reading(prefix, access, details);
        JoinedRead::Next next = reading.start();
        while (const auto* round = std::get_if<JoinedRead::Round>(&next)) {
            rounds.emplace_back();
            std::vector<Result<Snapshot>> results;
            for (const auto& dialogue : *round) {
                results.push_back(run(*dialogue));
            }
            next = reading.resume(std::move(results));
        }
        const auto* error = std::get_if<Error>(&next);
        return error != nullptr ? Result<Snapshot>(*error) : std::get<Snapshot>(next);
    }
    Result<Snapshot> read(const std::string& prefix = "/pg/demo/") {
        return read(prefix, any_layout);
    }

    Cluster cluster(const std::string& path = "/pg/demo/") {
        return decoded(read(path).value(), path);
    }
    static Cluster decoded(Snapshot snapshot, const std::string& path) {
        for (auto& entry : snapshot.entries) {
            entry.key.erase(0, path.size());
        }
        return codec::decode_cluster("demo", path, std::move(snapshot.entries),
                                     codec::RawKeys::kept);
    }

    std::vector<std::pair<std::string, http_protocol::Response>> responses;
    std::vector<std::vector<std::string>> rounds;  ///< The targets of the last read.
    Access any_layout = access_of(Seeds());
    std::shared_ptr<dcs::kubernetes::RecentDetails> details =
        std::make_shared<dcs::kubernetes::RecentDetails>();
    const http_protocol::Response forbidden = store_sample("kubernetes-auth-forbidden", 0);
    const http_protocol::Response recorded_pods =
        store_sample("kubernetes-list-common-snapshot", 0);
    const http_protocol::Response recorded_maps =
        store_sample("kubernetes-list-common-snapshot", 1);

private:
    Result<Snapshot> run(dcs::ReadDialogue& dialogue) {
        dcs::Step step = dialogue.start();
        while (const auto* request = std::get_if<http_protocol::Request>(&step)) {
            rounds.back().push_back(request->target);
            const auto found = std::ranges::find_if(responses, [&](const auto& one) {
                return request->target.find(one.first) != std::string::npos;
            });
            step = dialogue.resume(found == responses.end() ? list_of("", 9999) : found->second);
        }
        const auto* refusal = std::get_if<dcs::Refusal>(&step);
        return refusal != nullptr ? Result<Snapshot>(refusal->error) : std::get<Snapshot>(step);
    }
};

TEST_F(KubernetesJoinedRead, ARecordedClusterNeedsOneRound) {
    responses = {{"/pods", recorded_pods}, {"/configmaps", recorded_maps}};
    const Snapshot now = read("/default/demo/", kubernetes::access()).value();
    ASSERT_THAT(rounds, SizeIs(1));
    EXPECT_THAT(rounds[0],
                Contains(HasSubstr(
                    "/api/v1/namespaces/default/"
                    "configmaps?labelSelector=application%3Dpatroni%2Ccluster-name%3Ddemo")));
    EXPECT_EQ(now.revision, 2881U);
    EXPECT_THAT(now.objects.at("/default/demo/"),
                ElementsAre("ConfigMap default/demo-config", "ConfigMap default/demo-failover",
                            "ConfigMap default/demo-leader"));
    EXPECT_THAT(keys_of(now), ElementsAre("/default/demo/config", "/default/demo/failover",
                                          "/default/demo/history", "/default/demo/initialize",
                                          "/default/demo/leader", "/default/demo/members/demo-0",
                                          "/default/demo/members/demo-1",
                                          "/default/demo/members/demo-2", "/default/demo/status"));
    const Cluster found = decoded(now, "/default/demo/");
    EXPECT_THAT(found.problems, IsEmpty());
    EXPECT_EQ(found.leader, "demo-0");
    EXPECT_TRUE(found.leader_lsn);
    EXPECT_FALSE(found.waiting_switchover);
    EXPECT_FALSE(found.lock_expired_at);
}

TEST_F(KubernetesJoinedRead, NewerObjectsAreReadAgainAtTheOldestRevision) {
    const auto pod = [](const char* name, int revision) {
        return list_of(object(name, k_status, "", R"("cluster-name":"demo")", revision), revision);
    };
    responses = {{"resourceVersion=7&resourceVersionMatch=Exact", pod("demo-0", 7)},
                 {"/pods?labelSelector=cluster-name", pod("demo-1", 8)},
                 {"/configmaps", list_of(object("demo-config", R"("config":"{}")"))}};
    EXPECT_THAT(keys_of(read().value()), ElementsAre("/pg/demo/config", "/pg/demo/members/demo-0"));
    EXPECT_THAT(rounds, ElementsAre(SizeIs(7), ElementsAre(HasSubstr("/pods?"))));
    responses.front().second = store_sample("kubernetes-list-exact-expired");
    EXPECT_THAT(keys_of(read().value()), Contains("/pg/demo/members/demo-1"))
        << "a forgotten moment is no error";
}

TEST_F(KubernetesJoinedRead, ADeadLeaderHasNoKeyButTheTimeOfItsEnd) {
    auto maps = list_of(object("demo-leader", lock("demo-0", "2020")));
    maps.headers = {{"Date", "Mon, 23 Nov 2026 20:04:35 GMT"}};
    responses = {{"/configmaps", maps}};
    EXPECT_FALSE(cluster().leader);
    EXPECT_EQ(cluster().lock_expired_at, Timestamp::parse("2020-01-01T00:00:30+00:00")->time);
}

TEST_F(KubernetesJoinedRead, AKnownClusterIsReadWithItsLabelsOnly) {
    responses = {{"/endpoints?labelSelector=postgres-op",
                  list_of(object("hippo", lock("hippo-0", "2030"), "", k_hippo))}};
    EXPECT_EQ(cluster("/pg/hippo/").leader, "hippo-0");
    EXPECT_THAT(rounds, ElementsAre(SizeIs(7)));
    cluster("/pg/hippo/");
    EXPECT_THAT(rounds, ElementsAre(AllOf(SizeIs(2), Each(HasSubstr("crunchydata")))));
    responses.clear();
    EXPECT_THAT(read("/pg/hippo/")->entries, IsEmpty());
    EXPECT_THAT(rounds, ElementsAre(SizeIs(2), SizeIs(5)))
        << "it may have been made anew in another layout";
}

TEST_F(KubernetesJoinedRead, TheLayoutWithTheLatestLockCounts) {
    for (const bool has_endpoints : {false, true}) {
        responses = {{"/endpoints?labelSelector=cluster-name",
                      list_of(object("demo", lock("demo-1", has_endpoints ? "2031" : "2029")) +
                              "," + object("demo-config", R"("history":"[]")"))},
                     {"/configmaps", list_of(object("demo-leader", lock("demo-0", "2030")))}};
        for (const char* prefix : {"/pg/", "/pg/demo/"}) {
            const Cluster found = decoded(read(prefix).value(), "/pg/demo/");
            EXPECT_EQ(found.leader, has_endpoints ? "demo-1" : "demo-0");
            EXPECT_EQ(found.keys.contains("history"), has_endpoints) << "layouts are not mixed";
        }
        EXPECT_THAT(dcs::kubernetes::WriteKey(StoreWrite::put("/pg/demo/config", "{}"), any_layout)
                        .start()
                        .target,
                    HasSubstr(has_endpoints ? "/endpoints/" : "/configmaps/"));
    }
}

TEST_F(KubernetesJoinedRead, ARefusalNamesOnlyTheMissingPermission) {
    responses = {{"/pods", forbidden}};
    EXPECT_THAT(
        read().error().message,
        AllOf(HasSubstr("list pods in pg"), Not(HasSubstr("configmaps")), Not(HasSubstr("patch"))));
    responses = {{"/endpoints", forbidden}, {"/configmaps", forbidden}};
    EXPECT_EQ(read().error().kind, ErrorKind::unauthorized);
    responses.pop_back();
    EXPECT_EQ(read()->forbidden, "list endpoints in pg");
    EXPECT_THAT(read("/pg/").error().message, HasSubstr("list endpoints in pg"))
        << "there nobody has looked";
    responses.emplace_back("/configmaps", list_of(object("demo-leader", lock("demo-0", "2030"))));
    EXPECT_THAT(keys_of(read("/pg/").value()), Contains("/pg/demo/leader"));
}

TEST_F(KubernetesJoinedRead, SeveralNamespaces) {
    Seeds seeds;
    seeds.kubernetes.labels = {{"application", "patroni"}};
    seeds.name_space = "*";
    responses = {{"/api/v1/configmaps?", recorded_maps}, {"/default/configmaps?", recorded_maps}};
    EXPECT_THAT(keys_of(read("/*/", access_of(seeds)).value()), Contains("/*/demo@default/leader"));
    read("/*/demo@default/", access_of(seeds)).value();
    EXPECT_THAT(rounds[0], Each(HasSubstr("/api/v1/namespaces/default/")));
    EXPECT_EQ(dcs::kubernetes::WriteKey(StoreWrite::put("/*/demo@default/2/config", "{}"),
                                        access_of(seeds))
                  .start()
                  .target,
              "/api/v1/namespaces/default/configmaps/demo-2-config");
    seeds.name_space = "default, apps,default";
    EXPECT_THAT(keys_of(read("/default, apps,default/", access_of(seeds)).value()),
                Contains("/default, apps,default/demo@default/leader"));
    responses.emplace_back("/apps/configmaps", forbidden);
    EXPECT_THAT(read("/default, apps,default/", access_of(seeds)).error().message,
                HasSubstr("list configmaps in apps"))
        << "what is in the others does not hide it";
}

TEST_F(KubernetesJoinedRead, TheMembersOfANode) {
    Seeds seeds;
    seeds.kubernetes.node = "worker 7";
    responses = {{"/pods", recorded_pods}};
    EXPECT_TRUE(read("/default/", access_of(seeds)));
    EXPECT_THAT(
        rounds,
        ElementsAre(Contains(HasSubstr(
            "/pods?labelSelector=cluster-name&fieldSelector=spec.nodeName%3Dworker%207&"))));
    responses = {{"/api/v1/nodes/worker%207", response(404, R"({"reason":"NotFound"})")}};
    EXPECT_EQ(read("/default/", access_of(seeds)).error().kind, ErrorKind::not_found);
    responses.front().second = forbidden;
    EXPECT_EQ(read("/default/", access_of(seeds)).error().kind, ErrorKind::unauthorized);
    responses.front().second = response(200, "{}");
    EXPECT_TRUE(read("/default/", access_of(seeds)));
}

TEST_F(KubernetesJoinedRead, AServiceThatMissesTheLeaderIsExplained) {
    const std::string elsewhere = R"("subsets":[{"addresses":[{"ip":"10.0.0.2"}]}])";
    responses = {
        {"/endpoints?labelSelector=cluster-name", list_of(object("demo", "", elsewhere))},
        {"/configmaps", list_of(object("demo-leader", lock("demo-0", "2030")))},
        {"/pods?labelSelector=cluster-name", list_of(object("demo-0", k_status, k_running))},
        {"/services/demo",
         response(200, R"({"spec":{"selector":{"cluster-name":"demo","role":"master"}}})")}};
    const Cluster found = cluster();
    EXPECT_THAT(found.service_addresses.value(), ElementsAre("10.0.0.2"));
    EXPECT_THAT(found.missing_labels.value(), ElementsAre("role=master"));
    EXPECT_FALSE(found.keys.contains("service"));
    responses.front().second = list_of(object("demo", lock("demo-1", "2020"), elsewhere));
    EXPECT_FALSE(cluster().service_addresses) << "Patroni has left these Endpoints behind";
}

TEST_F(KubernetesJoinedRead, EventsAreReadOnceForAPodThatDoesNotStart) {
    responses = {
        {"/pods?labelSelector=cluster-name",
         list_of(object("demo-0", k_status, R"("status":{"phase":"Pending"})"))},
        {"/events?",
         list_of(
             R"({"reason":"FailedMount","message":"new","lastTimestamp":"2030"},{"reason":"A","message":"old","lastTimestamp":"2020"})")}};
    for (const std::size_t count : {2U, 1U}) {
        EXPECT_EQ(cluster().members.at(0).pod->detail, "FailedMount: new");
        EXPECT_THAT(rounds, SizeIs(count));
    }
}

TEST_F(KubernetesJoinedRead, LabelsOfPodsSelectClusters) {
    responses = {
        {"/pods?labelSelector=cluster-name",
         list_of(object("demo-0", k_status, "", R"("cluster-name":"demo","team":"acid")"))}};
    const auto selects = [&](const char* text) {
        const Access access(Seeds(), dcs::kubernetes::TokenSource::create(Seeds()).value(),
                            codec::LabelSelector::parse(text).value());
        return !read("/pg/", access)->entries.empty();
    };
    for (const char* text : {"", "team", "team=acid", "team == acid,!test", "team in (a, acid)",
                             "zone!=a", "zone notin (a)"}) {
        EXPECT_TRUE(selects(text)) << text;
    }
    for (const char* text :
         {"!team", "team=", "team!=acid", "team=acid,zone", "team notin (acid)"}) {
        EXPECT_FALSE(selects(text)) << text;
    }
    for (const char* text : {"=a", "a,", "a in b", "a in (b", "a>1", "!a=b"}) {
        EXPECT_FALSE(codec::LabelSelector::parse(text)) << text;
    }
}

}  // namespace
}  // namespace patroni::testing::kubernetes_read
