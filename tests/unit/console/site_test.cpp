#include "console/site/site.hpp"

#include "base/wall_now.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "console/fleet/fleet_monitor.hpp"
#include "console/fleet/search.hpp"
#include "console/pages/html_pages.hpp"
#include "support/own_file.hpp"
#include "unit/console/console_fleet.hpp"
#include "unit/console/serve_options.hpp"

#include <patroni/member.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

namespace console {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST_F(ConsoleFleet, ShowsEveryCluster) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    sim_.add_cluster({.scope = "two", .members = {"b1", "b2"}});
    watch();
    EXPECT_THAT(page(), HasSubstr("<h1>No action needed</h1>"));
    EXPECT_THAT(page(), HasSubstr("2 healthy."));
    EXPECT_THAT(page("two"), HasSubstr("data-key=\"eu1/two\""));
    EXPECT_THAT(page("two"), Not(HasSubstr("data-key=\"eu1/one\"")));
    EXPECT_THAT(page("b2"), HasSubstr("data-key=\"eu1/two\"")) << "by a member's name";
    EXPECT_THAT(page("-two"), HasSubstr("data-key=\"eu1/one\""));
    EXPECT_THAT(page("colour:red"), HasSubstr("Unknown filter “colour:red”"));
    EXPECT_THAT(page("db:5432"), Not(HasSubstr("Unknown filter"))) << "an address";
}

TEST_F(ConsoleFleet, ShowsAChangeInSpiteOfTheCache) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    watch();
    Site site(runtime_, fleet_, Access());
    EXPECT_THAT(get(site, "/"), Not(HasSubstr("eu1/two")));
    sim_.add_cluster({.scope = "two", .members = {"b1"}});
    ASSERT_TRUE(run_until([&] { return fleet_.find("eu1", "two").has_value(); }));
    site.on_change(*fleet_.stores().front(), nullptr);
    EXPECT_THAT(get(site, "/"), HasSubstr("eu1/two"));
}

TEST(ResponseCache, DropsResponsesFromBeforeAChange) {
    ResponseCache cache;
    const patroni::http_protocol::Request request{
        .method = "GET", .target = "/", .headers = {}, .body = {}};
    const std::string before = cache.key_of(request);
    cache.store(before, patroni::daemon_support::respond(200, "old"));
    EXPECT_EQ(cache.find(cache.key_of(request)).value().body, "old");
    cache.clear();
    cache.store(before, patroni::daemon_support::respond(200, "late"));
    EXPECT_FALSE(cache.find(cache.key_of(request)));
    cache.store(cache.key_of(request), patroni::daemon_support::respond(404, ""));
    EXPECT_FALSE(cache.find(cache.key_of(request)));
}

TEST_F(ConsoleFleet, ReportsALeaderChange) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    watch();
    sim_.promote("a2");
    ASSERT_TRUE(run_until([&] {
        const auto row = fleet_.find("eu1", "one");
        return !fleet_.events().all().empty() && row->cluster->status().primary == "a2";
    }));
    EXPECT_EQ(fleet_.events().all().front().kind, "leader");
    EXPECT_THAT(fleet_.events().all().front().text, HasSubstr("from a1 to a2"));
    EXPECT_THAT(get("/events"), HasSubstr("from a1 to a2"));
    EXPECT_THAT(changed_, testing::Contains("one"));
    EXPECT_THAT(get("/c/eu1/one"), HasSubstr("this month: 1 outage, up to "));
    EXPECT_THAT(get("/api/v1/clusters/eu1/one/outages"),
                HasSubstr(R"("old_leader":"a1","new_leader":"a2","planned":false)"));
    EXPECT_THAT(get("/metrics"), HasSubstr("month_outages{scope=\"one\",store=\"eu1\"} 1\n"));
}

