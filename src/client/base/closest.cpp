#include "base/closest.hpp"

#include "base/text.hpp"
#include "base/utf8.hpp"

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

namespace patroni {
namespace {

/// The Levenshtein distance, in which two swapped letters count as one change.
std::size_t edit_distance(std::u32string_view left, std::u32string_view right) {
    std::vector<std::size_t> row(right.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    std::vector<std::size_t> last = row;
    std::vector<std::size_t> before_last = row;
    for (std::size_t i = 0; i < left.size(); ++i) {
        std::swap(before_last, last);
        std::swap(last, row);
        row[0] = i + 1;
        for (std::size_t k = 0; k < right.size(); ++k) {
            const bool is_same = left[i] == right[k];
            row[k + 1] = std::min({last[k + 1] + 1, row[k] + 1, last[k] + (is_same ? 0U : 1U)});
            if (i > 0 && k > 0 && left[i] == right[k - 1] && left[i - 1] == right[k]) {
                row[k + 1] = std::min(row[k + 1], before_last[k - 1] + 1);
            }
        }
    }
    return row.back();
}

}  // namespace

std::string_view closest(std::string_view word, std::span<const std::string_view> known) {
    constexpr std::size_t k_max_size = 64;
    std::string_view best;
    if (word.size() > k_max_size) {
        return best;
    }
    const std::u32string typed = decode_utf8(to_lower(word));
    // Two changes turn a word of four letters into nearly any other.
    std::size_t best_distance = typed.size() < 5 ? 2 : 3;
    for (const std::string_view candidate : known) {
        const std::size_t distance = edit_distance(typed, decode_utf8(to_lower(candidate)));
        if (distance < best_distance) {
            best_distance = distance;
            best = candidate;
        }
    }
    return best;
}

}  // namespace patroni
