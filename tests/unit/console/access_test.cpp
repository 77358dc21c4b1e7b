#include "console/site/access.hpp"

#include "base/postgres_version.hpp"
#include "console/pages/html.hpp"
#include "console/pages/shapes.hpp"
#include "support/own_file.hpp"

#include <gmock/gmock.h>

#include <fstream>

namespace console {
namespace {

using patroni::http_protocol::Request;
using testing::HasSubstr;

TEST(Html, EscapesText) {
    Html html;
    html << "<b title=\""_html << "\" onload=x '" << "\">"_html << std::string("<script>&") << 5
         << "</b>"_html;
    EXPECT_EQ(html.text(), "<b title=\"&quot; onload=x &#39;\">&lt;script&gt;&amp;5</b>");
}

TEST(Html, ShowsInvisibleCharacters) {
    Html html;
    html << "pg\u202e1\n";
    EXPECT_EQ(html.text(), "pg\\u202e1\\n");
}

TEST(Html, NumbersOfDrawingsAreShort) {
    Html html;
    html << 1.25 << " "_html << -0.04 << " "_html << 12.0 << " "_html << -3.5;
    EXPECT_EQ(html.text(), "1.3 0 12 -3.5");
}

TEST(Shapes, FormatNumbersAndNames) {
    EXPECT_EQ(count_text(5012), "5,012");
    EXPECT_EQ(count_text(1234567), "1,234,567");
    EXPECT_EQ(count_text(999), "999");
    EXPECT_EQ(number_word(3), "three");
    EXPECT_EQ(number_word(42), "42");
    EXPECT_EQ(patroni::postgres_version(160004), "16.4");
    EXPECT_EQ(patroni::postgres_version(90624), "9.6.24");
    EXPECT_EQ(problem_name("lagging"), "Receive lag");
    EXPECT_EQ(problem_name("a_new_word"), "A new word");
}

Request from(std::string host, std::string authorization = "") {
    Request request;
    request.headers = {{"host", std::move(host)}, {"Authorization", std::move(authorization)}};
    return request;
}

TEST(Access, IsLocalByDefault) {
    const Access access({"console.example"});
    EXPECT_EQ(access.visitor(from("127.0.0.1:8010"), "").refusal, 0);
    EXPECT_EQ(access.visitor(from("localhost"), "").refusal, 0);
    EXPECT_EQ(access.visitor(from("[::1]:8010"), "").refusal, 0);
    EXPECT_EQ(access.visitor(from("Console.example"), "").refusal, 0);
    // DNS rebinding: a foreign page can make its own name resolve to 127.0.0.1.
    EXPECT_EQ(access.visitor(from("evil.example:8010"), "").refusal, 421);
    EXPECT_EQ(access.visitor(Request(), "").refusal, 421);
}

TEST(Access, NeedsATokenFromOtherHosts) {
    const NewToken made = make_token("anna");
    const std::string file = patroni::testing::own_file("tokens");
    std::ofstream(file) << "# who may look\n" << made.line << "\n";
    Access access;
    ASSERT_TRUE(access.read_tokens(file));
    EXPECT_EQ(access.visitor(from("console.example", "Bearer " + made.token), "").refusal, 0);
    EXPECT_EQ(access.visitor(from("console.example", "Bearer x" + made.token), "").refusal, 401);
    EXPECT_EQ(access.visitor(from("127.0.0.1"), "").refusal, 401);
    EXPECT_EQ(access.visitor(from("127.0.0.1", "Basic YW5uYTp4"), "").refusal, 401);
    std::ofstream(file) << "anna secret\n";
    const auto refused = Access().read_tokens(file);
    ASSERT_FALSE(refused);
    EXPECT_THAT(to_line(refused.error()), HasSubstr("tokens:1"));
    EXPECT_THAT(to_line(refused.error()), Not(HasSubstr("secret")));
}

TEST(Access, DistinguishesNamesAndRoles) {
    const std::string file = patroni::testing::own_file("tokens");
    const std::string hash(64, 'a');
    for (const std::string line : {"admin viewer ", "Armin Vieweg viewer ", "dieter ", "Pieter "}) {
        std::ofstream(file) << line << hash << "\n";
        EXPECT_TRUE(Access().read_tokens(file)) << line;
    }
    for (const std::string& line :
         {std::string("anna operater "), "ben operator " + hash + "anna viewer "}) {
        std::ofstream(file) << line << hash << "\n";
        EXPECT_FALSE(Access().read_tokens(file)) << line;
    }
}

TEST(Access, OperatorsMayChangeClusters) {
    const NewToken anna = make_token("anna b");
    const NewToken ben = make_token("ben");
    const std::string file = patroni::testing::own_file("tokens");
    std::string operator_line = ben.line;
    // Edited by hand, with a hash of another tool in upper case.
    operator_line.replace(operator_line.find("viewer"), 6, "\tOperator");
    std::transform(operator_line.end() - 64, operator_line.end(), operator_line.end() - 64,
                   [](char c) { return c >= 'a' && c <= 'f' ? static_cast<char>(c - 32) : c; });
    std::ofstream(file) << anna.line << "\n";
    Access access;
    ASSERT_TRUE(access.read_tokens(file));
    EXPECT_FALSE(access.has_operator());
    std::ofstream(file) << anna.line << "\n" << operator_line << "\n";
    ASSERT_TRUE(access.read_tokens(file));
    EXPECT_TRUE(access.has_operator());
    const Visitor viewer = access.visitor(from("x", "Bearer " + anna.token), "10.0.0.5");
    EXPECT_EQ(viewer.text(), "anna b (10.0.0.5)");
    EXPECT_FALSE(viewer.may_change);
    EXPECT_TRUE(access.visitor(from("x", "Bearer " + ben.token), "").may_change);
}

TEST(Access, RejectsRemovedTokens) {
    const NewToken anna = make_token("anna");
    const std::string file = patroni::testing::own_file("tokens");
    std::ofstream(file) << anna.line << "\n";
    Access access;
    ASSERT_TRUE(access.read_tokens(file));
    const auto request = from("x", "Bearer " + anna.token);
    const NewToken ben = make_token("ben");
    std::ofstream(file) << "garbage line\n" << ben.line << "\n";
    std::filesystem::last_write_time(
        file, std::filesystem::file_time_type::clock::now() + std::chrono::seconds(1));
    EXPECT_THAT(to_line(access.reload_tokens().error()), HasSubstr("tokens:1"));
    EXPECT_EQ(access.visitor(request, "").refusal, 401) << "even beside an invalid line";
    EXPECT_EQ(access.visitor(from("x", "Bearer " + ben.token), "").refusal, 0);
    std::filesystem::remove(file);
    EXPECT_FALSE(access.reload_tokens());
    EXPECT_FALSE(*access.reload_tokens()) << "the error is reported once";
    EXPECT_EQ(access.visitor(request, "").refusal, 401);
    EXPECT_EQ(access.visitor(from("127.0.0.1"), "").refusal, 401) << "localhost needs a token, too";
}

TEST(Access, TrustsTheProxy) {
    Access access({"console.example"});
    access.set_proxy({.address = "10.0.0.9", .operators = {"anna"}});
    Request request = from("console.example");
    EXPECT_EQ(access.visitor(request, "10.0.0.9").refusal, 403) << "it must pass a name";
    request.headers.emplace_back("X-Forwarded-User", "anna");
    EXPECT_TRUE(access.visitor(request, "10.0.0.9").may_change);
    EXPECT_EQ(access.visitor(request, "10.0.0.8").refusal, 403) << "only the proxy is trusted";
    request.headers.back().second = "ben";
    EXPECT_EQ(access.visitor(request, "10.0.0.9").refusal, 0);
    EXPECT_FALSE(access.visitor(request, "10.0.0.9").may_change);
    request.headers.emplace_back("x-forwarded-user", "anna");
    EXPECT_EQ(access.visitor(request, "10.0.0.9").refusal, 403) << "two names are none";
    request.headers.pop_back();
    request.headers.emplace_back("X-Forwarded-For", "6.6.6.6, 10.1.1.1");
    EXPECT_EQ(access.visitor(request, "10.0.0.9").text(), "ben (10.1.1.1)");
    request.headers.front().second = "evil.example";
    EXPECT_EQ(access.visitor(request, "10.0.0.9").refusal, 421);
}

TEST(Access, RejectsChangesFromForeignPages) {
    Request request;
    request.headers = {{"X-Patctl", "1"}, {"Content-Type", "application/json"}};
    EXPECT_TRUE(is_own_request(request));
    request.headers.emplace_back("Sec-Fetch-Site", "same-site");
    EXPECT_FALSE(is_own_request(request));
    request.headers = {{"Content-Type", "application/json"}};
    EXPECT_FALSE(is_own_request(request));
    request.headers = {{"X-Patctl", "1"}, {"Content-Type", "text/plain"}};
    EXPECT_FALSE(is_own_request(request));
}

}  // namespace
}  // namespace console
