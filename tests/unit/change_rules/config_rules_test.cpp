#include "setting_checks/config_rules.hpp"

#include "codec/json.hpp"
#include "setting_checks/slot_rules.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::change_rules {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::StartsWith;

Value json(const std::string& text) {
    return codec::parse_json(text).value();
}

/// The problem of a configuration that replaces an empty one, or "".
std::string fault(const std::string& text) {
    const auto faults = setting_checks::config_faults(json(text), json("{}"));
    return faults.empty() ? std::string() : faults.front().setting + ": " + faults.front().problem;
}

std::string parameter(const std::string& field) {
    return R"({"postgresql":{"parameters":{)" + field + "}}}";
}

TEST(ConfigFaults, ReportIgnoredValues) {
    const struct {
        std::string config;
        const char* problem;
    } table[] = {
        {R"({"ttl":"abc"})", "ttl: expected a number"},
        {R"({"ttl":5})", "5 is less than 20"},
        {R"({"ttl":true})", "expected a number"},
        {R"({"loop_wait":0})", "less than 1"},
        {R"({"retry_timeout":2})", "less than 3"},
        {R"({"ttl":20,"loop_wait":10,"retry_timeout":10})", "loop_wait + 2 * retry_timeout"},
        {R"({"synchronous_mode":"quorun"})", "expected true or false"},
        {R"({"postgresql":"on"})", "expected a map"},
        {R"({"max_connections":200})", "postgresql.parameters.max_connections"},
        {R"({"tttl":30})", "did you mean ttl?"},
        {R"({"TTL":40})", "did you mean ttl?"},
        {"{\"ttl\u200b\":40}", "did you mean ttl?"},
        {"{\"tt\u04cf\":40}", "did you mean ttl?"},
        {R"({"postgresql":{"Parameters":{"work_mem":"8MB"}}})",
         "did you mean postgresql.parameters?"},
        {R"({"Postgresql":{"parameters":{"work_mem":"8MB"}}})", "did you mean postgresql?"},
        {parameter(R"("max_connections":"foo")"), "expected a number"},
        {parameter(R"("max_connections":10)"), "less than 25"},
        {parameter(R"("work_mem":"5ms")"), "expected a number with one of the units B"},
        {parameter(R"("work_mem":"64XB")"), "units B, kB, MB, GB and TB"},
        {parameter(R"("autovacuum":"perhaps")"), "expected on or off"},
        {parameter(R"("port":5433)"), "has no effect here: use postgresql.listen"},
        {R"({"postgresql":{"authentication":{"superuser":{"username":"a"}}}})", "no effect here"},
        {R"({"tags":{"nofailover":true}})", "no effect here: use tags in the file of each member"},
        {R"({"scope":"a","bootstrap":{"dcs":{"ttl":30}}})", "below bootstrap.dcs"},
        {R"({"dcs":{"ttl":30}})", "below bootstrap.dcs"},
        {parameter(R"("work_mem":[1])"), "expected one value"},
        {parameter(R"("max_conections":200)"), "did you mean max_connections?"},
    };
    for (const auto& row : table) {
        EXPECT_THAT(fault(row.config), HasSubstr(row.problem)) << row.config;
    }
}

