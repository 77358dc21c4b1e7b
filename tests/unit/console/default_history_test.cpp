// Where `patctl serve` stores its history without --history.
#include "console/default_history.hpp"

#include "base/wall_now.hpp"
#include "support/own_file.hpp"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

namespace console {
namespace {

class DefaultHistory : public testing::Test {
protected:
    DefaultHistory() { std::filesystem::create_directories(home_); }
    ~DefaultHistory() override { std::filesystem::remove_all(home_); }

    std::unique_ptr<EventHistory> open(const std::string& hosts = "a", int port = 8010) {
        patroni::client_config::Environment environment;
        environment.variable = [this](const std::string& name) {
            return variables_.contains(name) ? std::optional(variables_.at(name)) : std::nullopt;
        };
        return open_default_history({.sources = {{"etcd3", patroni::Seeds::etcd3(hosts).value()}},
                                     .address = "127.0.0.1:" + std::to_string(port)},
                                    environment, [](const std::string& /*line*/) {});
    }
    static void note(EventHistory& history, const std::string& text) {
        history.write(
            {.id = 1, .at = patroni::wall_now(), .store = "etcd3", .kind = "change", .text = text});
    }
    static std::string noted(const EventHistory& history) {
        const auto events = history.read(1);
        return events.empty() ? "" : events.front().text;
    }

    const std::filesystem::path home_ = patroni::testing::own_file("default-history");
    std::map<std::string, std::string> variables_{{"HOME", home_}};
};

TEST_F(DefaultHistory, IsPrivateAndSurvivesARestartAtAnotherAddress) {
    note(*open("a,b"), "kept");
    EXPECT_EQ(noted(*open("b,a", 9000)), "kept");
    EXPECT_EQ(std::filesystem::status(home_ / ".local/state/patctl").permissions(),
              std::filesystem::perms::owner_all);
}

TEST_F(DefaultHistory, FollowsAnAbsoluteXdgStateHome) {
    note(*open(), "at home");
    variables_["XDG_STATE_HOME"] = "relative";
    EXPECT_EQ(noted(*open()), "at home");
    variables_["XDG_STATE_HOME"] = home_ / "state";
    EXPECT_EQ(noted(*open()), "");
    EXPECT_FALSE(std::filesystem::is_empty(home_ / "state/patctl"));
}

TEST_F(DefaultHistory, IsNotSharedWithAnotherSource) {
    note(*open("a"), "of a");
    EXPECT_EQ(noted(*open("b")), "");
    EXPECT_EQ(noted(*open("a")), "of a");
}

TEST_F(DefaultHistory, StaysWithEachOfTwoConsolesForOneSource) {
    {
        const auto first = open("a", 8010);
        const auto second = open("a", 8011);
        note(*first, "first");
        note(*second, "second");
    }
    const auto second = open("a", 8011);
    EXPECT_EQ(noted(*second), "second");
    EXPECT_EQ(noted(*open("a", 8010)), "first");
}

TEST_F(DefaultHistory, OfAServiceIsThatOfRelease060) {
    std::filesystem::copy_file(
        std::filesystem::path(PATRONI_TEST_DATA).parent_path() / "compat/v0.6.0/stored/history.db",
        home_ / "history.db");
    variables_["STATE_DIRECTORY"] = home_;
    const auto history = open();
    EXPECT_EQ(history->failure(), "");
    EXPECT_EQ(history->read_outages({}, 10).size(), 2U);
    EXPECT_FALSE(history->read_states().empty());
}

TEST_F(DefaultHistory, ReportsWhyNothingIsStored) {
    std::ofstream(home_ / ".local") << "a file";
    EXPECT_EQ(open()->failure(), "Not a directory");

    std::ofstream(home_ / "history.db") << "of another program";
    variables_["STATE_DIRECTORY"] = home_;
    EXPECT_THAT(open()->failure(), testing::HasSubstr("not recognized"));

    variables_.clear();
    const auto homeless = open();
    note(*homeless, "in memory");
    EXPECT_THAT(homeless->failure(), testing::HasSubstr("HOME"));
}

}  // namespace
}  // namespace console
