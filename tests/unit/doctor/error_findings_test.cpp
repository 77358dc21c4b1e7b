#include "unit/doctor/findings_fixture.hpp"

namespace patroni::doctor {
namespace {

using namespace std::chrono_literals;
using ::testing::AllOf;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

/// The primary has been watched for four seconds, in which nothing has succeeded.
class ErrorFindings : public Findings {
protected:
    ErrorFindings() {
        primary().log_read_at = "2026-12-23 05:17:20";
        primary().roles.emplace().insert("app");
        primary().logs_context = true;
        work() = {.duration = 4s, .databases = {{"", {}}, {"shop", {}}}};
        work().sessions.emplace();
    }

    WorkSample& work() { return primary().work; }

    static std::string logged(std::initializer_list<std::string> lines, int count = 20) {
        std::string text;
        for (int i = 0; i < count; ++i) {
            for (const std::string& line : lines) {
                text += "2026-12-23 05:17:16 UTC [8] " + line + "\n";
            }
        }
        return text;
    }

    std::vector<Finding> found_in(const std::string& text) {
        primary().log = summarize_postgres({"log", text});
        return error_findings(cluster);
    }
    bool fails(const std::string& text) { return found_in(text).at(0).severity.has_value(); }
    std::string evidence_in(const std::string& text) { return found_in(text).at(0).evidence; }

    static std::string no_entry(const std::string& user) {
        return R"(FATAL:  no pg_hba.conf entry for host "10.0.0.7", user ")" + user +
               R"(", database "shop")";
    }

    const std::string password = R"(FATAL:  password authentication failed for user "app")";
    const std::string denied = "ERROR:  permission denied for table orders";
    const std::string insert = "STATEMENT:  \n\tINSERT INTO orders VALUES ('private')";
    const std::string writes =
        logged({R"(app@shop ERROR:  no partition of relation "events" found for row)", insert});
};

TEST_F(ErrorFindings, RefusedLoginsOfAnExistingRoleAreAFailure) {
    const Finding finding = found_in(logged({no_entry("app")})).at(0);
    EXPECT_TRUE(finding.severity);
    EXPECT_THAT(finding.cause, EndsWith("user app in database shop"));
    EXPECT_THAT(finding.evidence, HasSubstr("10.0.0.7"));
    EXPECT_THAT(found_in(logged({no_entry("app")}, 2)), IsEmpty());
    EXPECT_FALSE(fails(logged({no_entry("scanner")})));
    work().databases[""].sessions = 50;
    EXPECT_TRUE(fails(logged({R"(app@shopp FATAL:  database "shopp" does not exist)"})));
    primary().roles.reset();
    EXPECT_FALSE(fails(logged({R"(FATAL:  role "scanner" does not exist)"})));
    EXPECT_THAT(found_in(logged({no_entry("patctl_probe")})), IsEmpty());
    EXPECT_TRUE(fails(logged({no_entry("app")})));
}

TEST_F(ErrorFindings, ALaterLoginOfTheRoleEndsTheFailure) {
    const std::string log = logged({no_entry("app")});
    work().sessions = {{"app", "shop", "2026-12-23 05:17:15.900"}};
    EXPECT_TRUE(fails(log));
    work().databases["shop"].sessions = 9;
    EXPECT_FALSE(fails(log)) << "short sessions";
    work().sessions->push_back({"report", "shop", "2026-12-23 05:17:21.000"});
    EXPECT_TRUE(fails(log)) << "they are those of another role";
    work().sessions->push_back({"app", "shop", "2026-12-23 05:17:16.004"});
    EXPECT_FALSE(fails(log));
}

TEST_F(ErrorFindings, AnApplicationCanUseOurOwnRole) {
    primary().user = "app";
    work().sessions = {{"app", "postgres", "2026-12-23 05:17:19.000", true}};
    EXPECT_TRUE(fails(logged({no_entry("app")})));
    EXPECT_FALSE(fails(logged({R"(FATAL:  role "app" is not permitted to log in)"})));
}

TEST_F(ErrorFindings, RefusalsWithTlsCanPrecedeLoginsWithoutIt) {
    const std::string log = logged({no_entry("app") + ", SSL encryption"});
    EXPECT_TRUE(fails(log));
    primary().hba_rules = std::vector<HbaRule>{{"hostnossl", "all", "app", "all", "", "md5"}};
    EXPECT_FALSE(fails(log)) << "PostgreSQL 13 does not count sessions";
    work().databases["shop"].sessions_ever = 1;
    EXPECT_TRUE(fails(log));
}

