// The table conformance/own_commits.txt, which also tests the packages for Python and Go.
#include <patroni/types/pool_driver.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

namespace patroni::testing {
namespace {

TEST(OwnCommit, IsFoundAsInTheTable) {
    std::ifstream table(PATRONI_CONFORMANCE_FILES "/own_commits.txt");
    std::string statement;
    ASSERT_TRUE(std::getline(table, statement)) << "the heading";
    for (std::string commits; table >> commits && std::getline(table >> std::ws, statement);) {
        std::ranges::replace(statement, '~', '\n');
        EXPECT_EQ(detail::has_commit(statement), commits == "yes") << statement;
    }
}

}  // namespace
}  // namespace patroni::testing
