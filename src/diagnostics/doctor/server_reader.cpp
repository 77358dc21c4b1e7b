#include "doctor/server_reader.hpp"

#include "base/text.hpp"
#include "codec/json.hpp"
#include "doctor/log_errors.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <iterator>
#include <utility>

namespace patroni::doctor {
namespace {

using postgres::integer_of;
using postgres::is_true;
using postgres::size_of;
using postgres::text_of;

/// The first columns of each query for transactions.
Transaction transaction_of(const postgres::QueryResult::Row& row) {
    return {.pid = integer_of(row[0]),
            .user = text_of(row[1]),
            .database = text_of(row[2]),
            .application = text_of(row[3]),
            .state = text_of(row[4]),
            .name = text_of(row[5]),
            .age = std::chrono::seconds(integer_of(row[6]))};
}

class Reader {
public:
    Reader(const postgres::Query& query, ServerFacts& facts) : query_(query), facts_(facts) {}

    void read(Depth depth) {
        read_identity();
        if (facts_.version == 0) {
            facts_.failure = reader_.failure();
            return;
        }
        read_settings();
        facts_.slots = postgres::read_slots(reader_);
        read_logins();
        if (facts_.is_superuser) {
            read_admissions();
            read_dynamic_config();
            read_installation();
        }
        if (depth == Depth::risks) {
            read_oldest_writer();
            return;
        }
        facts_.connections = postgres::read_connections(reader_);
        read_restrictions();
        read_roles();
        read_kept_wal();
        facts_.is_standby ? read_replay() : read_primary();
        read_log();
        read_files();
        if (depth == Depth::with_backups && facts_.version >= 130000) {
            facts_.base_backups = read_base_backups(reader_);
        }
        // This can take long with many tables.
        for (const auto& row : rows("SELECT sum(pg_database_size(oid)) FROM pg_database WHERE "
                                    "has_database_privilege(oid, 'CONNECT')",
                                    1)) {
            facts_.database_bytes = size_of(row[0]);
        }
    }

    void read_work(const Sampling& sampling) {
        const auto is_recent = [&](const auto& one) {
            return outcome_of(one, facts_) != Outcome::ignored;
        };
        if (facts_.log_read_at.empty() ||
            std::ranges::none_of(facts_.repeated_errors(sampling.log_on_host), is_recent)) {
            return;
        }
        for (const auto& row :
             rows("SELECT current_setting('log_error_verbosity'), "
                  "current_setting('log_min_error_statement'), current_setting('log_line_prefix')",
                  3)) {
            facts_.logs_statements = row[1] != "log" && row[1] != "fatal" && row[1] != "panic";
            facts_.log_line_prefix = text_of(row[2]);
            facts_.logs_context =
                row[0] != "terse" && facts_.settings.whole() != nullptr && !facts_.is_translated();
        }
        if (facts_.can_monitor) {
            sample_work(reader_, facts_.repeated_errors(sampling.log_on_host), sampling.end,
                        facts_);
        }
    }

private:
    postgres::Rows rows(const std::string& text, std::size_t columns) {
        return reader_.rows(text, columns);
    }

    /// The role pg_monitor exists since PostgreSQL 10, so this fails before.
    void read_identity() {
        for (const auto& row :
             rows("SELECT current_user, rolsuper, pg_has_role('pg_monitor', 'USAGE'), "
                  "pg_is_in_recovery(), current_setting('server_version_num'), "
                  "(SELECT max(age(datfrozenxid)) FROM pg_database), "
                  "(SELECT max(mxid_age(datminmxid)) FROM pg_database WHERE datminmxid <> '0') "
                  "FROM pg_roles "
                  "WHERE rolname = current_user",
                  7)) {
            facts_.oldest_multixact_age = integer_of(row[6]);
            facts_.user = text_of(row[0]);
            facts_.is_superuser = is_true(row[1]);
            facts_.can_monitor = is_true(row[2]);
            facts_.is_standby = is_true(row[3]);
            facts_.version = integer_of(row[4]);
            facts_.oldest_xid_age = integer_of(row[5]);
        }
    }

