#include "base/clock.hpp"
#include "base/wall_now.hpp"
#include "codec/json.hpp"
#include "codec/known_file.hpp"
#include "codec/packed_cluster.hpp"
#include "entry_points/roster_reads.hpp"
#include "unit/roster/directory_fixture.hpp"

#include <patroni/maintenance.hpp>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

constexpr std::size_t k_further_clusters = 50;

/// Also has the clusters c0, c1, ... of two members.
class LargeDirectory : public TwoClustersUnderOneKey {
protected:
    LargeDirectory() {
        for (std::size_t number = 0; number < k_further_clusters; ++number) {
            const std::string scope = "c" + std::to_string(number);
            sim_.add_cluster({.scope = scope, .members = {scope + "x", scope + "y"}});
            list(scope + "x");
            list(scope + "y");
        }
    }

    std::size_t dcs_requests() const { return sim_.etcd_traffic().requests; }

    RosterState known_after_status(const std::string& scope, Known known = {}) const {
        Client client(seeds(scope), {.known = std::move(known)});
        client.status(k_limit);
        return to_roster_state(client.known());
    }
};

/// The clocks of this thread stand still, so a listing stays recent on any machine.
class RecentListing : public LargeDirectory {
protected:
    RecentListing() {
        use_virtual_time(&time_);
        client_.status(k_limit);
    }
    ~RecentListing() override { use_virtual_time(nullptr); }

    ClusterStatus status() { return client_.status(k_limit).clusters.at(0); }

    VirtualTime time_{steady_now(), std::chrono::floor<std::chrono::seconds>(wall_now())};
    Client client_{seeds("a")};
};

TEST_F(RecentListing, IsNotRepeated) {
    const std::size_t before = dcs_requests();
    const std::size_t of_replica = sim_.traffic("a2").requests;
    const ClusterStatus cluster = status();
    EXPECT_EQ(cluster.verdict, Verdict::ok);
    EXPECT_EQ(cluster.members.size(), 3U);
    EXPECT_GT(sim_.traffic("a2").requests, of_replica);
    EXPECT_EQ(dcs_requests(), before);
}

TEST_F(RecentListing, EndsAfterSomeTime) {
    sim_.put(SimulatedStore::etcd2, "/pg-8008/host:broken:8008", "no address");
    time_.wall += 10s;
    EXPECT_EQ(client_.status(k_limit).problems.size(), 1U);
    const std::size_t before = dcs_requests();
    EXPECT_EQ(client_.status(k_limit).problems.size(), 1U) << "the problem of that listing";
    EXPECT_EQ(dcs_requests(), before);
}

TEST_F(RecentListing, DoesNotHideANewMember) {
    sim_.add_member("a4", "a");
    list("a4");
    sim_.start("a4");
    const ClusterStatus cluster = status();
    EXPECT_EQ(cluster.members.size(), 4U);
    EXPECT_FALSE(cluster.has_problem(problem_kind::unlisted_member));
}

TEST_F(RecentListing, DoesNotHideARemovedContainer) {
    sim_.kill("a3");
    unlist("a3");
    const ClusterStatus cluster = status();
    EXPECT_TRUE(cluster.find("a3")->discovered.seen_at) << "it is known to be unlisted";
}

TEST_F(RecentListing, DoesNotHideAReusedAddress) {
    RosterState known = to_roster_state(client_.known());
    for (RosterEntry& member : known.members) {
        if (member.memory.patroni_name == "a3") {
            member.api = Origin{false, sim_.api("b2")};
        }
    }
    const StatusReport report = Client(seeds("a"), {.known = to_known(known)}).status(k_limit);
    EXPECT_EQ(report.clusters.at(0).verdict, Verdict::ok);
    EXPECT_EQ(report.clusters.at(0).find("a3")->discovered.api->address, sim_.api("a3"));
}

TEST_F(RecentListing, ServesEachClusterOfAClientOfAll) {
    const Known known = to_known(known_after_status(""));
    const std::size_t before = dcs_requests();
    for (const char* scope : {"b", "c7"}) {
        const StatusReport report = Client(seeds(scope), {.known = known}).status(k_limit);
        EXPECT_EQ(report.clusters.at(0).scope, scope);
    }
    EXPECT_EQ(dcs_requests(), before);
}

