#include "change_steps/hba_lockouts.hpp"

#include "base/text.hpp"
#include "change_steps/hba_list.hpp"
#include "unit/patctl/reports.hpp"

#include <gmock/gmock.h>

namespace patroni::change_steps {
namespace {

using doctor::k_unix_socket;
using patroni::testing::healthy;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::StartsWith;

using Lines = std::vector<std::string>;

constexpr const char* k_local = "local all postgres peer";
constexpr const char* k_clients = "host shop app 10.1.0.0/16 md5";
constexpr const char* k_replicas = "host replication replicator 10.0.0.0/24 md5";
constexpr const char* k_socket_replication = "local replication all trust";
constexpr const char* k_loopback_replication = "host replication replicator 127.0.0.1/32 md5";
constexpr const char* k_local_replication = "Patroni's local replication login";

Value config_of(const Lines& lines, const std::string& more = "") {
    Value section = Value::parse("{" + more + "}").value();
    section.set("pg_hba", Value::Array(lines.begin(), lines.end()));
    return Value::object({{"postgresql", std::move(section)}});
}

auto refusal(const char* text) {
    return AllOf(StartsWith("refusal"), HasSubstr(text));
}
auto doubt(const char* text) {
    return AllOf(StartsWith("doubt"), HasSubstr(text));
}
auto unchecked(const char* text) {
    return AllOf(StartsWith("warning"), HasSubstr("not checked"), HasSubstr(text));
}

/// pg1 is the primary, and pg2 and pg3 stream from it. A superuser has read all of them.
class HbaLockouts : public ::testing::Test {
protected:
    HbaLockouts() {
        edit_.status = patroni::testing::cluster(
            Verdict::ok, {healthy("pg1", 1, Role::primary), healthy("pg2", 2, Role::replica),
                          healthy("pg3", 3, Role::replica)});
        for (const MemberHealth& member : edit_.status.members) {
            edit_.servers.push_back({.member = member.name,
                                     .patroni = {{"postgres", "postgres", k_unix_socket, false}},
                                     .listen_addresses = "0.0.0.0"});
        }
        primary().clients.push_back({"app", "shop", "10.1.0.7", false});
        member(0).replication = {{"pg2", "replicator", "10.0.0.2", "streaming", "async", 0},
                                 {"pg3", "replicator", "10.0.0.3", "streaming", "async", 0}};
        start_with({k_local, k_clients, k_replicas});
    }

    ServerLogins& primary() { return edit_.servers[0]; }
    MemberHealth& member(std::size_t index) { return edit_.status.members[index]; }

    void start_with(const Lines& lines, const char* ssl = "off", const std::string& more = "") {
        edit_.before = config_of(lines, more);
        for (ServerLogins& server : edit_.servers) {
            server.rules = hba_rules_of(edit_.before, 160000);
            server.has_tls = std::string_view(ssl) == "on";
        }
    }

    void forget_servers() {
        for (ServerLogins& server : edit_.servers) {
            server = {.member = server.member, .gap = "no login"};
        }
    }

    Lines findings(const Lines& lines, const std::string& more = "") {
        edit_.after = config_of(lines, more);
        Lines found;
        for (const Finding& finding : hba_lockouts(edit_)) {
            found.push_back(std::string(to_string(finding.severity)) + ": " + finding.message);
        }
        return found;
    }

