#include "base/base64.hpp"
#include "codec/json.hpp"
#include "dcs/etcd3/etcd3_dialogues.hpp"
#include "support/store_samples.hpp"
#include "unit/dcs/dialogue_checks.hpp"
#include "unit/dcs/watch_checks.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing::etcd3_watch {
namespace {

using dcs::Ask;
using dcs::Open;
using dcs::Refusal;
using dcs::Snapshot;
using dcs::WatchStep;
using dcs::etcd3::WatchPrefix;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::string header(int revision, const std::string& cluster = "1") {
    return R"("header":{"cluster_id":")" + cluster + R"(","revision":")" +
           std::to_string(revision) + R"("})";
}
std::string line(const std::string& result) {
    return R"({"result":{)" + result + "}}\n";
}
std::string created(int revision, const std::string& cluster = "1") {
    return line(header(revision, cluster) + R"(,"created":true)");
}
std::string event(const std::string& key, const std::string& value, int revision) {
    return R"({"kv":{"key":")" + encode_base64("/s/" + key) + R"(","value":")" +
           encode_base64(value) + R"(","mod_revision":")" + std::to_string(revision) + R"("}})";
}
std::string removal(const std::string& key, int revision) {
    return R"({"type":"DELETE","kv":{"key":")" + encode_base64("/s/" + key) +
           R"(","mod_revision":")" + std::to_string(revision) + R"("}})";
}
std::string events(int revision, const std::string& list) {
    return line(header(revision) + R"(,"events":[)" + list + "]");
}

class Etcd3Watch : public ::testing::Test {
protected:
    static Snapshot now(std::uint64_t revision) {
        Snapshot snapshot{{{"/s/a", "1", 5}}, revision, "1"};
        return snapshot;
    }
    static std::string opened_from(const WatchStep& step) {
        const auto request = expect_step<Open>(step.next).request;
        const auto body = codec::parse_json(request.body);
        return *body->find("create_request")->find("start_revision")->if_string();
    }
    /// Reads at revision 7 and opens the stream.
    void begin(WatchPrefix& one) {
        EXPECT_EQ(wants(one.start("a")), "read");
        const auto step = one.on_read(now(7));
        EXPECT_THAT(events_in(step), ElementsAre("snapshot@7 /s/a=1"));
        EXPECT_TRUE(step.served);
        EXPECT_EQ(opened_from(step), "8");
        one.on_opened(response(200, ""));
        EXPECT_TRUE(one.on_received(created(7)).served);
    }
    WatchPrefix watch{"/s/", {}};
};

TEST_F(Etcd3Watch, AsksForItsPrefixAndForALeader) {
    watch.start("a");
    const auto request = expect_step<Open>(watch.on_read(now(7)).next).request;
    EXPECT_EQ(request.target, "/v3/watch");
    EXPECT_EQ(header_of(request, "Grpc-Metadata-hasleader"), "true");
    EXPECT_EQ(request.body,
              R"({"create_request":{"key":"L3Mv","range_end":"L3Mw","start_revision":"8",)"
              R"("progress_notify":true}})");
}

TEST_F(Etcd3Watch, ReportsEachRevisionAsOneChange) {
    begin(watch);
    const auto step = watch.on_received(
        events(9, event("a", "2", 8) + "," + removal("b", 8) + "," + event("a", "3", 9)));
    EXPECT_THAT(events_in(step), ElementsAre("changes@8 /s/a=2 -/s/b", "changes@9 /s/a=3"));
    EXPECT_EQ(wants(step), "listen");
}

TEST_F(Etcd3Watch, ReportsTheSameWhereverTheBytesAreCut) {
    const std::string bytes = events(8, event("a", "\xc3\xa4", 8)) + events(9, removal("a", 9));
    for (std::size_t cut = 0; cut <= bytes.size(); ++cut) {
        WatchPrefix one{"/s/", {}};
        begin(one);
        auto texts = events_in(one.on_received(bytes.substr(0, cut)));
        for (auto& text : events_in(one.on_received(bytes.substr(cut)))) {
            texts.push_back(std::move(text));
        }
        ASSERT_THAT(texts, ElementsAre("changes@8 /s/a=\xc3\xa4", "changes@9 -/s/a")) << cut;
    }
}