/// The expected results are those of Patroni 4.1.5. tests/servers/predictions compares them.
TEST(ConfigFaults, ReportMisreadValues) {
    const struct {
        std::string config;
        const char* problem;
    } table[] = {
        {R"({"ttl":"40s"})", R"(ttl: Patroni cannot read "40s"; write 40)"},
        {R"({"retry_timeout":null,"loop_wait":5.7})",
         R"(loop_wait: Patroni reads "5.7" as 5; write a whole number)"},
        {R"({"maximum_lag_on_failover":"16MB"})", R"(cannot read "16MB"; write 16777216)"},
        {R"({"maximum_lag_on_failover":"010"})", R"(reads "010" as 8; write 10)"},
        {R"({"primary_start_timeout":"10min"})", R"(cannot read "10min"; write 600)"},
        {R"({"synchronous_node_count":"2s"})", "expected a number"},
        {R"({"pause":"y"})", R"(reads "y" as false; write true)"},
        {R"({"synchronous_mode":"t"})", R"(reads "t" as false; write true)"},
        {R"({"postgresql":{"use_slots":"t"}})", R"(reads "t" as false; write true)"},
        {R"({"postgresql":{"use_pg_rewind":"off"}})", R"(reads "off" as true; write false)"},
        {R"({"postgresql":{"use_pg_rewind":"maybe"}})", "expected true or false"},
        {R"({"postgresql":{"pg_hba":"local all all peer"}})", "expected a list"},
        {R"({"postgresql":{"use_pg_rewnd":true}})", "did you mean postgresql.use_pg_rewind?"},
        {R"({"postgresql":{"work_mem":"8MB"}})", "postgresql.parameters.work_mem"},
        {R"({"archive_command":"x"})", "postgresql.parameters.archive_command"},
        {R"({"maximum_lag_on_failover":{"a":1}})", "expected a number"},
        {R"({"max_conections":200})", "did you mean postgresql.parameters.max_connections?"},
        {parameter(R"("wal_log_hints":"f")"), R"(cannot read "f"; write false)"},
        {parameter(R"("hot_standby":"off")"), "Patroni always has it on"},
        {parameter(R"("wal_keep_size":"1MB")"), "less than 16"},
        {parameter(R"("Max_Connections":"200.5")"), "write a whole number"},
        {parameter(R"("wal_level":"minimal")"), "expected replica or logical"},
    };
    for (const auto& row : table) {
        EXPECT_THAT(fault(row.config), HasSubstr(row.problem)) << row.config;
    }
}

TEST(ConfigFaults, AcceptValuesThatPatroniReadsAsWritten) {
    for (
        const std::string& config :
        {std::string(
             R"({"ttl":"40","loop_wait":" 5 ","retry_timeout":3.0,"member_slots_ttl":"2h"})"),
         std::string(R"({"maximum_lag_on_failover":"0x100000","maximum_lag_on_syncnode":1e6})"),
         std::string(
             R"({"pause":"yes","failsafe_mode":"1","synchronous_mode":"Quorum","check_timeline":"n"})"),
         std::string(
             R"({"postgresql":{"use_slots":"on","use_pg_rewind":"on","pg_hba":["host replication all all md5"]}})"),
         std::string(R"({"postgresql":{"pgbackrest":{"command":"x"},"basebackup":["v"]}})"),
         parameter(R"("wal_log_hints":"off","hot_standby":"on","wal_keep_size":"1GB")")}) {
        EXPECT_EQ(fault(config), "") << config;
    }
}

TEST(ConfigFaults, AcceptAllOtherValues) {
    for (const std::string& config :
         {std::string(
              R"({"ttl":"30","loop_wait":10,"retry_timeout":10,"synchronous_mode":"quorum"})"),
          std::string(R"({"a_setting_of_tomorrow":{"x":1},"slots":{"s":{"type":"physical"}}})"),
          std::string(R"({"notes":{"owner":"shop"},"postgresql":{"pgbackrest":{"command":"x"}}})"),
          parameter(R"("work_mem":"8MB","random_page_cost":1.1,"wal_keep_size":"1 GB")"),
          parameter(
              R"("autovacuum":"off","pg_stat_statements.max":5000,"log_line_prefix":"%m")")}) {
        EXPECT_EQ(fault(config), "") << config;
    }
}

TEST(ConfigFaults, IgnoreEarlierFaults) {
    const Value port = json(parameter(R"("port":1)"));
    EXPECT_THAT(setting_checks::config_faults(port, port), IsEmpty());
    EXPECT_EQ(setting_checks::config_faults(json(parameter(R"("port":2)")), port).size(), 1)
        << "it is changed";
    EXPECT_THAT(
        setting_checks::config_faults(json(R"({"ttl":5,"pause":true})"), json(R"({"ttl":5})")),
        IsEmpty());
}

Value config_with_hba(const std::string& lines) {
    return json(R"({"postgresql":{"pg_hba":[)" + lines + "]}}");
}

