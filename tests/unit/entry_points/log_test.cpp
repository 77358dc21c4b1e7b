#include <patroni/client.hpp>
#include <patroni/log.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/member.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

namespace patroni::testing {
namespace {

using ::testing::Contains;
using ::testing::Each;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

class Logging : public ::testing::Test {
protected:
    Logging() { sim_.add_cluster({}); }

    Log log(LogLevel level) {
        return {level, [this](const LogEvent& event) { events_.push_back(event); }};
    }
    Seeds seeds() { return Seeds::etcd3(sim_.etcd().text(), "batman").value(); }

    Simulator sim_;
    std::vector<LogEvent> events_;
};

TEST_F(Logging, HasOneEventForEachRequest) {
    Member member(sim_.api("pg1").text(), {.log = log(LogLevel::debug)});
    member.call(RawRequest{.target = "/patroni?token=hush"});
    ASSERT_EQ(events_.size(), 1U);
    const RequestEvent request = events_[0].request.value();
    EXPECT_EQ(events_[0].level, LogLevel::debug);
    EXPECT_EQ(request.endpoint, "http://" + sim_.api("pg1").text());
    EXPECT_EQ(request.method, "GET");
    EXPECT_EQ(request.path, "/patroni");
    EXPECT_EQ(request.http_status, 200);
    EXPECT_GT(request.duration.count(), 0);
    EXPECT_THAT(events_[0].message, Not(HasSubstr("hush")));
}

TEST_F(Logging, WarnsOnlyOfFailedRequests) {
    Client client(seeds(), {.log = log(LogLevel::info)});
    client.status();
    EXPECT_THAT(events_, IsEmpty());
    sim_.kill("pg2");
    client.status();
    ASSERT_THAT(events_, Not(IsEmpty()));
    EXPECT_THAT(events_, Each(Field(&LogEvent::level, LogLevel::warning)));
    EXPECT_EQ(events_[0].request.value().error.value().kind, ErrorKind::connect_refused);
}

TEST_F(Logging, WarnsOnceOfEachOutageOfAMember) {
    Member member(sim_.api("pg2").text(), {.log = log(LogLevel::debug)});
    const auto fail = [&](const char* target) {
        EXPECT_THROW(member.call(RawRequest{.target = target}), Failure);
        return events_.back().level;
    };
    for (int outage = 1; outage <= 2; ++outage) {
        sim_.kill("pg2");
        EXPECT_EQ(fail("/patroni"), LogLevel::warning) << outage;
        EXPECT_EQ(fail("/patroni"), LogLevel::debug) << outage;
        EXPECT_EQ(fail("/history"), LogLevel::debug) << outage;
        sim_.start("pg2");
        member.call(RawRequest{.target = "/liveness"});
    }
}

TEST_F(Logging, HasTheStepsOfARequestOnlyAtTheMostDetailedLevel) {
    const auto step = ::testing::Field(&LogEvent::message, HasSubstr("request sent"));
    Member(sim_.api("pg1").text(), {.log = log(LogLevel::debug)}).call(GetStatus{});
    EXPECT_THAT(events_, ::testing::ElementsAre(Not(step)));
    Member(sim_.api("pg1").text(), {.log = log(LogLevel::trace)}).call(GetStatus{});
    EXPECT_THAT(events_, Contains(step));
}

TEST_F(Logging, OfAMonitorHasItsEvents) {
    {
        Monitor monitor(seeds(), {.log = log(LogLevel::info)});
        monitor.select();
        sim_.promote("pg2");
        monitor.select({.names = {"pg2"}});
    }
    EXPECT_THAT(events_, Contains(Field(&LogEvent::message, HasSubstr("batman: writable pg2"))));
    EXPECT_THAT(events_, Contains(::testing::AllOf(Field(&LogEvent::message, HasSubstr("cut pg1")),
                                                   Field(&LogEvent::level, LogLevel::warning))));
}

TEST_F(Logging, OfATaskCoversTheDcsAndTheMembers) {
    Maintenance maintenance(seeds(), {.member = {.log = log(LogLevel::debug)}});
    EXPECT_TRUE(maintenance.run(ReloadMembers{}).succeeded());
    for (const char* path : {"/v3/kv/range", "/patroni", "/reload"}) {
        EXPECT_THAT(events_, Contains(Field(&LogEvent::message, HasSubstr(path))));
    }
}

}  // namespace
}  // namespace patroni::testing