TEST_F(Etcd3Watch, ContinuesAfterTheLastReportedChange) {
    begin(watch);
    // While it catches up, etcd puts its newest revision into the header of the first message.
    EXPECT_THAT(events_in(watch.on_received(events(5000, event("a", "2", 8)))),
                ElementsAre("changes@8 /s/a=2"));
    watch.on_received(R"({"result":{"half)");
    EXPECT_EQ(wants(watch.on_ended()), "refuse");
    const auto again = watch.start("a");
    EXPECT_THAT(events_in(again), IsEmpty());
    EXPECT_EQ(opened_from(again), "9");
    watch.on_opened(response(200, ""));
    EXPECT_THAT(events_in(watch.on_received(
                    created(5000) + events(5000, event("a", "2", 8) + "," + event("a", "3", 10)))),
                ElementsAre("changes@10 /s/a=3"));
}

TEST_F(Etcd3Watch, ProgressKeepsTheCursorYoung) {
    begin(watch);
    EXPECT_THAT(events_in(watch.on_received(line(header(900)))), IsEmpty());
    EXPECT_EQ(opened_from(watch.start("a")), "901");
}

TEST_F(Etcd3Watch, ReadsAgainAfterACompactionAndReportsAGap) {
    begin(watch);
    const auto step =
        watch.on_received(line(header(0) + R"(,"canceled":true,"compact_revision":"50")"));
    EXPECT_EQ(wants(step), "read");
    EXPECT_THAT(events_in(watch.on_read(now(60))), ElementsAre("snapshot@60 gap /s/a=1"));
}

TEST_F(Etcd3Watch, RecordedStreamsAreUnderstood) {
    const auto play = [](const std::string& name, std::uint64_t revision) {
        WatchPrefix one{"/service/demo/", {}};
        one.start("a");
        one.on_read({{}, revision, {}});
        one.on_opened(response(200, ""));
        return one.on_received(store_sample(name).body);
    };
    EXPECT_EQ(wants(play("etcd3-watch-compacted", 1)), "read");
    const auto stream = play("etcd3-watch-stream", 17);
    EXPECT_EQ(wants(stream), "listen") << why(stream);
    EXPECT_TRUE(stream.served);
    ASSERT_GT(stream.events.size(), 2U);
    EXPECT_EQ(events_in(stream)[0], "changes@18 /service/demo/status={\"optime\":67393700}");
    EXPECT_THAT(why(play("etcd3-watch-auth-denied", 17)), HasSubstr("not allowed to watch"));
}

TEST_F(Etcd3Watch, ANodeWithoutALeaderIsLeft) {
    begin(watch);
    for (const auto* text :
         {R"({"error":{"grpc_code":14,"http_code":503,"message":"etcdserver: no leader"}})",
          R"({"error":{"code":14,"message":"etcdserver: no leader"}})"}) {
        const auto step = watch.on_received(std::string(text) + "\n");
        EXPECT_THAT(why(step), HasSubstr("no leader"));
        EXPECT_TRUE(std::get<Refusal>(step.next).try_next);
        EXPECT_EQ(opened_from(watch.start("a")), "8");
    }
    // Without a line end, at the end of the stream.
    watch.on_received(R"({"error":{"code":14,"message":"etcdserver: no leader"}})");
    EXPECT_THAT(why(watch.on_ended()), HasSubstr("no leader"));
}

TEST_F(Etcd3Watch, AnEndpointThatLagsIsProbedAndARestoredDcsIsReadAgain) {
    begin(watch);
    watch.on_received(events(20, event("a", "2", 20)));
    watch.start("a");
    watch.on_opened(response(200, ""));
    EXPECT_TRUE(watch.on_received(created(12)).probe_now);
    watch.probe();
    EXPECT_EQ(wants(watch.on_probed({{{"/s/a", "2", 20}}, 20, "1"})), "listen")
        << "it lags, and will catch up";
    watch.probe();
    EXPECT_EQ(wants(watch.on_probed({{}, 12, "1"})), "read") << "it was restored from a backup";
    EXPECT_THAT(events_in(watch.on_read(now(12))), ElementsAre("snapshot@12 gap /s/a=1"));
}