TEST_F(RecentListing, HasTheNewPortOfPostgresInAnotherCluster) {
    sim_.put(SimulatedStore::etcd2, "/pg-5432/b2:patroni:5432", "127.0.0.1:1");
    time_.wall += 10s;
    status();
    const StatusReport report = Client(seeds("b"), {.known = client_.known()}).status(k_limit);
    EXPECT_EQ(report.clusters.at(0).find("b2")->postgres->port, 1);
}

TEST_F(LargeDirectory, AHungMemberLeavesTheListingItsTime) {
    Client client(seeds("a"));
    client.status(k_limit);
    sim_.fault("a3", Fault::silent());
    sim_.fault_etcd(Fault::slow(1000, 200ms));  // Each directory needs about 3 s.
    const StatusReport report = client.status(15s);
    EXPECT_FALSE(report.is_remembered);
    EXPECT_TRUE(report.clusters.at(0).primary);
}

TEST_F(LargeDirectory, AClientOfOneClusterPacksTheOthers) {
    const RosterState known = known_after_status("a");
    EXPECT_EQ(known.members.size(), 3U);
    EXPECT_EQ(known.packed.size(), k_further_clusters + 1);
    const RosterState stored =
        to_roster_state(known_from_json(known_to_json(to_known(known))).value());
    EXPECT_EQ(stored.members.size(), 5 + (2 * k_further_clusters));
}

TEST_F(RecentListing, ACommandForOneClusterRemembersWhatHappensToTheOthers) {
    ASSERT_EQ(run({"status", "a"}).code, 0);
    sim_.add_member("b3", "b");
    list("b3");
    time_.wall += 2s;
    ASSERT_EQ(run({"status", "a"}).code, 0);
    sim_.kill("b3");
    unlist("b3");
    time_.wall += 2s;
    const std::size_t requests = sim_.traffic("b1").requests;
    ASSERT_EQ(run({"status", "a"}).code, 0);
    EXPECT_EQ(sim_.traffic("b1").requests, requests);
    EXPECT_THAT(run({"status", "b"}).out, ::testing::ContainsRegex("patroni@b3[^\n]*gone"));
}

TEST_F(RecentListing, ServesTheNextCommand) {
    sim_.put(SimulatedStore::etcd2, "/pg-8008/host:broken:8008", "no address");
    const Printed first = run({"status", "b"});
    const std::size_t before = dcs_requests();
    const Printed second = run({"status", "b"});
    EXPECT_EQ(dcs_requests(), before);
    EXPECT_EQ(second.code, first.code);
    EXPECT_THAT(second.out + second.err, HasSubstr("host:broken:8008"));
}

TEST_F(LargeDirectory, ACommandListsItOnce) {
    ASSERT_EQ(run({"status"}).code, 0);
    VirtualTime time{steady_now(), wall_now()};
    for (const std::vector<std::string>& command : {std::vector<std::string>{"status", "b"},
                                                    {"wait", "b", "--for=ok"},
                                                    {"dsn", "b"},
                                                    {"api", "GET", "/cluster", "b"},
                                                    {"health", "b2", "/replica", "b"},
                                                    {"reload", "b", "--dry-run"},
                                                    {"restart", "b", "--rolling", "--dry-run"},
                                                    {"switchover", "b", "--dry-run"}}) {
        time = {steady_now(), std::chrono::floor<std::chrono::seconds>(time.wall) + 10s};
        const std::size_t before = dcs_requests();
        use_virtual_time(&time);
        const Printed printed = run(command);
        use_virtual_time(nullptr);
        EXPECT_EQ(printed.code, 0) << command.front() << ": " << printed.out << printed.err;
        EXPECT_EQ(dcs_requests() - before, 2U) << command.front() << ": one for each port";
    }
}

TEST_F(LargeDirectory, OnlyTheFirstTaskQueriesTheOtherClusters) {
    Maintenance maintenance(seeds());
    const auto plan = [&](const char* scope) {
        return maintenance.run(ReloadMembers{}, {.scope = scope, .dry_run = true}).plan;
    };
    const auto show_config = [&](const char* scope) {
        return patctl({"config", "show", scope, "--registrator", url_, "--timeout=60"}, around_);
    };
    EXPECT_EQ(plan("a").requests.size(), 3U);
    ASSERT_EQ(show_config("a").code, 0);
    const std::size_t requests = sim_.traffic("c1x").requests;
    EXPECT_EQ(plan("b").requests.size(), 2U);
    EXPECT_EQ(show_config("b").code, 0);
    EXPECT_EQ(sim_.traffic("c1x").requests, requests);
}

