#include "console/fleet/alerts.hpp"

#include "cluster_script.hpp"

#include <gmock/gmock.h>

#include <deque>
#include <set>

namespace console {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class AlertRules : public testing::Test {
protected:
    void add_clusters(int count) {
        for (int i = 0; i < count; ++i) {
            scripts_.push_back(healthy_cluster("c" + std::to_string(i)));
            store_.clusters.push_back(&scripts_.back().cluster);
        }
    }
    void pass(int time_seconds) {
        for (int time = 0; time < time_seconds; time += 5) {
            for (ClusterScript& script : scripts_) {
                script.is_store_down = store_.outage && store_.outage->what.kind == "store_lost";
                script.advance();
            }
            alerts_.update(store_, scripts_.front().now());
            std::set<std::string> firing;
            for (const auto& [cause, alert] : alerts_.firing()) {
                firing.insert(std::string(to_string(alert.problem.severity)) + " " + alert.scope +
                              "/" + alert.problem.member + " " + alert.problem.kind);
            }
            std::ranges::set_difference(firing, firing_, std::back_inserter(sent_));
            firing_ = firing;
        }
    }
    static void stop(ClusterScript& script, const std::string& member) {
        script.respond(member, "");
        script.remove("members/" + member);
    }
    static void demote(ClusterScript& script) {
        script.member("pg1", "replica");
        script.respond("pg1", "demoted");
        script.remove("leader");
    }
    static void promote(ClusterScript& script, const std::string& member = "pg1") {
        script.member(member, "primary");
        script.key("leader", member);
    }
    void lose_store() {
        store_.outage = {{"store_lost", "", "refused", patroni::Severity::critical},
                         scripts_.front().now()};
    }