TEST_F(Etcd3Watch, AResumedWatchComparesItsKeysOnce) {
    begin(watch);
    watch.on_received(events(8, event("b", "2", 8) + "," + removal("a", 8)));
    watch.start("a");
    EXPECT_TRUE(watch.on_received(created(50)).probe_now);
    EXPECT_THAT(watch.probe()->start().body, HasSubstr(R"("revision":"8")"));
    watch.on_received(events(50, event("b", "3", 9)));
    EXPECT_EQ(wants(watch.on_probed({{{"/s/b", "2", 8}}, 8, "1"})), "listen");
    EXPECT_THAT(watch.probe()->start().body, HasSubstr("count_only"));
}

TEST_F(Etcd3Watch, AnotherHistoryWithAHigherRevisionIsReadAgain) {
    const std::vector<std::vector<dcs::Entry>> histories = {
        {}, {{"/s/a", "2", 5}}, {{"/s/a", "1", 6}}, {{"/s/a", "1", 5}, {"/s/leader", "pg1", 6}}};
    for (const auto& keys : histories) {
        WatchPrefix one{"/s/", {}};
        begin(one);
        one.start("a");
        one.on_received(created(50));
        one.probe();
        EXPECT_EQ(wants(one.on_probed({keys, 7, "1"})), "read");
    }
}

TEST_F(Etcd3Watch, KeysThatCannotBeComparedAreReadAgain) {
    for (const std::string reason : {"is a future revision", "has been compacted"}) {
        WatchPrefix one{"/s/", {}};
        begin(one);
        one.start("a");
        const auto probe = one.probe();
        probe->start();
        const auto step = probe->resume(
            response(400, R"({"code":11,"message":"required revision )" + reason + R"("})"));
        EXPECT_EQ(wants(one.on_probed(expect_step<Snapshot>(step))), "read");
    }
}

TEST_F(Etcd3Watch, LaterChangesDoNotAffectAProbe) {
    begin(watch);
    watch.probe();
    watch.on_received(events(9, event("a", "2", 9)));
    EXPECT_EQ(wants(watch.on_probed({{}, 8, "1"})), "listen");
}

TEST_F(Etcd3Watch, AnEndpointOfAnotherClusterIsRefusedHoweverLongTheOthersAreAway) {
    begin(watch);
    for (int turn = 0; turn < 10; ++turn) {
        watch.start("b");
        watch.on_opened(response(200, ""));
        EXPECT_THAT(why(watch.on_received(created(3, "2"))), HasSubstr("another DCS"));
    }
    EXPECT_EQ(opened_from(watch.start("a")), "8") << "nothing was moved";
}

TEST_F(Etcd3Watch, ARebuiltClusterIsReadAgain) {
    begin(watch);
    watch.start("a");
    watch.on_opened(response(200, ""));
    EXPECT_EQ(wants(watch.on_received(created(3, "2"))), "read") << "it was of this cluster before";
    EXPECT_THAT(events_in(watch.on_read({{}, 3, "2"})), ElementsAre("snapshot@3 gap"));
    watch.start("b");
    watch.on_opened(response(200, ""));
    EXPECT_TRUE(watch.on_received(created(3, "2")).served);
}

TEST_F(Etcd3Watch, UsesTheIdentityFromReadsAndWrites) {
    const auto identity = std::make_shared<dcs::StoreIdentity>();
    EXPECT_FALSE(identity->is_foreign("elsewhere", "9"));
    WatchPrefix one{"/s/", {}, identity};
    EXPECT_EQ(wants(one.start("a")), "read");
    EXPECT_THAT(why(one.on_read(now(7))), HasSubstr("another DCS"));
    EXPECT_EQ(wants(one.start("elsewhere")), "read");
    EXPECT_THAT(events_in(one.on_read({{}, 7, "9"})), ElementsAre("snapshot@7"));
}

TEST_F(Etcd3Watch, BrokenLinesEndTheTurnAndMoveNothing) {
    const std::vector<std::string> broken = {
        "nonsense\n",
        "{}\n",
        "{\"result\":{}}\n",
        "{\"result\":{\"header\":{},\"events\":7}}\n",
        events(9, R"({"kv":{}})"),
        events(9, R"({"kv":{"key":"%","mod_revision":"9"}})"),
        events(9, event("a", "x", 9) + "," + event("a", "y", 8)),
        events(9, R"({"kv":{"key":"L290aGVy","mod_revision":"9"}})")};
    for (const std::string& bad : broken) {
        WatchPrefix one{"/s/", {}};
        begin(one);
        const auto step = one.on_received(bad);
        EXPECT_EQ(wants(step), "refuse") << bad;
        EXPECT_THAT(events_in(step), IsEmpty()) << bad;
        EXPECT_EQ(opened_from(one.start("a")), "8") << bad;
    }
}