TEST(ConfigChanges, OfAListNameTheEntriesButNoPassword) {
    const auto text = [](const std::string& lines) {
        return setting_checks::config_changes(config_with_hba(R"("a","b")"), config_with_hba(lines))
            .at(0)
            .text();
    };
    EXPECT_EQ(text(R"("a","c ldapbindpasswd=tiger")"),
              R"(postgresql.pg_hba (add "c ldapbindpasswd=..."; remove "b"))");
    EXPECT_EQ(text(R"("b","a")"), "postgresql.pg_hba (rearrange its entries)");
}

TEST(ConfigChanges, HaveFullSettingNames) {
    std::vector<std::string> lines;
    const auto changes = setting_checks::config_changes(
        json(R"({"ttl":30,"slots":{"a":1},"postgresql":{"parameters":{"max_connections":100}}})"),
        json(
            R"({"ttl":20,"postgresql":{"parameters":{"max_connections":100,"wal_level":"logical"}}})"));
    for (const auto& change : changes) {
        lines.push_back(change.text());
    }
    EXPECT_THAT(lines, ElementsAre("postgresql.parameters.wal_level (not set) -> logical",
                                   "slots.a 1 -> (not set)", "ttl 30 -> 20"));
    EXPECT_THAT(setting_checks::settings_for_restart(changes), ElementsAre("wal_level"));
}

TEST(ConfigChanges, NeedNoRestartForAnotherSpelling) {
    const auto waiting = [](const char* before, const char* now) {
        return setting_checks::settings_for_restart(
            setting_checks::config_changes(json(parameter(before)), json(parameter(now))));
    };
    EXPECT_THAT(waiting(R"("shared_buffers":"2GB")", R"("shared_buffers":"2048MB")"), IsEmpty());
    EXPECT_THAT(waiting(R"("wal_log_hints":"on")", R"("wal_log_hints":true)"), IsEmpty());
    EXPECT_THAT(waiting(R"("max_connections":100)", R"("max_connections":"100")"), IsEmpty());
    EXPECT_THAT(waiting(R"("shared_buffers":16384)", R"("shared_buffers":"128MB")"), IsEmpty());
    EXPECT_THAT(waiting(R"("wal_buffers":"16MB")", R"("wal_buffers":"16384kB")"), IsEmpty());
    EXPECT_THAT(
        waiting(R"("track_activity_query_size":4096)", R"("track_activity_query_size":"4kB")"),
        IsEmpty());
    EXPECT_THAT(waiting(R"("old_snapshot_threshold":60)", R"("old_snapshot_threshold":"1h")"),
                IsEmpty());
    EXPECT_THAT(waiting(R"("track_commit_timestamp":false)", R"("track_commit_timestamp":"off")"),
                IsEmpty());
    EXPECT_THAT(waiting(R"("port":1)", R"("port":2)"), IsEmpty()) << "it has no effect";
    EXPECT_THAT(waiting("", R"("hot_standby":"on","wal_level":"replica","max_connections":100)"),
                IsEmpty())
        << "they are Patroni's defaults";
    EXPECT_THAT(waiting(R"("shared_buffers":"2GB")", R"("shared_buffers":"3GB")"),
                ElementsAre("shared_buffers"));
    EXPECT_THAT(waiting(R"("shared_buffers":"2GB")", R"("shared_buffers":2)"),
                ElementsAre("shared_buffers"));
}

/// The problem of a parameter for these versions. "harmless: " marks one that does not prevent a
/// start.
std::string fault_for(const setting_checks::ServerVersions& versions, const std::string& field) {
    const auto faults = setting_checks::config_faults(json(parameter(field)), json("{}"), versions);
    return faults.empty()
               ? std::string()
               : (faults.front().is_harmless ? "harmless: " : "") + faults.front().problem;
}