    void read_settings() {
        facts_.settings = reader_.read_all<std::map<std::string, std::string>>(
            "SELECT name, setting FROM pg_settings WHERE name IN ('archive_command', "
            "'archive_library', 'archive_mode', 'max_slot_wal_keep_size', "
            "'recovery_min_apply_delay', "
            "'shared_preload_libraries', 'synchronous_standby_names', "
            "'max_connections', 'max_prepared_transactions', 'max_locks_per_transaction', "
            "'max_wal_senders', 'max_worker_processes', 'synchronous_commit', "
            "'wal_log_hints', 'data_checksums', 'lc_messages', 'log_destination')",
            2, [](const auto& row) { return std::pair(text_of(row[0]), text_of(row[1])); });
    }

    /// The holder that does not wait itself, with the most waiting sessions. If there is only one,
    /// all sessions wait for it, directly or not. `waitstart` exists since PostgreSQL 14; before
    /// that, the time is that of the whole statement. Even an old transaction holds the lock for
    /// extending a table only for a moment.
    void read_lock_waits() {
        add_lock_waits(
            "WITH waiting AS (SELECT pid, unnest(pg_blocking_pids(pid)) AS holder, now() - "
            "coalesce((SELECT min((to_jsonb(l) ->> 'waitstart')::timestamptz) FROM pg_locks l "
            "WHERE l.pid = a.pid AND NOT granted), query_start) AS time FROM pg_stat_activity a "
            "WHERE wait_event_type = 'Lock' AND wait_event <> 'extend'), "
            "blocking AS (SELECT holder, CASE count(*) OVER () "
            "WHEN 1 THEN (SELECT count(DISTINCT pid) FROM waiting) ELSE count(*) END AS sessions, "
            "max(time) AS longest FROM waiting WHERE NOT EXISTS (SELECT FROM pg_locks WHERE pid = "
            "holder AND NOT granted) GROUP BY 1) SELECT pid, usename, datname, application_name, "
            "state, '', trunc(extract(epoch FROM now() - xact_start)), sessions, "
            "trunc(extract(epoch FROM longest)) FROM blocking JOIN pg_stat_activity ON pid = "
            "holder ORDER BY sessions DESC LIMIT 1");
        // A prepared transaction has no process: its pid is 0. Its locks have the virtual
        // transaction of the lock for its own number.
        add_lock_waits(
            "SELECT 0, owner, database, '', 'prepared', gid, trunc(extract(epoch FROM now() - "
            "prepared)), (SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND "
            "0 = ANY(pg_blocking_pids(pid))), 0 FROM pg_prepared_xacts x WHERE EXISTS (SELECT FROM "
            "pg_locks WHERE transactionid = x.transaction AND NOT granted) OR EXISTS (SELECT FROM "
            "pg_locks own JOIN pg_locks held USING (virtualtransaction) WHERE own.pid IS NULL AND "
            "held.pid IS NULL AND own.transactionid = x.transaction AND held.relation IS NOT NULL "
            "AND held.mode IN ('ExclusiveLock', 'AccessExclusiveLock')) ORDER BY prepared LIMIT 1");
    }
    void add_lock_waits(const std::string& query) {
        for (const auto& row : rows(query, 9)) {
            facts_.lock_waits.push_back({transaction_of(row), integer_of(row[7]),
                                         std::chrono::seconds(integer_of(row[8]))});
        }
    }

    void read_table_locker() {
        for (const auto& row :
             rows("SELECT pid, usename, datname, application_name, state, '', "
                  "trunc(extract(epoch FROM now() - xact_start)) FROM pg_stat_activity WHERE pid "
                  "IN (SELECT pid FROM pg_locks WHERE locktype = 'relation' AND granted AND mode "
                  "IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', "
                  "'AccessExclusiveLock')) ORDER BY xact_start LIMIT 1",
                  7)) {
            facts_.table_locker = transaction_of(row);
        }
    }

