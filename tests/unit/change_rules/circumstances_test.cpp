#include "change_rules/circumstances.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace patroni::testing {
namespace {

change_rules::Circumstances with_risks(const std::vector<std::string>& risks) {
    std::vector<Finding> findings;
    findings.reserve(risks.size());
    for (const std::string& risk : risks) {
        findings.push_back({.kind = Finding::Kind::risk, .message = risk, .risk = risk});
    }
    return {findings, {}, std::nullopt, {}};
}

TEST(ApprovalOfARisk, CoversNoOtherRisk) {
    const std::string approved = with_risks({"update_pending"}).marks();
    EXPECT_EQ(with_risks({"update_pending"}).find_new(approved), std::nullopt);
    EXPECT_EQ(with_risks({"update_pending", "dropped_slots"}).find_new(approved),
              "it has a new warning: dropped_slots");
}

TEST(ApprovalOfARisk, IsNotNeededForALongTransaction) {
    EXPECT_EQ(with_risks({"old_transaction"}).find_new(""), std::nullopt);
}

}  // namespace
}  // namespace patroni::testing
