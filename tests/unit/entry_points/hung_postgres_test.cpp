// GET /patroni blocks a thread of Patroni while its PostgreSQL is hung, so clients do not send it.
#include "base/logging.hpp"
#include "codec/roster_types.hpp"
#include "observe/member_notes.hpp"

#include <patroni/client.hpp>
#include <patroni/member.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::Not;

class ClientsOfAHungPostgres : public ::testing::Test {
protected:
    void SetUp() override { sim_.add_cluster({}); }

    Seeds dcs() const { return Seeds::etcd3(sim_.etcd().text(), "batman").value(); }
    std::string url(const char* member) const { return "http://" + sim_.api(member).text(); }

    /// The first run must have time to connect, and then waits for most of its limit.
    static MemberHealth until_hung(Client& client, const char* member) {
        for (auto limit = 300ms;; limit *= 2) {
            try {
                const MemberHealth found = *client.status(limit).clusters.at(0).find(member);
                if (observe::notes_of(found).is_postgres_hung || limit > 30s) {
                    return found;
                }
            } catch (const Failure&) {
                if (limit > 30s) {
                    throw;
                }
            }
        }
    }

    Simulator sim_;
};

TEST_F(ClientsOfAHungPostgres, ARepeatedStatusDoesNotQueryItsPatroniUntilItResponds) {
    Client client(dcs());
    client.status(60s);
    sim_.hang_postgres("pg2");
    const auto before = sim_.traffic("pg2").requests;
    const MemberHealth hung = until_hung(client, "pg2");
    EXPECT_TRUE(observe::notes_of(hung).is_postgres_hung);
    EXPECT_THAT(hung.reasons, ::testing::ElementsAre("no_answer"));
    // This does not take the minute, because the first connection is still unanswered.
    EXPECT_TRUE(
        observe::notes_of(client.status(60s).clusters.at(0).member("pg2")).is_postgres_hung);
    EXPECT_EQ(sim_.traffic("pg2").requests, before);

    sim_.hang_postgres("pg2", false);
    const auto deadline = std::chrono::steady_clock::now() + 60s;
    while (!client.status(60s).clusters.at(0).find("pg2")->healthy) {
        ASSERT_LT(std::chrono::steady_clock::now(), deadline);
    }
}

TEST_F(ClientsOfAHungPostgres, ANewRunChecksAMemberThatDidNotRespondToTheLastOne) {
    RosterState known{.members = to_entries(Client(dcs()).discover(60s).members)};
    known.found_at =
        std::chrono::time_point_cast<WallTime::duration>(std::chrono::system_clock::now());
    known.members.at(1).memory.silent_since = known.found_at;
    sim_.hang_postgres("pg2");
    const auto before = sim_.traffic("pg2").requests;
    ClientOptions options;
    options.known = to_known(known);
    Client client(dcs(), options);
    EXPECT_TRUE(observe::notes_of(until_hung(client, "pg2")).is_postgres_hung);
    EXPECT_EQ(sim_.traffic("pg2").requests, before);
}

TEST_F(ClientsOfAHungPostgres, AMemberUrlIsCheckedAfterItsKeyHasExpired) {
    Client client(Seeds::api(url("pg1") + "," + url("pg2")).value());
    client.status(60s);
    sim_.hang_postgres("pg2");
    const auto before = sim_.traffic("pg2").requests;
    EXPECT_TRUE(observe::notes_of(until_hung(client, "pg2")).is_postgres_hung);
    sim_.expire();
    sim_.promote("pg3");  // So that the client reads the list of members again.
    for (int round = 0; round < 3; ++round) {
        client.status(60s);
    }
    EXPECT_EQ(sim_.traffic("pg2").requests, before);
}

TEST_F(ClientsOfAHungPostgres, AMemberUrlIsNotQueriedWhenTheOtherMembersFail) {
    std::vector<std::string> trace;
    ClientOptions options;
    options.log = trace_log([&](std::string_view line) { trace.emplace_back(line); });
    Client client(Seeds::api(url("pg1") + "," + url("pg2")).value(), options);
    client.status(60s);
    sim_.hang_postgres("pg1");
    EXPECT_TRUE(observe::notes_of(until_hung(client, "pg1")).is_postgres_hung);
    sim_.kill("pg2");
    sim_.kill("pg3");
    trace.clear();
    for (int round = 0; round < 3; ++round) {
        EXPECT_EQ(client.status(5s).clusters.at(0).verdict, Verdict::unknown);
    }
    EXPECT_THAT(trace, Contains(HasSubstr(url("pg2") + " GET /patroni")));
    EXPECT_THAT(trace, Not(Contains(HasSubstr(url("pg1") + " GET /patroni"))));
}

TEST_F(ClientsOfAHungPostgres, AMonitorNeitherQueriesNorSelectsIt) {
    sim_.hang_postgres("pg1");
    const auto before = sim_.traffic("pg1").requests;
    Monitor monitor(dcs());
    monitor.select({.target = Selector::Target::replica}, 60s);  // Now it knows the cluster.
    EXPECT_THROW(monitor.select({}, 1500ms), Failure);
    EXPECT_EQ(sim_.traffic("pg1").requests, before);
}

}  // namespace
}  // namespace patroni::testing
