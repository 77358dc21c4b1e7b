#include "routing/possible_successor.hpp"

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using observe::LifeSign;
using routing::Successor;

class SuccessionOfAReplica : public ::testing::Test {
protected:
    static constexpr observe::Contact::Time k_leader_responded{1h};

    routing::Succession after(ErrorKind error, LifeSign sign, std::chrono::seconds time) {
        TopologyMember replica;
        replica.api = Origin{false, {"127.0.0.2", 8008}};
        observe::Contacts contacts;
        contacts.on_result(*replica.api, {Error{.kind = error}}, sign, k_leader_responded + time);
        observe::Contact leader;
        leader.responded_at = k_leader_responded;
        return routing::find_succession({&replica}, contacts, leader, {});
    }
};

TEST_F(SuccessionOfAReplica, IsPossibleWhileItIsSlow) {
    const auto found = after(ErrorKind::timeout, LifeSign::hung, 60s);
    EXPECT_EQ(found.successor, Successor::possible);
    EXPECT_FALSE(found.searched_at) << "it may be the new primary";
}

TEST_F(SuccessionOfAReplica, IsUnknownIfNoPacketReachesIt) {
    EXPECT_EQ(after(ErrorKind::timeout, LifeSign::none, 1s).successor, Successor::unknown);
}

TEST_F(SuccessionOfAReplica, IsExcludedOnlyByARecentRefusal) {
    EXPECT_EQ(after(ErrorKind::connect_refused, LifeSign::refused, 1s).successor, Successor::none);
    EXPECT_EQ(after(ErrorKind::connect_refused, LifeSign::refused, -1s).successor,
              Successor::presumed);
}

}  // namespace
}  // namespace patroni::testing
