#include "cluster_settings/postgres_settings.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::cluster_settings {
namespace {

using ::testing::IsEmpty;

TEST(PostgresSettings, AreFoundByTheWholeName) {
    ASSERT_EQ(postgres_setting_rules("Work_Mem").size(), 1);
    EXPECT_EQ(postgres_setting_rules("Work_Mem").front().type, SettingType::integer);
    EXPECT_THAT(postgres_setting_rules("mem"), IsEmpty());
    EXPECT_THAT(postgres_setting_rules(""), IsEmpty());
    EXPECT_TRUE(needs_restart("max_connections", 0));
    EXPECT_TRUE(needs_restart("io_method", 180000)) << "newer than the program that is asked";
    EXPECT_FALSE(needs_restart("connections", 0));
    EXPECT_TRUE(needs_restart("autovacuum_max_workers", 170004));
    EXPECT_FALSE(needs_restart("autovacuum_max_workers", 180000)) << "it has slots for them";
}

}  // namespace
}  // namespace patroni::cluster_settings
