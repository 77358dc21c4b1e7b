// The findings about configuration files and logins.
#include "base/wall_now.hpp"
#include "client_config/load.hpp"
#include "unit/doctor/findings_fixture.hpp"

namespace patroni::doctor {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::SizeIs;

TEST_F(Findings, APatroniThatCannotLogInIsTheCause) {
    status.members[1].healthy = false;
    status.members[1].state = "unknown";
    cluster.hosts = {{.member = "pg2",
                      .config = usual_config(),
                      .own_refusal = std::string("FATAL:  no pg_hba.conf entry")}};
    EXPECT_EQ(startup_findings(cluster).at(0).kind, "patroni_login");
}

TEST_F(Findings, WhatPreventsTheNextStartIsARisk) {
    cluster.hosts = {{.member = "pg2",
                      .config = usual_config(),
                      .data = DataDirectory(),
                      .postmaster = std::optional(Postmaster()),
                      .start = StartCheck{.missing_libraries = {"timescaledb"}}}};
    const Finding finding = startup_findings(cluster).at(0);
    EXPECT_TRUE(finding.is_risk);
    EXPECT_THAT(finding.remedy, HasSubstr("/etc/pg/postgresql.base.conf"));
    EXPECT_EQ(finding.command, "") << "the dynamic configuration does not have the setting";
}

TEST_F(Findings, APostmasterThatCannotForkRefusesClients) {
    primary().failure = {
        {"", "psql: error: could not fork new process for connection: Cannot allocate memory"}};
    EXPECT_EQ(client_findings(cluster).at(0).kind, "connections_refused");
}

TEST_F(Findings, ARefusalOfEveryClientIsAFailure) {
    primary().failure = {{"", "FATAL:  password authentication failed for user \"a\""}};
    EXPECT_THAT(client_findings(cluster), IsEmpty());
    primary().failure->text = "FATAL:  could not open shared memory segment";
    cluster.hosts = {
        {.member = "pg2",
         .database_errors = HostShell::Facts{{"shop", "FATAL:  database locale is incompatible"}}}};
    const auto findings = client_findings(cluster);
    ASSERT_THAT(findings, SizeIs(2));
    EXPECT_EQ(findings[0].severity, Severity::critical);
    EXPECT_TRUE(findings[1].is_risk);
    EXPECT_THAT(findings[1].cause, HasSubstr("database shop"));
}

TEST_F(Findings, ATranslatedRefusalOfOneLoginIsNoFailure) {
    for (const std::string sqlstate : {"28000", "28P01", "3D000", "42501"}) {
        const std::string message = "FATAL:  " + sqlstate + ": keine Berechtigung";
        primary().failure = {{"", postgres::plain_login_message(message)}};
        primary().login_error = postgres::login_error_of(message);
        EXPECT_THAT(client_findings(cluster), IsEmpty()) << sqlstate;
    }
}

TEST_F(Findings, AMemberLooksForItsClusterElsewhere) {
    const auto host = [](const char* member, const char* file) {
        return HostFacts{.member = member, .config = config_with(file)};
    };
    status.lock_holder = "pg1";
    status.members[1].healthy = false;
    cluster.hosts = {host("pg1", R"({"etcd3": {}})"),
                     host("pg2", R"({"etcd3": {}, "namespace": "/service/"})")};
    EXPECT_THAT(startup_findings(cluster), IsEmpty());
    for (const char* file : {R"({"etcd": {}})", R"({"etcd3": {}, "namespace": "db"})"}) {
        cluster.hosts[1] = host("pg2", file);
        EXPECT_EQ(startup_findings(cluster).at(0).kind, "other_dcs") << file;
    }
}

TEST_F(Findings, DifferentLoginsDefeatFailsafeMode) {
    const auto host = [](const char* member, const std::string& password) {
        return HostFacts{.member = member,
                         .config = config_with(
                             R"({"restapi": {"authentication": {"username": "a", "password": ")" +
                             password + "\"}}}")};
    };
    cluster.hosts = {host("pg1", "tiger"), host("pg2", "lion")};
    EXPECT_THAT(login_findings(cluster), IsEmpty());
    cluster.dynamic = Value::object({{"failsafe_mode", true}});
    EXPECT_EQ(login_findings(cluster).at(0).kind, "failsafe_refused");
    cluster.hosts[1] = host("pg2", "tiger");
    EXPECT_THAT(login_findings(cluster), IsEmpty());
}

