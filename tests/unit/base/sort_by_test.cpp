#include "base/sort_by.hpp"

#include <gtest/gtest.h>

#include <string>
#include <tuple>

namespace patroni {
namespace {

using Words = std::vector<std::string>;

TEST(SortBy, KeepsTheOrderOfEqualKeys) {
    Words words{"ccc", "b", "aaa", "a", ""};
    sort_by(words, [](const std::string& word) { return word.size(); });
    EXPECT_EQ(words, (Words{"", "b", "a", "ccc", "aaa"}));
}

TEST(SortBy, AcceptsKeysThatReferToTheItems) {
    Words words{"b", "c", "a"};
    sort_by(words, [](const std::string& word) { return std::tie(word); });
    EXPECT_EQ(words, (Words{"a", "b", "c"}));
}

}  // namespace
}  // namespace patroni