    /// A prepared transaction has no session, and survives a restart.
    void read_oldest_writer() {
        for (const auto& row :
             rows("SELECT pid, usename, datname, application_name, state, '', "
                  "trunc(extract(epoch FROM now() - xact_start)) FROM pg_stat_activity WHERE "
                  "backend_type = 'client backend' AND backend_xid IS NOT NULL "
                  "ORDER BY xact_start LIMIT 1",
                  7)) {
            facts_.oldest_writer = transaction_of(row);
        }
    }

    void read_roles() {
        constexpr std::size_t k_max_roles = 2000;
        const auto roles = reader_.read_all<std::set<std::string>>(
            "SELECT rolname FROM pg_roles WHERE rolname !~ '^pg_' LIMIT " +
                std::to_string(k_max_roles),
            1, [](const auto& row) { return text_of(row[0]); });
        if (roles.whole() != nullptr && roles.whole()->size() < k_max_roles) {
            facts_.roles = *roles.whole();
        }
    }

    /// Parallel workers and autovacuum do not count for a limit.
    void read_restrictions() {
        for (const auto& row :
             rows("SELECT 'role ' || rolname FROM pg_roles JOIN pg_stat_activity ON usesysid = oid "
                  "WHERE rolconnlimit > 0 AND NOT rolsuper AND backend_type = 'client backend' "
                  "GROUP BY rolname, rolconnlimit HAVING count(*) >= rolconnlimit UNION ALL "
                  "SELECT 'database ' || datname FROM pg_database d WHERE datconnlimit > 0 AND "
                  "datconnlimit <= (SELECT count(*) FROM pg_stat_activity WHERE datid = d.oid AND "
                  "backend_type = 'client backend' AND pid <> pg_backend_pid()) "
                  "LIMIT 5",
                  1)) {
            facts_.at_connection_limit.push_back(text_of(row[0]));
        }
        for (const auto& row : rows(
                 "SELECT datname FROM pg_db_role_setting JOIN pg_database d ON setdatabase = d.oid "
                 "WHERE setrole = 0 AND array_to_string(setconfig, ' ') ~* "
                 "'default_transaction_read_only=(on|t|y|1)' LIMIT 5",
                 1)) {
            facts_.read_only_databases.push_back(text_of(row[0]));
        }
    }

    /// The WAL sender of a standby has no database.
    void read_logins() {
        for (const auto& row :
             rows("SELECT DISTINCT usename, datname, host(client_addr), ssl, "
                  "CASE WHEN datname IS NULL THEN application_name END "
                  "FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) "
                  "WHERE client_addr IS NOT NULL AND usename IS NOT NULL "
                  "AND application_name !~ '^(Patroni|patctl|libpatroni|pg_basebackup)' "
                  "AND pid <> pg_backend_pid() LIMIT " +
                      std::to_string(k_max_logins),
                  5)) {
            facts_.logins.push_back({text_of(row[0]), text_of(row[1]), text_of(row[2]),
                                     is_true(row[3]), text_of(row[4])});
        }
    }

    void read_admissions() {
        facts_.hba_rules = reader_.read_all<std::vector<HbaRule>>(
            "SELECT type, array_to_string(database, ','), array_to_string(user_name, ','), "
            "address, netmask, auth_method FROM pg_hba_file_rules WHERE type IS NOT NULL",
            6, [](const auto& row) {
                return HbaRule{text_of(row[0]), text_of(row[1]), text_of(row[2]),
                               text_of(row[3]), text_of(row[4]), text_of(row[5])};
            });
        for (const auto& row :
             rows("SELECT min(rolname::text) FROM pg_roles WHERE rolcanlogin AND NOT rolsuper AND "
                  "has_function_privilege(oid, 'pg_read_binary_file(text)', 'EXECUTE') HAVING "
                  "count(*) = 1",
                  1)) {
            facts_.rewind_user = text_of(row[0]);
        }
    }

    void read_dynamic_config() {
        for (const auto& row :
             rows("SELECT pg_read_file('patroni.dynamic.json', 0, 1000000, true)", 1)) {
            if (auto dynamic = codec::parse_json(text_of(row[0]))) {
                facts_.dynamic = *std::move(dynamic);
            }
        }
    }