TEST(ConfigFaults, DependOnThePostgresVersions) {
    const char* const words = R"("log_connections":"all")";
    EXPECT_EQ(fault_for({}, words), "") << "some version takes it";
    EXPECT_EQ(fault_for({180001}, words), "");
    EXPECT_EQ(fault_for({150018}, words), R"(expected on or off, not "all" (PostgreSQL 15.18))");
    EXPECT_EQ(fault_for({150018, 180001}, words),
              R"(harmless: expected on or off, not "all" (PostgreSQL 15.18))")
        << "in an upgrade";
    const char* const newer = R"("io_method":"worker")";
    EXPECT_EQ(fault_for({180001}, newer), "");
    EXPECT_EQ(fault_for({90624}, newer),
              "harmless: has no effect on PostgreSQL 9.6.24, which does not have it");
    EXPECT_THAT(fault_for({150018, 180001}, newer), HasSubstr("harmless: has no effect on"));
    EXPECT_THAT(
        fault_for({150018, 180001}, R"("io_method":"magic")"),
        AllOf(StartsWith("has no effect on PostgreSQL 15.18"), HasSubstr("expected one of")))
        << "nobody takes it";
    EXPECT_THAT(fault_for({180001}, R"("old_snapshot_threshold":5)"), HasSubstr("does not have"));
    EXPECT_EQ(fault_for({150018}, R"("trigger_file":"x")"), "") << "Patroni renames it";
    EXPECT_EQ(fault_for({150018}, R"("wal_keep_segments":8)"), "") << "Patroni converts it";
    EXPECT_EQ(fault_for({150018}, R"("pg_stat_statements.max":5000,"of_tomorrow":1)"), "");
}

TEST(ConfigFaults, RefuseValuesThatStopPostgres) {
    const std::pair<const char*, const char*> table[] = {
        {R"("max_connections":300000)", "at most 262143"},
        {R"("max_connections":262140)", "must be less than 262142"},
        {R"("shared_buffers":"64kB")", "at least 128kB"},
        {R"("checkpoint_completion_target":1.5)", "at most 1,"},
        {R"("notify_buffers":20)", "a multiple of 128kB"},
        {R"("vacuum_buffer_usage_limit":64)", "0, or at least 128kB"},
        {R"("log_timezone":"CEST")", "a time zone"},
        {R"("log_timezone":"")", "a time zone"},
        {R"("TimeZone":"Europe/Berln")", "such as Europe/Berlin,"},
        {R"("timezone":"UTC+200")", "a time zone"},
        {R"("log_destination":"csv")", "stderr, csvlog"},
        {R"("log_destination":"stderr,")", "stderr, csvlog"},
        {R"("log_connections":"authenticaton")", "receipt"},
        {R"("log_connections":"on,receipt")", "receipt"},
        {R"("synchronous_standby_names":"pg-2")", "double quotes"},
        {R"j("synchronous_standby_names":"ANY (a, b)")j", "standby names"},
        {R"j("synchronous_standby_names":"0 (a)")j", "standby names"},
        {R"("datestyle":"iso, sql")", "ISO, SQL"},
        {R"("client_encoding":"utf16")", "an encoding"},
        {R"("search_path":"a b")", "commas"},
        {R"("shared_preload_libraries":"a b")", "commas"},
        {R"("archive_command":"true\n")", "line break"},
        {R"("pg-cron.host":"a")", "not a valid name"},
        {R"("min_wal_size":"16MB")", "at least 32MB, twice the default wal_segment_size"},
        {R"("superuser_reserved_connections":100)", "less than max_connections (100)"},
        {R"("max_connections":30,"reserved_connections":27)", "reserved_connections (27) plus"},
        {R"("log_statement_stats":"on","log_parser_stats":true)", "cannot be on"},
        {R"("ssl":"on","ssl_max_protocol_version":"TLSv1.1")", "ssl_min_protocol_version"}};
    for (const auto& [field, problem] : table) {
        EXPECT_THAT(fault_for({180001}, field),
                    AllOf(HasSubstr(problem), ::testing::Not(StartsWith("harmless"))))
            << field;
    }
    EXPECT_THAT(fault_for({}, R"("log_timezone":"CEST")"), HasSubstr("a time zone"));
    EXPECT_EQ(fault_for({}, R"("max_connections":300000)"), "") << "9.5 accepts it";
}

