#include "listing/known_overview.hpp"

#include <gtest/gtest.h>

#include <chrono>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

TEST(KnownOverview, IsReadAgainWhenAMemberReturns) {
    const requests::Time start{1h};
    const Origin api{false, {"pg2", 8008}};
    MemberStatus replica;
    replica.cluster_unlocked = true;  // As in the overview.
    observe::Contacts contacts;
    contacts.on_result(api, {replica, WallTime()}, observe::LifeSign::none, start);
    contacts.on_result(api, {Error{.kind = ErrorKind::connect_refused}, WallTime()},
                       observe::LifeSign::refused, start + 1s);

    listing::KnownOverview overview(api, {}, nullptr, false, start + 60s);
    EXPECT_FALSE(overview.change_due());
    contacts.on_result(api, {replica, WallTime()}, observe::LifeSign::none, start + 70s);
    overview.on_contact(contacts.at(api), start + 70s);
    EXPECT_TRUE(overview.is_current());
    EXPECT_TRUE(overview.change_due());

    listing::KnownOverview next(api, {}, nullptr, false, start + 80s);
    contacts.on_sent(api, start + 90s);
    contacts.on_result(api, {replica, WallTime()}, observe::LifeSign::none, start + 95s);
    next.on_contact(contacts.at(api), start + 95s);
    EXPECT_FALSE(next.change_due()) << "a slow member must cause no further requests";
}

}  // namespace
}  // namespace patroni::testing
