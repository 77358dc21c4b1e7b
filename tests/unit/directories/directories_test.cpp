#include "support/descriptors.hpp"
#include "unit/directories/properties.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>

namespace patroni::testing::directories {
namespace {

unsigned seed_count() {
    const char* count = std::getenv("PATRONI_TEST_DIRECTORY_SEEDS");
    return count == nullptr ? 32 : static_cast<unsigned>(std::stoul(count));
}

/// Forty clusters can need more than the usual 1024 descriptors.
rlim_t ample_descriptors() {
    rlimit limit{};
    ::getrlimit(RLIMIT_NOFILE, &limit);
    return std::min<rlim_t>(limit.rlim_max, 4096);
}

class GeneratedDirectory : public ::testing::TestWithParam<unsigned> {
    DescriptorLimit descriptors_{ample_descriptors()};
};

TEST_P(GeneratedDirectory, IsReportedTruly) {
    const Scenario scenario = generate_scenario(GetParam());
    SCOPED_TRACE("seed " + std::to_string(GetParam()));
    Violations violations;
    ASSERT_NO_THROW(violations = check_scenario(scenario)) << describe(scenario);
    for (auto& [rule, details] : violations) {
        Scenario shown = scenario;
        if (std::getenv("PATRONI_TEST_DIRECTORY_SHRINK") != nullptr) {
            shown = shrink(scenario, rule);
            details = check_scenario(shown)[rule];
        }
        ADD_FAILURE() << "Violated: " << rule << "\n" << describe(shown) << details;
    }
}

INSTANTIATE_TEST_SUITE_P(Seed, GeneratedDirectory, ::testing::Range(0U, seed_count()));
// A silent container has the name and the port of an ended one. Few seeds have this.
INSTANTIATE_TEST_SUITE_P(RareSeed, GeneratedDirectory, ::testing::Values(219U),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace patroni::testing::directories
