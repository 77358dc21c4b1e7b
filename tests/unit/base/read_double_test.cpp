#include "base/read_double.hpp"

#include <gtest/gtest.h>

#include <string_view>

namespace patroni {
namespace {

TEST(ReadDouble, HasTheRulesOfFromChars) {
    constexpr double k_unchanged = 7;
    const struct {
        std::string_view text;
        double number;
        std::ptrdiff_t length;
        std::errc error = {};
    } table[] = {
        {"2.5s", 2.5, 3},
        {"-1e3 MB", -1000, 4},
        {"1e", 1, 1},
        {"0x10", 0, 1},
        {"4.9e-324", 4.9e-324, 8},
        {"1e999", k_unchanged, 5, std::errc::result_out_of_range},
        {"1e-999", k_unchanged, 6, std::errc::result_out_of_range},
        {"+1", k_unchanged, 0, std::errc::invalid_argument},
        {" 1", k_unchanged, 0, std::errc::invalid_argument},
        {"", k_unchanged, 0, std::errc::invalid_argument},
    };
    for (const auto& row : table) {
        double number = k_unchanged;
        const auto read = read_double(row.text.data(), row.text.data() + row.text.size(), number);
        EXPECT_EQ(number, row.number) << row.text;
        EXPECT_EQ(read.ptr - row.text.data(), row.length) << row.text;
        EXPECT_EQ(read.ec, row.error) << row.text;
    }
}

}  // namespace
}  // namespace patroni
