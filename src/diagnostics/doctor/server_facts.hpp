#pragma once

#include "base/read.hpp"
#include "doctor/backup_reader.hpp"
#include "doctor/log_summary.hpp"
#include "doctor/work_sample.hpp"
#include "postgres/connection.hpp"
#include "postgres/primary_facts.hpp"
#include "server_files/server_settings.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::doctor {

using postgres::Archiver;
using postgres::Slot;

/// A client connection with an open transaction.
struct Transaction {
    std::int64_t pid = 0;  ///< 0 for a prepared transaction.
    std::string user = {};
    std::string database = {};
    std::string application = {};
    std::string state = {};  ///< "active", "idle in transaction".
    std::string name = {};   ///< Of a prepared transaction (its gid).
    std::chrono::seconds age{0};
};

/// A transaction with a lock for which others wait. A prepared one that locks a whole table is
/// listed even if no session is waiting now.
struct LockWait {
    Transaction holder;
    std::int64_t sessions = 0;
    std::chrono::seconds longest{0};
};

/// The replay of a standby.
struct Replay {
    bool is_paused = false;
    std::uint64_t waiting_bytes = 0;     ///< Received but not replayed.
    std::chrono::milliseconds delay{0};  ///< `recovery_min_apply_delay`.
    /// What the startup process waits for, such as "RecoveryConflictSnapshot".
    std::string wait_event = {};
    /// The transactions that block it, the oldest first.
    std::vector<Transaction> blockers = {};
};

inline constexpr const char* k_unix_socket = "[local]";

/// A connection, as pg_hba.conf sees it.
struct Login {
    std::string user = {};      ///< Empty: unknown.
    std::string database = {};  ///< Empty for physical replication.
    std::string address = {};  ///< An IP address or `k_unix_socket`. Empty: any unknown IP address.
    std::optional<bool> uses_tls = {};
    std::string standby = {};  ///< For physical replication: its application name.
};

inline constexpr std::size_t k_max_logins = 500;

/// A row of `pg_hba_file_rules`. Lists have commas.
struct HbaRule {
    std::string type;
    std::string databases;
    std::string users;
    std::string address;
    std::string netmask;
    std::string method;
    bool has_new_options = false;  ///< A change gives it other options, such as `clientcert`.

    friend auto operator<=>(const HbaRule&, const HbaRule&) = default;
};

/// The settings that decide how much WAL a server keeps. 0 if they are unknown.
struct WalSettings {
    std::uint64_t segment_bytes = 0;
    std::uint64_t max_bytes = 0;   ///< `max_wal_size`.
    std::uint64_t kept_bytes = 0;  ///< `wal_keep_size` or `wal_keep_segments`.
};

/// What the PostgreSQL of one member reports. A part that is no `Read` only shows what is
/// there: it is empty if this user may not read it, or if its query is among the `gaps`.
struct ServerFacts {
    std::string member;
    /// Why there is no connection. Then the other fields are empty.
    std::optional<postgres::QueryFailure> failure = {};
    /// Only known for a direct login, since psql shows no SQLSTATE.
    postgres::LoginError login_error = postgres::LoginError::other;

    std::string user = {};
    bool is_superuser = false;
    bool can_monitor = false;  ///< The user has the rights of pg_monitor.
    bool is_standby = false;
    std::vector<Gap> gaps = {};  ///< Of queries that should have worked.
    std::int64_t version = 0;
    Read<std::map<std::string, std::string>> settings = {};
    std::uint64_t database_bytes = 0;

    /// How much WAL is written per second, since the last checkpoint.
    std::optional<double> wal_rate = {};
    WalSettings wal = {};
    std::vector<BaseBackup> base_backups = {};
    Read<std::vector<Slot>> slots = {};
    std::optional<Archiver> archiver = {};
    std::vector<Transaction> old_transactions = {};  ///< Older than an hour, the oldest first.
    std::optional<Transaction> oldest_writer = {};   ///< Only read with `Depth::risks`.
    std::int64_t oldest_xid_age = 0;
    std::int64_t oldest_multixact_age = 0;
    std::vector<LockWait> lock_waits = {};
    /// The oldest transaction that has locked a table against writes, even if no session waits.
    std::optional<Transaction> table_locker = {};
    postgres::CommitWait commit_wait = {};
    std::int64_t checksum_failures = 0;
    postgres::ConnectionUse connections = {};
    std::vector<std::string> at_connection_limit = {};  ///< "role app", "database shop".
    std::vector<std::string> read_only_databases = {};

    std::optional<Replay> replay = {};
    std::vector<Login> logins = {};  ///< Of the present connections, without those of tools.
    std::optional<std::set<std::string>> roles = {};  ///< nullopt unless all of them were read.

    // Only for a superuser.
    server_files::ServerFiles files = {};
    Read<std::vector<HbaRule>> hba_rules = {};
    std::string hba_text = {};          ///< The whole of pg_hba.conf, which can have passwords.
    bool was_program_replaced = false;  ///< The installed `postgres` is not the running one.
    std::string rewind_user = {};       ///< The only other user with the permissions for pg_rewind.
    Value dynamic = {};                 ///< Patroni's copy of the dynamic configuration.

    Read<LogSummary> log = {};     ///< Not attempted without a log file, or the right to read it.
    std::string log_read_at = {};  ///< In the time zone of the log.

    // Only if its log has repeated errors.
    WorkSample work = {};
    bool logs_context = false;    ///< Its log shows in English whether an error is from a RAISE.
    bool logs_statements = true;  ///< Those that fail.
    std::string log_line_prefix = {};

    /// `log` is read later than the log on the host, so it takes precedence.
    std::vector<RepeatedErrors> repeated_errors(const Read<LogSummary>& on_host) const {
        const LogSummary* newest = log.seen() != nullptr ? log.seen() : on_host.seen();
        return newest != nullptr ? count_errors(newest->raw_text, log_line_prefix)
                                 : std::vector<RepeatedErrors>();
    }
    /// True if `lc_messages` selects another language than English.
    bool is_translated() const {
        const std::string locale = setting("lc_messages");
        return locale.substr(0, locale.find_first_of("_.")).size() == 2 &&
               !locale.starts_with("en");
    }

    /// Returns an empty text if this user may not read the setting.
    std::string setting(const std::string& name) const {
        const auto* all = settings.seen();
        return all != nullptr && all->contains(name) ? all->at(name) : std::string();
    }
};

}  // namespace patroni::doctor
