// Removes a cluster among objects of other programs with the same labels.
#include "dcs/kubernetes/kubernetes_dialogues.hpp"
#include "support/store_samples.hpp"
#include "unit/dcs/dialogue_checks.hpp"
#include "unit/dcs/kubernetes_access.hpp"

#include <gmock/gmock.h>

namespace patroni::testing::kubernetes {
namespace {

using dcs::Lost;
using dcs::Refusal;
using dcs::kubernetes::Access;
using dcs::kubernetes::RemoveObjects;
using http_protocol::Request;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::StartsWith;
using ::testing::UnorderedElementsAre;

/// A list of objects, each with its name, its labels and a resourceVersion.
http_protocol::Response objects(
    const std::vector<std::pair<std::string, std::string>>& names_with_labels) {
    std::string items;
    for (const auto& [name, labels] : names_with_labels) {
        items += (items.empty() ? "" : ",") +
                 (R"({"metadata":{"namespace":"apps","name":")" + name) +
                 R"(","resourceVersion":"7","labels":{)" + labels + "}}}";
    }
    return response(200, R"({"metadata":{"resourceVersion":"9"},"items":[)" + items + "]}");
}

/// The deleted objects of a removal without errors.
std::vector<std::string> removed(const std::string& prefix, const Access& access,
                                 const http_protocol::Response& list) {
    RemoveObjects removal(prefix, access);
    removal.start();
    std::vector<std::string> names;
    dcs::WriteStep step = removal.resume(list);
    while (const auto* request = std::get_if<Request>(&step)) {
        EXPECT_EQ(request->method, "DELETE");
        EXPECT_THAT(request->body, HasSubstr(R"("preconditions":{"resourceVersion":"7"})"));
        names.push_back(request->target.substr(request->target.rfind("namespaces/") + 11));
        step = removal.resume(response(200, "{}"));
    }
    EXPECT_EQ(expect_step<StoreOutcome>(step).kind, OutcomeKind::done);
    return names;
}

constexpr const char* k_of_demo = R"("application":"patroni","cluster-name":"demo")";

TEST(KubernetesRemove, OnlyWhatPatroniHasMade) {
    EXPECT_THAT(removed("/apps/demo/", access(),
                        objects({{"demo", k_of_demo},
                                 {"demo-config", k_of_demo},
                                 {"demo-failover", k_of_demo},
                                 {"demo-leader", k_of_demo},
                                 {"demo-settings", k_of_demo},
                                 {"demo-sync", k_of_demo},
                                 {"shop-config", k_of_demo}})),
                UnorderedElementsAre("apps/configmaps/demo-config", "apps/configmaps/demo-failover",
                                     "apps/configmaps/demo-leader", "apps/configmaps/demo-sync"));
    EXPECT_THAT(removed("/apps/demo/", access(true),
                        objects({{"demo", k_of_demo},
                                 {"demo-config", k_of_demo},
                                 {"demo-leader", k_of_demo},
                                 {"demo-repl", k_of_demo}})),
                UnorderedElementsAre("apps/endpoints/demo", "apps/endpoints/demo-config"))
        << "demo-repl is of a Service";
    EXPECT_THAT(removed("/apps/demo/", access(), objects({})), IsEmpty());
}

/// An object with further JSON in its metadata and after it.
std::string object(const std::string& name, const std::string& labels, const std::string& more = "",
                   const std::string& beside = "") {
    return R"({"metadata":{"namespace":"apps","resourceVersion":"7","name":")" + name +
           R"(","labels":{)" + labels + "}" + more + "}" + beside + "}";
}

TEST(KubernetesRemove, NothingOfOthersThatIsNamedLikePatronis) {
    const std::string config =
        object("demo-config", k_of_demo, R"(,"annotations":{"config":"{}"})");
    const std::string of_shop = R"("app":"shop",)" + std::string(k_of_demo);
    const std::string others[] = {
        object("demo-sync", k_of_demo, "", R"(,"data":{"a":"b"})"),
        object("demo-sync", k_of_demo, "", R"(,"binaryData":{"a":"Yg=="})"),
        object("demo-sync", k_of_demo, R"(,"managedFields":[{"fieldsV1":{"f:data":{}}}])"),
        object("demo-sync", of_shop),
        object("demo-sync", R"("cluster-name":"demo")"),
    };
    const auto left_by = [&](const std::string& other) {
        return removed("/apps/demo/", access(),
                       response(200, R"({"metadata":{"resourceVersion":"9"},"items":[)" + config +
                                         "," + other + "]}"));
    };
    for (const std::string& other : others) {
        EXPECT_THAT(left_by(other), ElementsAre("apps/configmaps/demo-config")) << other;
    }
    EXPECT_EQ(left_by(object("demo-sync", k_of_demo)).size(), 2U) << "Patroni's own";
    EXPECT_EQ(left_by(object("demo-sync", of_shop, R"(,"annotations":{"leader":"a"})")).size(), 2U);
}

