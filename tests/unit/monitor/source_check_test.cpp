// The first mistakes with a source, as a Monitor and a Client report them.
#include "support/failure_of.hpp"
#include "support/scripted_server.hpp"
#include "support/stopwatch.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <thread>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class FirstMistake : public ::testing::Test {
protected:
    FirstMistake() {
        sim_.add_cluster({.members = {"pg1"}, .store = SimulatedStore::etcd2});
        sim_.register_in_etcd("pg");
    }

    static void expect_early_failure(const std::string& source, const std::string& remedy) {
        SCOPED_TRACE(source);
        const Stopwatch clock;
        EXPECT_THAT(failure_of([&] { Monitor(source).select({}, 20s); }).message,
                    HasSubstr(remedy));
        EXPECT_LT(clock.elapsed(), 10s);
        std::string of_client;
        try {
            of_client = Client(source).status(20s).problems.at(0).message;
        } catch (const Failure& failure) {
            of_client = failure.what();
        }
        EXPECT_THAT(of_client, HasSubstr(remedy));
    }

    static Error expect_wait(const std::string& source, const std::string& remedy,
                             const std::string& scope = "") {
        SCOPED_TRACE(source);
        const Stopwatch clock;
        std::vector<std::string> warnings;
        MonitorOptions options;
        options.log = {LogLevel::warning, [&](const LogEvent& event) {
                           if (!event.request) {
                               warnings.emplace_back(event.message);
                           }
                       }};
        Selector selector;
        selector.scope = scope;
        const Error error = failure_of([&] { Monitor(source, options).select(selector, 2500ms); });
        EXPECT_GE(clock.elapsed(), 2500ms);
        EXPECT_THAT(error.message, HasSubstr(remedy));
        EXPECT_THAT(warnings, ElementsAre(HasSubstr(remedy)));
        return error;
    }

    std::string etcd() const { return sim_.etcd().text(); }
    std::string member() const { return sim_.api("pg1").text(); }

    Simulator sim_;
};

TEST_F(FirstMistake, AnotherKindOfSourceFailsEarly) {
    expect_early_failure("http://" + etcd(), "Use etcd3://" + etcd());
    expect_early_failure("etcd3://" + etcd(), "v2 API. Use etcd://" + etcd() + "/service");
    expect_early_failure("etcd://" + etcd() + "/pg-8008", "Use registrator+etcd://");
    expect_early_failure("registrator+etcd://" + etcd() + "/pg-5432", "usually /pg-8008");
}

TEST_F(FirstMistake, TheOtherApiIsNamedBesideOtherClusters) {
    sim_.add_cluster({.scope = "robin", .members = {"pg2"}, .store = SimulatedStore::etcd3});
    Monitor monitor("etcd3://" + etcd());
    const Error error = failure_of([&] { monitor.select({.scope = "batman"}, 20s); });
    EXPECT_EQ(error.kind, ErrorKind::not_found);
    EXPECT_THAT(error.message, HasSubstr("uses etcd's v2 API. Use etcd://" + etcd()));
    EXPECT_THAT(failure_of([&] { monitor.select({.scope = "joker"}, 100ms); }).message,
                HasSubstr("Check its name"));
    EXPECT_EQ(monitor.select({.scope = "robin"}, 20s).postgres, sim_.postgres("pg2"));
    EXPECT_THAT(
        failure_of([&] { Monitor("etcd://" + etcd()).select({.scope = "robin"}, 20s); }).message,
        HasSubstr("uses etcd's v3 API. Use etcd3://" + etcd()));
}

TEST_F(FirstMistake, WrongTlsFailsEarly) {
    sim_.tls("pg1", SimulatedTls::valid);
    expect_early_failure("http://" + member(), "Use https://" + member());
    expect_early_failure("https://" + member(), "member_tls");
    expect_early_failure("registrator+etcd://" + etcd() + "/pg-8008", "Append ?members=https");
    sim_.tls_etcd(SimulatedTls::valid);
    expect_early_failure("etcd://" + etcd(), "Use etcd-tls://");
    expect_early_failure("etcd-tls://" + etcd(), "the CA of the DCS");
}

TEST_F(FirstMistake, TheCaOfTheDcsIsNotThatOfTheMembers) {
    const Stopwatch clock;
    sim_.tls("pg1", SimulatedTls::valid);
    for (const std::string& url :
         {"https://" + member(), "registrator+etcd://" + etcd() + "/pg-8008?members=https"}) {
        SCOPED_TRACE(url);
        Seeds seeds = Seeds::from_url(url).value();
        seeds.tls.ca_file = sim_.ca_certificate();
        EXPECT_THAT(failure_of([&] { Monitor(seeds).select({}, 20s); }).message,
                    HasSubstr("Seeds::tls is only for the DCS"));
    }
    EXPECT_LT(clock.elapsed(), 20s);
}

TEST_F(FirstMistake, AMissingClusterIsAwaited) {
    EXPECT_EQ(expect_wait("etcd://" + etcd() + "/other", "default namespace").kind,
              ErrorKind::timeout);
    EXPECT_EQ(expect_wait("etcd://" + etcd(), "batman", "robin").kind, ErrorKind::timeout);
}

TEST_F(FirstMistake, AStartingContainerIsAwaited) {
    expect_wait(closed_port().text(), "Check the port");
    sim_.fault("pg1", Fault::reset_on_accept());
    expect_wait("http://" + member(), "connection");
    expect_wait("https://" + member(), "connection");
}

TEST_F(FirstMistake, OneWrongEndpointDoesNotEndTheWait) {
    expect_wait(closed_port().text() + "," + etcd(), "this is etcd");
}

TEST_F(FirstMistake, TheMonitorKeepsTrying) {
    const Stopwatch clock;
    sim_.tls("pg1", SimulatedTls::valid);
    Monitor monitor(member());
    failure_of([&] { monitor.select({}, 20s); });
    sim_.tls("pg1", SimulatedTls::off);
    while (!monitor.topology() && clock.elapsed() < 30s) {
        std::this_thread::sleep_for(20ms);
    }
    EXPECT_EQ(monitor.select({}, 20s).postgres, sim_.postgres("pg1"));
}

}  // namespace
}  // namespace patroni::testing
