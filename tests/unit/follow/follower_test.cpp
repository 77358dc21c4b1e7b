#include "follow/follower.hpp"

#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/roster_types.hpp"
#include "monitor/monitor_impl.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <algorithm>
#include <functional>

namespace follow {
namespace {

using patroni::Value;
using patroni::codec::natural_field;
using patroni::codec::object_field;
using patroni::codec::text_field;
using std::chrono::milliseconds;

class FollowerTest : public testing::Test {
protected:
    FollowerTest() {
        sim_.add_cluster(
            {.scope = "demo", .automatic_failover = true, .system_identifier = "7001"});
        source_.seeds = patroni::Seeds::etcd3(sim_.etcd().text(), "demo").value();
        sim_.run_real_time(30);
        followed_.emplace(runtime_, source_, patroni::MonitorOptions()).change_options.emplace();
        follower_.emplace(*followed_, [this](const std::string& line) {
            ASSERT_EQ(line.find('\n'), line.size() - 1) << "one line each";
            lines_.push_back(patroni::codec::parse_json(line).value());
        });
    }

    Value next(const std::string& event) {
        const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
        while (std::chrono::steady_clock::now() < end) {
            for (; seen_ < lines_.size(); ++seen_) {
                if (text_field(lines_[seen_], "event") == event) {
                    return lines_[seen_++];
                }
            }
            runtime_.run_for(milliseconds(5));
        }
        ADD_FAILURE() << "no line " << event;
        return {};
    }
    Value answer(const std::string& request) {
        follower_->on_line(request);
        return next("answer");
    }
    Value reusable_primary() {
        return object_field(answer(R"({"id":1,"ask":"select","reuse":true})"), "answer");
    }
    std::ptrdiff_t count(const std::string& event) const {
        return std::ranges::count(lines_, event,
                                  [](const Value& line) { return text_field(line, "event"); });
    }