TEST(KubernetesRemove, AServerErrorIsReported) {
    const auto two = objects({{"demo-config", k_of_demo}, {"demo-leader", k_of_demo}});
    const auto failure = response(
        500, R"({"kind":"Status","reason":"InternalError","message":"failed calling webhook"})");
    RemoveObjects removal("/apps/demo/", access());
    const std::string list = removal.start().target;
    removal.resume(two);
    EXPECT_EQ(expect_step<Request>(removal.resume(failure)).target, list);
    EXPECT_TRUE(removal.has_written()) << "perhaps";
    const auto refusal = expect_step<Refusal>(removal.resume(two));
    EXPECT_THAT(to_line(refusal.error), HasSubstr("failed calling webhook"));
    EXPECT_FALSE(refusal.try_next);
    removal.start();
    removal.resume(two);
    removal.resume(failure);
    EXPECT_EQ(expect_step<Request>(removal.resume(objects({{"demo-config", k_of_demo}}))).method,
              "DELETE")
        << "it has deleted the other one";
}

TEST(KubernetesRemove, AGroupOfCitusWithoutTheOthers) {
    const std::string second = k_of_demo + std::string(R"(,"citus-group":"2")");
    const auto list =
        objects({{"demo-config", k_of_demo}, {"demo-2-config", second}, {"demo-config", second}});
    EXPECT_THAT(removed("/apps/demo/2/", access(), list),
                ElementsAre("apps/configmaps/demo-2-config"));
    RemoveObjects group("/apps/demo/2/", access());
    EXPECT_THAT(group.start().target, HasSubstr("application%3Dpatroni%2Ccluster-name%3Ddemo%2C"
                                                "citus-group%3D2"));
    EXPECT_FALSE(group.is_write());
}

TEST(KubernetesRemove, ChangedObjectsAreListedAgain) {
    RemoveObjects removal("/apps/demo/", access());
    const std::string list = removal.start().target;
    removal.resume(objects({{"demo-config", k_of_demo}, {"demo-leader", k_of_demo}}));
    EXPECT_TRUE(removal.is_write());
    EXPECT_EQ(expect_step<Request>(removal.resume(response(409, "{}"))).target, list);
    EXPECT_FALSE(removal.is_write() || removal.has_written());
    EXPECT_EQ(expect_step<Request>(removal.resume(objects({{"demo-config", k_of_demo}}))).method,
              "DELETE");
    EXPECT_EQ(expect_step<StoreOutcome>(
                  removal.resume(response(404, R"({"kind":"Status","reason":"NotFound"})")))
                  .kind,
              OutcomeKind::done)
        << "somebody else has deleted it";
}

TEST(KubernetesRemove, ARefusalReportsWhatWasDeleted) {
    const auto two = objects({{"demo-config", k_of_demo}, {"demo-leader", k_of_demo}});
    const auto forbidden = store_sample("kubernetes-auth-forbidden", 0);
    RemoveObjects removal("/apps/demo/", access());
    removal.start();
    removal.resume(two);
    EXPECT_THAT(expect_step<Refusal>(removal.resume(forbidden)).error.message,
                StartsWith("this Kubernetes user is not allowed to delete configmaps in apps"));
    removal.start();
    removal.resume(two);
    removal.resume(response(200, "{}"));
    EXPECT_THAT(expect_step<Refusal>(removal.resume(forbidden)).error.message,
                StartsWith("only 1 of the objects of demo were deleted: "));
    EXPECT_TRUE(removal.has_written());
    removal.start();
    removal.resume(two);
    EXPECT_TRUE(std::holds_alternative<Lost>(removal.resume(response(504, "{}"))));
    removal.start();
    EXPECT_EQ(expect_step<Refusal>(removal.resume(response(200, "<html>"))).error.kind,
              ErrorKind::decode);
}

}  // namespace
}  // namespace patroni::testing::kubernetes
