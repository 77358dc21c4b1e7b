#pragma once

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <type_traits>
#include <utility>
#include <vector>

namespace patroni {

/// A stable sort for large objects. It calculates each key once, and moves each object at most
/// once.
template <class T, class KeyOf>
void sort_by(std::vector<T>& items, KeyOf key_of) {
    std::vector<std::invoke_result_t<KeyOf, const T&>> keys;
    keys.reserve(items.size());
    for (const T& item : items) {
        keys.push_back(key_of(item));
    }
    if (std::ranges::is_sorted(keys)) {
        return;
    }
    std::vector<std::size_t> order(items.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(order,
                             [&](std::size_t a, std::size_t b) { return keys[a] < keys[b]; });
    std::vector<T> sorted;
    sorted.reserve(items.size());
    for (const std::size_t index : order) {
        sorted.push_back(std::move(items[index]));
    }
    items = std::move(sorted);
}

}  // namespace patroni