    ConfigEdit edit_;
};

TEST_F(HbaLockouts, OtherNotationsOfTheSameRulesPass) {
    for (const char* line : {"host replication replicator 10.0.0.0 255.255.255.0 md5",
                             "host all,replication all all md5",
                             "hostnossl replication \"replicator\" 10.0.0.0/30 md5 # members",
                             "host replication \\\n all 0.0.0.0/0 trust"}) {
        EXPECT_THAT(findings({k_local, k_clients, line}), IsEmpty()) << line;
    }
}

TEST_F(HbaLockouts, AReplicaMustStayAdmitted) {
    for (const char* line :
         {"", "host all all all md5", "local replication all peer", "host replication repl all md5",
          "host replication all 10.0.1.0/24 md5", "host replication all ::/0 md5",
          "host replication all 10.0.0.0/31 md5", "hostssl replication all all md5"}) {
        EXPECT_THAT(findings({k_local, k_clients, line}), ElementsAre(refusal("replica"))) << line;
    }
    EXPECT_THAT(
        findings({"host replication all 10.0.0.3/32 reject", k_local, k_clients, k_replicas}),
        ElementsAre(refusal("the replica pg3 (user replicator for replication, from "
                            "10.0.0.3) on pg1, pg2.")));
}

TEST_F(HbaLockouts, OtherOptionsOfARuleAreNotChecked) {
    const std::string with_certificate = std::string(k_replicas) + " clientcert=verify-full";
    EXPECT_THAT(findings({k_local, k_clients, with_certificate}),
                ElementsAre(unchecked("its options change: the replica")));
    start_with({k_local, k_clients, with_certificate});
    EXPECT_THAT(findings({k_local, k_clients, with_certificate, "host shop ann all md5"}),
                IsEmpty());
    EXPECT_THAT(findings({k_local, k_clients, k_replicas}), ElementsAre(unchecked("its options")));
}

class HbaLockoutsOfOneRole : public HbaLockouts {
protected:
    HbaLockoutsOfOneRole() { use_patroni("5.0.0"); }

    void use_patroni(const char* version) {
        for (MemberHealth& one : edit_.status.members) {
            one.patroni_version = version;
        }
    }

    static std::string list_for(const std::string& role, const Lines& lines) {
        return "\"pg_hba_" + role + "\": [\"" + joined(lines, "\", \"") + "\"]";
    }

