// What users have stored with a release opens today, whole. Its own programs wrote these files;
// the oldest ones of `patctl serve --history` are in tests/data/history.
#include "check_patroni/state_file.hpp"
#include "config/known_members.hpp"
#include "console/history/event_history.hpp"
#include "console/site/access.hpp"
#include "support/own_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

namespace {

namespace fs = std::filesystem;
using ::testing::ElementsAre;

/// A release, and what its files contain.
struct Release {
    std::string commit;
    std::string configuration_hash;
    std::string token;
};

void PrintTo(const Release& release, std::ostream* out) {
    *out << release.commit;
}

/// A copy of what a release stored, because some files are opened for writing.
class StoredFiles : public ::testing::TestWithParam<Release> {
protected:
    StoredFiles() {
        fs::remove_all(folder_);
        fs::copy(
            fs::path(PATRONI_TEST_DATA).parent_path() / "compat" / GetParam().commit / "stored",
            folder_, fs::copy_options::recursive);
    }
    ~StoredFiles() override { fs::remove_all(folder_); }

    std::string file(const std::string& name) const { return folder_ / name; }

    const fs::path folder_ = patroni::testing::own_file("stored");
};

TEST_P(StoredFiles, TellWhatTheChecksRemember) {
    EXPECT_EQ(check_patroni::StateFile(file("timeline.state")).find("timeline"), patroni::Value(3));
    EXPECT_EQ(check_patroni::StateFile(file("configuration.state")).find("hash"),
              patroni::Value(GetParam().configuration_hash));
}

TEST_P(StoredFiles, TellWhoMayComeToTheConsole) {
    console::Access access;
    ASSERT_TRUE(access.read_tokens(file("tokens")));
    patroni::protocol::Request request;
    request.headers = {{"Authorization", "Bearer " + GetParam().token}};
    EXPECT_EQ(access.visitor(request, "127.0.0.1").name, "anna");
}

TEST_P(StoredFiles, TellWhichMembersWereFoundLast) {
    patroni::config::Environment environment;
    environment.variable = [this](const std::string& name) {
        return name == "XDG_CACHE_HOME" ? std::optional(file("cache")) : std::nullopt;
    };
    const auto known = patroni::config::load_known_members(
        patroni::Seeds::etcd3("127.0.0.1:2379", "demo").value(), environment);
    std::vector<std::string> names;
    for (const auto& member : known.members) {
        names.push_back(member.name.value() + " " + member.api.value().text() + " " +
                        member.postgres.value().text());
    }
    EXPECT_THAT(names, ElementsAre("pg1 http://127.0.0.1:1 127.0.0.1:5432",
                                   "pg2 http://127.0.0.1:2 127.0.0.2:5432"));
}

TEST_P(StoredFiles, TellWhatHappened) {
    if (GetParam().commit == "a66eb7d") {
        return;  // See tests/data/history.
    }
    const auto history = console::EventHistory::open(file("history.db"), [](const std::string&) {});
    ASSERT_TRUE(history) << to_line(history.error());
    const auto events = (*history)->read(10);
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events.front().member, "pg2");
}

INSTANTIATE_TEST_SUITE_P(
    Of, StoredFiles,
    ::testing::Values(Release{"a66eb7d", "204883da56c8aac17e58501bb8fbeee7",
                              "1ebaafcf334206959e4b2b595ab08630ef6cc056ac0e31183e11899b7e078ce2"},
                      Release{"f37cc00e", "34727c28ff91464a9df36e011b3c3a02",
                              "12bae95a3eef1245b768ade93842a931d09f4dbddbcb3aaa2ea4e05725450ed7"}));

// 0.2.0 added outages and the reasons of silences to the history.
TEST(StoredHistory, KeepsOutagesAndReasons) {
    const fs::path file = patroni::testing::own_file("history-0.2.0.db");
    fs::copy_file(fs::path(PATRONI_TEST_DATA).parent_path() / "compat/v0.2.0/stored/history.db",
                  file, fs::copy_options::overwrite_existing);
    const auto history = console::EventHistory::open(file, [](const std::string&) {});
    ASSERT_TRUE(history) << to_line(history.error());

    const auto events = (*history)->read(10);
    ASSERT_EQ(events.size(), 2U);
    EXPECT_EQ(events.back().facts.reason, "patching");
    const auto outages = (*history)->read_outages({}, 10);
    ASSERT_EQ(outages.size(), 1U);
    EXPECT_EQ(outages.front().member, "pg2");
    EXPECT_TRUE(outages.front().facts.is_switchover);
    const console::Outage outage = outages.front().facts.outage.value();
    EXPECT_EQ(outage.limits.at_least.count(), 0);
    EXPECT_EQ(outage.limits.at_most, outage.length);
    EXPECT_TRUE((*history)->read_states().contains({"eu1", "demo"}));
}

}  // namespace
