// Which member gets a request that blocks a thread of Patroni while the DCS is down. The checks of
// check_patroni, a status and a discovery must decide alike.
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "check_patroni/check_program.hpp"
#include "support/scripted_server.hpp"

#include <patroni/client.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <string>
#include <thread>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// A member of a cluster in failsafe mode.
class FailsafeMember {
public:
    enum class Dcs {
        reached,
        just_lost,  ///< `GET /patroni` does not show the loss yet.
        lost,
    };
    enum class Api {
        responsive,
        blocked,        ///< All its threads wait.
        hung_postgres,  ///< Only `GET /patroni` waits.
        behind_proxy,   ///< `GET /patroni` is not forwarded.
        failing,        ///< Any other request is closed immediately.
    };

    FailsafeMember(std::string name, std::string role)
        : name_(std::move(name)), role_(std::move(role)) {}

    std::atomic<Dcs> dcs = Dcs::reached;
    std::atomic<Api> api = Api::responsive;

    const std::string& name() const { return name_; }
    std::string url() const { return "http://" + server_.text(); }
    bool has_got_blocking_request() const {
        return std::ranges::any_of(server_.targets(),
                                   [](const std::string& target) { return target != "/patroni"; });
    }

private:
    std::optional<std::string> respond(const SeenRequest& request) const {
        if (api == Api::blocked) {
            return std::nullopt;
        }
        if (request.target != "/patroni") {
            if (dcs != Dcs::reached) {
                std::this_thread::sleep_for(2100ms);  // Patroni waits for `retry_timeout`.
                return "";
            }
            return api == Api::failing ? "" : python_answer(200, overview());
        }
        if (api == Api::hung_postgres) {
            return std::nullopt;
        }
        return api == Api::behind_proxy ? http_answer(404, "no") : python_answer(200, status());
    }

    std::string overview() const {
        return R"({"scope": "demo", "members": [{"name": ")" + name_ +
               R"(", "role": "leader", "state": "running", "api_url": ")" + url() +
               R"(/patroni"}]})";
    }

    std::string status() const {
        auto seen = std::chrono::floor<std::chrono::seconds>(wall_now()).time_since_epoch();
        if (dcs != Dcs::reached) {
            seen = started_at_ - (dcs == Dcs::lost ? 60s : 3s);
        }
        return R"({"state": "running", "timeline": 1, "role": ")" + role_ +
               R"(", "dcs_last_seen": )" + std::to_string(seen.count()) +
               (dcs == Dcs::lost ? R"(, "cluster_unlocked": true)" : "") +
               R"(, "patroni": {"version": "4.1.5", "scope": "demo", "name": ")" + name_ + R"("}})";
    }

    std::string name_;
    std::string role_;
    std::chrono::seconds started_at_ =
        std::chrono::floor<std::chrono::seconds>(wall_now()).time_since_epoch();
    ScriptedServer server_{[this](const SeenRequest& request) { return respond(request); }};
};

enum class Reader { check, config_check, status, repeated_status, discovery };

class BlockingRequests : public ::testing::TestWithParam<Reader> {
protected:
    using Dcs = FailsafeMember::Dcs;
    using Api = FailsafeMember::Api;

    void set_all(Dcs dcs) { primary_.dcs = first_.dcs = second_.dcs = dcs; }

    /// Returns the members that have got such a request.
    std::vector<std::string> read(const std::vector<std::string>& urls) {
        try {
            run(joined(urls, ","));
        } catch (const Failure& failure) {
            EXPECT_NE(failure.error().kind, ErrorKind::config);
        }
        std::vector<std::string> names;
        for (const FailsafeMember* member : {&primary_, &first_, &second_}) {
            if (member->has_got_blocking_request()) {
                names.push_back(member->name());
            }
        }
        return names;
    }
    std::vector<std::string> read_all() {
        return read({first_.url(), primary_.url(), second_.url()});
    }

    FailsafeMember primary_{"primary", "primary"};
    FailsafeMember first_{"first", "replica"};
    FailsafeMember second_{"second", "replica"};

private:
    static void run(const std::string& urls) {
        ::patctl::Terminal terminal;
        terminal.out = [](std::string_view) {};
        Client client(Seeds::api(urls).value());
        switch (GetParam()) {
            case Reader::check:
                ::check_patroni::run("check", {"-e", urls, "--timeout=5", "cluster_has_leader"},
                                     terminal);
                break;
            case Reader::config_check:
                ::check_patroni::run(
                    "check", {"-e", urls, "--timeout=5", "cluster_config_has_changed", "--hash=1"},
                    terminal);
                break;
            case Reader::repeated_status:
                client.status(8s);
                [[fallthrough]];
            case Reader::status:
                client.status(8s);
                break;
            case Reader::discovery:
                client.discover(5s);
                break;
        }
    }
};

TEST_P(BlockingRequests, GoToTheLeaderInAnyOrder) {
    EXPECT_THAT(read_all(), ElementsAre("primary"));
}

TEST_P(BlockingRequests, DoNotMoveToAReplicaAfterTheyHaveWaited) {
    set_all(Dcs::just_lost);
    EXPECT_THAT(read_all(), ElementsAre("primary"));
}

TEST_P(BlockingRequests, MoveToAReplicaAfterAnImmediateError) {
    primary_.api = Api::failing;
    EXPECT_THAT(read_all(), ElementsAre("primary", "first"));
}

TEST_P(BlockingRequests, AreNotSentAfterTheLossOfTheDcs) {
    set_all(Dcs::lost);
    EXPECT_THAT(read_all(), IsEmpty());
    EXPECT_THAT(read({first_.url()}), IsEmpty());
}

TEST_P(BlockingRequests, SpareAMemberBehindAProxyAfterTheLossOfTheDcs) {
    set_all(Dcs::lost);
    second_.api = Api::behind_proxy;
    EXPECT_THAT(read_all(), IsEmpty());
}

TEST_P(BlockingRequests, SpareTheReplicasOfABlockedLeader) {
    set_all(Dcs::just_lost);
    primary_.api = Api::blocked;
    EXPECT_THAT(read_all(), ::testing::IsSubsetOf({"primary"}));
}

/// With a hung etcd 3, the replicas report one more contact.
TEST_P(BlockingRequests, GoToNoReplicaInTheFirstLoopAfterTheLeaderIsBlocked) {
    primary_.api = Api::blocked;
    EXPECT_THAT(read_all(), ::testing::IsSubsetOf({"primary"}));
}

TEST_P(BlockingRequests, GoToAReplicaIfOnlyTheLeaderHasLostTheDcs) {
    primary_.dcs = Dcs::lost;
    EXPECT_THAT(read_all(), ElementsAre("first"));
}

TEST_P(BlockingRequests, GoToAReplicaIfTheLeaderIsUnreachable) {
    EXPECT_THAT(read({"http://" + closed_port().text(), second_.url()}), ElementsAre("second"));
}

TEST_P(BlockingRequests, ReachAMemberWithAHungPostgres) {
    primary_.api = Api::hung_postgres;
    EXPECT_THAT(read({primary_.url()}), ElementsAre("primary"));
}

TEST_P(BlockingRequests, PassAProxyThatHidesTheStatus) {
    primary_.api = Api::behind_proxy;
    EXPECT_THAT(read({primary_.url()}), ElementsAre("primary"));
}

INSTANTIATE_TEST_SUITE_P(Of, BlockingRequests,
                         ::testing::Values(Reader::check, Reader::config_check, Reader::status,
                                           Reader::repeated_status, Reader::discovery));

}  // namespace
}  // namespace patroni::testing
