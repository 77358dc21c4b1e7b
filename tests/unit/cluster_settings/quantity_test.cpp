#include "cluster_settings/quantity.hpp"

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using cluster_settings::number_in;
using cluster_settings::parse_quantity;

TEST(Quantity, MatchesPostgresql) {
    EXPECT_EQ(parse_quantity("100")->number, 100);
    EXPECT_EQ(parse_quantity(" -1 ")->number, -1);
    EXPECT_EQ(parse_quantity("0.5")->number, 0.5);
    EXPECT_EQ(parse_quantity("0x10")->number, 16);
    EXPECT_EQ(parse_quantity("0640")->number, 416);
    EXPECT_EQ(parse_quantity("64 MB")->unit->name, "MB");
    for (const char* none :
         {"", " ", "MB", "0x", "08", "1e", "64mb", "64MBs", "nan", "inf", "1 2"}) {
        EXPECT_FALSE(parse_quantity(none)) << none;
    }
}

TEST(Quantity, ConvertsToTheUnitOfTheParameter) {
    EXPECT_EQ(number_in("64MB", "8kB"), 8192);
    EXPECT_EQ(number_in("64MB", "kB"), 65536);
    EXPECT_EQ(number_in("5min", "s"), 300);
    EXPECT_EQ(number_in("7", "8kB"), 7);
    EXPECT_EQ(number_in("5min", "kB"), std::nullopt);
    EXPECT_EQ(number_in("5min", ""), std::nullopt);
    EXPECT_EQ(number_in("much", "kB"), std::nullopt);
}

}  // namespace
}  // namespace patroni::testing