TEST_F(ErrorFindings, EndWithAPromotionOrWithTime) {
    const std::string log = logged({no_entry("app")});
    EXPECT_FALSE(fails(log + "2026-12-23 05:17:17 UTC [1] LOG:  received SIGHUP, reloading\n"));
    EXPECT_THAT(found_in(log + "LOG:  database system is ready to accept connections\n"),
                IsEmpty());
    primary().log_read_at = "2026-12-23 05:18:00";
    EXPECT_FALSE(fails(writes)) << "an idle database";
    primary().log_read_at = "2026-12-23 05:23:00";
    EXPECT_THAT(found_in(log + writes), IsEmpty());
}

TEST_F(ErrorFindings, WrongPasswordsAreANote) {
    EXPECT_FALSE(fails(logged({password})));
    EXPECT_FALSE(fails(logged({password, no_entry("app")})));
}

TEST_F(ErrorFindings, ADeadLdapServerIsNoWrongPassword) {
    const std::string cause = R"(LOG:  LDAP login failed for user "cn=app" on server "private": )";
    const std::string fatal = R"(FATAL:  LDAP authentication failed for user "app")";
    EXPECT_FALSE(fails(logged({cause + "Invalid credentials", fatal})));
    const std::string dead = logged({cause + "Can't contact LDAP server", fatal});
    EXPECT_TRUE(fails(dead));
    EXPECT_THAT(evidence_in(dead),
                AllOf(EndsWith("contact LDAP server"), Not(HasSubstr("private"))));
}

TEST_F(ErrorFindings, DoNotIncludeTheSecondAttemptWithoutTls) {
    const std::string expired = R"(DETAIL:  User "app" has an expired password.)";
    const std::string wrong = logged({password, no_entry("app")});
    const auto findings = found_in(wrong + logged({password, expired, no_entry("app")}));
    ASSERT_EQ(findings.size(), 2U);
    EXPECT_THAT(findings[0].evidence, HasSubstr("expired"));
    EXPECT_THAT(evidence_in(logged({password, no_entry("app"), no_entry("app")})),
                HasSubstr("pg_hba"));
}

TEST_F(ErrorFindings, HaveTheirReasonButNoLineOfPgHba) {
    std::string json;
    for (int i = 0; i < 20; ++i) {
        json += R"({"timestamp":"2026-12-23 05:17:16.000 UTC","error_severity":"FATAL","message":)"
                R"("password authentication failed for user \"app\"","detail":"User \"app\" has )"
                R"(an expired password.\nConnection matched pg_hba.conf: private"})"
                "\n";
    }
    const std::string detail =
        "DETAIL:  User \"app\" has an expired password.\n\tConnection matched pg_hba.conf: private";
    for (const std::string& log : {logged({password, detail}), json}) {
        EXPECT_TRUE(fails(log));
        EXPECT_THAT(evidence_in(log), EndsWith("has an expired password."));
    }
}

TEST_F(ErrorFindings, WritesOfAnyErrorAreAFailureOfThePrimary) {
    EXPECT_TRUE(fails(writes));
    for (const std::string prefix : {"app@shop ", "user=app,db=shop,app=a@b "}) {
        const Finding finding = found_in(logged({prefix + denied, insert})).at(0);
        EXPECT_TRUE(finding.severity);
        EXPECT_THAT(finding.cause, EndsWith("writes of user app in database shop"));
        EXPECT_THAT(finding.evidence, EndsWith("for table orders"));
    }
    EXPECT_FALSE(fails(logged({denied, "STATEMENT:  SELECT 'delete' FROM orders FOR UPDATE"})));
    primary().is_standby = true;
    EXPECT_FALSE(fails(writes));
}

TEST_F(ErrorFindings, WritesAreComparedWithTheWorkOfTheirDatabase) {
    work().commits = 100;
    EXPECT_TRUE(fails(logged({denied, insert}))) << "test writes commit no row";
    work().databases[""] = {.rows = 100, .commits = 100};
    EXPECT_TRUE(fails(writes));
    EXPECT_FALSE(fails(logged({denied, insert}))) << "the log names no database";
    work().aborts = 8;
    work().databases["shop"] = {.rows = 16, .rollbacks = 8};
    EXPECT_TRUE(fails(writes)) << "each transaction fails after two rows";
    work().databases["shop"] = {.rows = 8, .commits = 50, .rollbacks = 8};
    EXPECT_TRUE(fails(writes)) << "duplicate keys beside reads";
    work().databases["shop"] = {.rows = 16, .commits = 8, .rollbacks = 80};
    EXPECT_THAT(found_in(writes).at(0).effect, HasSubstr("other writes succeed"));
    work().databases["shop"].rows = 9;
    EXPECT_THAT(found_in(writes).at(0).effect, HasSubstr("unknown")) << "statistics are late";
}