TEST_F(ConsoleFleet, ReportsAStoreOutageAsOneProblem) {
    for (const char* scope : {"one", "two", "three"}) {
        sim_.add_cluster({.scope = scope, .members = {std::string(scope) + "1"}});
    }
    watch();
    sim_.fault_etcd(patroni::Fault::refuse());
    sim_.cut_etcd_watches();
    ASSERT_TRUE(run_until([&] { return !fleet_.stores().front()->is_current(); }));
    EXPECT_FALSE(fleet_.stores().front()->outage()) << "it may be back in a moment";
    for (const char* member : {"one1", "two1", "three1"}) {
        sim_.kill(member);
    }
    ASSERT_TRUE(run_until([&] { return fleet_.stores().front()->outage().has_value(); }));
    for (const Row& row : fleet_.rows()) {
        EXPECT_NE(row.urgency, Urgency::critical) << "one alert, not one per cluster";
    }
    ASSERT_EQ(fleet_.events().all().size(), 1U);
    EXPECT_EQ(fleet_.events().all().front().kind, "store_lost");
    sim_.clear_etcd_fault();
    ASSERT_TRUE(run_until([&] { return !fleet_.stores().front()->outage(); }));
    EXPECT_TRUE(fleet_.events().all().front().ended);
}

TEST_F(ConsoleFleet, QueriesTheMembersAsSoonAsTheDcsFails) {
    sim_.add_cluster({.scope = "one", .members = {"a1"}});
    watch();
    const WatchedStore& store = *fleet_.stores().front();
    sim_.fault_etcd(patroni::Fault::refuse());
    sim_.kill("a1");
    sim_.cut_etcd_watches();
    ASSERT_TRUE(run_until([&] { return store.counts().responses.contains("connect_refused"); }));
    EXPECT_FALSE(store.outage()) << "the poll must not wait until the outage is reported";
}

TEST_F(ConsoleFleet, KeepsAClusterWithoutKeysWhileItsMembersRun) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    sim_.add_cluster({.scope = "two", .members = {"b1"}});
    watch();
    sim_.kill("b1");
    patroni::Store store(patroni::Seeds::etcd3(sim_.etcd().text()).value(), {.writable = true});
    store.remove_cluster("one");
    store.remove_cluster("two");
    ASSERT_TRUE(run_until([&] { return !fleet_.find("eu1", "two"); })) << "it was removed";
    const auto one = fleet_.find("eu1", "one");
    ASSERT_TRUE(one);
    std::vector<std::string> kinds;
    for (const TimedProblem& problem : one->cluster->problems()) {
        kinds.push_back(problem.what.kind);
    }
    EXPECT_THAT(kinds, testing::Contains(k_keys_lost));
    EXPECT_THAT(page(), HasSubstr("One cluster may need attention soon"));
    EXPECT_THAT(metrics(fleet_, {}, "http://ops"),
                HasSubstr("patroni_cluster_verdict{scope=\"one\""));
    EXPECT_THAT(fleet_.events().all(), testing::IsEmpty())
        << "two was removed, one is within its alert delay";
}

TEST_F(ConsoleFleet, ReadsAStoreThatRefusesWatches) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    watch();
    sim_.fault_etcd(patroni::Fault::empty_reply().on("/v3/watch"));
    sim_.cut_etcd_watches();
    patroni::Store store(patroni::Seeds::etcd3(sim_.etcd().text()).value(), {.writable = true});
    store.write(patroni::StoreWrite::remove("/service/one/leader"));
    ASSERT_TRUE(run_until([&] {
        return fleet_.find("eu1", "one")->cluster->status().find("a1")->has_reason("without_lock");
    }));
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(12);
    run_until([&] {
        return fleet_.stores().front()->outage() || std::chrono::steady_clock::now() > end;
    });
    EXPECT_FALSE(fleet_.stores().front()->outage());
    EXPECT_EQ(FleetView(fleet_, "", 1).clusters.front().leader_text(), "a1") << "as its page says";
}

TEST(FleetView, DistinguishesUnreachableAndMissingLeaders) {
    FleetView fleet;
    fleet.stores.emplace_back().clusters = {Urgency::critical, Urgency::critical};
    fleet.first_problems = {{"leader_unseen", 1}, {"no_leader", 1}};
    EXPECT_THAT(fleet.details(), HasSubstr("One has no leader, one has no reachable leader."));
}

