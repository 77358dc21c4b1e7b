#include "console/history/event_rows.hpp"

#include "console/history/released_events.hpp"

#include <optional>

namespace console {
namespace {

using patroni::WallTime;
using std::chrono::microseconds;
using std::chrono::milliseconds;

constexpr const char* k_select = R"(
    SELECT id, at, ended, store, cluster, kind, member, critical, text,
           is_switchover, is_failover, writes_down_ms, user,
           outage_began, old_leader, is_planned, is_crash, cause, reason, is_estimate,
           at_least_ms, at_most_ms, id IN (SELECT id FROM unconfirmed_outage)
    FROM event LEFT JOIN event_facts USING (id) LEFT JOIN event_details USING (id)
         LEFT JOIN outage_limits USING (id) )";

template <class T>
std::optional<T> number_at(sqlite3_stmt* row, int column) {
    return sqlite3_column_type(row, column) == SQLITE_NULL
               ? std::nullopt
               : std::optional(T(sqlite3_column_int64(row, column)));
}

std::optional<WallTime> time_at(sqlite3_stmt* row, int column) {
    const auto time = number_at<microseconds>(row, column);
    return time ? std::optional(WallTime(*time)) : std::nullopt;
}

EventFacts facts_at(sqlite3_stmt* row, const Event& event) {
    if (!number_at<bool>(row, 16)) {
        return facts_of_released(event);
    }
    EventFacts facts{.is_switchover = number_at<bool>(row, 9) == true,
                     .is_failover = number_at<bool>(row, 10) == true,
                     .user = text_at(row, 12),
                     .cause = text_at(row, 17),
                     .reason = text_at(row, 18)};
    if (const auto began = time_at(row, 13)) {
        facts.outage = {.began = *began,
                        .length = number_at<milliseconds>(row, 11),
                        .old_leader = text_at(row, 14),
                        .is_planned = number_at<bool>(row, 15),
                        .is_crash = number_at<bool>(row, 16) == true,
                        .is_estimate = number_at<bool>(row, 19) == true,
                        .is_unconfirmed = number_at<bool>(row, 22) == true};
        if (const auto at_least = number_at<milliseconds>(row, 20)) {
            facts.outage->limits = {*at_least, number_at<milliseconds>(row, 21)};
        } else {
            facts.outage->limits = limits_of_released(*facts.outage);
        }
    }
    return facts;
}

}  // namespace

void bind_value(sqlite3_stmt* statement, int column, std::int64_t number) {
    sqlite3_bind_int64(statement, column, number);
}

void bind_value(sqlite3_stmt* statement, int column, const std::string& text) {
    sqlite3_bind_text(statement, column, text.data(), static_cast<int>(text.size()),
                      SQLITE_TRANSIENT);
}

void bind_value(sqlite3_stmt* statement, int column, WallTime time) {
    sqlite3_bind_int64(statement, column, time.time_since_epoch().count());
}

void bind_value(sqlite3_stmt* statement, int column, milliseconds time) {
    sqlite3_bind_int64(statement, column, time.count());
}

bool run_once(const Statement& statement) {
    const bool is_done = sqlite3_step(statement.get()) == SQLITE_DONE;
    sqlite3_reset(statement.get());
    return is_done;
}

Statement select_events(sqlite3* database, const std::string& rest) {
    return prepare(database, (k_select + rest).c_str());
}

Event event_at(sqlite3_stmt* row) {
    Event event{.id = static_cast<std::uint64_t>(sqlite3_column_int64(row, 0)),
                .at = time_at(row, 1).value_or(WallTime()),
                .ended = time_at(row, 2),
                .store = text_at(row, 3),
                .cluster = text_at(row, 4),
                .kind = text_at(row, 5),
                .member = text_at(row, 6),
                .is_critical = number_at<bool>(row, 7) == true,
                .text = text_at(row, 8)};
    event.facts = facts_at(row, event);
    event.text = with_one_length(event);
    return event;
}

EventWriter::EventWriter(sqlite3* database)
    : event_(prepare(database, "INSERT OR REPLACE INTO event VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)")),
      facts_(prepare(database, "INSERT OR REPLACE INTO event_facts VALUES (?, ?, ?, ?, ?)")),
      details_(prepare(database,
                       "INSERT OR REPLACE INTO event_details VALUES (?, ?, ?, ?, ?, ?, ?, ?)")),
      limits_(prepare(database, "INSERT OR REPLACE INTO outage_limits VALUES (?, ?, ?)")),
      unconfirmed_(prepare(database, "INSERT OR REPLACE INTO unconfirmed_outage VALUES (?)")) {}

bool EventWriter::write(std::int64_t id, const Event& event) {
    bind_all(event_, id, event.at, event.ended, event.store, event.cluster, event.kind,
             event.member, event.is_critical, event.text);
    const EventFacts& facts = event.facts;
    if (facts == EventFacts()) {
        return run_once(event_);
    }
    const Outage outage = facts.outage.value_or(Outage());
    bind_all(facts_, id, facts.is_switchover, facts.is_failover, outage.length, facts.user);
    bind_all(details_, id, facts.outage ? std::optional(outage.began) : std::nullopt,
             outage.old_leader, outage.is_planned, outage.is_crash, facts.cause, facts.reason,
             outage.is_estimate);
    bind_all(limits_, id, outage.limits.at_least, outage.limits.at_most);
    bind_all(unconfirmed_, id);
    return run_once(event_) && run_once(facts_) && run_once(details_) &&
           (!facts.outage || run_once(limits_)) &&
           (!outage.is_unconfirmed || run_once(unconfirmed_));
}

}  // namespace console
