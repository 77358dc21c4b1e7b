#include "postgres/row_reader.hpp"

#include "base/text.hpp"

namespace patroni::postgres {
namespace {

/// The message of a server is not shown, because it can quote data.
Gap gap_of(const std::optional<QueryFailure>& failure) {
    if (!failure) {
        return {"a query has returned other columns"};
    }
    // Class 57: PostgreSQL has ended the query, for example after statement_timeout.
    if (failure->sqlstate.empty() || failure->sqlstate.starts_with("57")) {
        return {"some queries did not end in time", "Repeat the command"};
    }
    return {"a query has failed with SQLSTATE " + shown_word(failure->sqlstate),
            "The log of that server has the error"};
}

}  // namespace

std::string text_of(const std::optional<std::string>& cell) {
    return cell.value_or("");
}
std::int64_t integer_of(const std::optional<std::string>& cell) {
    return parse_integer<std::int64_t>(text_of(cell)).value_or(0);
}
/// Sizes can be negative for a moment, because positions are read one after the other.
std::uint64_t size_of(const std::optional<std::string>& cell) {
    return static_cast<std::uint64_t>(std::max(integer_of(cell), std::int64_t{0}));
}
bool is_true(const std::optional<std::string>& cell) {
    return cell == "t";
}

Read<Rows> RowReader::query(const std::string& text, std::size_t columns) {
    auto answer = run_(text);
    if (!answer.failure && answer.result.columns.size() == columns) {
        return std::move(answer.result.rows);
    }
    if (answer.failure && answer.failure->sqlstate.empty()) {
        failure_ = answer.failure;
    }
    // Class 42: "Syntax Error or Access Rule Violation".
    if (answer.failure && answer.failure->sqlstate.starts_with("42")) {
        ++refusals_;
        return {};
    }
    gaps_.push_back(gap_of(answer.failure));
    return gaps_.back();
}

Rows RowReader::rows(const std::string& text, std::size_t columns) {
    const Read<Rows> read = query(text, columns);
    return read.seen() != nullptr ? *read.seen() : Rows();
}

}  // namespace patroni::postgres