TEST(FleetView, NamesClustersBeforeAnUnreachableDcs) {
    FleetView fleet;
    fleet.stores.emplace_back().outage = "no answer";
    fleet.stores.front().clusters = {Urgency::healthy, Urgency::healthy};
    EXPECT_EQ(fleet.headline(), "One DCS is unreachable");
    fleet.stores.front().source = StoreLine::k_console;
    EXPECT_EQ(fleet.headline(), "One console is unreachable");
    fleet.stores.front().clusters.front() = Urgency::critical;
    EXPECT_EQ(fleet.headline(), "One cluster needs attention now");
}

TEST(FleetView, NamesClustersWithoutWritesFirst) {
    FleetView fleet;
    StoreLine& store = fleet.stores.emplace_back();
    store.name = "eu1";
    store.clusters = {Urgency::critical, Urgency::critical};
    fleet.without_writes = store.without_writes = 1;
    EXPECT_EQ(fleet.headline(), "Writes are down in one cluster, and one more needs attention now");
    fleet.without_writes = store.without_writes = 2;
    EXPECT_EQ(fleet.headline(), "No cluster accepts writes");
    store.outage = "no answer";
    EXPECT_EQ(fleet.headline(), "No cluster of eu1 accepts writes: the DCS is down");
}

TEST_F(ConsoleFleet, DetectsItsOwnIsolation) {
    std::vector<std::string> names;
    for (int i = 10; i < 22; ++i) {
        names.push_back("c" + std::to_string(i));
        sim_.add_cluster({.scope = names.back(), .members = {names.back() + "a"}});
    }
    watch();
    for (const std::string& name : names) {
        sim_.fault(name + "a", patroni::Fault::refuse());
    }
    ASSERT_TRUE(run_until([&] { return fleet_.stores().front()->outage().has_value(); }));
    EXPECT_THAT(*fleet_.stores().front()->outage(), HasSubstr("network of this host"));
    EXPECT_EQ(FleetView(fleet_, "", 1).headline(), "The members of many clusters are unreachable");
    const auto open = std::ranges::count_if(fleet_.rows(),
                                            [](const Row& row) { return row.cluster->has_open(); });
    EXPECT_EQ(open, 0);
    for (const std::string& name : names) {
        sim_.clear_fault(name + "a");
    }
    EXPECT_TRUE(run_until([&] { return !fleet_.stores().front()->outage(); }));
}

TEST_F(ConsoleFleet, AClusterHasAPage) {
    sim_.add_cluster({.scope = "one",
                      .members = {"a1", {"<script>", patroni::Value::object({{"zone", "\"x"}})}}});
    watch();
    const std::string text = document(cluster_page(fleet_, *fleet_.find("eu1", "one"), true));
    EXPECT_THAT(text, HasSubstr("Primary a1 is running."));
    EXPECT_THAT(text, HasSubstr("patctl status --etcd3 HOST one -v"));
    EXPECT_THAT(text, HasSubstr("&lt;script&gt;"));
    EXPECT_THAT(text, Not(HasSubstr("<script>")));
    EXPECT_FALSE(fleet_.find("eu1", "two"));
}

TEST_F(ConsoleFleet, ShowsTheEvidenceOfADiagnosisOnlyToOperators) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    watch();
    const std::string program = patroni::testing::own_file("program");
    std::ofstream(program)
        << "#!/bin/sh\necho '{\"format\":\"patroni.doctor/1\",\"members\":[{}],\"findings\":[{"
           "\"cause\":\"is slow\",\"evidence\":\"user bob\"}]}'\n";
    std::filesystem::permissions(program, std::filesystem::perms::owner_all);
    Site site(runtime_, fleet_, with_operator_anna(), {.program = program});
    const std::string page = "/c/eu1/one/doctor";
    const std::string document = "/api/v1/clusters/eu1/one/doctor";
    const std::string viewer = "User: ben\r\n";
    const std::string change = "X-Patctl: 1\r\nContent-Type: application/json\r\n";

    EXPECT_THAT(get(site, "/c/eu1/one", viewer), HasSubstr("Find the cause"));
    EXPECT_THAT(get(site, page, viewer), HasSubstr("has not been examined yet"));
    EXPECT_THAT(send(site, "POST " + document, viewer), HasSubstr("403 Forbidden"));
    EXPECT_THAT(get(site, document, viewer), HasSubstr("\"began\":null"));
    EXPECT_THAT(send(site, "POST " + document, viewer + change), HasSubstr("202 Accepted"));
    ASSERT_TRUE(run_until(
        [&] { return get(site, document, viewer).find("is slow") != std::string::npos; }));
    for (const std::string& target : {page, document}) {
        EXPECT_THAT(get(site, target, "User: anna\r\n"), HasSubstr("user bob")) << target;
        EXPECT_THAT(get(site, target, viewer),
                    AllOf(HasSubstr("is slow"), Not(HasSubstr("user bob"))))
            << target;
    }
    EXPECT_THAT(get(site, "/c/eu1/two/doctor", viewer), HasSubstr("404 Not Found"));
    EXPECT_THAT(get(site, "/c/doctor", viewer), HasSubstr("404 Not Found"));
}

