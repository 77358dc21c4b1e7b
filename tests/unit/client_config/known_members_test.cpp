#include "client_config/known_members.hpp"

#include "base/wall_now.hpp"
#include "codec/roster_types.hpp"
#include "roster/roster.hpp"
#include "support/test_with_folder.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>

namespace patroni::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class KnownMembers : public TestWithFolder {
protected:
    KnownMembers() {
        around_.variable = [this](const std::string& name) {
            return name == "XDG_CACHE_HOME" ? std::optional(root_) : std::nullopt;
        };
    }

    static RosterState listing(const std::string& name, const std::string& host = "127.0.0.1") {
        RosterState listed;
        listed.found_at = wall_now();
        listed.members.push_back({.name = name,
                                  .scope = "demo",
                                  .api = Origin{false, {host, 8008}},
                                  .postgres = {},
                                  .registrator = {}});
        return listed;
    }

    RosterState loaded(const Seeds& source) const {
        return to_roster_state(client_config::load_known_members(source, around_));
    }

    /// `gone` is the member that the last report had without a response.
    bool forget(const Seeds& source, const std::string& name, const std::string& gone) const {
        StatusReport report;
        ClusterStatus& cluster = report.clusters.emplace_back();
        cluster.scope = "demo";
        MemberHealth& row = cluster.members.emplace_back();
        row.discovered.name = row.name = gone;
        roster::Roster roster(loaded(source));
        roster.on_report(report);
        const bool is_forgotten = roster.forget(name, "demo", wall_now()).value();
        patroni::client_config::save_forgotten_members(source, to_known(roster.known()), around_);
        return is_forgotten;
    }

    std::vector<std::string> known(const Seeds& source) const {
        std::vector<std::string> names;
        for (const RosterState state = loaded(source); const auto& member : state.members) {
            names.push_back(*member.name + (member.memory.is_forgotten ? " forgotten" : ""));
        }
        return names;
    }

    void save(const Seeds& source, const std::string& name) const {
        patroni::client_config::save_known_members(source, to_known(listing(name)), around_);
    }

    client_config::Environment around_;
};

Seeds kubernetes(const std::string& path, const std::string& login) {
    Seeds seeds;
    seeds.kind = Seeds::Kind::kubernetes;
    seeds.endpoints = {Origin{true, {"127.0.0.1", 6443}}};
    seeds.name_space = "apps";
    seeds.kubernetes.path = path;
    seeds.kubernetes.login = login;
    return seeds;
}

TEST_F(KnownMembers, OfTwoSourcesWithOneAddressAreSeparate) {
    const Seeds consul = *Seeds::consul("127.0.0.1:8500");
    Seeds other_datacenter = consul;
    other_datacenter.consul_options.datacenter = "west";
    Seeds other_way = consul;
    other_way.endpoints[0].way = std::make_shared<const Url>(*parse_url("socks5://127.0.0.1:1080"));
    Seeds other_ca = kubernetes("", "context default, user u");
    other_ca.tls.ca_file = "-----BEGIN CERTIFICATE-----\n";
    const std::pair<Seeds, Seeds> pairs[] = {
        {kubernetes("/k8s/clusters/c-east", "x"), kubernetes("/k8s/clusters/c-west", "x")},
        {kubernetes("", "context east, user u"), kubernetes("", "context west, user u")},
        {kubernetes("", "context default, user u"), other_ca},
        {consul, other_datacenter},
        {consul, other_way}};
    for (const auto& [one, other] : pairs) {
        save(one, "pg1");
        EXPECT_THAT(known(one), ElementsAre("pg1"));
        EXPECT_THAT(known(other), IsEmpty());
        std::filesystem::remove_all(root_ + "/patctl");
    }
}

TEST_F(KnownMembers, AForgottenMemberStaysForgotten) {
    const Seeds source = *Seeds::etcd3("127.0.0.1:2379", "demo");
    save(source, "pg1");
    EXPECT_TRUE(forget(source, "pg2", "pg2")) << "only its slot names it";
    EXPECT_FALSE(forget(source, "pg9", "pg2"));
    EXPECT_THAT(known(source), ElementsAre("pg1", "pg2 forgotten"));
    save(source, "pg1");
    EXPECT_THAT(known(source), ElementsAre("pg1", "pg2 forgotten"));
}

TEST_F(KnownMembers, AMemberOfTheSameNameElsewhereIsNotForgotten) {
    const Seeds source = *Seeds::etcd3("127.0.0.1:2379", "demo");
    const Seeds same_cluster = *Seeds::etcd3("127.0.0.2:2379", "demo");
    const Seeds other_cluster = *Seeds::etcd3("127.0.0.3:2379", "demo");
    save(source, "pg2");
    save(same_cluster, "pg2");
    patroni::client_config::save_known_members(other_cluster, to_known(listing("pg2", "127.0.0.9")),
                                               around_);
    EXPECT_FALSE(forget(source, "pg2", "pg3")) << "it is there";
    EXPECT_TRUE(forget(source, "pg2", "pg2"));
    EXPECT_THAT(known(source), ElementsAre("pg2 forgotten"));
    EXPECT_THAT(known(same_cluster), ElementsAre("pg2 forgotten"));
    EXPECT_THAT(known(other_cluster), ElementsAre("pg2"));
}

TEST_F(KnownMembers, AnotherStoreAtTheSameAddressHasOtherMembers) {
    const Seeds source = *Seeds::etcd3("127.0.0.1:2379", "demo");
    for (const char* store : {"1", "2"}) {
        RosterState listed = listing(std::string("pg") + store);
        listed.store.id = store;
        patroni::client_config::save_known_members(source, to_known(listed), around_);
    }
    EXPECT_THAT(known(source), ElementsAre("pg2"));
}

TEST_F(KnownMembers, OfAConfigurationOnlyTheSynchronousModeIsKept) {
    const Seeds source = *Seeds::etcd3("127.0.0.1:2379", "demo");
    RosterState listed = listing("pg1");
    listed.configs["demo"] =
        Value::object({{"synchronous_mode", "quorum"}, {"password", "secret"}});
    patroni::client_config::save_known_members(source, to_known(listed), around_);
    const auto configs = loaded(source).configs;
    EXPECT_EQ(*configs.at("demo").find("synchronous_mode"), Value("quorum"));
    EXPECT_EQ(configs.at("demo").find("password"), nullptr);
}

}  // namespace
}  // namespace patroni::testing
