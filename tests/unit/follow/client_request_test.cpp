#include "follow/client_request.hpp"

#include "codec/json.hpp"

#include <gmock/gmock.h>

#include <cmath>

namespace follow {
namespace {

using patroni::Selector;
using patroni::Value;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Pair;

patroni::Result<ClientRequest> parse(const std::string& line) {
    Value id;
    return parse_request(line, id);
}

TEST(FollowCredentials, AreReadFromOneObject) {
    const auto all =
        parse_credentials(R"({"api_user":"a","api_password":"b","consul_token":"c"})").value();
    EXPECT_EQ(all.api.value().user, "a");
    EXPECT_EQ(all.api.value().password.reveal(), "b");
    EXPECT_EQ(all.consul_token.reveal(), "c");
    EXPECT_FALSE(all.dcs);
}

TEST(FollowCredentials, AreNotQuotedInAnError) {
    for (const char* line : {"s3cret", R"({"api_password":"s3cret"})", R"({"api_password":"s3cret)",
                             R"({"dcs_user":"s3cret"})", R"({"password":"s3cret"})",
                             R"({"consul_token":["s3cret"]})"}) {
        const auto refused = parse_credentials(line);
        ASSERT_FALSE(refused) << line;
        EXPECT_THAT(to_line(refused.error()), testing::Not(HasSubstr("s3cret")));
    }
}

TEST(FollowRequest, ParsesSelect) {
    const auto request = parse(
        R"({"id":7,"ask":"select","target":"replica","max_lag_bytes":16,"tags":{"zone":"a","n":1},)"
        R"("names":["pg2"],"or_primary":false,"wait":1.5,"scope":"demo","group":2})");
    ASSERT_TRUE(request);
    const auto& select = std::get<Select>(*request);
    EXPECT_EQ(select.selector.target, Selector::Target::replica);
    EXPECT_EQ(select.selector.max_lag_bytes, 16U);
    EXPECT_THAT(select.selector.tags, ElementsAre(Pair("zone", "a"), Pair("n", "1")));
    EXPECT_THAT(select.selector.names, ElementsAre("pg2"));
    EXPECT_FALSE(select.selector.or_primary);
    EXPECT_EQ(select.selector.scope, "demo");
    EXPECT_EQ(select.selector.group, 2);
    EXPECT_EQ(select.wait, std::chrono::milliseconds(1500));
}

TEST(FollowRequest, ParsesTheLimitOfTheAge) {
    const auto limit = [](const std::string& value) {
        const auto request = parse(R"({"id":1,"ask":"select","max_lag_seconds":)" + value + "}");
        return std::get<Select>(request.value()).selector.max_lag_seconds;
    };
    EXPECT_EQ(limit("null"), std::nullopt);
    EXPECT_EQ(limit("0"), 0);
    EXPECT_EQ(limit("2.5"), 2.5);
    EXPECT_EQ(limit(R"("off")"), INFINITY);
}

TEST(FollowRequest, ReportsErrorsWithTheId) {
    for (const auto& [line, why] : {
             std::pair(R"({"id":1})", "ask: expected"),
             std::pair(R"({"id":1,"ask":"who"})", "ask: expected select, report"),
             std::pair(R"({"id":1,"ask":"select","target":"master"})",
                       "target: expected primary or"),
             std::pair(R"({"id":1,"ask":"select","max_lag":3})", R"("max_lag" is not a field)"),
             std::pair(R"({"id":1,"ask":"select","max_lag_seconds":-1})",
                       "max_lag_seconds: expected"),
             std::pair(R"({"id":1,"ask":"select","max_lag_seconds":"5"})",
                       "max_lag_seconds: expected"),
             std::pair(R"({"id":1,"ask":"select","max_lag_seconds":false})",
                       "max_lag_seconds: expected"),
             std::pair(R"({"id":1,"ask":"select","backend_port":0})", "backend_port: expected"),
             std::pair(R"({"id":1,"ask":"select","backend_port":65536})", "backend_port: expected"),
             std::pair(R"({"id":1,"ask":"select","wait":-1})", "wait: expected seconds"),
             std::pair(R"({"id":1,"ask":"select","wait":1e99})", "wait: expected seconds"),
             std::pair(R"({"id":1,"ask":"select","names":"pg1"})", "names: expected a list"),
             std::pair(R"({"id":1,"ask":"report","postgres":"pg1:5432"})", "host and port"),
             std::pair(R"({"id":1,"ask":"report","postgres":{"host":"h","port":70000}})",
                       "host and port"),
             std::pair(R"({"id":1,"ask":"execute","command":[]})", "command: expected a list"),
         }) {
        Value id;
        const auto request = parse_request(line, id);
        ASSERT_FALSE(request) << line;
        EXPECT_THAT(request.error().message, HasSubstr(why)) << line;
        EXPECT_EQ(id, Value(1)) << line;
    }
    EXPECT_THAT(parse("[]").error().message, HasSubstr("must be a JSON object"));
    EXPECT_THAT(parse(R"({"id":[1],"ask":"status"})").error().message, HasSubstr("id: expected"));
    EXPECT_EQ(parse("{").error().kind, patroni::ErrorKind::decode);
}

}  // namespace
}  // namespace follow
