#include "unit/doctor/findings_fixture.hpp"

namespace patroni::doctor {
namespace {

using ::testing::IsEmpty;

class RestartRisks : public Findings {
protected:
    RestartRisks() {
        cluster.dynamic =
            Value::parse(R"({"postgresql": {"pg_hba": ["local all all peer"]}})").value();
    }
    std::vector<Finding> risks() { return restart_risks(cluster, primary()); }
};

TEST_F(RestartRisks, IncludeAnAddedHbaLineWithoutItsPassword) {
    primary().hba_text = "# Do not edit\nlocal\tall  all peer # own\r\n\n";
    EXPECT_THAT(risks(), IsEmpty());
    primary().hba_text += "host all app all ldap ldapbindpasswd=\"a b\"\n";
    EXPECT_EQ(risks().at(0).evidence, "host all app all ldap");
}

TEST_F(RestartRisks, IncludeAWriteTransactionOnlyIfItIsLong) {
    Transaction writer{.pid = 77, .user = "app", .age = std::chrono::seconds(59)};
    primary().oldest_writer = writer;
    EXPECT_THAT(risks(), IsEmpty());
    writer.age = std::chrono::seconds(60);
    primary().oldest_writer = writer;
    ASSERT_EQ(risks().size(), 1U);
    EXPECT_EQ(risks().at(0).cause, "has a long write transaction (pid 77)");
    EXPECT_THAT(risks().at(0).evidence, ::testing::StartsWith("user app"));
}

TEST_F(RestartRisks, NeedTheFileOfAMemberWithOtherHbaLines) {
    primary().hba_text = "local all all trust\n";
    EXPECT_THAT(risks(), IsEmpty());
    cluster.hosts = {{.member = "pg1", .config = usual_config()}};
    EXPECT_EQ(risks().at(0).kind, "pg_hba_edited");
    cluster.hosts[0].config = config_with(R"({"postgresql": {"pg_hba": ["local all all trust"]}})");
    EXPECT_THAT(risks(), IsEmpty());
}

TEST_F(RestartRisks, UseTheHbaLinesForTheRoleSincePatroni5) {
    primary().hba_text = "local all all trust\n";
    cluster.hosts = {
        {.member = "pg1",
         .config = config_with(R"({"postgresql": {"pg_hba_primary": ["local all all trust"]}})")}};
    EXPECT_EQ(risks().at(0).kind, "pg_hba_edited");
    status.members[0].patroni_version = "5.0.0";
    EXPECT_THAT(risks(), IsEmpty());
}

TEST_F(RestartRisks, IncludeASlotThatPatroniDoesNotKnow) {
    primary().slots = std::vector<Slot>{{.name = "pg2", .is_active = true},
                                        {.name = "removed"},
                                        {.name = "barman", .is_active = true}};
    cluster.dynamic = Value::parse(R"({"ignore_slots": [{"type": "logical"}]})").value();
    ASSERT_EQ(risks().size(), 1U);
    EXPECT_THAT(risks().at(0).cause, ::testing::HasSubstr("barman"));
    cluster.dynamic = Value::parse(R"({"ignore_slots": [{"name": "barman"}]})").value();
    EXPECT_THAT(risks(), IsEmpty());
}

TEST_F(RestartRisks, IncludeAListedSlotWithoutUseSlots) {
    primary().slots = std::vector<Slot>{{.name = "barman", .is_active = true}};
    cluster.dynamic =
        Value::parse(R"({"slots": {"barman": null}, "postgresql": {"use_slots": false}})").value();
    EXPECT_THAT(risks().at(0).remedy, ::testing::HasSubstr("ignore_slots"));
}

}  // namespace
}  // namespace patroni::doctor
