// The commands that choose a member for reads.
#include "patctl/commands/member_for_reads.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class ReaderCommands : public ::testing::Test {
protected:
    ReaderCommands() { sim_.add_cluster({}); }

    Printed dsn(std::vector<std::string> options) const {
        options.insert(options.begin(),
                       {"dsn", "etcd3://" + sim_.etcd().text(), "batman", "--role", "replica"});
        return patctl(options);
    }
    std::string keywords_of(const char* member) const {
        const HostPort address = sim_.postgres(member);
        return "host=" + address.host + " port=" + std::to_string(address.port) + "\n";
    }
    std::string uri_of(const std::vector<std::string>& members) const {
        std::string hosts;
        for (const std::string& member : members) {
            hosts += (hosts.empty() ? "" : ",") + sim_.postgres(member).text();
        }
        return "postgresql://" + hosts + "/?target_session_attrs=prefer-standby\n";
    }
    Result<std::string> member_for_psql() const {
        ::patctl::ResolvedSource source;
        source.seeds = Seeds::etcd3(sim_.etcd().text(), "batman").value();
        return ::patctl::member_for_reads(
            source, {.target = Selector::Target::replica, .or_primary = false, .scope = "batman"},
            5s);
    }

    void exclude(const char* member) {
        sim_.tags(member, Value::object({{"noloadbalance", true}}));
        sim_.advance(11s);
    }
    void leave_behind(const char* member) {
        sim_.write(1000);
        sim_.pause_replay(member);
        for (int i = 0; i < 12; ++i) {
            sim_.write(1000);
            sim_.advance(10s);
        }
    }

    Simulator sim_;
};

TEST_F(ReaderCommands, DsnTakesThePrimaryOnlyOnRequest) {
    exclude("pg2");
    EXPECT_EQ(dsn({"--or-primary"}).out, keywords_of("pg3"));
    exclude("pg3");
    EXPECT_EQ(dsn({"--or-primary"}).out, keywords_of("pg1"));
    EXPECT_EQ(dsn({}).code, 1);
}

TEST_F(ReaderCommands, DsnAvoidsOldData) {
    leave_behind("pg2");
    for (int i = 0; i < 5; ++i) {
        EXPECT_EQ(dsn({}).out, keywords_of("pg3"));
        EXPECT_EQ(dsn({"--uri"}).out, uri_of({"pg3", "pg1"}));
    }
    exclude("pg3");
    EXPECT_EQ(dsn({"--or-primary"}).out, keywords_of("pg1"));
    EXPECT_EQ(dsn({}).out, keywords_of("pg2")) << "no other member matches";
}

TEST_F(ReaderCommands, AUriHasOnlyMembersThatMayGetReads) {
    EXPECT_THAT(dsn({"--uri"}).out,
                ::testing::AnyOf(uri_of({"pg2", "pg3", "pg1"}), uri_of({"pg3", "pg2", "pg1"})));
    exclude("pg2");
    EXPECT_EQ(dsn({"--uri"}).out, uri_of({"pg3", "pg1"}));
    exclude("pg3");
    EXPECT_EQ(dsn({"--uri"}).out, uri_of({"pg1"}));
}

TEST_F(ReaderCommands, PsqlTakesNoReplicaThatTheSelectionRefuses) {
    leave_behind("pg2");
    EXPECT_EQ(member_for_psql().value(), "pg3");
    exclude("pg2");
    exclude("pg3");
    EXPECT_THAT(member_for_psql().error().message,
                ::testing::HasSubstr("pg3  has the noloadbalance tag"));
}

TEST_F(ReaderCommands, PsqlNeedsNoConnectionToTheReplica) {
    exclude("pg2");
    sim_.silence("pg3");
    EXPECT_EQ(member_for_psql().value(), "pg3");
}

}  // namespace
}  // namespace patroni::testing
