// Which requests the servers get while they are in trouble.
#include "base/wall_now.hpp"
#include "client_config/known_members.hpp"
#include "codec/roster_types.hpp"
#include "discovery/discover.hpp"
#include "monitor/known_members_writer.hpp"
#include "status/seed_members.hpp"
#include "status/status_round.hpp"
#include "support/scripted_server.hpp"
#include "support/test_with_folder.hpp"

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <boost/asio/io_context.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <set>
#include <string>
#include <thread>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::Each;

/// A primary that blocks the same paths as Patroni does.
class LonePrimary {
public:
    std::atomic<bool> has_dcs = true;
    std::atomic<bool> is_hung = false;
    std::atomic<bool> has_keys = true;

    std::string url() const { return "http://" + server_.text(); }
    Origin api() const { return {false, server_.address()}; }
    std::vector<std::string> targets() const { return server_.targets(); }
    std::ptrdiff_t count(const char* target) const { return std::ranges::count(targets(), target); }

private:
    std::optional<std::string> respond(const SeenRequest& request) const {
        if (request.target == "/patroni") {
            return is_hung ? std::nullopt : std::optional(python_answer(200, status()));
        }
        if (!has_dcs) {
            return std::nullopt;
        }
        if (!has_keys) {
            return python_answer(200, R"({"scope": "demo", "members": []})");
        }
        if (request.target == "/config") {
            return python_answer(200, R"({"ttl": 30, "failsafe_mode": true})");
        }
        return python_answer(
            200,
            R"({"scope": "demo", "members": [{"name": "pg1", "role": "leader", )"
            R"("state": "running", "host": "127.0.0.1", "port": 1, "timeline": 1, "api_url": ")" +
                url() + R"(/patroni"}]})");
    }

    std::string status() const {
        const auto seen =
            std::chrono::floor<std::chrono::seconds>(wall_now()) - (has_dcs ? 0s : 21s);
        return R"({"state": "running", "role": "primary", "timeline": 1, "dcs_last_seen": )" +
               std::to_string(seen.time_since_epoch().count()) +
               (has_keys ? "" : R"(, "cluster_unlocked": true)") +
               (has_dcs ? "" : R"(, "cluster_unlocked": true, "failsafe_mode_is_active": true)") +
               R"(, "patroni": {"version": "4.1.5", "scope": "demo", "name": "pg1"}})";
    }

    ScriptedServer server_{[this](const SeenRequest& request) { return respond(request); }};
};

Seeds seeds_of(const LonePrimary& member, Seeds::Kind kind) {
    Seeds seeds = Seeds::members(member.url()).value();
    seeds.kind = kind;
    return seeds;
}

class LoadWithoutDcsSource : public ::testing::TestWithParam<Seeds::Kind> {
protected:
    LonePrimary member_;
    Client client_{seeds_of(member_, GetParam())};
};

TEST_P(LoadWithoutDcsSource, ARepeatedStatusReadsTheClusterOnce) {
    const auto start = std::chrono::steady_clock::now();
    for (int round = 0; round < 5; ++round) {
        EXPECT_EQ(client_.status(30s).clusters.at(0).lock_holder, "pg1");
    }
    const auto allowed = 1 + (std::chrono::steady_clock::now() - start) / 24s;
    EXPECT_LE(member_.count("/cluster"), allowed);
    EXPECT_LE(member_.count("/config"), allowed);
}

TEST_P(LoadWithoutDcsSource, StatusSendsNoBlockingRequestDuringAnOutage) {
    client_.status(30s);
    member_.has_dcs = false;
    for (int round = 0; round < 3; ++round) {
        const ClusterStatus cluster = client_.status(30s).clusters.at(0);
        EXPECT_EQ(cluster.primary, "pg1");
        EXPECT_EQ(cluster.lock_source, FactSource::none) << "the old response is not reported";
        EXPECT_TRUE(cluster.members.at(0).postgres);
    }
    EXPECT_EQ(Client(seeds_of(member_, GetParam())).status(30s).clusters.at(0).primary, "pg1");
    EXPECT_EQ(member_.count("/cluster"), 1);
    EXPECT_EQ(member_.count("/config"), 1);

    member_.has_dcs = true;
    const StatusReport report = client_.status(30s);
    EXPECT_FALSE(report.is_remembered);
    EXPECT_EQ(report.clusters.at(0).lock_holder, "pg1");
}