    /// /proc/self/exe is the running program, even after a package has replaced its file.
    void read_installation() {
        for (const auto& row :
             rows("SELECT encode(pg_read_binary_file(current_setting('hba_file'), 0, 1000000, "
                  "true), 'escape'), "
                  "(pg_stat_file('/proc/self/exe', true)).modification <> "
                  "(pg_stat_file(setting || '/postgres', true)).modification "
                  "FROM pg_config WHERE name = 'BINDIR'",
                  2)) {
            facts_.hba_text = text_of(row[0]);
            facts_.was_program_replaced = is_true(row[1]);
        }
    }

    void read_kept_wal() {
        for (const auto& row :
             rows("SELECT segment, pg_size_bytes(current_setting('max_wal_size')), "
                  "coalesce(pg_size_bytes(current_setting('wal_keep_size', true)), "
                  "current_setting('wal_keep_segments', true)::int * segment) "
                  "FROM pg_size_bytes(current_setting('wal_segment_size')) segment",
                  3)) {
            facts_.wal = {size_of(row[0]), size_of(row[1]), size_of(row[2])};
        }
        if (facts_.is_standby && facts_.setting("archive_mode") != "always") {
            return;
        }
        facts_.archiver = postgres::read_archiver(reader_);
        if (facts_.archiver && facts_.setting("archive_library").empty()) {
            facts_.archiver->command = facts_.setting("archive_command");
        }
    }

    void read_primary() {
        read_lock_waits();
        read_table_locker();
        for (const auto& row : rows("SELECT pg_wal_lsn_diff(pg_current_wal_lsn(), redo_lsn) / "
                                    "greatest(extract(epoch FROM now() - checkpoint_time), 1) "
                                    "FROM pg_control_checkpoint()",
                                    1)) {
            facts_.wal_rate = std::strtod(text_of(row[0]).c_str(), nullptr);
        }
        facts_.commit_wait = postgres::read_commit_wait(reader_);
        for (const auto& row : rows("SELECT sum((to_jsonb(d) ->> 'checksum_failures')::bigint) "
                                    "FROM pg_stat_database d",
                                    1)) {
            facts_.checksum_failures = integer_of(row[0]);
        }
        // Without a snapshot and changes of its own, a transaction does not hold back VACUUM.
        for (const auto& row :
             rows("SELECT pid, usename, datname, application_name, state, '', "
                  "trunc(extract(epoch FROM now() - xact_start)) FROM pg_stat_activity WHERE "
                  "xact_start < now() - interval '1 hour' AND backend_type = 'client backend' AND "
                  "(backend_xid IS NOT NULL OR backend_xmin IS NOT NULL) "
                  "UNION ALL SELECT 0, owner, database, '', 'prepared', gid, "
                  "trunc(extract(epoch FROM now() - prepared)) FROM pg_prepared_xacts WHERE "
                  "prepared < now() - interval '5 minutes' ORDER BY 7 DESC LIMIT 5",
                  7)) {
            facts_.old_transactions.push_back(transaction_of(row));
        }
    }

    void read_replay() {
        Replay replay;
        for (const auto& row :
             rows("SELECT pg_is_wal_replay_paused(), trunc(pg_wal_lsn_diff("
                  "pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())), "
                  "(SELECT wait_event FROM pg_stat_activity WHERE backend_type = 'startup')",
                  3)) {
            replay.is_paused = is_true(row[0]);
            replay.waiting_bytes = size_of(row[1]);
            replay.wait_event = text_of(row[2]);
        }
        replay.delay = std::chrono::milliseconds(
            parse_integer<std::int64_t>(facts_.setting("recovery_min_apply_delay")).value_or(0));
        if (replay.waiting_bytes > 0) {
            read_blockers(replay);
        }
        facts_.replay = std::move(replay);
    }