TEST_F(ConsoleFleet, SuggestsAManualFailover) {
    const patroni::Value tags = patroni::Value::object({{"nofailover", true}});
    sim_.add_cluster({.scope = "one", .members = {"a1", {"a2", tags}}});
    sim_.add_cluster({.scope = "two", .members = {"b1", "b2"}});
    sim_.write(1U << 30U, "two");
    sim_.lag("b2", 1U << 28U);
    watch();
    sim_.kill("a1");
    sim_.kill("b1");
    sim_.expire();
    ASSERT_TRUE(run_until([&] {
        return std::ranges::all_of(fleet_.rows(),
                                   [](const Row& row) { return row.cluster->has_critical(); });
    }));
    const std::string tagged = document(cluster_page(fleet_, *fleet_.find("eu1", "one"), true));
    EXPECT_THAT(tagged,
                HasSubstr("a2 has the nofailover tag: Patroni promotes it only without that "
                          "tag. It may be missing writes after"));
    EXPECT_THAT(tagged, Not(HasSubstr("patctl failover"))) << "which would be refused";
    const std::string late = document(cluster_page(fleet_, *fleet_.find("eu1", "two"), true));
    EXPECT_THAT(late, HasSubstr("You can fail over to b2 manually. It is 2"));
    EXPECT_THAT(late, HasSubstr("patctl failover --etcd3 HOST two --candidate b2 --dry-run"));
}

TEST_F(ConsoleFleet, SuggestsNoFailoverToAReplicaThatIsNotRunning) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    watch();
    sim_.fail_starts("a2");
    sim_.crash_postgres("a2");
    sim_.kill("a1");
    sim_.expire();
    ASSERT_TRUE(run_until([&] { return fleet_.find("eu1", "one")->cluster->has_critical(); }));
    const std::string page = document(cluster_page(fleet_, *fleet_.find("eu1", "one"), true));
    EXPECT_THAT(page, Not(HasSubstr("fail over to a2")));
    EXPECT_THAT(page, Not(HasSubstr("patctl failover")));
}

TEST_F(ConsoleFleet, PredictsASwitchoverOnlyFromSwitchovers) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2", "a3"}});
    watch();
    const auto log = [&](bool is_planned, int milliseconds) {
        fleet_.events().on_leader_change(
            "eu1", "one",
            {.at = patroni::wall_now(),
             .from = "a2",
             .to = "a1",
             .is_planned = is_planned,
             .outage = Outage{.length = std::chrono::milliseconds(milliseconds)}});
    };
    const auto plan = [&] {
        Change change;
        change.kind = find_change_kind("switchover");
        change.store = "eu1";
        change.cluster = "one";
        return document(change_page(fleet_.events(), *fleet_.find("eu1", "one"), *change.kind,
                                    &change, "", {}));
    };
    log(false, 31'000);
    EXPECT_THAT(plan(), Not(HasSubstr("Expect no writes")));
    log(true, 2100);
    log(true, 1400);
    EXPECT_THAT(plan(), HasSubstr("up to <b>2.1 s</b>. The last switchovers took 1.4 s, 2.1 s."));
}

