#include "doctor/work_sample.hpp"

#include "base/text.hpp"
#include "doctor/log_records.hpp"
#include "doctor/server_facts.hpp"

#include <algorithm>
#include <thread>

namespace patroni::doctor {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;
using Kind = RepeatedErrors::Kind;
using postgres::integer_of;
using postgres::text_of;

/// A busy session reports its statistics once a second.
constexpr std::chrono::microseconds k_report_delay = 1s;
constexpr std::chrono::microseconds k_shortest_sample = 2s;

/// True also if one of the times is unknown.
bool is_within(std::chrono::microseconds time, const RepeatedErrors& errors,
               const ServerFacts& server) {
    const auto age = time_between(errors.time, server.log_read_at);
    return !age || *age < time;
}

/// After this time without an error, they have stopped. Without a write, none is to be expected.
std::chrono::microseconds longest_pause(const RepeatedErrors& errors) {
    return std::max<std::chrono::microseconds>(RepeatedErrors::k_latest, 3 * errors.interval);
}

/// True if `successes` is at least a fifth of the errors that were to be expected in the sample.
bool outweighs(std::int64_t successes, const RepeatedErrors& errors, const WorkSample& work) {
    return 5 * successes * errors.interval >=
           std::max<std::chrono::microseconds>(work.duration, k_shortest_sample);
}

/// The number of rows that were committed is between these limits.
struct CommittedRows {
    std::int64_t least = 0;
    std::int64_t most = 0;
};

/// The statistics also count the row of a statement that fails, such as a duplicate key.
CommittedRows committed_rows(const RepeatedErrors& errors, const WorkSample& work) {
    const auto found =
        work.databases.find(work.databases.contains(errors.database) ? errors.database : "");
    if (found == work.databases.end() || work.commits == 0 ||
        found->second.commits <= found->second.sessions) {
        return {};
    }
    const WorkSample::Database& own = found->second;
    const std::int64_t reported_late = k_report_delay / errors.interval + 1;
    const std::int64_t failed =
        std::min<std::int64_t>(work.aborts, work.duration / errors.interval + 1) + reported_late;
    const bool is_each_rolled_back = work.aborts > 0 && own.rows == own.rollbacks;
    return {own.rows - std::min(own.rollbacks, failed), is_each_rolled_back ? 0 : own.rows};
}

Outcome outcome_of_writes(const RepeatedErrors& errors, const ServerFacts& server) {
    const WorkSample& work = server.work;
    if (!is_within(longest_pause(errors), errors, server)) {
        return Outcome::stopped;
    }
    const CommittedRows rows = committed_rows(errors, work);
    if (outweighs(rows.least, errors, work)) {
        return Outcome::works;
    }
    const bool is_long_enough = work.duration >= std::max(k_shortest_sample, errors.interval);
    return errors.kind == Kind::write && is_long_enough && !outweighs(rows.most, errors, work)
               ? Outcome::fails
               : Outcome::unknown;
}

/// A tool can have the role of an application, but another address or database.
bool disproves(const WorkSample::Session& later, const RepeatedErrors& errors) {
    const bool is_same_database = later.database == errors.database;
    if (later.is_of_tool &&
        (errors.kind == Kind::pg_hba || (!is_same_database && !errors.database.empty()))) {
        return false;
    }
    return errors.user.empty() ? is_same_database : later.user == errors.user;
}

/// With `sslmode=prefer`, a client of a `hostnossl` line is refused with TLS, and then admitted.
bool may_be_first_attempts(const RepeatedErrors& errors, const ServerFacts& server) {
    const auto* rules = server.hba_rules.whole();
    return rules != nullptr && std::ranges::count(*rules, "hostnossl", &HbaRule::type) > 0 &&
           errors.kind == Kind::pg_hba && std::ranges::all_of(errors.messages, [](const auto& one) {
               return contains(one.text, ", SSL ") && !one.text.ends_with("off");
           });
}

Outcome outcome_of_logins(const RepeatedErrors& errors, const ServerFacts& server) {
    const WorkSample& work = server.work;
    if (!work.sessions) {
        return Outcome::unknown;
    }
    bool has_other_logins = false;
    for (const WorkSample::Session& one : *work.sessions) {
        const bool is_later = one.started_at >= errors.time;
        if (is_later && disproves(one, errors)) {
            return Outcome::works;
        }
        has_other_logins = has_other_logins || (is_later && one.database == errors.database);
    }
    // Short sessions show only in the statistics, which name no role.
    const auto found = work.databases.find(errors.database);
    const auto own = found != work.databases.end() ? found->second : WorkSample::Database();
    if (!errors.database.empty() && !has_other_logins && work.duration >= k_shortest_sample &&
        own.sessions > 1 && outweighs(own.sessions, errors, work)) {
        return Outcome::works;
    }
    const bool is_steady = errors.count * errors.interval > RepeatedErrors::k_latest &&
                           is_within(RepeatedErrors::k_latest, errors, server) &&
                           work.duration >= std::max(k_shortest_sample, 2 * errors.interval);
    const bool lacks_sessions =
        own.sessions_ever && (*own.sessions_ever < errors.count || is_steady);
    return may_be_first_attempts(errors, server) && !lacks_sessions ? Outcome::unknown
                                                                    : Outcome::fails;
}

void read_sessions(postgres::RowReader& reader, WorkSample& work) {
    const auto read = reader.query(
        "SELECT usename, datname, to_char(max(backend_start) AT TIME ZONE "
        "current_setting('log_timezone'), 'YYYY-MM-DD HH24:MI:SS.MS'), "
        "application_name ~* 'patctl|patroni' FROM pg_stat_activity "
        "WHERE backend_type = 'client backend' AND state IS NOT NULL AND state <> 'starting' "
        "GROUP BY 1, 2, 4 ORDER BY 3 DESC LIMIT 200",
        4);
    if (read.whole() == nullptr) {
        work.sessions.reset();
        return;
    }
    auto& sessions = work.sessions ? *work.sessions : work.sessions.emplace();
    for (const auto& row : *read.whole()) {
        sessions.push_back({text_of(row[0]), text_of(row[1]), text_of(row[2]), row[3] == "t"});
    }
}

/// The counters of `pg_stat_database`, and the next transaction ID.
struct Counters {
    std::map<std::string, WorkSample::Database> databases = {};
    std::int64_t next_xid = 0;
    Clock::time_point read_at = {};
};

Counters read_counters(postgres::RowReader& reader) {
    Counters counters;
    for (const auto& row : reader.rows(
             "SELECT datname, sum(tup_inserted + tup_updated + tup_deleted), sum(xact_rollback), "
             "sum((to_jsonb(d) ->> 'sessions')::bigint), "
             "txid_snapshot_xmax(txid_current_snapshot()), sum(xact_commit) "
             "FROM pg_stat_database d WHERE datname IS NOT NULL AND "
             "current_setting('track_counts')::bool GROUP BY ROLLUP (datname)",
             6)) {
        counters.databases[text_of(row[0])] = {
            integer_of(row[1]), integer_of(row[5]), integer_of(row[2]), integer_of(row[3]),
            row[3] ? std::optional(integer_of(row[3])) : std::nullopt};
        counters.next_xid = integer_of(row[4]);
    }
    counters.read_at = Clock::now();
    return counters;
}

/// Returns false if a query has failed.
bool read_progress(postgres::RowReader& reader, const Counters& first, WorkSample& work) {
    constexpr std::int64_t k_max_xids = 50'000;
    Counters last = read_counters(reader);
    const auto ended = reader.rows(
        "SELECT count(*) FILTER (WHERE s = 'committed'), count(*) FILTER (WHERE s = 'aborted') "
        "FROM generate_series(" +
            std::to_string(first.next_xid) + ", " +
            std::to_string(std::min(last.next_xid - 1, first.next_xid + k_max_xids)) +
            ") x, txid_status(x) s",
        2);
    if (last.databases.empty() || ended.empty()) {
        return false;
    }
    for (auto& [name, database] : last.databases) {
        if (const auto before = first.databases.find(name); before != first.databases.end()) {
            database.rows -= before->second.rows;
            database.commits -= before->second.commits;
            database.rollbacks -= before->second.rollbacks;
            database.sessions -= before->second.sessions;
        }
    }
    work.duration = std::chrono::ceil<std::chrono::milliseconds>(last.read_at - first.read_at);
    work.commits = integer_of(ended.front()[0]);
    work.aborts = integer_of(ended.front()[1]);
    work.databases = std::move(last.databases);
    return true;
}

}  // namespace