TEST_P(LoadWithoutDcsSource, AMemberStaysInTheStatusWhenAllKeysAreGone) {
    client_.status(30s);
    member_.has_keys = false;
    const ClusterStatus cluster = client_.status(30s).clusters.at(0);
    EXPECT_EQ(cluster.members.at(0).name, "pg1");
    EXPECT_EQ(cluster.lock_holder, std::nullopt);
}

TEST_P(LoadWithoutDcsSource, AHungMemberGetsOneRequest) {
    client_.status(30s);
    const auto before = member_.count("/patroni");
    member_.is_hung = true;
    const auto start = std::chrono::steady_clock::now();
    for (int round = 0; round < 5; ++round) {
        client_.status(200ms);
    }
    const auto allowed = 1 + (std::chrono::steady_clock::now() - start) / 12s;
    EXPECT_LE(member_.count("/patroni") - before, allowed);
}

TEST_P(LoadWithoutDcsSource, AVerificationSendsAHungMemberOneRequest) {
    auto before = member_.count("/patroni");
    auto start = std::chrono::steady_clock::now();
    const auto hang = [&](const ChangeReport&) {
        EXPECT_EQ(member_.count("/config"), 1);
        before = member_.count("/patroni");
        start = std::chrono::steady_clock::now();
        member_.is_hung = true;
        return true;
    };
    const ChangeReport report = Maintenance(seeds_of(member_, GetParam()))
                                    .run(SetPause{}, {.timeout = 6s}, {.confirm = hang});
    ASSERT_TRUE(member_.is_hung);
    EXPECT_FALSE(report.is_verified);
    const auto allowed = 1 + (std::chrono::steady_clock::now() - start) / 12s;
    EXPECT_LE(member_.count("/patroni") - before, allowed);
}

TEST_P(LoadWithoutDcsSource, StatusAsksForADelayAfterABurst) {
    client_.status(30s);
    const auto start = std::chrono::steady_clock::now();
    std::chrono::milliseconds delay{0};
    for (int round = 0; round < 50; ++round) {
        client_.status(30s);
        delay = client_.status_delay();
    }
    EXPECT_GE(std::chrono::steady_clock::now() - start + delay, 44 * 500ms);
}

INSTANTIATE_TEST_SUITE_P(Of, LoadWithoutDcsSource,
                         ::testing::Values(Seeds::Kind::api, Seeds::Kind::members),
                         [](const auto& tested) { return std::string(to_string(tested.param)); });

TEST(LoadOfMemberUrls, AMemberWithTwoAddressesGetsOneRequest) {
    Simulator sim;
    sim.add_cluster({});
    const std::string alias = "http://localhost:" + std::to_string(sim.api("pg2").port);
    Client client(Seeds::api("http://" + sim.api("pg1").text() + "," + alias).value());
    client.status(60s);
    const auto before = sim.traffic("pg2").requests;
    EXPECT_EQ(client.status(60s).clusters.at(0).members.size(), 3U);
    EXPECT_EQ(sim.traffic("pg2").requests, before + 1);
}

std::size_t requests_to(const Simulator& sim) {
    return sim.traffic("pg1").requests + sim.traffic("pg2").requests + sim.traffic("pg3").requests;
}

/// Runs rounds with one memory, as a Monitor does.
class CostOfARound {
public:
    explicit CostOfARound(Seeds seeds) : seeds_(std::move(seeds)) {}

