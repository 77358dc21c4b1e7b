#pragma once

#include "base/read.hpp"
#include "postgres/connection.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patroni::postgres {

using Rows = std::vector<QueryResult::Row>;

// NULL is empty, 0 or false.
std::string text_of(const std::optional<std::string>& cell);
std::int64_t integer_of(const std::optional<std::string>& cell);
std::uint64_t size_of(const std::optional<std::string>& cell);
bool is_true(const std::optional<std::string>& cell);

/// Runs queries, checks the number of their columns, and collects their failures.
class RowReader {
public:
    /// `gaps` gets those of the queries that should have worked. It must outlive this object.
    RowReader(Query run, std::vector<Gap>& gaps) : run_(std::move(run)), gaps_(gaps) {}

    /// A query that this user may not run, or that this version lacks, counts as not attempted.
    Read<Rows> query(const std::string& text, std::size_t columns);
    /// For a part that only shows what is there.
    Rows rows(const std::string& text, std::size_t columns);

    /// Converts each row.
    template <class Items, class Convert>
    Read<Items> read_all(const std::string& text, std::size_t columns, Convert convert) {
        const Read<Rows> read = query(text, columns);
        if (read.whole() == nullptr) {
            return read.gap() ? Read<Items>(read.failure()) : Read<Items>();
        }
        Items items;
        std::ranges::transform(*read.whole(), std::inserter(items, items.end()), convert);
        return items;
    }

    /// Set if the connection has failed.
    const std::optional<QueryFailure>& failure() const noexcept { return failure_; }
    /// The number of queries that count as not attempted.
    int refusals() const noexcept { return refusals_; }

private:
    Query run_;
    std::vector<Gap>& gaps_;
    std::optional<QueryFailure> failure_;
    int refusals_ = 0;
};

}  // namespace patroni::postgres
