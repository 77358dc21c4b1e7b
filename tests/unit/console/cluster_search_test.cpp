#include "base/text.hpp"
#include "console/fleet/search.hpp"
#include "unit/console/console_fleet.hpp"

namespace console {
namespace {

class ClusterSearch : public ConsoleFleet {
protected:
    void add_crm_and_shop() {
        sim_.add_cluster({.scope = "crm", .members = {"crm-1", "crm-2", "crm-3"}});
        sim_.add_cluster({.scope = "shop", .members = {"shop-1", "shop-2"}});
    }
    std::string found(const std::string& query) const {
        return patroni::joined(FleetView(fleet_, query, k_page).clusters, " ", &ClusterLine::name);
    }
    const patroni::MemberHealth& crm_member(const std::string& name) const {
        return *fleet_.find("eu1", "crm").value().cluster->status().find(name);
    }
};

TEST_F(ClusterSearch, CountsAClusterOnceForEachKindOfProblem) {
    add_crm_and_shop();
    sim_.write(1U << 30U, "crm");
    sim_.lag("crm-2", 1U << 28U);
    sim_.lag("crm-3", 1U << 28U);
    watch();
    const auto are_both_open = [&] {
        return std::ranges::count_if(fleet_.find("eu1", "crm").value().cluster->problems(),
                                     [](const TimedProblem& one) {
                                         return one.is_open() && one.what.kind == "lagging";
                                     }) == 2;
    };
    runtime_.run_for(std::chrono::minutes(1));  // The alert delay.
    ASSERT_TRUE(run_until(are_both_open));
    EXPECT_EQ(FleetView(fleet_, "", k_page).problems.at("lagging"), 1U);
    EXPECT_EQ(found("problem:lagging"), "crm");
}

TEST_F(ClusterSearch, AppliesLeadsToTheNamedMember) {
    add_crm_and_shop();
    watch();
    EXPECT_EQ(found("crm-1 leads"), "crm");
    EXPECT_EQ(found("crm-2 leads"), "");
    EXPECT_EQ(found("crm-2 -leads"), "crm");
    EXPECT_EQ(found("crm-1 -leads"), "");
    EXPECT_EQ(found("-crm-1 leads"), "shop");
    EXPECT_EQ(found("crm leads"), "crm");
    EXPECT_THAT(page("crm-2 leads"), testing::HasSubstr("must be the leader"));
}

TEST_F(ClusterSearch, FindsAHostByEachOfItsAddresses) {
    add_crm_and_shop();
    watch();
    const patroni::HostPort leader = crm_member("crm-1").discovered.api.value().address;
    const std::string replica = crm_member("crm-2").discovered.api.value().address.text();
    EXPECT_EQ(found("host:" + leader.text()), "crm");
    EXPECT_EQ(found("host: " + leader.text() + " leads"), "crm");
    EXPECT_EQ(found("host:" + leader.text() + " -leads"), "");
    EXPECT_EQ(found("host:" + replica + " leads"), "");
    EXPECT_EQ(found("host:" + replica + " -leads"), "crm");
    EXPECT_THAT(found("host:" + crm_member("crm-2").postgres.value().text()),
                testing::HasSubstr("crm"));
    EXPECT_THAT(
        page("host:db9"),
        testing::HasSubstr("No member in eu1 has the address “db9”. The hosts are " + leader.host));
}

TEST_F(ClusterSearch, NamesTheValidValues) {
    add_crm_and_shop();
    watch();
    for (const auto& [query, hint] :
         std::map<std::string, std::string>{{"problem:lag", "Use: lagging, replay_lag, "},
                                            {"verdict:healthy", "Use: ok, degraded"},
                                            {"patroni:abc", "Use: a version, such as"},
                                            {"patroni:", "Use: a version, such as"},
                                            {"host:", "Use: the name of a host"},
                                            {"store:eu", "The names are eu1."}}) {
        EXPECT_THAT(page(query), testing::AllOf(testing::HasSubstr("<h1>No cluster matches"),
                                                testing::HasSubstr(hint)))
            << query;
    }
    EXPECT_THAT(Search("patroni:4 patroni:<4.0 patroni:>=3.3.2").unknown_words(),
                testing::IsEmpty());
}

TEST_F(ClusterSearch, ShowsThePauseAndTheNumberOfMatches) {
    add_crm_and_shop();
    sim_.maintenance(true, "shop");
    watch();
    EXPECT_THAT(page("paused"), testing::AllOf(testing::HasSubstr("<h1>1 cluster matches “paused”"),
                                               testing::HasSubstr(">paused</span>")));
    const auto sent = read_fleet_document(fleet_document(FleetView(fleet_, "paused", 1), 0));
    EXPECT_EQ(sent.clusters.at(0).paused, true) << "to another console";
}

TEST_F(ClusterSearch, ShowsLongNamesThatDifferInTheMiddle) {
    const std::string blue = "payments-production-blue-europe-west-primary";
    const std::string cyan = "payments-production-cyan-europe-west-primary";
    sim_.add_cluster({.scope = blue, .members = {"a1", "a2"}});
    sim_.add_cluster({.scope = cyan, .members = {"b1", "b2"}});
    watch();
    EXPECT_THAT(page(), testing::AllOf(testing::HasSubstr(">" + blue + "<"),
                                       testing::HasSubstr(">" + cyan + "<")));
}

TEST(FleetPage, SaysThatASearchLacksAnUnreachableDcs) {
    FleetView fleet;
    fleet.stores.emplace_back().outage = "eu1 is unreachable";
    EXPECT_THAT(document(fleet_page(fleet, "crm", 0)),
                testing::HasSubstr("Matches may be missing. eu1 is unreachable."));
}

}  // namespace
}  // namespace console