Outcome outcome_of(const RepeatedErrors& errors, const ServerFacts& server) {
    if (!is_within(RepeatedErrors::k_period, errors, server) || errors.user == "patctl_probe") {
        return Outcome::ignored;
    }
    // A log that was read with SQL has escapes in names that are not ASCII.
    const bool is_stranger = errors.is_login() && !errors.user.empty() && server.roles &&
                             !server.roles->contains(errors.user) && !contains(errors.user, "\\");
    const bool may_be_write = errors.kind == Kind::write || !server.logs_statements;
    if (is_stranger || errors.kind == Kind::wrong_password || errors.kind == Kind::unknown_role ||
        (!errors.is_login() && (!may_be_write || server.is_standby))) {
        return Outcome::harmless;
    }
    if (!time_between(errors.time, server.log_read_at)) {
        return Outcome::unknown;
    }
    if (errors.kind == Kind::pg_hba && errors.precedes_reload) {
        return Outcome::stopped;
    }
    return errors.is_login() ? outcome_of_logins(errors, server)
                             : outcome_of_writes(errors, server);
}

void sample_work(postgres::RowReader& reader, const std::vector<RepeatedErrors>& errors,
                 Clock::time_point end, ServerFacts& server) {
    const auto is_open = [&](const RepeatedErrors& one) {
        const Outcome outcome = outcome_of(one, server);
        const auto needed =
            one.is_login() ? std::clamp(2 * one.interval, k_shortest_sample, 3 * k_shortest_sample)
                           : longest_pause(one);
        return (outcome == Outcome::unknown || outcome == Outcome::fails) &&
               server.work.duration < needed;
    };
    const auto has_open_logins = [&] {
        return std::ranges::any_of(errors,
                                   [&](const auto& one) { return one.is_login() && is_open(one); });
    };
    if (has_open_logins()) {
        read_sessions(reader, server.work);
    }
    constexpr auto k_step = 250ms;
    const auto goes_on = [&] {
        return std::ranges::any_of(errors, is_open) && Clock::now() + k_step + 100ms < end;
    };
    const Counters first = goes_on() ? read_counters(reader) : Counters();
    bool is_readable = !first.databases.empty();
    while (is_readable && goes_on()) {
        const auto next = Clock::now() + k_step;
        while (Clock::now() < next && server.work.sessions && has_open_logins()) {
            std::this_thread::sleep_for(20ms);  // A session can be very short.
            read_sessions(reader, server.work);
        }
        std::this_thread::sleep_until(next);
        is_readable = read_progress(reader, first, server.work);
    }
}

}  // namespace patroni::doctor
