// conformance/lock_expiry has the scenarios.
#include "topology/lock_expiry.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <limits>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using topology::is_sign_of_stop;
using topology::LockExpiry;

TEST(SignOfStop, IsAFailureAtThePortOfPatroni) {
    EXPECT_TRUE(is_sign_of_stop({.kind = ErrorKind::connect_refused}));
    EXPECT_TRUE(is_sign_of_stop({.kind = ErrorKind::reset}));
    EXPECT_TRUE(is_sign_of_stop({.kind = ErrorKind::timeout, .step = ErrorStep::tls}));
    EXPECT_TRUE(
        is_sign_of_stop({.kind = ErrorKind::timeout, .delivery = Delivery::may_have_been_sent}));
    EXPECT_TRUE(is_sign_of_stop({.kind = ErrorKind::tls, .tls_cause = TlsCause::not_tls}));
    EXPECT_TRUE(is_sign_of_stop({.kind = ErrorKind::http_status, .http_status = 502}));
}

TEST(SignOfStop, IsNoFailureOnTheWayAndNoResponse) {
    EXPECT_FALSE(is_sign_of_stop({.kind = ErrorKind::timeout, .step = ErrorStep::tcp}));
    EXPECT_FALSE(is_sign_of_stop({.kind = ErrorKind::unreachable}));
    EXPECT_FALSE(is_sign_of_stop({.kind = ErrorKind::resolve}));
    EXPECT_FALSE(is_sign_of_stop({.kind = ErrorKind::limit}));
    EXPECT_FALSE(is_sign_of_stop({.kind = ErrorKind::tls, .tls_cause = TlsCause::expired}));
    EXPECT_FALSE(is_sign_of_stop({.kind = ErrorKind::unauthorized, .http_status = 401}));
}

/// A cluster with a failover candidate and the default timing.
class LockExpiryOfLeader : public ::testing::Test {
protected:
    static constexpr LockExpiry::Time k_start{1h};
    static constexpr std::int64_t k_wall_seconds = 1'900'000'000;

    LockExpiryOfLeader() {
        expiry_.set_clock(WallTime(std::chrono::seconds(k_wall_seconds)), k_start);
        expiry_.on_poll(true, false);
    }

    void respond(std::int64_t dcs_last_seen) {
        MemberStatus status;
        status.dcs_last_seen = dcs_last_seen;
        expiry_.on_response(status, k_start, k_start);
    }

    LockExpiry expiry_;
};

TEST_F(LockExpiryOfLeader, ALatePollDoesNotHideAFailure) {
    expiry_.on_failure(true, k_start + 1s);
    respond(k_wall_seconds);
    expiry_.update(k_start + 2s);
    EXPECT_TRUE(expiry_.holds_writes());
}

TEST_F(LockExpiryOfLeader, OnePollWithoutTheCandidateChangesNothing) {
    respond(k_wall_seconds - 5);
    expiry_.on_failure(true, k_start + 1s);
    expiry_.on_poll(false, false);
    EXPECT_EQ(expiry_.due(), k_start + 15s);
    expiry_.on_poll(false, false);
    EXPECT_EQ(expiry_.due(), std::nullopt);
}

TEST_F(LockExpiryOfLeader, AClockInTheFutureDoesNotDelayTheHold) {
    respond(std::numeric_limits<std::int64_t>::max());
    expiry_.on_failure(true, k_start + 1s);
    EXPECT_EQ(expiry_.due(), k_start + 18s);
}

TEST_F(LockExpiryOfLeader, AnOldReadOfTheLockIsNoRenewal) {
    respond(k_wall_seconds);
    expiry_.on_failure(true, k_start + 1s);
    expiry_.update(k_start + 20s);
    expiry_.on_lock_read(k_start + 40s);
    EXPECT_TRUE(expiry_.holds_writes());
    expiry_.on_lock_read(k_start + 41s);
    EXPECT_FALSE(expiry_.holds_writes());
}

TEST_F(LockExpiryOfLeader, ProbesAreNeverDueFasterThanTheBudget) {
    expiry_.set_timing({.ttl = 1s, .loop_wait = 600s});
    respond(k_wall_seconds);
    EXPECT_EQ(expiry_.probe_due(), k_start + 4s);
}

}  // namespace
}  // namespace patroni::testing