    /// Returns its cost. With `source_error`, the known members are queried.
    std::size_t next(std::chrono::milliseconds timeout, std::optional<Error> source_error = {}) {
        discovery::Request request{seeds_, nullptr, std::chrono::steady_clock::now() + timeout};
        request.roster = roster_;
        if (source_error) {
            memory_->listed.reset();
            request.listed = *source_error;
        }
        std::size_t cost = 0;
        std::make_shared<StatusRound>(*dispatcher_, request, memory_,
                                      [&](Result<StatusReport> report) {
                                          cost =
                                              memory_->requests_for(report.value().clusters.at(0));
                                      })
            ->start();
        context_.restart();
        context_.run();
        return cost;
    }

private:
    Seeds seeds_;
    boost::asio::io_context context_;
    transport::HttpClient http_{context_};
    std::shared_ptr<requests::Dispatcher> dispatcher_ =
        std::make_shared<requests::Dispatcher>(http_);
    std::shared_ptr<roster::Roster> roster_ = std::make_shared<roster::Roster>();
    std::shared_ptr<RoundMemory> memory_ = std::make_shared<RoundMemory>();
};

TEST(LoadOfMemberUrls, ARequestWithoutAResponseCountsWhenItIsSent) {
    Simulator sim;
    sim.add_cluster({});
    CostOfARound cost(Seeds::api("http://" + sim.api("pg1").text()).value());
    cost.next(60s);
    sim.fault("pg3", Fault::silent());
    const auto answered = [&] { return sim.traffic("pg1").requests + sim.traffic("pg2").requests; };
    const auto before = answered();
    const std::size_t first = cost.next(500ms);
    EXPECT_EQ(first, answered() - before + 1);
    const std::size_t second = cost.next(500ms);
    EXPECT_EQ(first + second, answered() - before + 1) << "the same request is still awaited";
}

TEST(LoadOfMemberUrls, AKnownMemberWithTwoAddressesGetsOneRequest) {
    Simulator sim;
    sim.add_cluster({});
    const std::string alias = "http://localhost:" + std::to_string(sim.api("pg2").port);
    CostOfARound cost(Seeds::api("http://" + sim.api("pg1").text() + "," + alias).value());
    cost.next(60s);
    const auto before = requests_to(sim);
    const auto before_at_pg2 = sim.traffic("pg2").requests;
    const std::size_t counted = cost.next(60s, Error{.kind = ErrorKind::timeout});
    EXPECT_EQ(sim.traffic("pg2").requests - before_at_pg2, 1U);
    EXPECT_EQ(counted, requests_to(sim) - before);
}

TEST(LoadOfMemberUrls, EachRequestToASeedCountsWhileTheDcsIsDown) {
    Simulator sim;
    sim.add_cluster({});
    const auto alias = [&](const char* name) {
        return "http://localhost:" + std::to_string(sim.api(name).port);
    };
    CostOfARound cost(Seeds::api(alias("pg1") + "," + alias("pg2") + "," + alias("pg3")).value());
    const auto expect_true_cost = [&](int rounds) {
        for (int round = 0; round < rounds; ++round) {
            const auto before = requests_to(sim);
            const std::size_t counted = cost.next(60s);
            EXPECT_EQ(counted, requests_to(sim) - before) << "round " << round;
        }
    };
    expect_true_cost(2);
    sim.etcd_quorum(false);
    sim.advance(60s);
    expect_true_cost(3);
    sim.kill("pg1");
    expect_true_cost(3);
}

TEST(CostOfAReport, CountsASharedAddressOnce) {
    const Origin shared{false, {"127.0.0.1", 8008}};
    RoundMemory memory;
    memory.requests = {{shared.address, 3}, {{"127.0.0.2", 8008}, 5}};
    ClusterStatus cluster;
    for (int member = 0; member < 3; ++member) {
        cluster.members.emplace_back().discovered.api = shared;
    }
    EXPECT_EQ(memory.requests_for(cluster), 3U);
}

TEST(LoadOfAList, BothAddressesOfAMemberCount) {
    Simulator sim;
    sim.add_cluster({});
    const std::string alias = "localhost:" + std::to_string(sim.api("pg2").port);
    CostOfARound cost(
        Seeds::members(sim.api("pg1").text() + "," + sim.api("pg2").text() + "," + alias).value());
    const auto before = requests_to(sim);
    const std::size_t counted = cost.next(60s);
    EXPECT_EQ(counted, requests_to(sim) - before);
}

