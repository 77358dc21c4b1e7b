#include "setting_checks/setting_places.hpp"

#include "codec/json.hpp"
#include "setting_checks/config_rules.hpp"
#include "setting_checks/setting_paths.hpp"
#include "setting_checks/slot_rules.hpp"

#include <gmock/gmock.h>

namespace patroni::setting_checks {
namespace {

using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

Value document(const char* text) {
    return codec::parse_json(text).value();
}

TEST(SettingPlaces, NameTheRightPlaceForTheDynamicConfiguration) {
    const std::pair<const char*, const char*> table[] = {
        {"postgresql.synchronous_mode", "synchronous_mode"},
        {"postgresql.parameters.synchronous_mode", "synchronous_mode"},
        {"postgresql.recovery_conf.use_slots", "postgresql.use_slots"},
        {"postgresql.slots.orders.type", "slots"},
        {"postgresql.on_start", "postgresql.callbacks.on_start"},
        {"standby_cluster.ttl", "ttl"},
        {"parameters.work_mem", "postgresql.parameters"},
        {"use_pg_rewind", "postgresql.use_pg_rewind"},
        {"create_replica_methods", "postgresql.create_replica_methods"},
        {"postgresql.parameters.Port", "postgresql.listen in the file of each member"},
        {"nofailover", "tags.nofailover in the file of each member"},
        {"watchdog.mode", "watchdog in the file of each member"}};
    for (const auto& [name, place] : table) {
        EXPECT_EQ(misplaced_in_dynamic(name).value_or(MisplacedSetting()).place, place) << name;
    }
    for (const char* name :
         {"ttl", "my_note", "slots.ttl.type", "standby_cluster.port", "postgresql.wal_e.host",
          "postgresql.recovery_conf.restore_command", "postgresql.parameters.restore_command",
          "postgresql.parameters.citus.max_shards", "postgresql.parameters.log.level",
          "postgresql.callbacks.on_start"}) {
        EXPECT_FALSE(misplaced_in_dynamic(name)) << name;
    }
}

TEST(SettingPlaces, AreCheckedInTheFileOfAMember) {
    const auto found = misplaced_in_file(document(R"({
        "scope": "demo", "name": "pg1", "etcd3": {"host": "a"}, "tags": {"nosync": true},
        "bootstrap": {"dcs": {"ttl": 30}}, "loop_wait": 5, "nofailover": true,
        "postgresql": {"listen": "*", "use_pg_rewind": true, "synchronous_mode": true,
                       "work_mem": "8MB", "use_slots": false, "parameters": {"port": 5432}}})"));
    const auto belongs = [](const char* place) { return Field(&MisplacedSetting::place, place); };
    EXPECT_THAT(found, ElementsAre(belongs("loop_wait in the dynamic configuration"),
                                   belongs("tags.nofailover"),
                                   belongs("synchronous_mode in the dynamic configuration"),
                                   belongs("postgresql.use_slots in the dynamic configuration"),
                                   belongs("postgresql.parameters.work_mem")));
}

TEST(SettingPlaces, BlockOnlyAChangeOfTheMisplacedSetting) {
    const Value stored = document(R"({"postgresql": {"synchronous_mode": true}, "a.b": 1})");
    Value config = stored;
    config.set("ttl", 40);
    EXPECT_THAT(config_faults(config, stored), IsEmpty());
    config.set("postgresql", document(R"({"synchronous_mode": "quorum"})"));
    EXPECT_THAT(config_faults(config, stored),
                ElementsAre(Field(&ConfigFault::problem, HasSubstr("use synchronous_mode"))));
}

TEST(SettingPlaces, ExcludeRecoveryConfBesideARecoveryParameter) {
    const Value section = document(R"({"postgresql": {"recovery_conf": {"restore_command": "a"},
        "parameters": {"recovery_prefetch": "on"}}})");
    const Value parameter =
        document(R"({"postgresql": {"parameters": {"archive_cleanup_command": "b"}}})");
    const Value both = document(R"({"postgresql": {"recovery_conf": {"restore_command": "a"},
        "parameters": {"archive_cleanup_command": "b"}}})");
    const Value repeated = document(R"({"postgresql": {"recovery_conf": {"restore_command": "a"},
        "parameters": {"restore_command": "a"}}})");
    ConfigFault fault{.setting = "postgresql.recovery_conf.restore_command",
                      .problem =
                          "has no effect while postgresql.parameters has "
                          "archive_cleanup_command: use postgresql.parameters.restore_command",
                      .is_harmless = true};
    EXPECT_THAT(config_faults(both, section), ElementsAre(fault)) << "a warning";
    fault.is_misplaced = true;
    EXPECT_THAT(config_faults(both, parameter), ElementsAre(fault)) << "a refusal";
    EXPECT_THAT(config_faults(both, both), IsEmpty());
    EXPECT_THAT(config_faults(section, Value::object()), IsEmpty());
    EXPECT_THAT(config_faults(repeated, section), IsEmpty());
}