TEST(ConfigFaults, RefuseInvalidLinesOfPgHba) {
    const auto hba = [](const std::string& line) {
        return fault(R"({"postgresql":{"pg_hba":["host replication all all md5",")" + line +
                     R"("]}})");
    };
    for (const char* line : {"host all all 127.0.0.0/8 scram-sha256", "hots all all all md5",
                             "host all all md5", "host all all all ldpa ldapbindpasswd=secret"}) {
        EXPECT_THAT(hba(line), StartsWith("postgresql.pg_hba: line 2 ")) << line;
        EXPECT_THAT(hba(line), ::testing::Not(HasSubstr("secret")));
    }
    for (const char* line : {"", "# note", "host a, b all 127.0.0.1 255.0.0.0 md5 # note",
                             "hostssl all all all cert map=x", "include_dir rules", "host @more"}) {
        EXPECT_EQ(hba(line), "") << line;
    }
}

TEST(ConfigFaults, AcceptUnusualValidValues) {
    for (const char* field : {R"("max_connections":"5000")",
                              R"("shared_buffers":"128kB")",
                              R"("work_mem":"1.5MB")",
                              R"("maintenance_work_mem":"64kB")",
                              R"("log_timezone":"cet")",
                              R"("timezone":-3.5)",
                              R"("log_timezone":"CET-1CEST,M3.5.0,M10.5.0/3")",
                              R"("timezone":"<+0330>-3:30")",
                              R"("log_destination":" Stderr , \"jsonlog\"")",
                              R"("log_destination":"")",
                              R"("log_connections":true)",
                              R"("log_connections":"receipt,authorization")",
                              R"j("synchronous_standby_names":"any 2 (\"pg-2\", *, 3)")j",
                              R"("datestyle":"German")",
                              R"("search_path":"\"$user\", public")",
                              R"("client_encoding":"UTF-8")",
                              R"("min_wal_size":"32MB")",
                              R"("superuser_reserved_connections":99)",
                              R"("max_connections":300,"superuser_reserved_connections":100)",
                              R"("lc_time":"C")"}) {
        EXPECT_EQ(fault_for({180001}, field), "") << field;
    }
}

TEST(ConfigFaults, FollowTheSyntaxOfEachVersion) {
    const char* const json_log = R"("log_destination":"jsonlog")";
    EXPECT_EQ(fault_for({150018}, json_log), "");
    EXPECT_THAT(fault_for({140023, 150018}, json_log), StartsWith("expected")) << "14 would stop";
    EXPECT_THAT(fault_for({90624}, R"("work_mem":"1.5MB")"), HasSubstr("without a fraction"));
    EXPECT_THAT(fault_for({90624}, R"("max_wal_senders":100)"), HasSubstr("max_connections"));
    EXPECT_EQ(fault_for({130023}, R"("max_wal_senders":100)"), "");
}

TEST(ConfigFaults, WarnOfValuesThatDependOnTheHost) {
    for (const char* field :
         {R"("lc_time":"de_DE.UTF-8")", R"("huge_pages":"on")", R"("max_stack_depth":"8MB")"}) {
        EXPECT_THAT(fault_for({180001}, field), StartsWith("harmless: PostgreSQL does not start"));
    }
}

TEST(ConfigFaults, DependOnThePatroniVersions) {
    const auto fault = [](const std::string& config,
                          const setting_checks::PatroniVersions& versions) {
        const auto faults = setting_checks::version_faults(
            setting_checks::config_changes(json("{}"), json(config)), versions);
        return faults.empty()
                   ? std::string()
                   : (faults.front().is_harmless ? "harmless: " : "") + faults.front().problem;
    };
    const setting_checks::PatroniVersions old{{2, 1, 4}};
    const setting_checks::PatroniVersions mixed{{2, 1, 4}, {4, 1, 0}};
    EXPECT_THAT(fault(R"({"synchronous_mode":"Quorum"})", old), HasSubstr("treat it as off"));
    EXPECT_THAT(fault(R"({"synchronous_mode":"Quorum"})", mixed), HasSubstr("treat it as off"));
    EXPECT_THAT(fault(parameter(R"("wal_log_hints":"off")"), old), HasSubstr("always has it on"));
    EXPECT_EQ(fault(R"({"synchronous_mode":true})", old), "");
    EXPECT_EQ(fault(parameter(R"("wal_log_hints":"on")"), old), "");
    EXPECT_EQ(fault(R"({"primary_start_timeout":60})", old),
              "harmless: has no effect on Patroni 2.1.4, which does not have it; its name there is "
              "master_start_timeout");
    EXPECT_EQ(fault(R"({"failsafe_mode":true})", mixed),
              "harmless: has no effect on Patroni 2.1.4, which does not have it");
    EXPECT_EQ(fault(R"({"failsafe_mode":true})", {{4, 1, 0}}), "");
    EXPECT_EQ(fault(R"({"failsafe_mode":true})", {}), "") << "no member says its version";
    const char* for_primary = R"({"postgresql":{"parameters_primary":{"work_mem":"8MB"}}})";
    EXPECT_THAT(fault(for_primary, {{4, 1, 6}}), ::testing::HasSubstr("has no effect"));
    EXPECT_EQ(fault(for_primary, {{5, 0, 0}}), "");
    EXPECT_EQ(fault(R"({"postgresql":{"pg_hba_replica":[]}})", {{5, 0, 0}}), "");
    EXPECT_THAT(fault(R"({"primary_race_backoff":30})", {{4, 1, 6}}), HasSubstr("has no effect"));
    EXPECT_EQ(fault(R"({"primary_race_backoff":30})", {{5, 0, 0}}), "");
}

