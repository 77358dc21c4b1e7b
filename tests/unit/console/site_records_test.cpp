// The lists of events and silences.
#include "base/wall_now.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "support/own_file.hpp"
#include "support/scripted_server.hpp"
#include "unit/console/console_fleet.hpp"

#include <filesystem>

namespace console {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST_F(ConsoleFleet, SilencesTheClusterOfOneDcs) {
    sim_.add_cluster({.scope = "one", .members = {"a1"}});
    fleet_.add("staging", patroni::Seeds::etcd3(sim_.etcd().text()).value(), {}, "");
    watch();
    ASSERT_TRUE(run_until([&] { return fleet_.find("eu1", "one").has_value(); }));
    std::string log;
    Site site(runtime_, fleet_, with_operator_anna(),
              {.audit = [&](const std::string& line) { log += line; }});
    const auto silence = [&](const std::string& path, const std::string& fields) {
        return post(site, "/api/v1/" + path, "anna", R"({"scope":"one")" + fields + "}");
    };
    const auto page_of = [&](const std::string& path) { return get(site, path, "User: anna\r\n"); };
    EXPECT_THAT(silence("silences", R"(,"seconds":60)"), HasSubstr(" 409 "));
    EXPECT_THAT(silence("silences", R"(,"seconds":60,"store":"staging","reason":"<new disk>")"),
                HasSubstr(" 201 "));
    EXPECT_THAT(page_of("/api/v1/silences"), AllOf(HasSubstr("staging"), Not(HasSubstr("eu1"))));
    EXPECT_THAT(page_of("/silences"),
                AllOf(HasSubstr("&lt;new disk&gt;"), HasSubstr("End the silence"),
                      HasSubstr("<span class=user>anna")));
    EXPECT_THAT(log, HasSubstr("<new disk>"));
    EXPECT_THAT(silence("silences/end", R"(,"store":"staging")"), HasSubstr(" 201 "));
    EXPECT_THAT(page_of("/silences"), Not(HasSubstr("End the silence")));
    EXPECT_THAT(get(site, "/"), HasSubstr(" 403 "));
    EXPECT_THAT(page_of("/audit"),
                AllOf(HasSubstr("new disk"), HasSubstr("ends the silence of one"),
                      HasSubstr("failed login")));
}

TEST_F(ConsoleFleet, PagesThroughAllStoredEvents) {
    const std::string file = patroni::testing::own_file("many.db");
    std::filesystem::remove(file);  // Of an earlier run.
    const auto now = patroni::wall_now();
    for (const std::uint64_t first : {1U, 6001U}) {
        const auto history = EventHistory::open(file, [](const auto&) {}).value();
        for (std::uint64_t id = first; id < first + 6000; ++id) {  // All in the same millisecond.
            history->write({.id = id,
                            .at = now,
                            .ended = now,
                            .store = "eu1",
                            .cluster = id % 1000 == 0 ? "rare" : "other",
                            .kind = "lagging"});
        }
    }
    fleet_.set_history(EventHistory::open(file, [](const auto&) {}).value());
    Site site(runtime_, fleet_, Access());
    std::vector<std::uint64_t> ids;
    for (std::string next; ids.empty() || !next.empty();) {
        const std::string text = get(site, "/api/v1/events?q=cluster:rare&limit=5&before=" + next);
        const auto document = patroni::codec::parse_json(text.substr(text.find('{'))).value();
        std::ranges::transform(read_events_document(document), std::back_inserter(ids), &Event::id);
        ASSERT_FALSE(ids.empty());
        next = patroni::codec::text_field(document, "next");
    }
    EXPECT_EQ(ids.size(), 12U);
    EXPECT_EQ(ids.back(), 1000U);
    EXPECT_THAT(get(site, "/events?before=x"), HasSubstr(" 400 "));
}

TEST_F(ConsoleFleet, ReportsAPeerWithAnotherFormat) {
    const patroni::testing::ScriptedServer peer([](const patroni::testing::SeenRequest&) {
        return patroni::testing::http_answer(200, R"({"format":"patroni.other/9"})");
    });
    Site site(runtime_, fleet_, Access(), {}, {.consoles = {{.address = peer.address()}}});
    for (const char* path : {"/api/v1/fleet", "/api/v1/events"}) {
        EXPECT_THAT(get(site, path), HasSubstr("Run the same version of patctl serve there"))
            << path;
    }
}

TEST(EventsPage, GroupsByDayAndCutsLongNames) {
    const patroni::WallTime now = patroni::wall_now();
    const std::string name = "päyments-" + std::string(300, 'x') + "-eu-7";
    const std::string text = document(events_page(
        {{.at = now, .store = "eu1", .cluster = name, .kind = "change"},
         {.at = now - std::chrono::days(1), .store = "eu1", .cluster = "b", .kind = "lagging"},
         {.at = now - std::chrono::days(1), .store = "eu1", .cluster = "b", .kind = "lagging"}},
        {.words = "store:eu1"}));
    EXPECT_LT(text.find(">Today<"), text.find(">Yesterday<"));
    EXPECT_EQ(text.find(">Yesterday<"), text.rfind(">Yesterday<"));
    EXPECT_THAT(text, AllOf(HasSubstr(">päyments-xxxxx"), HasSubstr("x…x"), HasSubstr("x-eu-7<")));
    EXPECT_THAT(text, HasSubstr("kind%3Alagging\">Receive lag <b>2</b>"));
}

}  // namespace
}  // namespace console