TEST_F(Findings, ACertificateOfTheConfigurationExpires) {
    const auto ending_in = [this](std::chrono::days time) {
        const ValidityPeriod period{wall_now() - std::chrono::days(365), wall_now() + time};
        cluster.hosts = {{.member = "pg1",
                          .tls_files = std::vector<TlsFile>{
                              {.setting = "etcd3.cert", .path = "/c", .validity = period}}}};
        return tls_findings(cluster);
    };
    EXPECT_THAT(ending_in(std::chrono::days(100)), IsEmpty());
    EXPECT_EQ(ending_in(std::chrono::days(2)).at(0).kind, "certificate_expires");
    EXPECT_THAT(ending_in(std::chrono::days(-1)).at(0).cause,
                HasSubstr("(etcd3.cert) that expired"));
}

TEST_F(Findings, ASettingInBootstrapHasNoEffect) {
    cluster.hosts = {{.member = "pg1", .config = config_with(R"({"bootstrap": {
        "dcs": {"ttl": 30, "failsafe_mode": true},
        "pg_hba": ["host all all ::0/0 md5", "host all app all ldap ldapbindpasswd=tiger"]}})")}};
    EXPECT_THAT(bootstrap_findings(cluster), IsEmpty()) << "what is in effect is unknown";
    cluster.dynamic = Value::object({{"ttl", "30"}});
    primary().hba_rules = std::vector<HbaRule>{{"host", "all", "all", "::", "::", "md5"}};
    const auto findings = bootstrap_findings(cluster);
    ASSERT_THAT(findings, SizeIs(2));
    EXPECT_EQ(findings[0].evidence, "not in pg_hba.conf: host all app all");
    EXPECT_EQ(findings[1].evidence, "the dynamic configuration differs in failsafe_mode");
    EXPECT_THAT(findings[1].remedy, ::testing::StartsWith("Nothing needs to be done"));
}

TEST_F(Findings, MembersPublishTheSameRestApi) {
    status.members[1].discovered.api = status.members[0].discovered.api;
    EXPECT_THAT(patroni_findings(cluster).at(0).remedy, HasSubstr("restapi.connect_address"));
}

TEST_F(Findings, AlterSystemOverridesWithoutShowingTheValue) {
    primary().files.lines = {
        {"archive_command", {"/d/postgresql.conf:3", "cp"}},
        {"archive_command", {"/d/postgresql.auto.conf:3", "tiger"}},
        {"default_transaction_read_only", {"/d/postgresql.auto.conf:4", "on"}}};
    const auto findings = setting_findings(cluster);
    ASSERT_THAT(findings, SizeIs(2));
    EXPECT_THAT(findings[0].cause + findings[0].evidence, Not(HasSubstr("tiger")));
    EXPECT_EQ(findings[1].kind, "read_only");
}

TEST_F(Findings, TimingsInTheFileOfAMemberAreIgnored) {
    const client_config::Texts files = {
        {"p.yml", "name: pg1\nttl: 60\nloop_wait: 10\nretry_timeout: 5\n"}};
    cluster.hosts = {
        {.member = "pg1",
         .config = MemberConfig{client_config::load_member("p.yml", files, {}).value()}}};
    cluster.dynamic = Value::object({{"retry_timeout", 5}});
    const auto findings = setting_findings(cluster);
    ASSERT_THAT(findings, SizeIs(1)) << "the other two have the value in effect";
    EXPECT_EQ(findings[0].cause, "has ttl in p.yml, where Patroni ignores it");
    EXPECT_EQ(findings[0].remedy, "Use ttl in the dynamic configuration");
}

TEST_F(Findings, ACopiedFileIsNotedUnlessTheOriginalWasRead) {
    cluster.host_with_copy = HostFacts{.member = "pg1", .config = usual_config()};
    const auto findings = setting_findings(cluster);
    ASSERT_THAT(findings, SizeIs(1));
    EXPECT_EQ(findings[0].kind, "copied_file");
    EXPECT_FALSE(findings[0].severity || findings[0].is_risk);
    cluster.hosts = {{.member = "pg1", .config = usual_config()}};
    EXPECT_THAT(setting_findings(cluster), IsEmpty());
}

}  // namespace
}  // namespace patroni::doctor