TEST(LoadOfMemberUrls, AMonitorDoesNotTakeASlowSeedForAHungOne) {
    LonePrimary member;
    member.is_hung = true;
    discovery::Request request{Seeds::api(member.url()).value(), nullptr,
                               std::chrono::steady_clock::now() + 300ms};
    request.is_repeated = true;
    boost::asio::io_context context;
    transport::HttpClient http(context);
    const auto dispatcher = std::make_shared<requests::Dispatcher>(http);
    status::find_members(*dispatcher, request,
                         [](const Result<Discovery>& found) { EXPECT_FALSE(found); });
    context.run();
    EXPECT_EQ(member.count("/cluster"), 0);
}

TEST(TimeLimitOfStatus, LeavesTheHandshakeOfAMemberAllOfItsTime) {
    ScriptedServer busy([](const SeenRequest&) { return std::nullopt; });
    Client client(Seeds::members("https://" + busy.text()).value());
    const auto error = client.status(6s).clusters.at(0).members.at(0).error;
    EXPECT_THAT(error.value().message, ::testing::ContainsRegex("no TLS handshake in [3-5]... ms"));
}

TEST(LoadWithALostDcs, MembersGetOnlyStatusRequests) {
    LonePrimary member;  // It still has its DCS, but the client cannot know that.
    const Known known = to_known(
        {.members = {
             {.name = "pg1", .scope = "demo", .api = member.api(), .postgres = closed_port()}}});
    const Seeds seeds = Seeds::etcd3(closed_port().text(), "demo").value();
    ClientOptions options;
    options.known = known;
    EXPECT_EQ(Client(seeds, options).status(30s).clusters.at(0).primary, "pg1");
    EXPECT_EQ(Monitor(seeds, {.known = known}).select().member.name, "pg1");
    EXPECT_THAT(member.targets(), Each("/patroni"));
}

TEST(LoadOfAMonitor, IsWithinTheBudgetWithoutAPrimary) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");
    sim.expire();
    const auto start = std::chrono::steady_clock::now();
    Monitor monitor{"http://" + sim.api("pg2").text()};
    EXPECT_THROW(monitor.select({}, 4s), Failure);
    const std::size_t requests = requests_to(sim);
    const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - start;
    EXPECT_LE(static_cast<double>(requests), 8 + 2 * elapsed.count());
}

TEST(LoadOfAMonitor, IsSpreadOverTheNodesOfTheDcs) {
    const auto refuse = [](const SeenRequest&) { return std::nullopt; };
    const ScriptedServer first(refuse);
    const ScriptedServer second(refuse);
    const Seeds seeds = Seeds::etcd3(first.text() + "," + second.text(), "demo").value();
    std::set<bool> began_with_first;
    for (int run = 0; run < 40 && began_with_first.size() < 2; ++run) {
        const std::size_t at_first = first.requests().size();
        const std::size_t at_both = at_first + second.requests().size();
        const Monitor monitor{seeds};
        while (first.requests().size() + second.requests().size() == at_both) {
            std::this_thread::sleep_for(1ms);
        }
        began_with_first.insert(first.requests().size() > at_first);
    }
    EXPECT_EQ(began_with_first.size(), 2U);
}

/// Nodes of etcd that respond at once to everything but a login.
class BusyEtcdNodes : public ::testing::Test {
protected:
    Seeds seeds() const {
        Seeds seeds = Seeds::etcd3(a_.text() + "," + b_.text() + "," + c_.text(), "demo").value();
        seeds.user = "patroni";
        seeds.password = Secret("secret");
        return seeds;
    }

    std::ptrdiff_t logins() const {
        const auto count = [](const ScriptedServer& node) {
            return std::ranges::count(node.targets(), "/v3/auth/authenticate");
        };
        return count(a_) + count(b_) + count(c_);
    }

    static std::optional<std::string> respond(const SeenRequest& request) {
        return request.method == "GET" ? std::optional(http_answer(200, "{}")) : std::nullopt;
    }

