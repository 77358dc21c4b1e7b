// Events as rows of the history file.
#pragma once

#include "console/history/event.hpp"
#include "console/history/history_file.hpp"

#include <cstdint>
#include <string>

namespace console {

/// `rest` continues a query of all columns, which have the names of the tables.
Statement select_events(sqlite3* database, const std::string& rest);
/// `row` is one of `select_events`.
Event event_at(sqlite3_stmt* row);

class EventWriter {
public:
    explicit EventWriter(sqlite3* database);
    /// Returns false after an error.
    bool write(std::int64_t id, const Event& event);

private:
    Statement event_;
    Statement facts_;
    Statement details_;
    Statement limits_;
    Statement unconfirmed_;
};

/// Runs a statement without a result, and resets it. Returns false after an error.
bool run_once(const Statement& statement);

void bind_value(sqlite3_stmt* statement, int column, std::int64_t number);
void bind_value(sqlite3_stmt* statement, int column, const std::string& text);
void bind_value(sqlite3_stmt* statement, int column, patroni::WallTime time);
void bind_value(sqlite3_stmt* statement, int column, std::chrono::milliseconds time);
template <class T>
void bind_value(sqlite3_stmt* statement, int column, const std::optional<T>& value) {
    value ? bind_value(statement, column, *value) : void(sqlite3_bind_null(statement, column));
}

/// Binds the values in order.
template <class... Values>
void bind_all(const Statement& statement, const Values&... values) {
    int column = 0;
    (bind_value(statement.get(), ++column, values), ...);
}

}  // namespace console