TEST_F(ConsoleFleet, ShowsWhichPrimaryToStop) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}, .automatic_failover = true});
    watch();
    sim_.hang("a1");
    sim_.silence("a1");
    sim_.advance(std::chrono::seconds(90));
    sim_.silence("a1", false);
    ASSERT_TRUE(run_until([&] {
        return fleet_.find("eu1", "one")->cluster->status().verdict == patroni::Verdict::split;
    }));
    EXPECT_THAT(
        get("/c/eu1/one"),
        AllOf(HasSubstr("Stop PostgreSQL on a1"), HasSubstr("ssh 127.0.0.1"),
              HasSubstr("--ssh --sudo"), Not(HasSubstr("systemctl")), HasSubstr("node rival"),
              Not(HasSubstr("a2 is running")), Not(HasSubstr("Switch over…"))));
}

TEST_F(ConsoleFleet, ShowsNoButtonsAndNoFilesToAViewer) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    watch("eu1", " -c /etc/secret.yml");
    Site site(runtime_, fleet_, with_operator_anna(),
              {.sources = {{"eu1", serve_options({"etcd3://" + sim_.etcd().text()})}}});
    EXPECT_THAT(get(site, "/c/eu1/one", "User: anna\r\n"),
                AllOf(HasSubstr("Switch over…"), HasSubstr("/etc/secret.yml")));
    EXPECT_THAT(get(site, "/c/eu1/one", "User: ben\r\n"),
                AllOf(HasSubstr("read-only access"), HasSubstr("patctl status one"),
                      Not(HasSubstr("…</a>"))));
    const std::string body = R"({"store":"eu1","scope":"one","action":"pause"})";
    EXPECT_THAT(post(site, "/api/v1/plans", "anna", body), HasSubstr("secret.yml"));
    EXPECT_THAT(post(site, "/api/v1/plans", "ben", body),
                AllOf(HasSubstr("201 Created"), Not(HasSubstr("secret.yml"))));
}

TEST_F(ConsoleFleet, ForgetsARemovedMember) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2", "a3"}});
    watch();
    Site site(runtime_, fleet_, with_operator_anna());
    const std::string forget = "/api/v1/clusters/eu1/one/forget";
    const auto status = [&]() -> const patroni::ClusterStatus& {
        return fleet_.find("eu1", "one")->cluster->status();
    };
    EXPECT_THAT(post(site, forget, "anna", R"({"member":"a3"})"), HasSubstr("409 Conflict"));
    sim_.kill("a3");
    sim_.expire();
    ASSERT_TRUE(run_until([&] { return status().find("a3")->has_reason("gone"); }));
    EXPECT_THAT(get(site, "/c/eu1/one", "User: anna\r\n"),
                AllOf(HasSubstr("<summary>a3 has been gone for "), HasSubstr("Forget a3")));
    EXPECT_THAT(post(site, forget, "ben", R"({"member":"a3"})"), HasSubstr("403 Forbidden"));
    EXPECT_THAT(post(site, forget, "anna", "{}"), HasSubstr("400 Bad Request"));
    EXPECT_THAT(post(site, forget, "anna", R"({"member":"a3"})"), HasSubstr("200 OK"));
    ASSERT_TRUE(run_until([&] { return status().find("a3") == nullptr; }));
    EXPECT_THAT(status().problems, testing::IsEmpty());
    EXPECT_TRUE(fleet_.events().vanished("eu1", "one").at(0).memory.is_forgotten);
    EXPECT_THAT(get(site, "/audit", "User: ben\r\n"), HasSubstr("forget the member a3"));
    sim_.start("a3");
    EXPECT_TRUE(run_until([&] { return status().find("a3") != nullptr; }));
}

