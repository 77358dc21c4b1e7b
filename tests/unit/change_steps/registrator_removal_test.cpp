// Registrator lists only containers. Patroni's keys are in the same etcd, and outlive them.
#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>

#include <chrono>
#include <string>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;

const auto k_unchecked = HasSubstr("the containers were not checked");

class RemovalWithRegistrator : public ::testing::Test {
protected:
    /// The containers of "old" are gone, and those of "batman" are running.
    RemovalWithRegistrator() {
        sim_.add_cluster({});
        sim_.register_in_etcd("pg");
    }

    void leave_keys(SimulatedStore api) {
        sim_.put(api, "/service/old/initialize", "7002");
        sim_.put(api, "/service/old/config", "{}");
    }
    bool has_keys(SimulatedStore api, const std::string& scope = "old") {
        const std::string scheme = api == SimulatedStore::etcd2 ? "etcd://" : "etcd3://";
        const auto plan =
            Maintenance(scheme + sim_.etcd().text())
                .run(RemoveCluster{.waits_for_expiry = false}, {.scope = scope, .dry_run = true})
                .plan;
        return !plan.seen.keys.empty();
    }
    ChangeReport remove(const std::string& scope) {
        return Maintenance(seeds_).run(RemoveCluster{}, {.scope = scope});
    }

    Simulator sim_;
    Seeds seeds_ = Seeds::registrator("etcd://" + sim_.etcd().text() + "/pg-8008").value();
};

TEST_F(RemovalWithRegistrator, DeletesTheKeysInEitherApi) {
    for (const auto api : {SimulatedStore::etcd2, SimulatedStore::etcd3}) {
        leave_keys(api);
        const ChangeReport report = remove("old");
        EXPECT_EQ(report.outcome.value().kind, OutcomeKind::done) << to_line(*report.outcome);
        EXPECT_TRUE(report.is_verified);
        EXPECT_THAT(report.plan.warnings, ::testing::Not(::testing::Contains(k_unchecked)));
        EXPECT_FALSE(has_keys(api));
        EXPECT_THAT(remove("old").plan.refusal.value().message, HasSubstr("keys are elsewhere"));
    }
}

TEST_F(RemovalWithRegistrator, KeepsTheKeysOfARunningCluster) {
    seeds_.name_space = "other";
    sim_.put(SimulatedStore::etcd3, "/other/batman/config", "{}");
    EXPECT_THAT(remove("batman").plan.refusal.value().message, HasSubstr("responds"));

    seeds_.name_space = "service";
    leave_keys(SimulatedStore::etcd3);
    sim_.put(SimulatedStore::etcd3, "/service/old/leader", "unlisted");
    EXPECT_THAT(remove("old").plan.refusal.value().message, HasSubstr("the cluster is running"));
    EXPECT_TRUE(has_keys(SimulatedStore::etcd3));
}

TEST_F(RemovalWithRegistrator, WarnsIfTheContainersAreUnknown) {
    leave_keys(SimulatedStore::etcd3);
    sim_.fault_etcd(Fault::reset_after_request().on("/v2/keys/pg"));
    EXPECT_THAT(remove("old").plan.warnings, ::testing::Contains(k_unchecked));
}

TEST_F(RemovalWithRegistrator, KeepsTheKeysOfANamesake) {
    leave_keys(SimulatedStore::etcd3);
    seeds_.registrator_options.system_identifier = "7003";
    EXPECT_TRUE(remove("old").plan.refusal);
    EXPECT_TRUE(has_keys(SimulatedStore::etcd3));
}

TEST_F(RemovalWithRegistrator, DoesNotGuessWhereTheKeysAre) {
    leave_keys(SimulatedStore::etcd2);
    leave_keys(SimulatedStore::etcd3);
    EXPECT_THAT([&] { std::ignore = remove("old"); },
                ::testing::ThrowsMessage<Failure>(HasSubstr("both APIs")));
    EXPECT_THROW(std::ignore = remove(""), Failure);
    sim_.fault_etcd(Fault::reset_after_request().on("/v3/kv"));
    EXPECT_THROW(std::ignore = remove("unknown"), Failure);
}

}  // namespace
}  // namespace patroni::testing
