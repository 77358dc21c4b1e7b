#include "unit/doctor/findings_fixture.hpp"

namespace patroni::doctor {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class RepeatedRefusals : public Findings {
protected:
    RepeatedRefusals() {
        primary().log_read_at = "2026-12-23 05:17:20";
        primary().roles.emplace().insert("app");
    }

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
        return refusal_findings(cluster);
    }

    static std::string no_entry(const std::string& user) {
        return R"(FATAL:  no pg_hba.conf entry for host "10.0.0.7", user ")" + user +
               R"(", database "shop")";
    }

    const std::string password = R"(FATAL:  password authentication failed for user "app")";
    const std::string denied = "ERROR:  permission denied for table orders";
    const std::string insert = "STATEMENT:  \n\tINSERT INTO orders VALUES ('private')";
};

TEST_F(RepeatedRefusals, OfAnExistingRoleAreAFailure) {
    const Finding finding = found_in(logged({no_entry("app")})).at(0);
    EXPECT_TRUE(finding.severity);
    EXPECT_THAT(finding.cause, EndsWith("user app in database shop"));
    EXPECT_THAT(finding.evidence, HasSubstr("10.0.0.7"));
    EXPECT_THAT(found_in(logged({no_entry("app")}, 2)), IsEmpty());
    EXPECT_THAT(found_in(logged({no_entry("scanner")})), IsEmpty());
    primary().roles.reset();
    EXPECT_THAT(found_in(logged({no_entry("patctl_probe")})), IsEmpty());
    EXPECT_TRUE(found_in(logged({no_entry("app")})).at(0).severity);
}

TEST_F(RepeatedRefusals, EndWithAReloadOrAPromotionOrWithTime) {
    const std::string log = logged({no_entry("app"), denied, insert});
    const auto after_reload = found_in(log + "LOG:  received SIGHUP, reloading\n");
    ASSERT_EQ(after_reload.size(), 1U) << "a reload can correct pg_hba.conf, but grants nothing";
    EXPECT_EQ(after_reload[0].kind, "statement_refused");
    EXPECT_THAT(found_in(log + "LOG:  database system is ready to accept connections\n"),
                IsEmpty());
    primary().log_read_at = "2026-12-23 05:23:00";
    EXPECT_THAT(found_in(log), IsEmpty());
}

TEST_F(RepeatedRefusals, OfAWrongPasswordAreANote) {
    EXPECT_FALSE(found_in(logged({password})).at(0).severity);
    EXPECT_FALSE(found_in(logged({password, no_entry("app")})).at(0).severity);
}

TEST_F(RepeatedRefusals, DoNotIncludeTheSecondAttemptWithoutTls) {
    const std::string expired = R"(DETAIL:  User "app" has an expired password.)";
    const std::string wrong = logged({password, no_entry("app")});
    const auto findings = found_in(wrong + logged({password, expired, no_entry("app")}));
    ASSERT_EQ(findings.size(), 2U);
    EXPECT_THAT(findings[0].evidence, HasSubstr("expired"));
    EXPECT_THAT(found_in(wrong + logged({no_entry("app")})).at(0).evidence, HasSubstr("pg_hba"));
}

TEST_F(RepeatedRefusals, OfAMissingDatabaseAreANote) {
    EXPECT_FALSE(found_in(logged({R"(FATAL:  database "app" does not exist)"})).at(0).severity);
}

TEST_F(RepeatedRefusals, OfAWriteWithSeveralLinesAreFoundInCsv) {
    std::string log;
    for (int i = 0; i < 20; ++i) {
        log += R"(2026-12-23 05:17:16.000 UTC,"app","shop",8,"",1.1,1,"",,3/4,0,ERROR,42501,)"
               "\"permission denied for table orders\",,,,,,\"\n  INSERT INTO orders\n\",,,\"\"\n";
    }
    EXPECT_TRUE(found_in(log).at(0).severity);
}

TEST_F(RepeatedRefusals, HaveTheirReasonButNoLineOfPgHba) {
    const std::string detail =
        "DETAIL:  User \"app\" has an expired password.\n\tConnection matched pg_hba.conf: private";
    const Finding finding = found_in(logged({password, detail})).at(0);
    EXPECT_TRUE(finding.severity);
    EXPECT_THAT(finding.evidence, EndsWith("has an expired password."));
}

TEST_F(RepeatedRefusals, OfWritesAreAFailureOfThePrimary) {
    for (const std::string prefix : {"app@shop ", "user=app,db=shop,app=a@b "}) {
        const Finding finding = found_in(logged({prefix + denied, insert})).at(0);
        EXPECT_TRUE(finding.severity);
        EXPECT_THAT(finding.cause, EndsWith("writes of user app in database shop"));
        EXPECT_THAT(finding.evidence, EndsWith("for table orders"));
    }
    EXPECT_FALSE(found_in(logged({denied, "STATEMENT:  TABLE orders FOR UPDATE"})).at(0).severity);
    primary().is_standby = true;
    EXPECT_THAT(found_in(logged({denied, insert})), IsEmpty());
}

TEST_F(RepeatedRefusals, OfWritesOnAReplicaAreANoteAboutTheClient) {
    primary().is_standby = true;
    const std::string read_only = "ERROR:  cannot execute INSERT in a read-only transaction";
    const Finding finding = found_in(logged({read_only, insert})).at(0);
    EXPECT_FALSE(finding.severity);
    EXPECT_THAT(finding.remedy, HasSubstr("to the primary"));
}

TEST_F(RepeatedRefusals, DoNotIncludeErrorsOfTheApplication) {
    EXPECT_THAT(found_in(logged({"ERROR:  duplicate key value", insert})), IsEmpty());
    EXPECT_THAT(
        found_in(logged({denied, "CONTEXT:  PL/pgSQL function f() line 1 at RAISE", insert})),
        IsEmpty());
}

TEST_F(RepeatedRefusals, ByATimeoutNameTheHolderOfATableLock) {
    primary().table_locker = Transaction{.pid = 77};
    const std::string log = logged({"ERROR:  canceling statement due to lock timeout", insert});
    EXPECT_THAT(found_in(log).at(0).evidence, HasSubstr("pid 77"));
}

}  // namespace
}  // namespace patroni::doctor