    std::deque<ClusterScript> scripts_;
    StoreState store_{"eu1"};
    Alerts alerts_;
    std::set<std::string> firing_;
    std::vector<std::string> sent_;  ///< Each begin of an alert.
};

TEST_F(AlertRules, ADcsOutageIsOneAlertUntilTheClustersHaveRecovered) {
    add_clusters(4);
    lose_store();
    std::ranges::for_each(scripts_, demote);
    pass(25);
    EXPECT_THAT(sent_, ElementsAre("critical / store_lost")) << "writes are down: no longer delay";
    pass(600);
    store_.outage.reset();
    pass(20);
    for (int i = 0; i < 3; ++i) {
        promote(scripts_[static_cast<std::size_t>(i)]);
    }
    pass(120);
    EXPECT_THAT(sent_, ElementsAre("critical / store_lost", "critical c3/ no_leader"));
    EXPECT_THAT(firing_, ElementsAre("critical c3/ no_leader"));
}

TEST_F(AlertRules, AShortDcsOutageWithoutEffectIsNoAlert) {
    add_clusters(1);
    lose_store();
    pass(50);
    EXPECT_THAT(sent_, IsEmpty());
    pass(15);
    EXPECT_THAT(sent_, ElementsAre("critical / store_lost"));
}

TEST_F(AlertRules, ShortDcsOutagesInARowDoNotHideAFailure) {
    add_clusters(2);
    demote(scripts_[0]);
    for (int i = 0; i < 6; ++i) {
        lose_store();
        pass(20);
        store_.outage.reset();
        pass(40);
        EXPECT_THAT(firing_, ElementsAre("critical / store_lost"));
    }
    EXPECT_EQ(sent_.size(), 1U);
}

TEST_F(AlertRules, AFailureAfterAShortDcsOutageHasAnAlertAllTheTime) {
    add_clusters(2);
    lose_store();
    pass(20);
    store_.outage.reset();
    std::ranges::for_each(scripts_, demote);
    pass(20);
    EXPECT_THAT(sent_, ElementsAre("critical / store_lost"));
    for (int i = 0; i < 12; ++i) {
        pass(5);
        EXPECT_FALSE(firing_.empty());
    }
    EXPECT_THAT(firing_, ElementsAre("critical c0/ no_leader", "critical c1/ no_leader"));
}

TEST_F(AlertRules, ClustersThatDoNotRecoverWithTheDcsAreNamed) {
    add_clusters(8);
    lose_store();
    std::for_each(scripts_.begin(), scripts_.begin() + 3, demote);
    pass(100);
    store_.outage.reset();
    pass(100);
    EXPECT_THAT(firing_, ElementsAre("critical c0/ no_leader", "critical c1/ no_leader",
                                     "critical c2/ no_leader"));
}

TEST_F(AlertRules, UnreachableClustersDoNotHideAnotherOne) {
    add_clusters(2);
    store_.outage = {{"members_unreachable", "", "firewall", patroni::Severity::critical},
                     scripts_.front().now()};
    store_.unreachable = {&scripts_[0].cluster};
    pass(100);
    demote(scripts_[1]);
    pass(30);
    EXPECT_THAT(sent_, ElementsAre("critical / members_unreachable", "critical c1/ no_leader"));
}

TEST_F(AlertRules, FailoversOfOtherClustersAreNoSharedFailure) {
    add_clusters(4);
    demote(scripts_[0]);
    scripts_[1].respond("pg1", "");
    scripts_[2].respond("pg1", "");
    pass(30);
    promote(scripts_[1]);
    promote(scripts_[2]);
    pass(120);
    EXPECT_THAT(sent_, ElementsAre("critical c0/ no_leader"));
}

TEST_F(AlertRules, ShortInterruptionsDoNotHideAWarning) {
    add_clusters(1);
    stop(scripts_[0], "pg3");
    for (int i = 0; i < 8; ++i) {
        demote(scripts_[0]);
        pass(10);
        promote(scripts_[0]);
        pass(40);
    }
    EXPECT_THAT(sent_, ElementsAre("warning c0/pg3 gone"));
}

TEST_F(AlertRules, AnAlertKeepsItsKindAfterARestart) {
    store_.clusters.push_back(&scripts_.emplace_back("c0").cluster);
    ClusterScript& script = scripts_[0];
    const auto since = script.now() - std::chrono::hours(1);
    script.cluster.restore({{{"nobody_answered", "", "no member responded"}, since, since}}, {});
    script.member("pg2", "replica");
    pass(5);
    EXPECT_THAT(sent_, ElementsAre("critical c0/ nobody_answered"));
}

TEST_F(AlertRules, AClusterThatIsFoundAfterADcsOutageHasTimeToRecover) {
    add_clusters(1);
    const auto clusters = std::exchange(store_.clusters, {});
    lose_store();
    demote(scripts_[0]);
    pass(100);
    store_.outage.reset();
    store_.clusters = clusters;
    pass(10);
    promote(scripts_[0]);
    pass(100);
    EXPECT_THAT(sent_, ElementsAre("critical / store_lost"));
}

TEST_F(AlertRules, TheReturnOfTheOnlyCandidateIsNoAlert) {
    add_clusters(1);
    stop(scripts_[0], "pg3");
    stop(scripts_[0], "pg2");
    pass(120);
    scripts_[0].member("pg2", "replica");
    scripts_[0].member("pg3", "replica");
    pass(60);
    EXPECT_THAT(sent_, IsEmpty());
}

TEST_F(AlertRules, ASplitBrainAlertsDuringADcsOutage) {
    add_clusters(1);
    lose_store();
    pass(70);
    scripts_[0].respond("pg2", "primary");
    pass(10);
    EXPECT_THAT(sent_, ElementsAre("critical / store_lost", "critical c0/ two_primaries"));
}

TEST_F(AlertRules, ASplitBrainIsOneAlert) {
    add_clusters(1);
    promote(scripts_[0], "pg2");
    scripts_[0].remove("members/pg1");
    pass(900);
    EXPECT_THAT(sent_, ElementsAre("critical c0/ two_primaries"));
}

TEST_F(AlertRules, AnAlertKeepsItsKindWhileTheProblemChanges) {
    add_clusters(1);
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        stop(scripts_[0], member);
    }
    scripts_[0].remove("leader");
    pass(600);
    scripts_[0].member("pg2", "replica");
    pass(30);
    promote(scripts_[0], "pg1");
    pass(30);
    scripts_[0].member("pg3", "replica");
    pass(120);
    EXPECT_THAT(sent_, ElementsAre("critical c0/ nobody_answered"));
    EXPECT_THAT(firing_, IsEmpty());
}

