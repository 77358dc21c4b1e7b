// conformance/lock_expiry has the scenarios.
#include "routing/lock_expiry.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <limits>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using observe::LifeSign;
using routing::LockExpiry;
using routing::Successor;

/// A cluster with a failover candidate and the default timing.
class LockExpiryOfLeader : public ::testing::Test {
protected:
    static constexpr LockExpiry::Time k_start{1h};
    static constexpr std::int64_t k_wall_seconds = 1'900'000'000;

    LockExpiryOfLeader() {
        expiry_.set_clock(WallTime(std::chrono::seconds(k_wall_seconds)), k_start);
        expiry_.on_succession({Successor::possible, k_start});
    }

    void respond(std::int64_t dcs_last_seen) {
        MemberStatus status;
        status.dcs_last_seen = dcs_last_seen;
        expiry_.on_response(status, k_start, k_start);
    }

    void fail(LifeSign sign, LockExpiry::Time now) { expiry_.on_failure(sign, now, now); }

    LockExpiry expiry_;
};

TEST_F(LockExpiryOfLeader, SilenceHoldsWritesWithoutAFailedRequest) {
    expiry_.set_probed(true);
    respond(k_wall_seconds - 5);
    EXPECT_EQ(expiry_.due(), k_start + 15s);
    expiry_.update(k_start + 15s);
    EXPECT_TRUE(expiry_.holds_writes());
}

TEST_F(LockExpiryOfLeader, ASlowLeaderKeepsItsTimeWhileFailsafeModeBegins) {
    expiry_.set_probed(true);
    respond(k_wall_seconds - 19);
    fail(LifeSign::hung, k_start + 5s);
    EXPECT_EQ(expiry_.due(), k_start + 8s);
    fail(LifeSign::refused, k_start + 6s);
    EXPECT_EQ(expiry_.due(), k_start + 1s);
}

TEST_F(LockExpiryOfLeader, AHoldEndsIfAPresumedSuccessorIsNone) {
    expiry_.on_succession({Successor::presumed});
    fail(LifeSign::refused, k_start);
    expiry_.update(k_start);
    EXPECT_TRUE(expiry_.holds_writes());
    expiry_.on_succession({Successor::none});
    expiry_.update(k_start + 1s);
    EXPECT_FALSE(expiry_.holds_writes());
}

TEST_F(LockExpiryOfLeader, AClockInTheFutureDoesNotDelayTheHold) {
    respond(std::numeric_limits<std::int64_t>::max());
    fail(LifeSign::refused, k_start + 1s);
    EXPECT_EQ(expiry_.due(), k_start + 18s);
}

TEST_F(LockExpiryOfLeader, AnOldReadOfTheLockIsNoRenewal) {
    respond(k_wall_seconds);
    fail(LifeSign::refused, k_start + 1s);
    expiry_.update(k_start + 20s);
    expiry_.on_lock_read(k_start + 40s);
    EXPECT_TRUE(expiry_.holds_writes());
    expiry_.on_lock_read(k_start + 41s);
    EXPECT_FALSE(expiry_.holds_writes());
}

TEST_F(LockExpiryOfLeader, AHoldEndsOnlyWithASearch) {
    fail(LifeSign::refused, k_start);
    expiry_.update(k_start);
    expiry_.update(k_start + 1h);
    EXPECT_TRUE(expiry_.holds_writes());
    expiry_.on_succession({Successor::possible, k_start + 1h});
    EXPECT_FALSE(expiry_.holds_writes());
}

}  // namespace
}  // namespace patroni::testing
