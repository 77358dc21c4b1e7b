#include "console/history/event_search.hpp"

#include <gtest/gtest.h>

namespace console {
namespace {

bool finds(std::string_view query) {
    return EventSearch(query).matches(
        {.at = *patroni::Timestamp::parse("2030-01-31T14:03:10Z")->time,
         .store = "eu1",
         .cluster = "payments",
         .kind = "leader",
         .text = "Switchover from pg1 to pg2"});
}

TEST(EventSearch, FindsWordsKindsAndTimes) {
    for (const char* query :
         {"", "SWITCHOVER pg2", "pay", "kind:leader", "store:EU1 cluster:payments", "-kind:change",
          "from:2030-01-31", "to:2030-01-31", "from:2030-01-31T14:03 to:2030-01-31T14:03",
          "from:2030"}) {
        EXPECT_TRUE(finds(query)) << query;
    }
    for (const char* query : {"failover", "kind:change", "cluster:pay", "store:us1", "-switchover",
                              "from:2030-02", "to:2030-01-30", "to:2030-01-31T14:02"}) {
        EXPECT_FALSE(finds(query)) << query;
    }
}

TEST(EventSearch, ReportsUnknownWords) {
    EXPECT_EQ(EventSearch("from:yesterday pg1").unknown_words(),
              std::vector<std::string>{"from:yesterday"});
    for (const char* wrong : {"to:2030-02-30", "from:2030-13", "from:2030-01-31T25",
                              "from:2030-01-31T14:03:00+02:00", "from:203", "to:"}) {
        EXPECT_EQ(EventSearch(wrong).unknown_words().size(), 1U) << wrong;
    }
}

TEST(EventSearch, AcceptsAllKindsOfEvents) {
    for (const char* kind : {"leader", "change", "work", "host_lost", "store_lost",
                             "console_unseen", "two_primaries", "restless"}) {
        EXPECT_TRUE(EventSearch("kind:" + std::string(kind)).unknown_words().empty()) << kind;
    }
    const EventSearch wrong("-kind:nonsense");
    EXPECT_EQ(wrong.unknown_words(), std::vector<std::string>{"-kind:nonsense"});
    EXPECT_FALSE(finds("kind:nonsense")) << "of a newer console, which passes it on";
}

}  // namespace
}  // namespace console
