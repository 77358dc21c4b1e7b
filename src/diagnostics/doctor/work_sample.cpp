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
constexpr std::chrono::milliseconds k_sample = 2s;
constexpr std::chrono::milliseconds k_longest_sample = 6s;

/// True also if one of the times is unknown.
bool is_within(std::chrono::seconds time, const RepeatedErrors& errors, const ServerFacts& server) {
    const auto age = time_between(errors.time, server.log_read_at);
    return !age || *age < time;
}

/// Returns the time in which two more of these errors are to be expected.
std::chrono::milliseconds needed_time(const RepeatedErrors& errors) {
    return std::max(k_sample,
                    2 * std::chrono::milliseconds(RepeatedErrors::k_latest) / errors.latest_count);
}

/// True if `successes` is at least a fifth of the errors that were to be expected in the sample.
bool outweighs(std::int64_t successes, const RepeatedErrors& errors, const WorkSample& work) {
    return successes > 0 && 5 * successes * RepeatedErrors::k_latest >=
                                errors.latest_count * std::max(work.duration, k_sample);
}

WorkSample::Database work_in(const std::string& database, const WorkSample& work) {
    const auto found = work.databases.find(work.databases.contains(database) ? database : "");
    return found != work.databases.end() ? found->second : WorkSample::Database();
}

Outcome outcome_of_writes(const RepeatedErrors& errors, const ServerFacts& server) {
    const WorkSample& work = server.work;
    if (!is_within(RepeatedErrors::k_latest, errors, server)) {
        return Outcome::stopped;
    }
    // A duplicate key fails after its row was counted. Many rollbacks only end a read, but
    // in a short sample they can also be those of earlier aborts.
    const WorkSample::Database own = work_in(errors.database, work);
    const std::int64_t rows =
        own.rows -
        (work.duration < k_sample ? own.rollbacks : std::min(own.rollbacks, 2 * work.aborts));
    const bool is_named = !errors.database.empty() && work.databases.contains(errors.database);
    if (work.commits > 0 &&
        outweighs(is_named ? rows : std::max(rows, work.commits), errors, work)) {
        return Outcome::works;
    }
    const bool is_long_enough =
        work.duration >= needed_time(errors) ||
        (work.commits == 0 && work.duration >= 1s && errors.latest_count >= 20);
    return is_long_enough ? Outcome::fails : Outcome::unknown;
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
        if (is_later &&
            (errors.user.empty() ? one.database == errors.database : one.user == errors.user)) {
            return Outcome::works;
        }
        has_other_logins = has_other_logins || (is_later && one.database == errors.database);
    }
    // Short sessions show only in the statistics, which name no role.
    const WorkSample::Database own = work_in(errors.database, work);
    if (!errors.database.empty() && !has_other_logins && work.duration >= k_sample &&
        own.sessions > 1 && outweighs(own.sessions, errors, work)) {
        return Outcome::works;
    }
    const bool is_steady = errors.count > errors.latest_count &&
                           is_within(RepeatedErrors::k_latest, errors, server) &&
                           work.duration >= needed_time(errors);
    const bool lacks_sessions =
        own.sessions_ever && (*own.sessions_ever < errors.count || is_steady);
    return may_be_first_attempts(errors, server) && !lacks_sessions ? Outcome::unknown
                                                                    : Outcome::fails;
}

void read_sessions(postgres::RowReader& reader, WorkSample& work) {
    const auto read = reader.query(
        "SELECT usename, datname, to_char(max(backend_start) AT TIME ZONE "
        "current_setting('log_timezone'), 'YYYY-MM-DD HH24:MI:SS.MS') FROM pg_stat_activity "
        "WHERE backend_type = 'client backend' AND state IS NOT NULL AND state <> 'starting' "
        "GROUP BY 1, 2 ORDER BY 3 DESC LIMIT 200",
        3);
    if (read.whole() == nullptr) {
        work.sessions.reset();
        return;
    }
    auto& sessions = work.sessions ? *work.sessions : work.sessions.emplace();
    for (const auto& row : *read.whole()) {
        sessions.push_back({text_of(row[0]), text_of(row[1]), text_of(row[2])});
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
             "txid_snapshot_xmax(txid_current_snapshot()) "
             "FROM pg_stat_database d WHERE datname IS NOT NULL AND "
             "current_setting('track_counts')::bool GROUP BY ROLLUP (datname)",
             5)) {
        counters.databases[text_of(row[0])] = {
            integer_of(row[1]), integer_of(row[2]), integer_of(row[3]),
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
    // The test logins of this program have their own findings.
    if (!is_within(RepeatedErrors::k_period, errors, server) ||
        (errors.is_login() &&
         (errors.user == "patctl_probe" || (!errors.user.empty() && errors.user == server.user)))) {
        return Outcome::ignored;
    }
    // A log that was read with SQL has escapes in names that are not ASCII.
    const bool is_stranger = errors.is_login() && !errors.user.empty() && server.roles &&
                             !server.roles->contains(errors.user) && !contains(errors.user, "\\");
    if (is_stranger || errors.kind == Kind::other || errors.kind == Kind::wrong_password ||
        errors.kind == Kind::unknown_name || (errors.kind == Kind::write && server.is_standby)) {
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
        const auto needed = needed_time(one) <= k_longest_sample ? needed_time(one) : k_sample;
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
        return std::ranges::any_of(errors, is_open) && Clock::now() + 2 * k_step < end;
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