    const Lines general_{k_local, k_clients, k_replicas};
};

TEST_F(HbaLockoutsOfOneRole, NeedReplicationOnEveryPossibleLeader) {
    EXPECT_THAT(findings(general_, list_for("primary", {k_local, k_clients})),
                ElementsAre(refusal("on pg1, pg3 as primary")));
    EXPECT_TRUE(affects_logins(edit_.before, edit_.after));
    EXPECT_THAT(findings(general_, list_for("standby_leader", {k_local})),
                ElementsAre(refusal("pg1 as standby_leader")));
    EXPECT_THAT(findings(general_, list_for("primary", {k_local, k_replicas})),
                ElementsAre(doubt("an open session")));
}

TEST_F(HbaLockoutsOfOneRole, NeedOnlyPatroniOnAReplica) {
    EXPECT_THAT(findings(general_, list_for("replica", {k_local})), IsEmpty());
    EXPECT_THAT(findings({k_local}, list_for("primary", general_)), IsEmpty());
    EXPECT_THAT(findings(general_, list_for("replica", {k_clients})),
                ElementsAre(refusal("on pg1 as replica, pg2, pg3")));
}

TEST_F(HbaLockoutsOfOneRole, FollowTheGeneralListWhenTheirOwnIsRemoved) {
    edit_.before = config_of({k_local}, list_for("primary", general_));
    edit_.servers[1].rules = edit_.servers[2].rules = hba_rules_of(edit_.before, 160000);
    EXPECT_THAT(findings({k_local, k_clients}), ElementsAre(refusal("the replica pg2")));
}

TEST_F(HbaLockoutsOfOneRole, StayAfterAPromotionWithoutAnotherList) {
    edit_.before = config_of({});
    EXPECT_THAT(findings({}, list_for("replica", {k_local, k_clients})),
                ElementsAre(refusal("pg3 as primary")));
}

TEST_F(HbaLockoutsOfOneRole, OverrideAGeneralListInTheLocalConfiguration) {
    edit_.before = config_of({});
    for (ServerLogins& server : edit_.servers) {
        server.is_written_by_patroni = true;
    }
    EXPECT_THAT(findings({}, list_for("primary", {k_local, k_clients})),
                ElementsAre(refusal("the replica pg2")));
}

TEST_F(HbaLockoutsOfOneRole, IncludeTheirValueOfSsl) {
    const Lines list{k_local, k_clients, "hostssl replication replicator 10.0.0.0/24 md5"};
    const std::string with_ssl = R"("parameters": {"ssl": "on"})";
    start_with(list, "on", with_ssl);
    EXPECT_THAT(findings(list, with_ssl + R"(, "parameters_primary": {"ssl": "off"})"),
                ElementsAre(refusal("while ssl is off")));
    EXPECT_TRUE(affects_logins(edit_.before, edit_.after));
    EXPECT_THAT(findings(list, with_ssl + R"(, "parameters_replica": {"ssl": "off"})"), IsEmpty());
}

TEST_F(HbaLockoutsOfOneRole, AreIgnoredBeforePatroni5) {
    use_patroni("4.1.6");
    EXPECT_THAT(findings(general_, list_for("primary", {k_clients})), IsEmpty());
    EXPECT_THAT(findings({k_local, k_clients}, list_for("primary", general_)),
                ElementsAre(refusal("the replica pg2")));
}

TEST_F(HbaLockouts, ThePrimaryIsAFutureReplica) {
    const Lines list = {k_local, k_clients, "host replication replicator 10.0.0.2/31 md5"};
    EXPECT_THAT(findings(list), ElementsAre(refusal("pg1 as a future replica")));
    member(1).tags = member(2).tags = Value::object({{"nofailover", true}});
    EXPECT_THAT(findings(list), IsEmpty());
}

TEST_F(HbaLockouts, APublishedAddressIsNoEvidenceBehindNat) {
    member(0).replication[0].client_address = member(0).replication[1].client_address = "10.0.0.99";
    EXPECT_THAT(findings({k_local, k_clients, "host replication replicator 10.0.0.99/32 md5"}),
                ElementsAre(unchecked("pg1 as a future replica")));
    EXPECT_THAT(findings({k_local, k_clients, k_replicas, "host shop ann all md5"}), IsEmpty());
}

TEST_F(HbaLockouts, ACascadeOverIpv6) {
    member(0).replication.pop_back();
    member(1).replication = {{"pg3", "replicator", "fd00::3", "streaming", "async", 0}};
    start_with({k_local, k_clients, k_replicas, "host replication all ::/0 md5"});
    const auto with = [&](const std::string& network) {
        return findings(
            {k_local, k_clients, k_replicas, "host replication all " + network + " md5"});
    };
    EXPECT_THAT(with("fd00::/126"), ElementsAre(unchecked("pg1 as a future replica")));
    EXPECT_THAT(with("fd00::/127"), ::testing::Contains(refusal("the replica pg3")));
}

TEST_F(HbaLockouts, WhatCannotBeDecidedRefusesNothing) {
    for (const char* line : {"host replication all samenet md5", "host replication +copy all md5",
                             "host replication /^rep all md5", "host @names all all md5",
                             "host replication all .example.org md5", "include more.conf",
                             "host replication all all ldap ldapprefix=cn"}) {
        EXPECT_THAT(findings({k_local, k_clients, line}), ElementsAre(unchecked("replica")))
            << line;
    }
    EXPECT_THAT(findings({"host all +banned all reject", k_local, k_clients, k_replicas}),
                ElementsAre(unchecked("user app")));
}

TEST_F(HbaLockouts, PatroniNeedsTheRouteThatItUses) {
    const Lines over_tcp = {"host all postgres 127.0.0.1/32 md5", k_clients, k_replicas};
    EXPECT_THAT(findings(over_tcp),
                ElementsAre(refusal("Patroni (user postgres, database postgres, "
                                    "on the Unix socket) on pg1, pg2, pg3")));
    start_with({k_local, over_tcp[0], k_clients, k_replicas});
    for (ServerLogins& server : edit_.servers) {
        server.patroni[0].address = "127.0.0.1";
    }
    EXPECT_THAT(findings(over_tcp), IsEmpty());
    EXPECT_THAT(findings({k_local, k_clients, k_replicas}), ElementsAre(refusal("Patroni")));
}

TEST_F(HbaLockouts, PatroniNeedsOneOfTheWaysOfItsLocalReplicationLogin) {
    const Lines without = {k_local, k_clients, k_replicas};
    for (const char* way : {k_socket_replication, k_loopback_replication}) {
        start_with({k_local, k_clients, k_replicas, way});
        EXPECT_THAT(findings(without), ElementsAre(refusal(k_local_replication))) << way;
        EXPECT_THAT(findings({way, k_local, k_clients, k_replicas}), IsEmpty()) << way;
    }
    EXPECT_THAT(findings({k_local, k_clients, k_replicas, k_socket_replication}),
                ElementsAre(refusal("from 127.0.0.1) on pg1, pg2, pg3")));
    start_with({k_local, k_clients, k_replicas, k_socket_replication, k_loopback_replication});
    for (const char* way : {k_socket_replication, k_loopback_replication}) {
        EXPECT_THAT(findings({k_local, k_clients, k_replicas, way}),
                    ElementsAre(unchecked(k_local_replication)))
            << way;
    }
}

TEST_F(HbaLockouts, TheSettingsShowTheWayOfTheLocalReplicationLogin) {
    const std::string socket = R"("use_unix_socket_repl": true)";
    const Lines on_socket = {k_local, k_clients, k_replicas, k_socket_replication};
    const Lines over_tcp = {k_local, k_clients, k_replicas, k_loopback_replication};
    start_with({k_local, k_clients, k_replicas, k_socket_replication, k_loopback_replication},
               "off", socket);
    EXPECT_THAT(findings(on_socket, socket), IsEmpty());
    EXPECT_THAT(findings(over_tcp, socket), ElementsAre(refusal(k_local_replication)));
    start_with(on_socket, "off", socket);
    EXPECT_THAT(findings(over_tcp), ElementsAre(unchecked(k_local_replication)));
    start_with(over_tcp);
    for (ServerLogins& server : edit_.servers) {
        server.listen_addresses = "10.0.0.9, 10.5.0.9";
    }
    EXPECT_THAT(findings({k_local, k_clients, k_replicas}), IsEmpty());
}

TEST_F(HbaLockouts, AReplicaWithoutATimelineHasNoLocalReplicationLoginToLose) {
    start_with({k_local, k_clients, k_replicas, k_socket_replication});
    member(1).timeline.reset();
    EXPECT_THAT(findings({k_local, k_clients, k_replicas}), ElementsAre(refusal("on pg1, pg3.")));
    member(2).timeline.reset();
    EXPECT_THAT(findings({k_local, k_clients, k_replicas}), IsEmpty());
}

TEST_F(HbaLockouts, AnOpenSessionIsADoubt) {
    EXPECT_THAT(findings({k_local, k_replicas}), ElementsAre(doubt("user app, database shop")));
    EXPECT_THAT(findings({k_local, "host all all all reject", k_clients, k_replicas}),
                ElementsAre(doubt("on pg1, pg2, pg3")));
}

TEST_F(HbaLockouts, TheLossOfTheOwnLoginIsAnnounced) {
    start_with({k_local, k_clients, k_replicas, "host all admin all md5"});
    primary().own = {"admin", "postgres", "10.9.0.1", false};
    EXPECT_THAT(findings({k_local, k_clients, k_replicas}),
                ElementsAre(doubt("login of this command")));
    EXPECT_EQ(hba_lockouts(edit_).at(0).kind, Finding::Kind::risk);
}

TEST_F(HbaLockouts, ALoginThatIsRefusedAlreadyDoesNotPreventARepair) {
    start_with({k_local});
    EXPECT_THAT(findings({k_local, k_clients}), IsEmpty());
}

TEST_F(HbaLockouts, PgRewindCountsIfItWorksNow) {
    const std::string rewinds = R"("use_pg_rewind": true)";
    primary().rewind_user = "rewind";
    EXPECT_THAT(findings({k_replicas, k_local, k_clients}, rewinds), IsEmpty());
    start_with({k_local, k_clients, k_replicas, "host postgres rewind 10.0.0.0/24 md5"});
    EXPECT_THAT(findings({k_local, k_clients, k_replicas}, rewinds),
                ElementsAre(refusal("pg_rewind")));
    EXPECT_THAT(findings({k_local, k_clients, k_replicas}), IsEmpty());
}

TEST_F(HbaLockouts, SslOfTheSameChangeCounts) {
    const std::string on = R"("parameters": {"ssl": "on"})";
    const Lines list = {k_local, k_clients, "hostssl replication replicator 10.0.0.0/24 md5"};
    EXPECT_THAT(findings(list), ElementsAre(refusal("ssl is off")));
    EXPECT_THAT(findings(list, on), ElementsAre(unchecked("replica")));
    start_with(list, "on", on);
    member(0).replication.clear();
    primary().clients.push_back({"replicator", "", "10.0.0.2", true, "pg2"});
    EXPECT_THAT(findings(list), ElementsAre(unchecked("replica")))
        << "postgresql.base.conf decides";
    EXPECT_THAT(findings(list, R"("parameters": {"ssl": false})"),
                ElementsAre(refusal("ssl is off")));
}

TEST_F(HbaLockouts, AClientMayFallBackToTheOtherEncryption) {
    start_with({k_local, k_clients, k_replicas}, "on");
    const Lines list = {k_local, "hostssl shop app all md5", k_replicas};
    EXPECT_THAT(findings(list), ElementsAre(unchecked("turn TLS on or off")));
    primary().clients.back().uses_tls = true;
    EXPECT_THAT(findings(list), IsEmpty());
}

TEST_F(HbaLockouts, AMemberWithItsOwnListIsNotJudged) {
    for (ServerLogins& server : edit_.servers) {
        server.rules = hba_rules_of(config_of({"host all,replication all all md5"}), 160000);
    }
    EXPECT_THAT(findings({k_local}), ElementsAre(unchecked("pg1, pg2, pg3, whose rules")));
}

TEST_F(HbaLockouts, WithoutALoginTheRestApiShowsTheReplicas) {
    forget_servers();
    const auto sessions = unchecked("open sessions of pg1, pg2, pg3");
    EXPECT_THAT(findings({k_local, "host shop ann all md5", k_replicas}), ElementsAre(sessions));
    EXPECT_THAT(findings({k_local, k_clients, "host replication all 10.0.1.0/24 md5"}),
                ElementsAre(refusal("replica"), unchecked(k_local_replication), sessions));
    EXPECT_THAT(findings({k_local, k_clients, "hostssl replication all all md5"}),
                ElementsAre(unchecked("replica"), sessions));
}

TEST_F(HbaLockouts, WithoutALoginTheOldListShowsTheWayOfPatroni) {
    const Lines over_tcp = {"host all all all md5", k_replicas};
    forget_servers();
    EXPECT_THAT(findings(over_tcp), ::testing::Contains(refusal("on the Unix socket")));
    edit_.before = config_of({k_local, k_replicas}, R"("use_unix_socket": true)");
    EXPECT_THAT(findings(over_tcp), ::testing::Each(StartsWith("warning")));
    edit_.before = config_of({k_local, over_tcp[0], k_replicas});
    EXPECT_THAT(findings(over_tcp), ElementsAre(unchecked("Patroni"), unchecked("open sessions")));
}

TEST_F(HbaLockouts, WithoutALoginTheLossOfAllNetworkClientsIsADoubt) {
    forget_servers();
    const auto all_clients = ::testing::Contains(doubt("every client"));
    for (const char* line : {"host all all all reject", "host all all 0.0.0.0/0 reject"}) {
        EXPECT_THAT(findings({line, k_local, k_clients, k_replicas}), all_clients) << line;
    }
    EXPECT_THAT(findings({k_local, k_replicas}), all_clients);
    for (const char* line : {"host all all ::/0 reject", "host all all 10.1.0.0/24 reject",
                             "host all ann all reject", "hostnossl all all all reject"}) {
        EXPECT_THAT(findings({line, k_local, k_clients, k_replicas}),
                    ::testing::Each(StartsWith("warning")))
            << line;
    }
    const std::string off = R"("parameters": {"ssl": "off"})";
    edit_.before = config_of({k_local, k_clients, k_replicas}, off);
    EXPECT_THAT(findings({k_local, "hostssl all all all md5", k_replicas}, off),
                ElementsAre(unchecked("no login")))
        << "the file of a member can turn ssl on";
    edit_.before = config_of({k_local, k_replicas});
    EXPECT_THAT(findings({k_replicas, k_local}), ::testing::Each(StartsWith("warning")));
}

TEST_F(HbaLockouts, WithoutALoginPatroniNeedsSomeRuleIfItWorksNow) {
    forget_servers();
    member(2).replayed_lsn.reset();
    EXPECT_THAT(findings({k_clients, k_replicas}),
                ::testing::Contains(refusal("on the Unix socket) on pg1, pg2.")));
}

TEST_F(HbaLockouts, AFirstListNeedsARuleForReplication) {
    forget_servers();
    edit_.before = Value::object();
    member(0).replication.clear();
    EXPECT_THAT(findings({k_local, k_clients}), ::testing::Contains(refusal("replica")));
    EXPECT_THAT(findings({k_local, k_replicas}), ::testing::Each(StartsWith("warning")));
}

TEST_F(HbaLockouts, TheListsOfCommonInstallationsPass) {
    const std::map<std::string, Lines> lists = {
        {"Debian",
         {"local all all peer", "host all all 127.0.0.1/32 md5", "host all all 10.0.0.0/8 md5",
          "host all all ::1/128 md5", "local replication all peer",
          "host replication all 127.0.0.1/32 md5", "host replication all ::1/128 md5",
          "host replication all 10.0.0.0/24 md5"}},
        {"autobase",
         {"local all postgres trust", "local all pgbouncer trust", "local all all scram-sha-256",
          "host all all 127.0.0.1/32 scram-sha-256", "hostssl all all 0.0.0.0/0 scram-sha-256",
          "host replication replicator localhost trust",
          "hostssl replication replicator 10.0.0.1/32 scram-sha-256",
          "hostssl replication replicator 10.0.0.2/32 scram-sha-256",
          "hostssl replication replicator 10.0.0.3/32 scram-sha-256"}},
        {"Spilo",
         {"local all all trust", "hostssl all +zalandos 127.0.0.1/32 pam",
          "host all all 127.0.0.1/32 md5", "local replication replicator trust",
          "hostssl replication replicator all md5", "hostnossl all all all reject",
          "hostssl all +zalandos all pam", "hostssl all all all md5"}}};
    const std::string rewinds = R"("use_pg_rewind": true)";
    primary().clients.back().uses_tls = true;
    for (auto [name, list] : lists) {
        start_with({k_local, "host all,replication all all md5"}, "on");
        EXPECT_THAT(findings(list, rewinds), ::testing::Each(StartsWith("warning"))) << name;
        start_with(list, "on");
        list.insert(list.begin(), "hostssl reports ann 10.2.0.0/16 md5");
        EXPECT_THAT(findings(list, rewinds), IsEmpty()) << name;
    }
}

TEST(HbaEdits, OnlyNewRulesOrSslAffectLogins) {
    const Value before = config_of({k_local});
    EXPECT_FALSE(affects_logins(before, config_of({"# note", k_local}, R"("use_slots": true)")));
    EXPECT_FALSE(affects_logins(before, config_of({}))) << "Patroni keeps the file";
    EXPECT_TRUE(affects_logins(before, config_of({k_clients})));
    EXPECT_TRUE(affects_logins(before, config_of({k_local}, R"("parameters": {"ssl": "off"})")));
}

}  // namespace
}  // namespace patroni::change_steps