TEST(ConfigFaults, KnowTheSettingsOfPatroni5) {
    EXPECT_EQ(fault(R"({"primary_race_backoff":30,"synchronous_cross_site":"Prefer_Local",
        "manage_synchronized_standby_slots":true,
        "standby_cluster":{"host":"h","application_name":"west"},
        "postgresql":{"rewind":["progress"],"basebackup":{"max-rate":"100M"},
                      "pg_hosts_primary":[],"parameters_replica":{"ident_file":"/etc/ident"}}})"),
              "");
    EXPECT_THAT(fault(R"({"synchronous_cross_site":"remote"})"), HasSubstr("expected one of any"));
    EXPECT_THAT(fault(R"({"primary_race_backoff":"30s"})"), HasSubstr("write 30"));
    EXPECT_THAT(fault(R"({"postgresql":{"rewind":"progress"}})"), HasSubstr("a list or a map"));
    EXPECT_THAT(fault(R"({"site":"west"})"), HasSubstr("in the file of each member"));
    const Value for_roles = json(R"({"postgresql":{"parameters_primary":{"shared_buffers":"2GB"},
        "parameters_replica":{"shared_buffers":"1GB","max_connections":50}}})");
    EXPECT_THAT(setting_checks::settings_for_restart(
                    setting_checks::config_changes(json("{}"), for_roles), {}),
                ElementsAre("shared_buffers"));
}

