// The table conformance/pooler_logins.txt, which also tests the packages for Python and Go.
#include <patroni/types/pool_driver.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

namespace patroni::testing {
namespace {

TEST(PoolerLogins, EachRejectionHasTheSqlstateOfTheTable) {
    std::ifstream table(PATRONI_CONFORMANCE_FILES "/pooler_logins.txt");
    std::string message;
    ASSERT_TRUE(std::getline(table, message)) << "the heading";
    for (std::string sqlstate; table >> sqlstate && std::getline(table >> std::ws, message);) {
        std::ranges::replace(message, '*', '/');
        EXPECT_EQ(detail::sqlstate_of_pooler_login(message), sqlstate) << message;
    }
}

TEST(PoolerLogins, AnyOtherMessageIsTemporary) {
    for (const char* message : {"", "server login has been failing, try again later",
                                "not allowed yet", "query failed: no such user"}) {
        EXPECT_EQ(detail::sqlstate_of_pooler_login(message), std::nullopt) << message;
    }
}

}  // namespace
}  // namespace patroni::testing
