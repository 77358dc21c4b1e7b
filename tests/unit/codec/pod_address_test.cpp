// The addresses of a member that publishes the name of its pod.
#include "codec/cluster_decoder.hpp"
#include "codec/fields.hpp"
#include "codec/known_document.hpp"
#include "rest/address_map.hpp"

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

Cluster cluster_with(const std::string& host, const std::string& pod_ip = "127.0.0.7",
                     const std::string& subdomain = "") {
    codec::ObjectFacts object;
    object.pod.emplace().ip = pod_ip;
    object.subdomain = subdomain;
    const std::string value =
        R"({"conn_url":"postgres://)" + host + R"(:5432/postgres","proxy_url":"postgres://)" +
        host + R"(:6432/postgres","api_url":"http://demo-0.demo-pods:8008/patroni"})";
    return codec::decode_cluster(
        "demo", "/default/demo/",
        {{"members/demo-0", value, 1, std::make_shared<const codec::ObjectFacts>(object)}});
}

TEST(PodAddress, EachAddressWithTheNameOfThePodGetsItsIp) {
    const PublishedMember member = cluster_with("demo-0.demo-pods").members.at(0);
    EXPECT_EQ(member.postgres, (HostPort{"demo-0.demo-pods", 5432, "127.0.0.7"}));
    EXPECT_EQ(member.pooler, (HostPort{"demo-0.demo-pods", 6432, "127.0.0.7"}));
    EXPECT_EQ(member.api->ip, "127.0.0.7");
}

TEST(PodAddress, AnyOtherHostIsUsedAsPublished) {
    for (const char* host :
         {"demo.apps.svc", "demo-01.demo-pods", "127.0.0.8", "demo-0.db.example.com",
          "demo-0.example.com", "demo-0.default.svc", "demo-0.default.svc.cluster.local",
          "demo-0.demo-pods.other.svc", "demo-0.db.default.example.com", "demo-0."}) {
        EXPECT_EQ(cluster_with(host).members.at(0).postgres, (HostPort{host, 5432}));
        EXPECT_EQ(cluster_with(host).members.at(0).pooler, (HostPort{host, 6432}));
    }
}

TEST(PodAddress, TheNameCanHaveTheNamespaceAndTheDomain) {
    for (const char* host : {"demo-0.demo-pods.default", "demo-0.demo-pods.default.svc",
                             "demo-0.demo-pods.default.svc.cluster.local"}) {
        EXPECT_EQ(cluster_with(host).members.at(0).postgres->ip, "127.0.0.7") << host;
    }
}

TEST(PodAddress, TheServiceMustBeTheSubdomainOfThePod) {
    EXPECT_EQ(cluster_with("demo-0.lan", "127.0.0.7", "demo-pods").members.at(0).postgres->ip, "");
    EXPECT_EQ(cluster_with("demo-0.lan", "127.0.0.7", "lan").members.at(0).postgres->ip,
              "127.0.0.7");
}

TEST(PodAddress, TheKnownMembersKeepTheIp) {
    const PublishedMember member = cluster_with("demo-0.demo-pods").members.at(0);
    RosterEntry entry;
    entry.api = member.api;
    entry.postgres = member.postgres;
    const Value row = codec::known_row(entry);
    EXPECT_EQ(codec::text_field(row, "postgres"), "demo-0.demo-pods:5432");
    EXPECT_EQ(codec::known_member(row).postgres, member.postgres);
    EXPECT_EQ(codec::known_member(row).api->ip, "127.0.0.7");
}

TEST(PodAddress, AKnownMemberNeedsNoValidIp) {
    Value row = Value::object({{"postgres", "demo-0.demo-pods:5432"}});
    EXPECT_EQ(codec::known_member(row).postgres, (HostPort{"demo-0.demo-pods", 5432}));
    row.set("postgres_ip", "127.0.0.7 sslmode=disable");
    EXPECT_EQ(codec::known_member(row).postgres->ip, "");
}

TEST(PodAddress, OnlyAnIpAddressReachesTheDrivers) {
    for (const char* ip : {"", "127.0.0.7 sslmode=disable"}) {
        EXPECT_EQ(cluster_with("demo-0.demo-pods", ip).members.at(0).postgres->ip, "");
    }
}

TEST(PodAddress, AMappedAddressTakesPrecedence) {
    Cluster cluster = cluster_with("demo-0.demo-pods");
    Seeds seeds;
    seeds.addresses["demo-0"].postgres = HostPort{"localhost", 6543};
    rest::map_addresses(seeds, cluster);
    EXPECT_EQ(cluster.members.at(0).postgres, (HostPort{"localhost", 6543}));
}

}  // namespace
}  // namespace patroni::testing