/// Patroni 4.1.5 creates slots this way. tests/servers/predictions compares the results.
TEST(ConfigFaults, AreFoundInsideOfSections) {
    const struct {
        const char* config;
        const char* problem;
    } table[] = {
        {R"({"slots":{"reports":null,"type":"physical"}})", "slots.type: is not a slot. Indent it"},
        {R"({"slots":{"reports":"physical"}})", "slots.reports: expected a map"},
        {R"({"slots":{"reports":{"type":"phisical"}}})", "expected the type physical or logical"},
        {R"({"slots":{"reports":{"type":"logical"}}})", "needs a database and a plugin"},
        {R"({"slots":{"reports":{"type":"logical","database":"a"}}})", "needs a plugin"},
        {R"({"slots":{"reports":{"plugin":"pgoutput"}}})", "needs a database"},
        {R"({"slots":{"reports":{"typ":"logical"}}})", "did you mean type?"},
        {R"({"slots":{"my-slot":null}})", "slots.my-slot: is not a valid slot name"},
        {R"({"slots":{"a":{"cluster_type":"replica"}}})", "cluster_type primary or standby"},
        {R"({"permanent_slots":{"a":true}})", "permanent_slots.a: expected a map"},
        {R"({"ignore_slots":["reports"]})", "ignore_slots: entry 1 is not a map"},
        {R"({"ignore_slots":[{"name":"a"},{}]})", "entry 2 matches every slot"},
        {R"({"ignore_slots":[{"nam":"a"}]})", "did you mean name?"},
        {R"({"ignore_slots":[{"name":5}]})", "name is not a string"},
        {R"({"ignore_slots":[{"type":"other"}]})", "a type other than physical and logical"},
        {R"({"ignore_slots":{"name":"a"}})", "expected a list"},
        {R"({"standby_cluster":{"primary_slot_name":"a"}})", "no effect without a host, a port"},
        {R"({"standby_cluster":{"host":5}})", "standby_cluster.host: expected a string"},
        {R"({"standby_cluster":{"host":"h","port":"abc"}})", "expected a port"},
        {R"({"standby_cluster":{"host":"h","port":70000}})", "expected a port"},
        {R"({"standby_cluster":{"host":"h","port":"5432,"}})", "expected a port"},
        {R"({"standby_cluster":{"host":"h","user":"a"}})", "Patroni has no such setting"},
        {R"({"standby_cluster":{"host":"h","prot":5432}})", "did you mean standby_cluster.port?"},
        {R"({"standby_cluster":{"host":"h","create_replica_methods":"basebackup"}})",
         "expected a list of strings"},
        {R"({"postgresql":{"callbacks":"script"}})", "expected a map"},
        {R"({"postgresql":{"callbacks":{"on_start":["a"]}}})", "on_start: expected a string"},
        {R"({"postgresql":{"callbacks":{"on_rolechange":"a"}}})",
         "did you mean postgresql.callbacks.on_role_change?"},
        {R"({"postgresql":{"callbacks":{"on_failure":"a"}}})", "Patroni has no such setting"},
        {R"({"slots":{"a":null},"permanent_slots":{"b":null}})",
         "no effect beside permanent_slots"},
        {R"({"slots":{"a":{"type":"logical","database":"d","plugin":"p"}},)"
         R"("standby_cluster":{"host":"h"}})",
         "no effect in a standby cluster"},
        {R"({"postgresql":{"pg_hba":[{"local":"all"}]}})", "expected a list of strings"},
        {R"({"postgresql":{"pre_promote":["a"]}})", "expected a string"},
    };
    for (const auto& row : table) {
        EXPECT_THAT(fault(row.config), HasSubstr(row.problem)) << row.config;
    }
    for (
        const char* config :
        {R"({"slots":{"a":null,"b":{},"c":{"type":"physical","cluster_type":"standby"}}})",
         R"({"slots":{"a":{"type":"logical","database":"d","plugin":"p"},"b":{"lsn":5}}})",
         R"({"slots":{"a":{"database":"d","plugin":"p"}},"ignore_slots":[{"name":"a"}]})",
         R"({"ignore_slots":[{"type":"logical","plugin":"p"}],"standby_cluster":{}})",
         R"({"standby_cluster":{"host":"h","port":"5433","recovery_min_apply_delay":"5min"}})",
         R"({"standby_cluster":{"host":"g,h","port":"5432,5433"}})",
         R"({"standby_cluster":{"restore_command":"cp","create_replica_methods":["a"]}})",
         R"({"postgresql":{"callbacks":{"on_role_change":"/bin/true x"},"pg_ident":["a b c"]}})"}) {
        EXPECT_EQ(fault(config), "") << config;
    }
}

TEST(ConfigFaults, OfLogicalSlotsDependOnTheServers) {
    const Value config = json(R"({"slots":{"a":{"type":"logical","database":"d","plugin":"p"}}})");
    EXPECT_THAT(setting_checks::config_faults(config, json("{}"), {150001}), IsEmpty());
    const auto faults = setting_checks::config_faults(config, json("{}"), {100023});
    ASSERT_EQ(faults.size(), 1U);
    EXPECT_THAT(faults[0].problem, HasSubstr("needs PostgreSQL 11"));
}

TEST(ConfigFaults, IncludeSettingsWithoutEffect) {
    EXPECT_THAT(fault_for({}, R"("autovacuum":"t")"), HasSubstr("expected on or off"));
    EXPECT_THAT(fault_for({}, R"("log_min_messages":"debug")"), HasSubstr("expected one of"));
    EXPECT_EQ(fault_for({}, R"("Synchronous_Commit":"Remote_Apply")"), "");
    EXPECT_EQ(fault_for({}, R"("synchronous_commit":true)"), "");
    EXPECT_EQ(fault_for({}, R"("default_transaction_isolation":"repeatable read")"), "");
}

