#include "console/history/event_search.hpp"

#include "console/api/api_documents.hpp"
#include "console/pages/html_pages.hpp"
#include "support/own_file.hpp"

#include <gmock/gmock.h>

#include <filesystem>

namespace console {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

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
    EXPECT_FALSE(finds("kind:nonsense")) << "another console passes it on";
}

patroni::WallTime on_january_31(const std::string& time) {
    return patroni::Timestamp::parse("2020-01-31T" + time + "Z").value().time.value();
}

/// 1: a failover with an outage, 2: an outage of one leader, 3: a leader change without an outage.
std::vector<Event> three_leader_events() {
    EventLog log;
    log.on_leader_change("eu1", "pay",
                         {.at = on_january_31("09:05:10.593"),
                          .from = "pg1",
                          .to = "pg2",
                          .outage = Outage{.began = on_january_31("09:03:40.200"),
                                           .length = std::chrono::seconds(90)}});
    log.on_leader_change(
        "eu1", "pay",
        {.at = on_january_31("15:00:09"),
         .from = "pg2",
         .to = "pg2",
         .outage = Outage{.began = on_january_31("15:00:01"), .length = std::chrono::seconds(8)}});
    log.on_leader_change(
        "eu1", "pay/1",
        {.at = on_january_31("16:00:00"), .from = "pg2", .to = "pg3", .is_planned = std::nullopt});
    return {log.all().begin(), log.all().end()};
}

std::vector<std::uint64_t> ids_found(std::string_view query,
                                     const std::vector<Event>& events = three_leader_events()) {
    const EventSearch search(query);
    EXPECT_THAT(search.unknown_words(), IsEmpty()) << query;
    std::vector<std::uint64_t> ids;
    for (const Event& event : events) {
        if (search.matches(event)) {
            ids.push_back(event.id);
        }
    }
    return ids;
}

TEST(EventSearch, TellsOutagesFromLeaderChanges) {
    for (const char* query : {"outage", "Outages", "kind:outage", "kind: outage"}) {
        EXPECT_THAT(ids_found(query), ElementsAre(1, 2)) << query;
    }
    EXPECT_THAT(ids_found("kind:leader_change"), ElementsAre(1, 3));
    EXPECT_THAT(ids_found("kind:leader"), ElementsAre(1, 2, 3)) << "the field of the API";
}

TEST(EventSearch, FindsAnOutageFromItsStartToItsEnd) {
    for (const char* query :
         {"from:2020-01-31T09:03 to:2020-01-31T09:03", "to:2020-01-31T09:03:40", "2020-01-31 09:04",
          "from:2020-01-31 9:00 to:9:04", "2020-01-31 09:05:10 UTC"}) {
        EXPECT_THAT(ids_found(query), ElementsAre(1)) << query;
    }
    EXPECT_THAT(ids_found("to:2020-01-31T09:03:39"), IsEmpty());
    EXPECT_THAT(ids_found("2020-01-31 09:05:11"), IsEmpty());
}

TEST(EventSearch, AcceptsTimesAsThePageShowsThem) {
    for (const char* query :
         {"from:2020-01-31T09:05:10", "from:2020-01-31T09:05:10Z", "from:2020-01-31 09:05:10",
          "from: 2020-01-31  09:05:10 UTC", "from:2020-01-31T09:05:10.593Z"}) {
        EXPECT_THAT(ids_found(query), ElementsAre(1, 2, 3)) << query;
    }
    EXPECT_THAT(ids_found("from:2020-01-31 09:05:11"), ElementsAre(2, 3));
    EXPECT_EQ(SearchTime::parse("9:05", on_january_31("23:00:00")).value().begin(),
              on_january_31("09:05:00"));
}

TEST(EventSearch, SaysWhyItCannotMatch) {
    EXPECT_THAT(EventSearch("from:2020-02 to:2020-01").hints(),
                ElementsAre(HasSubstr("is before")));
    EXPECT_THAT(EventSearch("from:2200").hints(), ElementsAre(HasSubstr("in the future")));
    EXPECT_THAT(EventSearch("cluster:pa").hints(), ElementsAre(HasSubstr("whole name")));
    EXPECT_THAT(EventSearch("host:db1").hints(), ElementsAre(HasSubstr("The filters are: kind:")));
    EXPECT_THAT(EventSearch("kind:outage", true).hints(), ElementsAre(HasSubstr("Audit has only")));
    EXPECT_THAT(EventSearch("pg1 from:2020-01-31 to:2020-01-31").hints(), IsEmpty());
}

TEST(EventSearch, FindsTheOutagesOfAnotherConsole) {
    const auto events = read_events_document(events_document(three_leader_events(), ""));
    EXPECT_THAT(ids_found("outage to:2020-01-31T09:03", events), ElementsAre(1));
    EXPECT_THAT(ids_found("kind:leader_change", events), ElementsAre(1, 3));
}

TEST(EventSearch, FindsTheOutagesThatRelease060HasStored) {
    const std::string file = patroni::testing::own_file("released.db");
    std::filesystem::remove(file + "-wal");  // Of an earlier run.
    std::filesystem::copy_file(PATRONI_TEST_DATA "/../compat/v0.6.0/stored/history.db", file,
                               std::filesystem::copy_options::overwrite_existing);
    EventLog log;
    log.set_history(EventHistory::open(file, [](const auto&) {}).value());
    const std::vector<Event> events(log.all().begin(), log.all().end());

    EXPECT_THAT(ids_found("", events), ElementsAre(1, 3));
    EXPECT_EQ(log.vanished("etcd3", "shop").size(), 1U);
    EXPECT_THAT(ids_found("outage", events), ElementsAre(1, 3));
    EXPECT_THAT(ids_found("kind:leader_change", events), ElementsAre(3));
    EXPECT_THAT(ids_found("2027-01-05 17:46:58", events), ElementsAre(3)) << "its start";
}

TEST(EventsPage, CountsTheRowsBehindEachLink) {
    EXPECT_THAT(document(events_page(three_leader_events(), {})),
                AllOf(HasSubstr("kind%3Aleader_change\">Leader changes <b>2</b>"),
                      HasSubstr("kind%3Aoutage\">Outages <b>2</b>")));
    EXPECT_THAT(document(events_page(three_leader_events(), {}, "1-1")),
                HasSubstr("Outages <b>2+</b>"))
        << "older events can have more";
}

TEST(EventsPage, LinksToTheClusterAndShowsTheStartOfAnOutage) {
    auto events = three_leader_events();
    events.back().peer = "http://127.0.0.1:8011";
    EXPECT_THAT(document(events_page(events, {})),
                AllOf(HasSubstr("href=\"/c/eu1/pay\""),
                      HasSubstr("href=\"http://127.0.0.1:8011/c/eu1/pay%2F1\""),
                      HasSubstr("began 2020-01-31 09:03:40")));
}

}  // namespace
}  // namespace console