TEST(SettingPaths, EndAtTheNameOfAParameter) {
    EXPECT_EQ(patch_with_paths(document(R"({"postgresql.parameters.auto_explain.log_analyze": true,
                  "postgresql": {"parameters.work_mem": null, "use_slots": true}})")),
              document(R"({"postgresql": {"parameters": {"auto_explain.log_analyze": true,
                  "work_mem": null}, "use_slots": true}})"));
}

TEST(SettingPaths, AreTheSameForReadingASetting) {
    EXPECT_THAT(setting_path("ttl"), ElementsAre("ttl"));
    EXPECT_THAT(setting_path("slots.a.type"), ElementsAre("slots", "a", "type"));
    for (const std::string section : {"parameters", "parameters_replica"}) {
        EXPECT_THAT(setting_path("postgresql." + section + ".auto_explain.log_analyze"),
                    ElementsAre("postgresql", section, "auto_explain.log_analyze"));
    }
}

TEST(SettingPaths, LeaveAStoredKeyWithDotsUntilItIsRemoved) {
    Value stored =
        document(R"({"postgresql.use_slots": false, "postgresql": {"use_slots": true}})");
    EXPECT_EQ(config_with_paths(stored, stored), stored);
    const Value removal = document(R"({"postgresql.use_slots": null})");
    EXPECT_EQ(patch_with_paths(removal, stored), removal);
    EXPECT_THAT(config_faults(stored, Value::object()),
                ElementsAre(Field(&ConfigFault::problem, HasSubstr("no key with dots"))));
    remove_setting(stored, "postgresql.use_slots");
    EXPECT_EQ(stored, document(R"({"postgresql": {}})"));
}

TEST(SlotChanges, AreThoseThatPatroniDropsOrCopies) {
    const Value before = document(R"({"slots": {"backup": {"type": "physical"}, "kept": {},
        "orders": {"type": "logical", "database": "shop", "plugin": "pgoutput"}}})");
    const Value after = document(R"({"slots": {"kept": {"type": "physical"}, "more": {},
        "orders": {"type": "logical", "database": "shop", "plugin": "wal2json"}}})");
    const SlotChanges changes = slot_changes(before, after, {});
    EXPECT_THAT(changes.dropped, ElementsAre("backup", "orders"));
    EXPECT_THAT(changes.copied, ElementsAre("orders"));
    EXPECT_THAT(slot_changes(after, after, {}).copied, IsEmpty());
}

TEST(SlotChanges, IncludeThoseOfTheReplicasWithoutUseSlots) {
    Cluster seen;
    seen.leader = "pg-1";
    seen.members.emplace_back().name = "pg-1";
    seen.members.emplace_back().name = "pg-2";
    const Value on = document(R"({"slots": {"pg_2": {}, "backup": {}}})");
    const Value off = document(R"({"postgresql": {"use_slots": false}})");
    EXPECT_THAT(slot_changes(on, off, seen).dropped, ElementsAre("pg_2", "backup"));
    EXPECT_THAT(slot_changes(on, Value::object(), seen).dropped, ElementsAre("backup"));
    EXPECT_THAT(slot_changes(off, off, seen).dropped, IsEmpty());
}

}  // namespace
}  // namespace patroni::setting_checks
