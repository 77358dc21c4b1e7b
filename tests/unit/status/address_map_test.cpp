#include "published_ports.hpp"
#include "report/partners.hpp"

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>

#include <gmock/gmock.h>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::Not;

TEST(MemberAddressText, HasOneOrTwoPorts) {
    EXPECT_EQ(parse_member_address("localhost:5433").value(),
              (MemberAddress{HostPort{"localhost", 5433}}));
    EXPECT_EQ(parse_member_address("[::1]:5433:8009").value(),
              (MemberAddress{HostPort{"::1", 5433}, HostPort{"::1", 8009}}));
    for (const char* text : {"", "host", "host:0", "host:1:0", "host:1:", "host::2", "host:1:2:3",
                             ":1", "host:1:70000", "http://host:1", "5433:8009"}) {
        EXPECT_FALSE(parse_member_address(text)) << text;
    }
}

class AddressMap : public PublishedPorts {
protected:
    std::vector<Seeds> sources() {
        sim.register_in_etcd("patroni");
        publish_private_addresses("http");
        return {
            mapped(etcd()), mapped(Seeds::api(url("pg2")).value()),
            mapped(Seeds::members(all_urls()).value()),
            mapped(Seeds::registrator("etcd://" + sim.etcd().text() + "/patroni-8008").value())};
    }
};

TEST_F(AddressMap, ServesTheStatusOfEachSource) {
    for (const Seeds& seeds : sources()) {
        SCOPED_TRACE(to_string(seeds.kind));
        Client client(seeds);
        for (int round = 0; round < 2; ++round) {
            const ClusterStatus cluster = client.status(30s).clusters.at(0);
            EXPECT_EQ(cluster.members.size(), 3U);
            for (const MemberHealth& member : cluster.members) {
                EXPECT_TRUE(member.healthy) << member.name;
                EXPECT_EQ(member.postgres, sim.postgres(member.patroni_name));
            }
        }
    }
}

TEST_F(AddressMap, ServesTheSelectionsOfEachSource) {
    for (const Seeds& seeds : sources()) {
        SCOPED_TRACE(to_string(seeds.kind));
        EXPECT_EQ(Monitor(seeds).select({}, 30s).postgres, sim.postgres("pg1"));
    }
}

TEST_F(AddressMap, NeedsNoRestPortForASelection) {
    for (Seeds seeds : {etcd(), all_seeds()}) {
        seeds.addresses["pg1"].postgres = sim.postgres("pg1");
        EXPECT_EQ(Monitor(seeds).select({}, 30s).postgres, sim.postgres("pg1"));
    }
}

TEST_F(AddressMap, IsNotRemembered) {
    for (const Seeds& seeds :
         {mapped(etcd()), mapped(Seeds::members(all_urls()).value()), mapped(all_seeds())}) {
        Client client(seeds);
        client.status(30s);
        Monitor monitor(seeds);
        monitor.select({}, 30s);
        for (const Known& known : {client.known(), monitor.known()}) {
            EXPECT_THAT(known_to_json(known), HasSubstr(private_host("pg1")));
            EXPECT_THAT(known_to_json(known), Not(HasSubstr(sim.postgres("pg1").text())));
        }
    }
}

TEST_F(AddressMap, ServesKnownMembersWithoutTheDcs) {
    Client first(mapped(etcd()));
    first.status(30s);
    sim.fault_etcd(Fault::refuse());
    EXPECT_EQ(Client(mapped(etcd()), {.known = first.known()}).status(30s).clusters.at(0).primary,
              "pg1");
    EXPECT_EQ(Monitor(mapped(etcd()), {.known = first.known()}).select({}, 30s).postgres,
              sim.postgres("pg1"));
}

TEST_F(AddressMap, PrefersTheKeyWithTheScope) {
    Seeds seeds = mapped(etcd());
    seeds.addresses["batman/pg1"] = seeds.addresses["pg1"];
    seeds.addresses["pg1"] = seeds.addresses["robin/pg2"] = {closed_port(), closed_port()};
    EXPECT_EQ(Client(seeds).status(30s).clusters.at(0).verdict, Verdict::ok);
}

TEST_F(AddressMap, LeavesThePublishedAddressToAStandbyCluster) {
    const ClusterStatus cluster = Client(mapped(etcd())).status(30s).clusters.at(0);
    EXPECT_TRUE(report::has_server(cluster, private_host("pg1") + ":" + port));
    EXPECT_FALSE(report::has_server(cluster, sim.postgres("pg1").text()));
}

TEST_F(AddressMap, AcceptsACertificateForTheMappedHostButNoThirdOne) {
    sim.tls("pg1", SimulatedTls::valid);
    sim.tls("pg2", SimulatedTls::wrong_name);
    publish_private_addresses("https");
    ClientOptions options;
    options.member_tls.ca_file = sim.ca_certificate();
    Seeds seeds = etcd();
    seeds.addresses = {{"pg1", {.api = sim.api("pg1")}}, {"pg2", {.api = sim.api("pg2")}}};
    const ClusterStatus cluster = Client(seeds, options).status(30s).clusters.at(0);
    EXPECT_EQ(cluster.primary, "pg1");
    EXPECT_EQ(cluster.find("pg2")->error.value().tls_cause, TlsCause::other_name);
}

TEST_F(AddressMap, ServesAChangeUnlessAnotherMemberResponds) {
    const ReloadMembers reload{.which = {.names = {"pg2"}}};
    Seeds swapped = mapped(etcd());
    std::swap(swapped.addresses["pg2"], swapped.addresses["pg3"]);
    EXPECT_EQ(Maintenance(swapped).run(reload).outcome.value().kind, OutcomeKind::rejected);
    EXPECT_EQ(Maintenance(mapped(etcd())).run(reload).steps.at(0).outcome.value().http_status, 202);
}

}  // namespace
}  // namespace patroni::testing