TEST(ConfigChanges, NeedNoRestartForUnknownParameters) {
    const auto changes = setting_checks::config_changes(
        json("{}"), json(parameter(R"("huge_page_size":"2MB","wal_buffers":64)")));
    EXPECT_THAT(setting_checks::settings_for_restart(changes),
                ElementsAre("huge_page_size", "wal_buffers"));
    EXPECT_THAT(setting_checks::settings_for_restart(changes, {130011}),
                ElementsAre("wal_buffers"));
    EXPECT_THAT(setting_checks::settings_for_restart(changes, {130011, 140001}),
                ElementsAre("huge_page_size", "wal_buffers"));
}

std::vector<setting_checks::ConfigFault> faults_of_postgresql(const std::string& fields,
                                                              std::int64_t version) {
    const Value config = Value::parse(R"({"postgresql":{)" + fields + "}}").value();
    return setting_checks::config_faults(config, Value::object(), {version});
}

auto one_fault(const std::string& setting, bool is_harmless) {
    return ::testing::ElementsAre(::testing::AllOf(
        ::testing::Field(&setting_checks::ConfigFault::setting, "postgresql." + setting),
        ::testing::Field(&setting_checks::ConfigFault::is_harmless, is_harmless)));
}

TEST(ConfigFaults, CoverTheSectionsOfOneRole) {
    const auto faults = [](const char* fields) { return faults_of_postgresql(fields, 180001); };
    EXPECT_THAT(faults(R"("parameters_replica":{"work_mem":"8MB"})"), ::testing::IsEmpty());
    EXPECT_THAT(faults(R"("parameters_replica":{"work_mem":"8 bananas"})"),
                one_fault("parameters_replica.work_mem", false));
    EXPECT_THAT(faults(R"("pg_hba_primary":["host all all 10.0.0.5 md5"])"),
                one_fault("pg_hba_primary", false));
    EXPECT_THAT(faults(R"("parameters_primary":{"max_connections":200})"),
                one_fault("parameters_primary.max_connections", true));
    EXPECT_THAT(faults(R"("parameters":{"log_statement_stats":"on"},)"
                       R"("parameters_primary":{"log_parser_stats":"on"})"),
                one_fault("parameters_primary.log_parser_stats", false));
}

TEST(ConfigFaults, AreOnlyWarningsForANewerPostgres) {
    for (const std::int64_t version : {180004, 190000}) {
        EXPECT_THAT(faults_of_postgresql(R"("pg_hba":["host replication all all novel"])", version),
                    one_fault("pg_hba", version == 190000));
        EXPECT_THAT(faults_of_postgresql(R"("parameters":{"wal_sync_method":"novel"})", version),
                    one_fault("parameters.wal_sync_method", version == 190000));
    }
    EXPECT_THAT(faults_of_postgresql(R"("parameters":{"work_mem":[1]})", 190000),
                one_fault("parameters.work_mem", false));
}

TEST(ConfigFaults, IncludeALowerWalLevelBesideALogicalSlot) {
    const auto with = [](const std::string& level, const std::string& slots) {
        return Value::parse(R"({"postgresql":{"parameters":{"wal_level":")" + level +
                            R"("}},"slots":{)" + slots + "}}")
            .value();
    };
    const std::string cdc = R"("cdc":{"type":"logical","database":"app","plugin":"pgoutput"})";
    EXPECT_FALSE(setting_checks::wal_level_fault(with("replica", cdc), with("logical", cdc), {})
                     .value()
                     .is_harmless);
    EXPECT_TRUE(setting_checks::wal_level_fault(with("replica", ""), with("logical", cdc), {})
                    .value()
                    .is_harmless);
    EXPECT_FALSE(setting_checks::wal_level_fault(with("logical", cdc), with("replica", cdc), {}));
}

TEST(ConfigFaults, IncludeTimingsInAnotherUnit) {
    EXPECT_THAT(fault(R"({"ttl":40000000000})"), HasSubstr("is in seconds"));
    EXPECT_THAT(fault(R"({"primary_start_timeout":1000000000})"), HasSubstr("is in seconds"));
    EXPECT_EQ(fault(R"({"ttl":86400})"), "");
}

}  // namespace
}  // namespace patroni::change_rules
