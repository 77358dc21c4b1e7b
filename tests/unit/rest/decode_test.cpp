#include "rest/decode_queries.hpp"
#include "rest/failure_page.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;

http_protocol::Response answer(int status, std::string body) {
    http_protocol::Response response;
    response.status = status;
    response.body = std::move(body);
    return response;
}

TEST(BareCheck, UsesOnlyTheStatus) {
    EXPECT_TRUE(rest::decode(CheckLiveness{}, answer(200, ""))->healthy);
    EXPECT_FALSE(rest::decode(CheckLiveness{}, answer(503, ""))->healthy);
}

TEST(BareCheck, IsUnsupportedByAnOlderPatroni) {
    for (const int status : {200, 503}) {
        const auto data = rest::decode(
            CheckReadiness{}, answer(status, R"({"state": "running", "role": "master", "patroni": )"
                                             R"({"version": "1.6.5", "scope": "batman"}})"));
        ASSERT_FALSE(data);
        EXPECT_EQ(data.error().kind, ErrorKind::unsupported);
        EXPECT_THAT(data.error().message, HasSubstr("this is 1.6.5"));
    }
}

TEST(BareCheck, WithAnotherTextIsNotFromPatroni) {
    const auto data = rest::decode(CheckLiveness{}, answer(200, "<html>welcome</html>"));
    ASSERT_FALSE(data);
    EXPECT_EQ(data.error().kind, ErrorKind::decode);
    EXPECT_THAT(data.error().message, HasSubstr("without a body"));
}

TEST(GetCluster, TheErrorPageOfPatroniNamesTheDcs) {
    const auto data = rest::decode(GetCluster{}, answer(503, "<p>Error code: 503</p>"));
    ASSERT_FALSE(data);
    EXPECT_THAT(data.error().message, HasSubstr("cannot read its DCS"));
    EXPECT_TRUE(rest::may_lack_dcs(data.error()));
}

}  // namespace
}  // namespace patroni::testing
