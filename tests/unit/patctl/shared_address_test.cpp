#include "doctor/findings.hpp"
#include "patctl/render/status_output.hpp"
#include "unit/patctl/reports.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

TEST(SharedAddress, IsNamedByStatusAndDoctor) {
    auto status = cluster(Verdict::degraded,
                          {healthy("pg1", 1, Role::primary), healthy("pg2", 2, Role::replica)});
    status.problems.push_back({"shared_address", "pg1", "", Severity::critical});
    EXPECT_THAT(to_line(status),
                ::testing::HasSubstr("primary pg1, but writes may go to another member"));
    const auto findings = doctor::patroni_findings({.status = status});
    ASSERT_EQ(findings.size(), 1);
    EXPECT_EQ(findings[0].member, "pg1");
    EXPECT_THAT(findings[0].remedy, ::testing::HasSubstr("postgresql.connect_address"));
}

}  // namespace
}  // namespace patroni::testing