    patroni::Simulator sim_;
    patctl::ResolvedSource source_;
    patroni::Runtime runtime_;
    std::vector<Value> lines_;
    std::size_t seen_ = 0;
    std::optional<Followed> followed_;
    std::optional<Follower> follower_;
};

TEST_F(FollowerTest, ClearsConnectionsBeforeItPrintsTheNextPrimary) {
    next("alive");
    const Value before = object_field(next("current"), "cluster");
    const std::string old = text_field(before, "writable");
    EXPECT_EQ(old, sim_.leader("demo"));

    const Value selection =
        object_field(answer(R"({"id":1,"ask":"select","scope":"demo"})"), "answer");
    EXPECT_EQ(text_field(object_field(selection, "member"), "name"), old);
    const Value address = object_field(selection, "postgres");

    sim_.kill(old);
    const Value clear = object_field(next("clear"), "clear");
    EXPECT_EQ(object_field(clear, "postgres"), address);
    EXPECT_EQ(natural_field(clear, "generation"), natural_field(selection, "generation"));
    EXPECT_TRUE(patroni::codec::flag_field(clear, "cut_in_use"));
    const Value writable = next("writable");
    EXPECT_NE(text_field(writable, "member"), old);
}

TEST_F(FollowerTest, PrintsItsRevisionBeforeAnyQuestion) {
    const Value alive = next("alive");
    EXPECT_EQ(alive, lines_.front());
    EXPECT_EQ(natural_field(alive, "revision"), 1U);
}

TEST_F(FollowerTest, PrintsTheWritePermissionBeforeTheFirstPrimary) {
    sim_.stop_time();
    sim_.put(patroni::SimulatedStore::etcd3, "/service/demo/config",
             R"({"ttl":60,"loop_wait":10})");
    answer(R"({"id":1,"ask":"select"})");
    EXPECT_EQ(*lines_.at(seen_ - 2).find("write_permission"), Value(40.0));

    sim_.put(patroni::SimulatedStore::etcd3, "/service/demo/config",
             R"({"ttl":20,"loop_wait":10,"pause":true})");
    next("paused");
    const Value alive = next("alive");
    EXPECT_EQ(*alive.find("write_permission"), Value(3.0));
}

TEST_F(FollowerTest, AReportedErrorClearsConnectionsOfThatTarget) {
    const Value selection = object_field(
        answer(R"({"id":1,"ask":"select","target":"replica","or_primary":false})"), "answer");
    const Value report = Value::object({{"id", 2},
                                        {"ask", "report"},
                                        {"target", "replica"},
                                        {"postgres", object_field(selection, "postgres")},
                                        {"generation", *selection.find("generation")},
                                        {"sqlstate", "57P02"}});
    const Value reported = answer(patroni::codec::to_json(report));
    EXPECT_EQ(*reported.find("answer"), Value::object());
    const Value clear = object_field(next("clear"), "clear");
    EXPECT_EQ(text_field(clear, "target"), "replica");
    EXPECT_EQ(object_field(clear, "postgres"), object_field(selection, "postgres"));
}

TEST_F(FollowerTest, AnswersInvalidRequestsWithAnError) {
    EXPECT_EQ(text_field(object_field(answer("nonsense"), "error"), "kind"), "decode");
    const Value wrong = answer(R"({"id":"a","ask":"execute","command":["status"]})");
    EXPECT_EQ(*wrong.find("id"), Value("a"));
    EXPECT_EQ(text_field(object_field(wrong, "error"), "message"),
              R"("status" is not a command that changes a cluster)");
    const Value late = answer(R"({"id":3,"ask":"select","names":["nobody"],"wait":0.05})");
    EXPECT_EQ(text_field(object_field(late, "error"), "kind"), "timeout");
    follower_->on_line(R"({"id":5,"ask":"select","names":["nobody"]})");
    const Value cancelled = answer(R"({"id":5,"ask":"cancel"})");
    EXPECT_EQ(text_field(object_field(cancelled, "error"), "kind"), "cancelled");
    const Value status = object_field(answer(R"({"id":4,"ask":"status"})"), "answer");
    EXPECT_EQ(text_field(status, "format"), "patroni.status/1");
}

TEST_F(FollowerTest, CancelsAScheduledChangeWithItsCredentials) {
    sim_.add_cluster(
        {.scope = "other", .members = {"a", "b"}, .rest_user = "admin", .rest_password = "s3cret"});
    followed_->change_options->etcd3 = sim_.etcd().text();
    followed_->change_options->credentials.api = {"admin", patroni::Secret("s3cret")};
    const auto result_of = [&](const std::string& command) {
        const Value line =
            answer(R"({"id":1,"ask":"execute","scope":"other","command":)" + command + "}");
        return object_field(object_field(line, "answer"), "result");
    };
    EXPECT_EQ(text_field(result_of(R"(["switchover","--scheduled=2099-01-01T00:00:00Z"])"), "kind"),
              "scheduled");
    const Value cancelled = result_of(R"(["flush","switchover"])");
    EXPECT_EQ(text_field(cancelled, "kind"), "done");
    EXPECT_EQ(text_field(cancelled, "reason"), "none");
}

TEST_F(FollowerTest, AnswersManyQuestionsAboutRecords) {
    next("current");
    for (int id = 0; id < 50; ++id) {
        follower_->on_line(R"({"ask":"config","id":)" + std::to_string(id) + "}");
    }
    follower_->on_line(R"({"ask":"history","id":50,"scope":"other"})");
    for (int id = 0; id < 50; ++id) {
        EXPECT_EQ(natural_field(object_field(next("answer"), "answer"), "ttl"), 30U);
    }
    EXPECT_EQ(text_field(object_field(next("answer"), "error"), "kind"), "not_found");
}

TEST_F(FollowerTest, FindsTheOnlyClusterBeforeTheFirstEvent) {
    std::optional<patroni::Result<Value>> config;
    patroni::Monitor monitor(runtime_, patroni::Seeds::etcd3(sim_.etcd().text()).value());
    patroni::RecordReader reader(*impl_of(monitor), {});
    reader.config({}, [&](patroni::Result<Value> result) {
        config = std::move(result);
        runtime_.stop();
    });
    runtime_.run_until_stopped();
    EXPECT_EQ(natural_field(config.value().value(), "ttl"), 30U);
}

TEST_F(FollowerTest, EndsAfterTheLastAnswerWhenTheInputHasEnded) {
    bool has_ended = false;
    follower_->on_line(R"({"id":1,"ask":"select","names":["pg9"]})");
    follower_->on_line(R"({"id":2,"ask":"select"})");
    follower_->on_input_end([&] { has_ended = true; });
    EXPECT_EQ(natural_field(next("answer"), "id"), 2U);
    EXPECT_FALSE(has_ended) << "one request is open";
    follower_->on_line(R"({"id":1,"ask":"cancel"})");
    EXPECT_EQ(natural_field(next("answer"), "id"), 1U);
    EXPECT_TRUE(has_ended);
}

TEST_F(FollowerTest, RefusesAServerWithAnotherSystemIdentifier) {
    const Value selection = object_field(answer(R"({"id":1,"ask":"select"})"), "answer");
    EXPECT_TRUE(patroni::codec::flag_field(selection, "checks_identity"));
    const auto error_for = [&](const std::string& identifier) {
        const Value check = Value::object({{"id", 2},
                                           {"ask", "check_identity"},
                                           {"postgres", object_field(selection, "postgres")},
                                           {"system_identifier", identifier}});
        return text_field(object_field(answer(patroni::codec::to_json(check)), "error"), "kind");
    };
    const Value status = object_field(answer(R"({"id":3,"ask":"status"})"), "answer");
    const Value cluster = status.find("clusters")->if_array()->front();
    EXPECT_EQ(error_for(text_field(cluster, "system_identifier")), "");
    EXPECT_EQ(error_for(""), "");
    EXPECT_EQ(error_for("42"), "conflict");
}

TEST_F(FollowerTest, AnswersWithTheSystemIdentifierAsSqlShowsIt) {
    EXPECT_EQ(text_field(reusable_primary(), "system_identifier"), "7001");
    sim_.stop_time();
    sim_.put(patroni::SimulatedStore::etcd3, "/service/demo/initialize", "9223372036854775809");
    next("reselect");
    EXPECT_EQ(text_field(reusable_primary(), "system_identifier"), "-9223372036854775807");
    sim_.put(patroni::SimulatedStore::etcd3, "/service/demo/initialize", "");
    next("reselect");
    const Value selection = reusable_primary();
    EXPECT_EQ(*selection.find("system_identifier"), Value());
}

TEST_F(FollowerTest, AnAnswerHoldsWhileThePrimaryStaysTheSame) {
    const Value first = reusable_primary();
    EXPECT_EQ(natural_field(first, "generation"), 1U);
    EXPECT_EQ(natural_field(first, "last_generation"), 100'000U);
    runtime_.run_for(std::chrono::seconds(5));
    EXPECT_EQ(count("reselect"), 0);
    EXPECT_EQ(natural_field(reusable_primary(), "generation"), 100'001U);
}

TEST_F(FollowerTest, OtherAnswersServeOneConnection) {
    for (const char* request : {R"({"id":1,"ask":"select"})",
                                R"({"id":1,"ask":"select","target":"replica","reuse":true})"}) {
        const Value selection = object_field(answer(request), "answer");
        EXPECT_EQ(natural_field(selection, "last_generation"), 1U) << request;
    }
    sim_.kill("pg1");
    next("writable");
    EXPECT_EQ(count("reselect"), 0);
}

TEST_F(FollowerTest, WithdrawsAnAnswerBeforeAnyNewsOfAFailover) {
    const Value selection = reusable_primary();
    const std::size_t answered = seen_;
    sim_.kill("pg1");
    next("reselect");
    for (std::size_t i = answered; i + 1 < seen_; ++i) {
        EXPECT_EQ(text_field(lines_[i], "event"), "alive");
    }
    EXPECT_EQ(natural_field(object_field(next("clear"), "clear"), "generation"),
              natural_field(selection, "last_generation"));
    next("writable");
    EXPECT_EQ(count("reselect"), 1);
}

TEST_F(FollowerTest, TheConnectionsOfOneAnswerEndOneByOne) {
    const Value selection = reusable_primary();
    const auto report = [&](int generation, const char* sqlstate) {
        answer(patroni::codec::to_json(
            Value::object({{"id", 2},
                           {"ask", "report"},
                           {"postgres", object_field(selection, "postgres")},
                           {"generation", generation},
                           {"sqlstate", sqlstate}})));
    };
    report(1, "57P01");
    report(1, "");
    runtime_.run_for(milliseconds(100));
    EXPECT_EQ(count("clear"), 0);
    report(2, "");
    EXPECT_EQ(natural_field(object_field(next("clear"), "clear"), "generation"), 100'000U);
    EXPECT_EQ(count("reselect"), 1);
}

TEST_F(FollowerTest, StartsOverAfterItHasForgottenACluster) {
    answer(R"({"id":1,"ask":"select"})");
    follower_->on_line(R"({"id":2,"ask":"status"})");
    follower_->on_line(R"({"id":3,"ask":"forget_cluster","scope":"demo"})");
    EXPECT_EQ(text_field(next("forgotten"), "scope"), "demo");
    EXPECT_EQ(natural_field(next("answer"), "id"), 3U);
    EXPECT_EQ(to_roster_state(followed_->monitor.known()).members.size(), 3U)
        << "the DCS still lists them";
    EXPECT_EQ(natural_field(next("answer"), "id"), 2U) << "a running read gets its answer";
    const Value selection = object_field(answer(R"({"id":4,"ask":"select"})"), "answer");
    EXPECT_EQ(natural_field(selection, "generation"), 1U);
}

TEST_F(FollowerTest, KeepsPrintingWithoutRequests) {
    bool has_ended = false;
    follower_->on_input_end([&] { has_ended = true; });
    next("current");
    EXPECT_FALSE(has_ended);
}

TEST_F(FollowerTest, ClearsReadConnectionsThatExceedTheirLagLimit) {
    const Value selection = object_field(
        answer(R"({"id":1,"ask":"select","target":"async","max_lag_bytes":1000000})"), "answer");
    sim_.lag(text_field(object_field(selection, "member"), "name"), 5'000'000);
    const Value clear = object_field(next("clear"), "clear");
    EXPECT_EQ(text_field(clear, "target"), "replica");
    EXPECT_EQ(object_field(clear, "postgres"), object_field(selection, "postgres"));
    EXPECT_FALSE(patroni::codec::flag_field(clear, "cut_in_use"));
}

TEST_F(FollowerTest, ClearsReadConnectionsThatExceedTheirAgeLimit) {
    sim_.run_real_time(1);
    const Value selection = object_field(
        answer(R"({"id":1,"ask":"select","target":"async","max_lag_seconds":2})"), "answer");
    const Value member = object_field(selection, "member");
    EXPECT_EQ(*member.find("lag_seconds"), Value(0.0));
    sim_.pause_replay(text_field(member, "name"));
    sim_.write(1000);
    runtime_.run_for(std::chrono::seconds(20));
    const Value clear = object_field(next("clear"), "clear");
    EXPECT_EQ(object_field(clear, "postgres"), object_field(selection, "postgres"));
    EXPECT_FALSE(patroni::codec::flag_field(clear, "cut_in_use"));
}

TEST_F(FollowerTest, AnswersWithTheBackendPort) {
    const Value selection =
        object_field(answer(R"({"id":1,"ask":"select","backend_port":6432})"), "answer");
    EXPECT_EQ(natural_field(object_field(selection, "address"), "port"), 6432U);
    EXPECT_EQ(natural_field(object_field(selection, "postgres"), "port"),
              sim_.postgres("pg1").port);
}

}  // namespace
}  // namespace follow