TEST_F(ConsoleFleet, KeepsTheAddressesOfAGoneMemberDuringARestart) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}, .automatic_failover = true});
    const std::string file = patroni::testing::own_file("history.db");
    std::filesystem::remove(file);  // Of an earlier run.
    const auto start = [&](FleetMonitor& fleet) {
        fleet.set_history(EventHistory::open(file, [](const auto&) {}).value());
        fleet.add("eu1", patroni::Seeds::etcd3(sim_.etcd().text()).value(), {}, "");
        fleet.start();
        return run_until([&] { return fleet.stores().front()->is_complete(); });
    };
    {
        FleetMonitor before(runtime_, [](const auto&, const auto*) {});
        ASSERT_TRUE(start(before));
        sim_.hang("a1");
        sim_.silence("a1");
        sim_.advance(std::chrono::seconds(90));
        ASSERT_TRUE(run_until([&] { return !before.events().vanished("eu1", "one").empty(); }));
        before.stop();
    }
    sim_.silence("a1", false);
    ASSERT_TRUE(start(fleet_));
    EXPECT_EQ(fleet_.find("eu1", "one")->cluster->status().verdict, patroni::Verdict::split);
    EXPECT_THAT(get("/events"), Not(HasSubstr("api_url"))) << "it is no event";
}

TEST_F(ConsoleFleet, KnowsItsClustersAfterARestartWithoutTheDcs) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    const std::string file = patroni::testing::own_file("restarted.db");
    std::filesystem::remove(file);  // Of an earlier run.
    const auto start = [&](FleetMonitor& fleet) {
        fleet.set_history(EventHistory::open(file, [](const auto&) {}).value());
        fleet.add("eu1", patroni::Seeds::etcd3(sim_.etcd().text()).value(), {}, "");
        fleet.start();
    };
    {
        FleetMonitor before(runtime_, [](const auto&, const auto*) {});
        start(before);
        ASSERT_TRUE(run_until([&] { return before.stores().front()->is_complete(); }));
        before.stop();
    }
    sim_.fault_etcd(patroni::Fault::refuse());
    sim_.kill("a1");
    start(fleet_);
    EXPECT_THAT(page(), HasSubstr("Writes are down</span><b class=\"\">?<"));
    ASSERT_TRUE(run_until(
        [&] { return fleet_.find("eu1", "one") && fleet_.stores().front()->is_checked(); }));
    EXPECT_EQ(line_of(*fleet_.find("eu1", "one")).leader, std::nullopt);
    EXPECT_TRUE(fleet_.find("eu1", "one")->cluster->status().find("a2")->observed_at);
}

