#include "support/test_with_folder.hpp"

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

class Certificate : public TestWithFolder {
protected:
    Certificate() {
        simulator_.add_cluster({.scope = "batman"});
        options_.member_tls.ca_file = write("ca.pem", simulator_.ca_certificate());
    }
    StatusReport status(Seeds seeds) {
        seeds.tls = options_.member_tls;
        return Client(seeds, options_).status(std::chrono::seconds(10));
    }

    Simulator simulator_;
    ClientOptions options_;
};

TEST_F(Certificate, OfAMemberIsReportedBeforeItExpires) {
    simulator_.tls("pg1", SimulatedTls::valid);
    simulator_.tls("pg2", SimulatedTls::expires_soon);
    const StatusReport report =
        status(Seeds::members("https://" + simulator_.api("pg1").text() + ",https://" +
                              simulator_.api("pg2").text() + "," + simulator_.api("pg3").text())
                   .value());
    ASSERT_THAT(report.clusters, SizeIs(1));
    const ClusterStatus& cluster = report.clusters[0];
    EXPECT_EQ(cluster.verdict, Verdict::ok) << "it does not affect the cluster yet";
    ASSERT_THAT(cluster.problems, SizeIs(1));
    EXPECT_EQ(cluster.problems[0].kind, "certificate_expires");
    EXPECT_EQ(cluster.problems[0].member, "pg2");
    EXPECT_THAT(cluster.problems[0].message, HasSubstr("expires in 5 days"));
    EXPECT_FALSE(cluster.find("pg3")->certificate) << "it uses plain HTTP";
}

TEST_F(Certificate, ThatHasExpiredIsOnlyCriticalWithoutARunningLeader) {
    for (const std::string name : {"pg1", "pg2", "pg3"}) {
        simulator_.tls(name, SimulatedTls::expired);
        simulator_.put(SimulatedStore::etcd3, "/service/batman/members/" + name,
                       R"({"state":"running","role":")" +
                           std::string(name == "pg1" ? "primary" : "replica") +
                           R"(","conn_url":"postgres://)" + simulator_.postgres(name).text() +
                           R"(/postgres","api_url":"https://)" + simulator_.api(name).text() +
                           R"(/patroni"})");
    }
    const Seeds seeds = Seeds::etcd3(simulator_.etcd().text(), "batman").value();
    const auto has_critical =
        ::testing::Contains(::testing::Field(&ClusterProblem::severity, Severity::critical));
    const auto problems = status(seeds).clusters.at(0).problems;
    EXPECT_THAT(problems, ::testing::Not(has_critical));
    EXPECT_EQ(problems.back().kind, "tls_failed");
    EXPECT_THAT(problems.back().message, HasSubstr("certificate has expired"));
    simulator_.kill("pg1");
    EXPECT_THAT(status(seeds).clusters.at(0).problems, has_critical);
}

TEST_F(Certificate, OfTheDcsIsReportedBeforeItExpires) {
    const std::string etcd = simulator_.etcd().text();
    simulator_.tls_etcd(SimulatedTls::valid);
    const Seeds seeds = Seeds::etcd3("https://" + etcd, "batman").value();
    EXPECT_THAT(status(seeds).problems, IsEmpty());
    simulator_.tls_etcd(SimulatedTls::expires_soon);
    const StatusReport report = status(seeds);
    ASSERT_THAT(report.problems, SizeIs(1));
    EXPECT_EQ(report.problems[0].kind, "certificate_expires");
    EXPECT_THAT(report.problems[0].where, HasSubstr(etcd));
}

}  // namespace
}  // namespace patroni::testing
