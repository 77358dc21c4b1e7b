#include "observe/live_replicas.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

namespace patroni::observe {
namespace {

using namespace std::chrono_literals;

/// The replica pg2 stays at `k_start`. Keys and responses report the position of its leader.
class PositionOfLeader : public ::testing::Test {
protected:
    static constexpr std::uint64_t k_start = 16'000'000;

    PositionOfLeader() {
        replicas_.set_limits({.bytes = 1'000'000});
        PublishedMember& key = keys_.members.emplace_back();
        key.name = "pg2";
        key.role = Role::replica;
        key.position = key.replay_lsn = Lsn(k_start);
        publish(k_start, 0s);
    }

    static SampleTime at(std::chrono::seconds time) { return SampleTime(1h + time); }

    void publish(std::uint64_t position, std::chrono::seconds time) {
        keys_.leader_lsn = Lsn(position);
        replicas_.on_keys(keys_, at(time));
    }

    void respond(std::uint64_t position, std::chrono::seconds sent, std::chrono::seconds ended) {
        MemberStatus status;
        status.role = Role::primary;
        status.location = Lsn(position);
        Contact contact;
        contact.seen.answer = status;
        contact.sent_at = at(sent);
        contact.ended_at = at(ended);
        replicas_.on_leader_response("pg1", contact);
    }

    std::optional<std::uint64_t> lag_at(std::chrono::seconds time) {
        std::vector<TopologyMember> members(1);
        members[0].name = "pg2";
        members[0].role = Role::replica;
        replicas_.judge(members, LiveReplicas::Leader::works, at(time));
        return members[0].lag;
    }

    Cluster keys_;
    LiveReplicas replicas_;
};

// An idle leader does not publish its position again.
TEST_F(PositionOfLeader, IsNotSetBackByAResponseThatAKeyHasOvertaken) {
    publish(k_start + 5'000'000, 2s);
    respond(k_start, 1s, 3s);
    EXPECT_EQ(lag_at(60s), 5'000'000U);
}

// A failover or a restore has discarded WAL.
TEST_F(PositionOfLeader, IsSetBackByALaterRequest) {
    publish(k_start + 5'000'000, 1s);
    respond(k_start, 2s, 3s);
    EXPECT_EQ(lag_at(60s), 0U);
}

}  // namespace
}  // namespace patroni::observe