TEST_F(ConsoleFleet, RefusesOversizedRequests) {
    Site site(runtime_, fleet_, Access());
    EXPECT_THAT(get(site, "/?q=" + std::string(20'000, 'x')), HasSubstr(" 431 "));
    EXPECT_THAT(post(site, "/api/v1/plans", "", std::string(70'000, 'x')), HasSubstr(" 413 "));
}

TEST_F(ConsoleFleet, ReportsSinceWhenWritesAreDown) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    sim_.add_cluster({.scope = "two", .members = {"b1"}});
    watch();
    EXPECT_THAT(metrics(fleet_, {}, ""), Not(HasSubstr("timestamp_seconds{")));
    sim_.kill("a1");
    sim_.expire();
    ASSERT_TRUE(run_until(
        [&] { return fleet_.find("eu1", "one")->cluster->writes_down_since().has_value(); }));
    EXPECT_THAT(metrics(fleet_, {}, ""),
                AllOf(HasSubstr("writes_down_since_timestamp_seconds{scope=\"one\""),
                      HasSubstr("failover_deadline_timestamp_seconds{scope=\"one\"")));
    EXPECT_THAT(get("/c/eu1/one"), AllOf(HasSubstr("Writes have been down since "),
                                         HasSubstr("should promote a2 by ")));
    EXPECT_THAT(get("/c/eu1/one/outages"), AllOf(HasSubstr("Writes have been down since "),
                                                 HasSubstr("No earlier outage was recorded")));
    EXPECT_THAT(get("/events?q=kind:outage"), HasSubstr("listed when writes have resumed"));
    EXPECT_EQ(FleetView(fleet_, "nowrites", 1).total, 0U) << "it may be a switchover";
    EXPECT_THAT(page(), HasSubstr("Writes are down</span><b class=\"\">?<"));
    ASSERT_TRUE(run_until([&] { return FleetView(fleet_, "", 1).without_writes == 1; }));
    EXPECT_THAT(page("nowrites"), AllOf(HasSubstr("eu1/one"), Not(HasSubstr("eu1/two"))));
}

TEST_F(ConsoleFleet, WarnsOfTheCertificatesOfTheDcsAndOfItself) {
    sim_.add_cluster({.scope = "one", .members = {"a1"}});
    sim_.tls_etcd(patroni::SimulatedTls::expires_soon);
    auto seeds = patroni::Seeds::etcd3("https://" + sim_.etcd().text()).value();
    seeds.tls.ca_file = sim_.ca_certificate();
    fleet_.add("eu1", seeds, {}, "");
    fleet_.watch_certificate([now = patroni::wall_now()] {
        return patroni::ValidityPeriod{now - std::chrono::days(360), now + std::chrono::days(4)};
    });
    fleet_.start();
    ASSERT_TRUE(run_until(
        [&] { return metrics(fleet_, {}, "").find("patctl_alerts 2\n") != std::string::npos; }));
    EXPECT_THAT(page(), AllOf(HasSubstr("The certificate of the DCS eu1"),
                              HasSubstr("The certificate of patctl serve is valid until ")));
}

TEST_F(ConsoleFleet, RefusesInvalidParameters) {
    for (const auto& [target, named] : std::map<std::string, std::string>{
             {"/?from=abc", "from: expected a whole number; got \"abc\""},
             {"/api/v1/fleet?limit=-1", "limit: expected a whole number; got \"-1\""},
             {"/api/v1/fleet?offset=1x", "offset: expected a whole number; got \"1x\""},
             {"/api/v1/fleet?q=colour:red", "unknown filter \"colour:red\"; use store:"},
             {"/api/v1/fleet?q=verdict:good", "use ok, degraded, no_leader, split, unknown"},
             {"/api/v1/fleet?q=problem:nonsense", "lagging, "},
             {"/api/v1/fleet?q=kind:leader", "use store:"},
             {"/api/v1/events?limit=abc", "limit: expected a whole number; got \"abc\""},
             {"/api/v1/events?q=from:yesterday", "use a time in UTC, such as "},
             {"/api/v1/events?q=kind:nonsense", "unknown filter \"kind:nonsense\"; use leader"},
             {"/api/v1/events?kind=nonsense", "unknown filter \"kind:nonsense\"; use leader"}}) {
        EXPECT_THAT(get(target), AllOf(HasSubstr("400 Bad Request"), HasSubstr(named))) << target;
    }
    for (const char* target :
         {"/?from=0", "/api/v1/fleet?limit=5&offset=1", "/api/v1/events?kind=leader",
          "/api/v1/events?limit=1&q=-kind:no_leader"}) {
        EXPECT_THAT(get(target), HasSubstr("200 OK")) << target;
    }
    EXPECT_THAT(get("/events?q=kind:nonsense"),
                HasSubstr("Unknown filter “kind:nonsense”. Use: leader"));
}

TEST_F(ConsoleFleet, ReadsTheListOfAnotherConsole) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    sim_.add_cluster({.scope = "two", .members = {"b1"}});
    watch();
    sim_.kill("a1");
    sim_.kill("a2");
    sim_.expire();
    ASSERT_TRUE(run_until([&] { return !fleet_.find("eu1", "one")->cluster->problems().empty(); }));
    const FleetView own(fleet_, "", 10);
    const patroni::Value document = fleet_document(own);
    const FleetView read = read_fleet_document(document);
    EXPECT_EQ(fleet_document(read), document);
    EXPECT_EQ(read.headline(), own.headline());

    FleetView both(fleet_, "", 10);
    both.add(read, 3);
    EXPECT_EQ(both.size(), 4U);
    EXPECT_EQ(both.total, 4U);
    ASSERT_EQ(both.clusters.size(), 3U);
    EXPECT_EQ(both.clusters[0].scope, "one");
    EXPECT_EQ(both.clusters[1].scope, "one");
    EXPECT_EQ(both.clusters[2].scope, "two");
}

}  // namespace
}  // namespace console
