#include "topology/possible_successor.hpp"

#include <patroni/problem_kind.hpp>

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

TEST(PossibleSuccessor, IsUnknownIfTheSourceOmitsAMember) {
    ClusterStatus status;
    status.members.emplace_back().name = "pg1";
    EXPECT_EQ(topology::find_successor(status, "pg1", {}), topology::Successor::none);
    status.problems.push_back({problem_kind::unlisted_member, "pg2", ""});
    EXPECT_EQ(topology::find_successor(status, "pg1", {}), topology::Successor::unknown);
}

}  // namespace
}  // namespace patroni::testing