TEST_F(AlertRules, AnAlertLastsThroughTheDelayOfTheNextProblem) {
    add_clusters(1);
    demote(scripts_[0]);
    pass(30);
    scripts_[0].member("pg1", "primary");
    scripts_[0].key("leader", "pg2");
    pass(5);
    EXPECT_THAT(firing_, ElementsAre("critical c0/ no_leader"));
    pass(60);
    EXPECT_THAT(firing_, ElementsAre("critical c0/pg1 without_lock"));
}

TEST_F(AlertRules, AnAlertOfTheDcsLastsThroughTheDelayOfAFailure) {
    add_clusters(1);
    lose_store();
    pass(100);
    store_.outage.reset();
    demote(scripts_[0]);
    pass(5);
    EXPECT_THAT(firing_, ElementsAre("critical / store_lost"));
}

TEST_F(AlertRules, ARebootOfThePrimaryIsNoAlertButItsLossIsOneWarning) {
    add_clusters(1);
    stop(scripts_[0], "pg1");
    promote(scripts_[0], "pg2");
    pass(240);
    EXPECT_THAT(sent_, IsEmpty());
    pass(600);
    EXPECT_THAT(sent_, ElementsAre("warning c0/pg1 gone"));
}

TEST_F(AlertRules, ClustersThatFailTogetherAreOneAlertThatHidesNoLaterFailure) {
    add_clusters(6);
    std::for_each(scripts_.begin(), scripts_.begin() + 4, demote);
    pass(300);
    EXPECT_THAT(sent_, ElementsAre("critical / many_clusters"));
    demote(scripts_[5]);
    pass(30);
    EXPECT_THAT(firing_, ElementsAre("critical / many_clusters", "critical c5/ no_leader"));
}

TEST_F(AlertRules, ASharedAlertStaysOneAfterARestart) {
    add_clusters(4);
    std::ranges::for_each(scripts_, demote);
    pass(200);
    alerts_ = Alerts(alerts_.firing());
    pass(200);
    EXPECT_THAT(sent_, ElementsAre("critical / many_clusters"));
}

TEST_F(AlertRules, ALostHostIsOneWarning) {
    add_clusters(3);
    for (ClusterScript& script : scripts_) {
        stop(script, "pg3");
    }
    store_.lost_hosts = {"pg3"};
    pass(240);
    EXPECT_THAT(sent_, IsEmpty()) << "it may be rebooting";
    pass(120);
    EXPECT_THAT(sent_, ElementsAre("warning /pg3 host_lost"));
}

TEST_F(AlertRules, AnExpiredCertificateIsOneWarningAndNoFailoverIsAnAlert) {
    add_clusters(1);
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        scripts_[0].respond(member, "expired certificate");
    }
    pass(600);
    ASSERT_THAT(sent_, ElementsAre(testing::StartsWith("warning c0/pg1 ")));
    scripts_[0].remove("leader");
    pass(10);
    scripts_[0].key("leader", "pg1");
    pass(600);
    EXPECT_EQ(sent_.size(), 1U) << testing::PrintToString(sent_);
}

TEST_F(AlertRules, ACertificateOfManyClustersIsOneWarning) {
    add_clusters(4);
    for (ClusterScript& script : scripts_) {
        script.respond("pg2", "expired certificate");
        pass(5);
    }
    pass(300);
    EXPECT_THAT(sent_, ElementsAre("warning / certificate_expires"));
}

}  // namespace
}  // namespace console