TEST_F(LargeDirectory, TheFileOfTheCacheIsOneDocumentWithAllContainers) {
    const std::string text = codec::known_file(known_after_status("a"), "source");
    const std::size_t containers = 5 + (2 * k_further_clusters);
    const Value document = codec::parse_json(text).value();
    EXPECT_EQ(document.find("members")->if_array()->size(), containers);
    EXPECT_EQ(codec::known_of_file(text, "source")->packed.size(), k_further_clusters + 2);
    for (const std::string& saved : {text, text + "\n", codec::to_json(document),
                                     codec::to_json(document, codec::JsonStyle::pretty)}) {
        RosterState known = codec::known_of_file(saved, "source").value();
        codec::unpack_all(known);
        EXPECT_EQ(known.members.size(), containers);
    }
    EXPECT_FALSE(codec::known_of_file(text.substr(0, text.size() / 2), "source"));
    EXPECT_FALSE(codec::known_of_file(text, "another source"));
}

class ReadsOfContainers : public TwoClustersUnderOneKey {
protected:
    ReadsOfContainers() {
        Client client(seeds());
        client.status(k_limit);
        known_ = to_roster_state(client.known());
    }

    RosterReads::Answer get(const std::string& member, const std::string& target = "/patroni") {
        Runtime runtime;
        RosterReads reads(runtime, seeds(), std::make_shared<roster::Roster>(known_), {});
        RosterReads::Answer answer;
        reads.start({.member = member, .cluster = "", .target = target, .timeout = k_limit},
                    [&](RosterReads::Answer got) { answer = std::move(got); });
        runtime.run();
        return answer;
    }

    RosterState known_;
};

TEST_F(ReadsOfContainers, AStatusIsOneRequest) {
    const std::size_t of_dcs = sim_.etcd_traffic().requests;
    const std::size_t of_member = sim_.traffic("b2").requests;
    EXPECT_THAT(get("patroni@b2").value()->body, HasSubstr("\"b2\""));
    EXPECT_EQ(sim_.traffic("b2").requests, of_member + 1);
    EXPECT_THAT(get("b2", "/config").value()->body, HasSubstr("loop_wait"));
    EXPECT_EQ(sim_.etcd_traffic().requests, of_dcs);
}

TEST_F(ReadsOfContainers, FindsAMemberOfADcsByItsScope) {
    const Seeds source = Seeds::etcd3(sim_.etcd().text()).value();
    Client client(source);
    client.status(k_limit);
    const std::size_t of_dcs = sim_.etcd_traffic().requests;
    Runtime runtime;
    RosterReads reads(runtime, source,
                      std::make_shared<roster::Roster>(to_roster_state(client.known())), {});
    std::map<std::string, RosterReads::Answer> answers;
    for (const char* scope : {"a", "b"}) {
        reads.start({.member = "b2", .cluster = scope, .target = "/patroni", .timeout = k_limit},
                    [&, scope](RosterReads::Answer got) { answers[scope] = std::move(got); });
    }
    runtime.run();
    EXPECT_FALSE(answers.at("a"));
    EXPECT_THAT(answers.at("b").value()->body, HasSubstr("\"b2\""));
    EXPECT_EQ(sim_.etcd_traffic().requests, of_dcs);
}

TEST_F(ReadsOfContainers, BlocksNoThreadOfAMemberWhosePostgresIsHung) {
    sim_.hang_postgres("b2");
    const std::size_t of_member = sim_.traffic("b2").requests;
    EXPECT_EQ(get("b2", "/liveness").value()->status, 200);
    EXPECT_EQ(sim_.traffic("b2").requests, of_member + 1);
}

TEST_F(ReadsOfContainers, LeavesTheOtherCasesToASearch) {
    EXPECT_FALSE(get("patroni")) << "ambiguous";
    EXPECT_FALSE(get("b3")) << "unknown";
    sim_.kill("b2");
    EXPECT_FALSE(get("b2")) << "it may have moved";
}

TEST_F(ReadsOfContainers, TakesNoResponseOfAnotherMember) {
    twin_.add_cluster({.scope = "other", .members = {"b2"}});
    for (RosterEntry& member : known_.members) {
        if (member.memory.patroni_name == "b2") {
            member.api = Origin{false, twin_.api("b2")};
        }
    }
    EXPECT_FALSE(get("b2"));
    EXPECT_FALSE(get("b2", "/config"));
}

}  // namespace
}  // namespace patroni::testing