    /// The startup process waits for a lock, or for the end of older snapshots.
    void read_blockers(Replay& replay) {
        const std::string transactions =
            "SELECT pid, usename, datname, application_name, state, '', "
            "trunc(extract(epoch FROM now() - xact_start)) FROM pg_stat_activity WHERE "
            "backend_type = 'client backend' AND pid <> pg_backend_pid() AND xact_start IS NOT "
            "NULL AND ";
        const std::string order = " ORDER BY xact_start LIMIT 3";
        auto found = rows(transactions +
                              "pid IN (SELECT holder.pid FROM pg_locks waiter JOIN pg_locks holder "
                              "USING (locktype, database, relation) WHERE holder.granted AND NOT "
                              "waiter.granted AND waiter.pid IN (SELECT pid FROM pg_stat_activity "
                              "WHERE backend_type = 'startup'))" +
                              order,
                          7);
        if (found.empty() && replay.wait_event.starts_with("RecoveryConflict")) {
            found = rows(transactions + "backend_xmin IS NOT NULL" + order, 7);
        }
        std::ranges::transform(found, std::back_inserter(replay.blockers), transaction_of);
    }

    void read_files() {
        if (!facts_.is_superuser) {
            return;
        }
        const auto files = server_files::server_files(query_, {}, {});
        if (files) {
            facts_.files = *files;
        }
        if (!files || !facts_.files.hba_error.empty()) {
            facts_.gaps.push_back(
                {"its configuration files could not be checked", "Repeat the command"});
        }
    }

    /// 'escape' returns ASCII, whatever the encoding of the log is, and doubles backslashes.
    void read_log() {
        const std::string size = std::to_string(k_log_bytes);
        for (const auto& row :
             rows("SELECT replace(encode(pg_read_binary_file(name, greatest(size - " + size +
                      ", 0), " + size +
                      "), 'escape'), E'\\\\\\\\', E'\\\\') FROM (SELECT "
                      "pg_current_logfile() AS name, (SELECT size FROM "
                      "pg_stat_file(pg_current_logfile())) AS size) log WHERE name IS NOT NULL",
                  1)) {
            facts_.log = summarize_postgres({"log of PostgreSQL", text_of(row[0])});
        }
        for (const auto& row : rows("SELECT to_char(now() AT TIME ZONE "
                                    "current_setting('log_timezone'), 'YYYY-MM-DD HH24:MI:SS')",
                                    1)) {
            facts_.log_read_at = text_of(row[0]);
        }
    }

    const postgres::Query& query_;
    ServerFacts& facts_;
    postgres::RowReader reader_{query_, facts_.gaps};
};

}  // namespace

ServerFacts read_server(std::string member, const postgres::Query& query, Depth depth,
                        const Sampling& sampling) {
    ServerFacts facts{.member = std::move(member)};
    Reader reader(query, facts);
    reader.read(depth);
    reader.read_work(sampling);
    return facts;
}

Result<postgres::Connection> connect_to(const HostPort& server, const postgres::ServerLogin& login,
                                        std::chrono::milliseconds limit) {
    return login.connect(
        server, {{"fallback_application_name", "patctl doctor"}, {"options", k_session_options}},
        limit);
}

ServerFacts read_server(const MemberHealth& member, const postgres::ServerLogin& login,
                        std::chrono::milliseconds limit, Depth depth, Sampling sampling) {
    auto connection = connect_to(*member.postgres, login, limit);
    if (!connection) {
        return {.member = member.name, .failure = {{{}, connection.error().message}}};
    }
    if (!connection->is_open()) {
        return {.member = member.name,
                .failure = connection->failure(),
                .login_error = connection->login_error()};
    }
    ServerFacts facts{.member = member.name};
    const postgres::Query query = std::bind_front(&postgres::Connection::query, &*connection);
    Reader reader(query, facts);
    reader.read(depth);
    const auto now = std::chrono::steady_clock::now();
    sampling.end = std::max(sampling.end, now + std::chrono::seconds(3));
    connection->set_limit(std::chrono::ceil<std::chrono::milliseconds>(sampling.end - now));
    reader.read_work(sampling);
    return facts;
}

}  // namespace patroni::doctor