    ScriptedServer a_{respond};
    ScriptedServer b_{respond};
    ScriptedServer c_{respond};
};

TEST_F(BusyEtcdNodes, GetOneLoginFromAMonitor) {
    const auto start = std::chrono::steady_clock::now();
    Monitor monitor{seeds()};
    EXPECT_THROW(monitor.select({}, 6s), Failure);
    EXPECT_LE(logins(), 1 + (std::chrono::steady_clock::now() - start) / 30s);
}

TEST_F(BusyEtcdNodes, GetOneLoginFromARepeatedStatus) {
    Client client{seeds()};
    const auto start = std::chrono::steady_clock::now();
    for (int round = 0; round < 2; ++round) {
        EXPECT_THROW(client.status(5s), Failure);
    }
    EXPECT_LE(logins(), 1 + (std::chrono::steady_clock::now() - start) / 12s);
}

/// The first endpoint responds only after the others have been asked too.
TEST(SlowDcsEndpoint, IsAwaitedBesideTheNextOnes) {
    std::atomic<bool> was_last_asked = false;
    const ScriptedServer last([&](const SeenRequest&) {
        was_last_asked = true;
        return std::nullopt;
    });
    const ScriptedServer slow([&](const SeenRequest&) {
        for (int turn = 0; turn < 3000 && !was_last_asked; ++turn) {
            std::this_thread::sleep_for(10ms);
        }
        return http_answer(200, R"({"header": {"revision": "5"}, "kvs": [{"mod_revision": "4", )"
                                R"("key": "L3NlcnZpY2UvZGVtby9sZWFkZXI=", "value": "cGcx"}]})");
    });
    const Seeds seeds = Seeds::etcd3(slow.text() + "," + last.text(), "demo").value();
    EXPECT_EQ(Client(seeds).discover(6s).clusters.at("demo").leader, "pg1");
    EXPECT_TRUE(was_last_asked);
}

TEST(StartInFailsafeMode, FindsAPrimaryWhoseKeysHaveExpired) {
    Simulator sim;
    sim.add_cluster({.automatic_failover = true});
    const Seeds seeds = Seeds::etcd3(sim.etcd().text(), "batman").value();
    sim.put(SimulatedStore::etcd3, "/service/batman/config",
            R"({"ttl": 30, "failsafe_mode": true})");
    sim.advance(30s);
    const Known known = to_known({.members = to_entries(Client(seeds).discover(30s).members)});
    sim.partition("pg1");
    sim.advance(60s);
    ASSERT_EQ(sim.leader(), std::nullopt);
    EXPECT_EQ(Monitor(seeds, {.known = known}).select().postgres, sim.postgres("pg1"));

    const ClusterStatus status = Client(seeds).status(30s).clusters.at(0);
    EXPECT_THAT(status.succession, ::testing::HasSubstr("can be promoted"));
}

class RestartWithoutDcs : public TestWithFolder {};

TEST_F(RestartWithoutDcs, FindsTheMembersOfTheEarlierMonitor) {
    client_config::Environment environment;
    environment.variable = [this](const std::string& name) {
        return name == "XDG_CACHE_HOME" ? std::optional(root_) : std::nullopt;
    };
    Simulator sim;
    sim.add_cluster({});
    sim.register_in_etcd("pg");
    for (const Seeds& seeds :
         {Seeds::etcd3(sim.etcd().text(), "batman").value(),
          Seeds::registrator("etcd://" + sim.etcd().text() + "/pg-8008").value()}) {
        sim.clear_etcd_fault();
        Runtime runtime;
        Monitor earlier{runtime, seeds};
        keep_known_members(runtime, earlier, seeds, environment);
        const auto known = [&] { return client_config::load_known_members(seeds, environment); };
        for (int turn = 0; turn < 3000 && to_roster_state(known()).members.size() < 3; ++turn) {
            runtime.run_for(10ms);
        }
        sim.fault_etcd(Fault::refuse());
        EXPECT_EQ(Monitor(seeds, {.known = known()}).select().postgres, sim.postgres("pg1"));
    }
}

}  // namespace
}  // namespace patroni::testing
