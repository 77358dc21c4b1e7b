// Each test begins at the real date, however much time the earlier ones have skipped.
#include "virtual_clock/virtual_clock.hpp"

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

class DateReset final : public ::testing::EmptyTestEventListener {
    void OnTestStart(const ::testing::TestInfo& /*test*/) override {
        VirtualClock::current()->reset_date();
    }
};

[[maybe_unused]] const bool k_is_added = [] {
    ::testing::UnitTest::GetInstance()->listeners().Append(new DateReset);
    return true;
}();

}  // namespace
}  // namespace patroni::testing
