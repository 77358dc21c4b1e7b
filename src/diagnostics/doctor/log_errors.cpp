#include "doctor/log_errors.hpp"

#include "base/text.hpp"
#include "doctor/log_evidence.hpp"
#include "doctor/log_records.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

namespace patroni::doctor {
namespace {

using enum LogArea;

constexpr std::string_view k_copy_again =
    "Delete its data and copy {size} from {upstream}. Until then, {member} cannot take over";
constexpr std::string_view k_copy_diverged =
    "Save its data directory. Then delete its data and copy {size} from {upstream}";
constexpr std::string_view k_ahead =
    "has WAL that {upstream} does not have: it diverged, although both are on the same timeline";
constexpr std::string_view k_failsafe_refused =
    "cannot use failsafe_mode: {1} refuses its request for lack of the right login";
constexpr std::string_view k_same_login =
    "Give all members the same restapi.authentication, and reload Patroni. If a file has "
    "ctl.authentication, Patroni sends that one";
constexpr std::string_view k_correct_password =
    "On the host of {member}, correct postgresql.authentication.replication in {file}, and reload "
    "Patroni there. Check the patroni.yml of the other members, too";
constexpr std::string_view k_correct_pg_hba =
    "Correct postgresql.pg_hba in the dynamic configuration, or in the patroni.yml of {upstream} "
    "if that has the list, and "
    "reload Patroni. If there is no such list yet, first copy all lines of pg_hba.conf into it";
constexpr std::string_view k_check_network =
    "Check the network and the firewall between the hosts of {member} and {upstream}";
constexpr std::string_view k_close_connections = "Close connections of clients to {upstream}";
constexpr std::string_view k_no_wal_sender =
    "cannot connect to {upstream}: all of its max_wal_senders are in use";
constexpr std::string_view k_free_wal_sender =
    "Stop other replication clients of {upstream}, such as backups, or raise max_wal_senders with "
    "patctl edit-config and restart {upstream}";
constexpr std::string_view k_killed =
    "has closed all connections and recovered, because one of its processes (pid {1}) was killed";
constexpr std::string_view k_find_killer =
    "On the host of {member}, read the log of the kernel. If it has \"Out of memory\", lower "
    "work_mem or "
    "max_connections, or set vm.overcommit_memory to 2";

// In the words of PostgreSQL 10 to 18 and of Patroni 2 to 4. The first fitting row counts. Errors
// before PostgreSQL has opened its log are found by start_check.cpp.
constexpr std::array k_errors = {
    // In the log of Patroni.
    KnownError{"rewind_password", rewind,
               "OperationalError: {}password authentication failed for user \"{}\"",
               "has WAL that {upstream} does not have, and pg_rewind fails: the password of user "
               "{2} is wrong",
               "On the host of {member}, correct postgresql.authentication.rewind in {file}, and "
               "restart Patroni. Or delete its data and copy {size} from {upstream}",
               Repair::copy_with_loss},
    KnownError{
        "rewind_password", rewind, "OperationalError: {}fe_sendauth: no password supplied",
        "has WAL that {upstream} does not have, and pg_rewind cannot log in: it has no password",
        "Give the superuser a password on {upstream}, set it in postgresql.authentication in "
        "{file}, and restart Patroni on the host of {member}. Or delete its data and copy {size} "
        "from {upstream}",
        Repair::copy_with_loss},
    KnownError{"rewind_pg_hba", rewind,
               "OperationalError: {}no pg_hba.conf entry for host \"{}\", user \"{}\"",
               "has WAL that {upstream} does not have, and pg_rewind cannot connect: pg_hba.conf "
               "there has no line for user {3} from {2}",
               "Add that line to postgresql.pg_hba in the configuration of Patroni, and restart "
               "Patroni on the host of {member}"},
    // A failed pg_rewind can leave the data unusable.
    KnownError{
        "rewind_permission", rewind, "pg_rewind: error: {}permission denied for function ",
        "has WAL that {upstream} does not have, and pg_rewind fails: its user lacks the "
        "permission for a function",
        "On {upstream}, grant it EXECUTE on pg_ls_dir, pg_stat_file and pg_read_binary_file, "
        "and restart Patroni on the host of {member}. Or delete its data and copy {size}",
        Repair::copy_with_loss},
    KnownError{"other_system_identifier", patroni, "system ID mismatch, node {} belongs to",
               "has the data of another cluster: the system identifiers differ",
               "On the host of {member}, move the data directory away. Then start Patroni, which "
               "copies the data again"},

    KnownError{"failsafe_refused", failsafe, "Got response from {} {}: not authenticated",
               k_failsafe_refused, k_same_login},
    KnownError{"failsafe_refused", failsafe, "Got response from {} {}: no auth header received",
               k_failsafe_refused, k_same_login},
    KnownError{"failsafe_refused", failsafe, "Got response from {} {}: Access is denied",
               "cannot use failsafe_mode: {1} refuses requests from its address",
               "Set restapi.allowlist_include_members on {1}, and reload Patroni there"},
    KnownError{"failsafe_refused", failsafe, "Got response from {} {}: client certificate required",
               "cannot use failsafe_mode: {1} refuses its request without a client certificate",
               "Set ctl.certfile and ctl.keyfile in {file}, and reload Patroni"},

    // In the log of a standby.
    KnownError{"replication_password", replication,
               "could not connect to the primary server: {}password authentication failed for user "
               "\"{}\"",
               "cannot log in to {upstream} for replication: the password of user {2} is wrong",
               k_correct_password},
    KnownError{"replication_pg_hba", replication,
               "could not connect to the primary server: {}no pg_hba.conf entry for replication "
               "connection from host \"{}\", user \"{}\"",
               "cannot connect to {upstream}: its pg_hba.conf has no line for replication by user "
               "{3} from {2}",
               k_correct_pg_hba},
    KnownError{
        "replication_pg_hba", replication,
        "could not connect to the primary server: {}pg_hba.conf rejects replication "
        "connection for host \"{}\", user \"{}\"",
        "cannot connect to {upstream}: a line of its pg_hba.conf rejects replication by user "
        "{3} from {2}",
        k_correct_pg_hba},
    KnownError{"replication_pg_hba", replication,
               "could not connect to the primary server: {}FATAL:  {} authentication failed for "
               "user \"{}\"",
               "cannot log in to {upstream} for replication: its pg_hba.conf selects the method "
               "{2}, which fails",
               k_correct_pg_hba},
    KnownError{"replication_role", replication,
               "could not connect to the primary server: {}role \"{}\" does not exist",
               "cannot log in to {upstream} for replication: user {2} does not exist there",
               "Create the user on {upstream} (CREATE ROLE ... REPLICATION LOGIN), or correct "
               "postgresql.authentication.replication in {file}"},
    KnownError{
        "wal_removed", replication,
        "could not receive data from WAL stream: ERROR:  requested WAL segment {} has already "
        "been removed",
        "needs WAL that {upstream} has removed (segment {1})", k_copy_again, Repair::copy},
    // A limit of size or of idle time invalidates a slot. The WAL may still exist.
    KnownError{
        "slot_invalidated", replication,
        "could not start WAL streaming: ERROR:  can no longer access replication slot "
        "\"{}\"",
        "cannot stream from {upstream}: its replication slot {1} there was invalidated",
        "On {upstream}, drop that slot with pg_drop_replication_slot. Patroni creates it again"},
    KnownError{"slot_missing", replication,
               "could not start WAL streaming: ERROR:  replication slot \"{}\" does not exist",
               "cannot stream from {upstream}: its replication slot {1} does not exist there",
               "Patroni creates it on {upstream}, and logs there why it cannot. Check that "
               "max_replication_slots leaves room for it"},
    KnownError{"other_system_identifier", replication,
               "database system identifier differs between the primary and standby",
               "has the data of another cluster: its system identifier differs from that of "
               "{upstream}",
               k_copy_again, Repair::copy},
    KnownError{"diverged", replication,
               "new timeline {} forked off current database system timeline {} before current "
               "recovery point",
               "has WAL that {upstream} does not have: it diverged before timeline {1}",
               k_copy_diverged, Repair::copy_with_loss},
    KnownError{"diverged", replication,
               "could not start WAL streaming: ERROR:  requested starting point {} on timeline {} "
               "is not in this server's history",
               "has WAL that {upstream} does not have: it diverged on timeline {2}",
               k_copy_diverged, Repair::copy_with_loss},
    KnownError{"diverged", replication,
               "highest timeline {} of the primary is behind recovery timeline {}",
               "is on timeline {2}, but {upstream} is still on timeline {1}", k_copy_diverged,
               Repair::copy_with_loss},
    KnownError{"diverged", replication,
               "requested timeline {} is not a child of this server's history",
               "has WAL that {upstream} does not have: it diverged before timeline {1}",
               k_copy_diverged, Repair::copy_with_loss},
    KnownError{"diverged", replication,
               "could not receive data from WAL stream: ERROR:  requested starting point {} is "
               "ahead of the WAL flush position",
               k_ahead, k_copy_diverged, Repair::copy_with_loss, true},
    KnownError{"diverged", startup, "requested timeline {} does not contain minimum recovery point",
               "cannot start PostgreSQL: it has WAL that {upstream} does not have", k_copy_diverged,
               Repair::copy_with_loss},
    KnownError{"wal_senders_used_up", replication,
               "could not connect to the primary server: {}number of requested standby connections "
               "exceeds ",
               k_no_wal_sender, k_free_wal_sender},
    KnownError{"connections_used_up", replication,
               "could not connect to the primary server: {}too many clients already",
               "cannot connect to {upstream}: all of its max_connections are in use",
               k_close_connections},
    KnownError{"connections_used_up", replication,
               "could not connect to the primary server: {}remaining connection slots are reserved",
               "cannot connect to {upstream}: all of its max_connections are in use",
               k_close_connections},
    KnownError{"upstream_is_standby", replication,
               "could not connect to the primary server: {}session is read-only",
               "cannot stream from {upstream}, which is not a primary",
               "Find out why {upstream} is read-only"},
    KnownError{"replication_certificate", replication,
               "could not connect to the primary server: {}certificate verify failed",
               "does not trust the certificate of {upstream}",
               "Correct sslrootcert of postgresql.authentication.replication in {file}, or replace "
               "the certificate of {upstream}"},
    KnownError{"replication_name", replication,
               "could not connect to the primary server: {}could not translate host name \"{}\"",
               "cannot resolve the host name {2} of {upstream}",
               "Correct DNS or /etc/hosts on the host of {member}, or "
               "postgresql.connect_address of {upstream}"},
    KnownError{"replication_network", replication,
               "could not connect to the primary server: {}Connection refused",
               "cannot connect to {upstream}: the connection is refused",
               "Check that PostgreSQL on {upstream} listens on its postgresql.connect_address"},
    KnownError{"replication_network", replication,
               "could not connect to the primary server: {}timeout expired",
               "cannot connect to {upstream}: there is no response", k_check_network},
    KnownError{"replication_network", replication,
               "could not connect to the primary server: {}Connection timed out",
               "cannot connect to {upstream}: there is no response", k_check_network},
    KnownError{"replication_network", replication,
               "could not connect to the primary server: {}No route to host",
               "cannot connect to {upstream}: there is no route to its host", k_check_network},
    KnownError{"replication_network", replication, "terminating walreceiver due to timeout",
               "has received nothing from {upstream} for wal_receiver_timeout", k_check_network},

    // In the log of the primary.
    KnownError{"replication_password", client, "password authentication failed for user \"{}\"",
               "cannot log in to {upstream} for replication: the password of user {1} is wrong",
               k_correct_password},
    KnownError{"replication_pg_hba", client,
               "no pg_hba.conf entry for replication connection from host \"{}\"",
               "cannot connect to {upstream}: its pg_hba.conf has no line for replication from {1}",
               k_correct_pg_hba},
    KnownError{"replication_pg_hba", client,
               "pg_hba.conf rejects replication connection for host \"{}\"",
               "cannot connect to {upstream}: a line of its pg_hba.conf rejects replication from "
               "{1}",
               k_correct_pg_hba},
    KnownError{"wal_senders_used_up", client, "number of requested standby connections exceeds ",
               k_no_wal_sender, k_free_wal_sender},

    KnownError{"checksum_failures", damage, "checksum verification failed in file \"{}\"", "", ""},
    KnownError{"checksum_failures", damage, "page verification failed, calculated checksum ", "",
               ""},

    KnownError{"port_in_use", startup, "could not bind {}: Address already in use",
               "cannot start PostgreSQL: another process uses its port",
               "On the host of {member}, stop the process that listens on that port"},
    KnownError{"wrong_listen_address", startup,
               "could not bind {}: Cannot assign requested address",
               "cannot start PostgreSQL: its host does not have the address in postgresql.listen",
               "On the host of {member}, correct postgresql.listen in {file}, and restart Patroni"},
    KnownError{"invalid_pg_hba", startup, "could not load {}pg_hba.conf",
               "cannot start PostgreSQL: pg_hba.conf has an error, or cannot be read",
               "Correct postgresql.pg_hba in {file} on the host of {member}, or with patctl "
               "edit-config. Create the file if it is missing"},
    KnownError{"unknown_parameter", startup,
               "unrecognized configuration parameter \"{}\" in file \"{}\"",
               "cannot start PostgreSQL: there is no parameter {1}",
               "On the host of {member}, remove it from {2}. If Patroni writes that file, remove "
               "it from {file}, or with patctl edit-config"},
    KnownError{"invalid_parameter", startup, "invalid value for parameter \"{}\": ",
               "cannot start PostgreSQL: the value of {1} is not valid",
               "On the host of {member}, correct it in postgresql.base.conf, postgresql.auto.conf "
               "or {file}. If patctl show-config has it, use patctl edit-config"},
    KnownError{"invalid_checkpoint", startup, "could not locate a valid checkpoint record",
               "cannot start PostgreSQL: its data is damaged (there is no valid checkpoint)",
               k_copy_again, Repair::copy},
    KnownError{"invalid_checkpoint", startup, "could not locate required checkpoint record",
               "cannot start PostgreSQL: its data is damaged (a checkpoint is missing)",
               k_copy_again, Repair::copy},

    KnownError{"process_killed", crash, "server process (PID {}) was terminated by signal 9",
               k_killed, k_find_killer},
    KnownError{"process_killed", crash, "client backend (PID {}) was terminated by signal 9",
               k_killed, k_find_killer},

    // Only the log shows a command that does not exist: it ends the archiver, which counts nothing.
    KnownError{"archiving_fails", archive, "archive command failed with exit code 12", "", ""},

    KnownError{"disk_full", disk, "could not write to file \"{}\": No space left on device",
               "cannot write {1}: no space is left on its disk",
               "On the host of {member}, free space on the disk of pg_wal. Never delete files in "
               "pg_wal itself"},
};

constexpr KnownError k_of_sender{"sender_error", sender, "", "", ""};

/// A message that ends the errors of an area.
struct Recovery {
    LogArea area;
    std::string_view text;
};
constexpr std::array k_recoveries = {
    Recovery{replication, "started streaming WAL from primary"},
    Recovery{startup, "database system is ready to accept"},
    Recovery{startup, "redirecting log output"},
    Recovery{startup, "starting PostgreSQL "},  // Each start logs its own errors.
};

constexpr bool is_of_patroni(LogArea area) {
    return area == patroni || area == rewind || area == failsafe;
}

/// Returns the values of a pattern; nullopt if the text does not fit.
std::optional<std::vector<std::string>> match(std::string_view text, std::string_view pattern) {
    std::vector<std::string> values;
    std::size_t position = 0;
    bool is_first = true;
    while (true) {
        const std::size_t end = pattern.find("{}");
        const std::string_view piece = pattern.substr(0, end);
        const std::size_t found = piece.empty() ? text.size() : text.find(piece, position);
        if (found == std::string_view::npos) {
            return std::nullopt;
        }
        if (!is_first) {
            values.emplace_back(text.substr(position, found - position));
        }
        position = found + piece.size();
        if (end == std::string_view::npos) {
            return values;
        }
        pattern.remove_prefix(end + 2);
        is_first = false;
    }
}

/// A client can put any text into a later part of a message.
std::optional<std::vector<std::string>> match(const LogRecord& record, const KnownError& known) {
    const bool is_of_server = known.area == startup || known.area == disk || known.area == crash ||
                              known.area == archive || known.area == damage;
    const bool is_error = record.severity == "ERROR";
    const bool is_warning = record.severity == "WARNING";
    if (is_of_patroni(known.area) || (is_of_server && is_error) ||
        (is_warning && known.area != damage) ||
        !record.message.starts_with(known.pattern.substr(0, known.pattern.find("{}")))) {
        return std::nullopt;
    }
    return match(record.message, known.pattern);
}

/// Returns the message without the rest of its line, which can have text of a client.
std::string known_part(const KnownError& known, const std::vector<std::string>& values) {
    std::string text;
    std::string_view pattern = known.pattern;
    for (const std::string& value : values) {
        const std::size_t gap = pattern.find("{}");
        text += std::string(pattern.substr(0, gap)) + value;
        pattern.remove_prefix(gap + 2);
    }
    return escape_untrusted(text + std::string(pattern), 300);
}

void end_errors(LogArea area, std::vector<LogError>& errors) {
    std::erase_if(errors, [&](const LogError& error) { return error.known->area == area; });
}

bool is_same(const LogError& one, const LogError& other) {
    return one.known->kind == other.known->kind && one.known->area == other.known->area;
}

void add_error(LogError added, std::vector<LogError>& errors) {
    std::erase_if(errors, [&](const LogError& one) { return is_same(one, added); });
    errors.insert(errors.begin(), std::move(added));
}

/// The postmaster logs why it cannot use a file, and then only that it gives up.
bool is_reason_of(const LogRecord& before, const LogRecord& fatal) {
    return before.severity == "LOG" && fatal.severity == "FATAL" && before.pid == fatal.pid &&
           (before.message.starts_with("could not ") || before.message.starts_with("invalid "));
}

/// `before` is the previous record, or nullptr.
void read_record(LogRecord record, const LogRecord* before, std::vector<LogError>& errors) {
    constexpr std::array<std::string_view, 5> k_severities = {"LOG", "WARNING", "ERROR", "FATAL",
                                                              "PANIC"};
    if (std::ranges::count(k_severities, record.severity) == 0) {
        return;
    }
    // Newer versions of PostgreSQL put the name of the receiver before it.
    constexpr std::string_view k_connect = "could not connect to the primary server: ";
    if (record.message.starts_with("streaming replication receiver \"")) {
        record.message.erase(0, record.message.find(k_connect));
    }
    for (const Recovery& recovery : k_recoveries) {
        if (record.severity == "LOG" && record.message.starts_with(recovery.text)) {
            return end_errors(recovery.area, errors);
        }
    }
    for (const KnownError& known : k_errors) {
        if (auto values = match(record, known)) {
            const bool may_be_of_client = record.severity == "ERROR" && !record.is_of_wal_sender;
            std::string text = may_be_of_client ? known_part(known, *values) : record_text(record);
            if (known.area == startup && before != nullptr && is_reason_of(*before, record)) {
                text = record_text(*before) + ". " + text;
            }
            return add_error(
                {&known, *std::move(values), record.time, record.zone, std::move(text)}, errors);
        }
    }
    const bool has_failed = record.severity == "ERROR" || record.severity == "FATAL";
    if (record.is_of_wal_sender && has_failed &&
        !record.message.ends_with("administrator command")) {
        add_error({&k_of_sender, {}, record.time, record.zone, record_text(record)}, errors);
    }
}

}  // namespace

std::vector<LogError> find_errors(std::string_view log) {
    std::vector<LogError> errors;
    const LogRecord* before = nullptr;
    const std::vector<LogRecord> records = read_records(log);
    for (const LogRecord& record : records) {
        read_record(record, before, errors);
        before = &record;
    }
    return errors;
}

std::vector<LogError> find_patroni_errors(std::string_view log) {
    constexpr std::size_t k_max_line = 2000;
    std::vector<LogError> errors;
    for (const std::string_view line : split(log, '\n')) {
        if (contains(line, "no action.")) {
            end_errors(patroni, errors);
            end_errors(failsafe, errors);
        }
        for (const KnownError& known : k_errors) {
            auto values = is_of_patroni(known.area)
                              ? match(line.substr(0, k_max_line), known.pattern)
                              : std::nullopt;
            if (values) {
                add_error({.known = &known,
                           .values = *values,
                           .time = time_of(line),
                           .text = known_part(known, *values)},
                          errors);
            }
        }
    }
    return errors;
}

std::string paused_since(std::string_view log) {
    std::string time;
    for (const std::string_view line : split(log, '\n')) {
        if (contains(line, " PAUSE: ")) {
            time = time.empty() ? time_of(line) : time;
        } else if (contains(line, " no action. ")) {
            time.clear();
        }
    }
    return time;
}

}  // namespace patroni::doctor
