#include "pool/pool_position.hpp"

#include "base/text.hpp"
#include "base/wal_page.hpp"

#include <algorithm>

namespace patroni {
namespace {

constexpr std::size_t k_wal_file_name_size = 24;
constexpr std::size_t k_timeline_digits = 8;
constexpr std::uint64_t k_wal_page_header_bytes = 24;
constexpr std::uint64_t k_wal_segment_header_bytes = 40;
constexpr std::uint64_t k_min_wal_segment_bytes = 1U << 20U;

}  // namespace

std::optional<std::int64_t> timeline_of_wal_file(std::string_view name) {
    if (name.size() != k_wal_file_name_size) {
        return std::nullopt;
    }
    return parse_integer<std::int64_t>(name.substr(0, k_timeline_digits), 16);
}

std::optional<CommitPosition> position_before_commit(std::string_view response) {
    const auto words = split(response, ' ');
    const auto timeline = timeline_of_wal_file(words.front());
    if (!timeline || words.size() != 2) {
        return std::nullopt;
    }
    return CommitPosition{.timeline = *timeline, .lower = Lsn::parse(words.back())};
}

/// If the last record fills its page, the insert position is behind the header of the next page.
/// A replica reports the end of the record, so it would not reach that position. A commit record is
/// longer than the header, so the result is an upper bound with any page size.
std::optional<Lsn> upper_bound_of_commit(std::string_view response) {
    const std::optional<Lsn> inserted = Lsn::parse(response);
    if (inserted && inserted->bytes() % k_wal_page_bytes == k_wal_page_header_bytes) {
        return Lsn(inserted->bytes() - k_wal_page_header_bytes);
    }
    // After a WAL switch. No whole record fits between the ends of the two kinds of header.
    if (inserted && inserted->bytes() % k_min_wal_segment_bytes == k_wal_segment_header_bytes) {
        return Lsn(inserted->bytes() - k_wal_segment_header_bytes);
    }
    return inserted;
}

bool is_history_of(const History& history, std::int64_t timeline) {
    return history.unreadable == 0 && !history.entries.empty() &&
           history.entries.back().timeline == timeline - 1;
}

CommitFate fate_of_commit(const CommitPosition& position, const History& history) {
    const auto end = std::ranges::find(history.entries, position.timeline, &HistoryEntry::timeline);
    if (end == history.entries.end()) {
        // The cluster has left out this timeline, unless `max_timelines_history` has removed it.
        const bool is_left_out =
            !history.entries.empty() && history.entries.front().timeline < position.timeline;
        return is_left_out && position.lower ? CommitFate::discarded : CommitFate::uncertain;
    }
    if (position.upper && end->lsn >= *position.upper) {
        return CommitFate::kept;
    }
    if (position.lower && end->lsn <= *position.lower) {
        return CommitFate::discarded;
    }
    return CommitFate::uncertain;
}

}  // namespace patroni