TEST_F(ErrorFindings, SlowFailuresNeedALongerSample) {
    std::string log;
    for (int second = 10; second < 60; second += 5) {
        const std::string prefix = "2026-12-23 05:16:" + std::to_string(second) + " UTC [8] ";
        log += prefix + denied + "\n" + prefix + insert + "\n";
    }
    primary().log_read_at = "2026-12-23 05:16:59";
    EXPECT_FALSE(fails(log));
    EXPECT_THAT(gap_in_work(cluster, primary()).value().remedy, HasSubstr("--timeout"));
    work().duration = 10s;
    EXPECT_TRUE(fails(log));
    EXPECT_FALSE(gap_in_work(cluster, primary()));
}

TEST_F(ErrorFindings, AnErrorWithoutItsStatementCanBeAWrite) {
    primary().logs_statements = false;
    EXPECT_FALSE(fails(logged({denied})));
    EXPECT_THAT(gap_in_work(cluster, primary()).value().remedy,
                HasSubstr("log_min_error_statement"));
    work().commits = 100;
    work().databases[""] = {.rows = 100, .commits = 100};
    EXPECT_FALSE(gap_in_work(cluster, primary()));
}

TEST_F(ErrorFindings, TheDatabaseIsFoundWithThePrefixOfTheServer) {
    primary().log_line_prefix = "%t [%p] [%l-1] %c %x %q%d %u %a %h ";
    EXPECT_THAT(found_in(logged({"[3-1] 6b.1f 0 shop app my app ::1 " + denied})).at(0).cause,
                EndsWith("of user app in database shop"));
    EXPECT_THAT(found_in(logged({"[3-1] 6b.1f 0 " + denied})).at(0).cause, EndsWith("errors"));
}

TEST_F(ErrorFindings, AreANoteIfTheWorkIsUnknown) {
    work() = {};
    EXPECT_FALSE(fails(writes));
    EXPECT_FALSE(fails(logged({no_entry("app")})));
    cluster.servers.clear();
    cluster.hosts = {{.member = "pg1", .postgres_log = summarize_postgres({"log", writes})}};
    const Finding finding = error_findings(cluster).at(0);
    EXPECT_FALSE(finding.severity);
    EXPECT_THAT(finding.effect, HasSubstr("unknown"));
}

TEST_F(ErrorFindings, RecordsWithSeveralLinesAreReadInCsv) {
    std::string log;
    for (int i = 0; i < 20; ++i) {
        log += R"(2026-12-23 05:17:16.000 UTC,"app","shop",8,"",1.1,1,"",,3/4,0,ERROR,P0001,)"
               "\"private\nname\",,,,,\"PL/pgSQL function f() line 1 at RAISE\","
               "\"\n  INSERT INTO orders\n\",,,\"\"\n";
    }
    EXPECT_TRUE(fails(log));
    EXPECT_THAT(evidence_in(log), Not(HasSubstr("private")));
}

TEST_F(ErrorFindings, QuoteNoValue) {
    const auto quote = [&](const std::string& message) {
        const std::string evidence = evidence_in(logged({"ERROR:  " + message, insert}));
        return evidence.substr(evidence.find("ERROR: ") + 7);
    };
    EXPECT_EQ(quote(R"(invalid input syntax for type integer: "a" user "private")"),
              "invalid input syntax for type integer: ***");
    EXPECT_EQ(quote(R"(syntax error at or near "private")"), "syntax error at or near ***");
    EXPECT_EQ(quote("array size 4711 is not valid"), "array size *** is not valid");
    EXPECT_EQ(quote(R"(relation "orders_2026" does not exist)"),
              R"(relation "orders_2026" does not exist)");
}

TEST_F(ErrorFindings, QuoteNoRaise) {
    const std::string raise = "CONTEXT:  PL/pgSQL function f() line 1 at RAISE";
    EXPECT_THAT(evidence_in(logged({"ERROR:  private", raise, insert})), Not(HasSubstr("private")));
    primary().logs_context = false;
    EXPECT_THAT(evidence_in(logged({"ERROR:  private", insert})), Not(HasSubstr("private")));
}

TEST_F(ErrorFindings, AKnownMessageChoosesTheAdvice) {
    primary().table_locker = Transaction{.pid = 77};
    EXPECT_THAT(evidence_in(logged({"ERROR:  canceling statement due to lock timeout", insert})),
                HasSubstr("pid 77"));
    primary().is_standby = true;
    const auto remedy = [&](const std::string& line) {
        return found_in(logged({line})).at(0).remedy;
    };
    EXPECT_THAT(remedy("ERROR:  cannot execute INSERT in a read-only transaction"),
                HasSubstr("to the primary"));
    EXPECT_THAT(remedy("FATAL:  terminating connection due to conflict with recovery"),
                AllOf(HasSubstr("hot_standby_feedback"), HasSubstr("max_standby_streaming_delay")));
}

}  // namespace
}  // namespace patroni::doctor