class Etcd3WatchWithLogin : public Etcd3Watch {
protected:
    Etcd3WatchWithLogin() : user("/s/", {"u", Secret("p")}) {}
    void log_in(const WatchStep& step, const std::string& token) {
        EXPECT_THAT(expect_step<Ask>(step.next).request.target, HasSubstr("/auth/authenticate"));
        const auto open = user.on_response(response(200, R"({"token":")" + token + R"("})"));
        EXPECT_EQ(header_of(expect_step<Open>(open.next).request, "Authorization"), token);
    }
    static std::shared_ptr<dcs::LoginToken> token_of_age(std::chrono::minutes age) {
        return std::make_shared<dcs::LoginToken>(
            dcs::LoginToken{"u", Secret("old"), std::chrono::steady_clock::now() - age});
    }
    WatchPrefix user;
};

TEST_F(Etcd3WatchWithLogin, LogsInOnceMoreWhenItsTokenHasEnded) {
    user.start("a");
    log_in(user.on_read(now(7)), "T.1");
    const std::string refused = line(
        header(7) +
        R"(,"created":true,"canceled":true,"watch_id":"-1","cancel_reason":"rpc error: code = Unauthenticated desc = etcdserver: invalid auth token")");
    user.on_opened(response(200, ""));
    log_in(user.on_received(refused), "T.2");
    user.on_opened(response(200, ""));
    const auto again = user.on_received(refused);
    EXPECT_EQ(wants(again), "refuse") << "a second time is no luck";
    EXPECT_EQ(std::get<Refusal>(again.next).error.kind, ErrorKind::unauthorized);
    log_in(user.start("a"), "T.3");
}

/// Older releases have the same error for an expired token and for missing rights.
TEST_F(Etcd3WatchWithLogin, ATokenOfAnEarlierLoginIsRenewed) {
    WatchPrefix one("/s/", {"u", Secret("p"), token_of_age(std::chrono::minutes(0))});
    one.start("a");
    const auto open = one.on_read(now(7));
    EXPECT_EQ(header_of(expect_step<Open>(open.next).request, "Authorization"), "old");
    one.on_opened(response(200, ""));
    const auto step = one.on_received(line(
        header(7) +
        R"(,"created":true,"canceled":true,"cancel_reason":"rpc error: code = PermissionDenied desc = etcdserver: permission denied")"));
    EXPECT_THAT(expect_step<Ask>(step.next).request.target, HasSubstr("/auth/authenticate"));
}

/// A restored etcd leaves requests with an old token unanswered.
TEST_F(Etcd3WatchWithLogin, ATokenIsKeptForFiveMinutesAfterItsLastResponse) {
    const auto token = token_of_age(std::chrono::minutes(3));
    dcs::etcd3::ReadPrefix read("/s/", {"u", Secret("p"), token});
    EXPECT_FALSE(read.start().is_login);
    read.resume(response(200, "{" + header(7) + "}"));
    token->accepted_at -= std::chrono::minutes(3);
    EXPECT_FALSE(read.start().is_login);
    token->accepted_at -= std::chrono::minutes(3);
    EXPECT_TRUE(read.start().is_login);
}

TEST_F(Etcd3WatchWithLogin, MissingRightsAreReported) {
    begin(watch);
    const auto denied = watch.on_received(line(
        header(7) +
        R"(,"created":true,"canceled":true,"cancel_reason":"rpc error: code = PermissionDenied desc = etcdserver: permission denied")"));
    EXPECT_THAT(why(denied), HasSubstr("not allowed to watch /s/"));
    const auto nobody = watch.on_received(line(
        header(7) +
        R"(,"created":true,"canceled":true,"cancel_reason":"rpc error: code = InvalidArgument desc = etcdserver: user name is empty")"));
    EXPECT_THAT(why(nobody), HasSubstr("requires a user"));
}

TEST_F(Etcd3Watch, AnOlderReleaseHasItsOwnPath) {
    watch.start("a");
    watch.on_read(now(7));
    const auto step = watch.on_response(response(404, "404 page not found\n"));
    EXPECT_EQ(expect_step<Open>(step.next).request.target, "/v3beta/watch");
}

}  // namespace
}  // namespace patroni::testing::etcd3_watch
