#include <patroni/types/result.hpp>

#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <sstream>

namespace patroni {
namespace {

TEST(Error, EveryKindHasItsOwnName) {
    std::set<std::string_view> words;
    for (int kind = 0; kind <= static_cast<int>(ErrorKind::internal); ++kind) {
        words.insert(to_string(static_cast<ErrorKind>(kind)));
    }
    EXPECT_EQ(words.size(), static_cast<std::size_t>(ErrorKind::internal) + 1);
    EXPECT_EQ(to_string(ErrorKind::connect_refused), "connect_refused");
    EXPECT_EQ(to_string(Delivery::may_have_been_sent), "may_have_been_sent");
}

TEST(Error, ToLine) {
    Error error;
    error.kind = ErrorKind::timeout;
    EXPECT_EQ(to_line(error), "timeout");
    error.message = "no answer in 2 s";
    error.endpoint = "http://pg1:8008";
    EXPECT_EQ(to_line(error), "http://pg1:8008: no answer in 2 s");
    error.server_text = "bad\x1b[2J\nthing";
    error.delivery = Delivery::may_have_been_sent;
    EXPECT_EQ(
        to_line(error),
        "http://pg1:8008: no answer in 2 s: \"bad\\x1b[2J\\nthing\" (the request may have been "
        "sent)");
    error.server_text = std::string(5000, 'x');
    EXPECT_LT(to_line(error).size(), 1200U);
}

TEST(Error, LineIsSafeForTerminals) {
    const std::string bad = "a\x1b]0;b\x07";
    const Error error{
        .message = "no " + bad + "\nat all", .endpoint = "/service/" + bad, .server_text = bad};
    EXPECT_EQ(to_line(error),
              "/service/a\\x1b]0;b\\x07: no a\\x1b]0;b\\x07\nat all: \"a\\x1b]0;b\\x07\"");
    std::ostringstream printed;
    printed << error.server_text;
    EXPECT_EQ(printed.str(), "a\\x1b]0;b\\x07");
    EXPECT_EQ(error.server_text.raw(), bad);
    EXPECT_EQ(error.server_text.escaped(1), "a...");
}

TEST(Result, HoldsAValueOrAnError) {
    const Result<int> good = 7;
    EXPECT_TRUE(good);
    EXPECT_EQ(*good, 7);
    EXPECT_EQ(good.value(), 7);
    Error error;
    error.message = "broken";
    const Result<int> bad = error;
    EXPECT_FALSE(bad);
    try {
        static_cast<void>(bad.value());
        FAIL() << "value() must throw";
    } catch (const Failure& failure) {
        EXPECT_STREQ(failure.what(), "broken");
        EXPECT_EQ(failure.error().message, "broken");
    }
    EXPECT_TRUE(Result<void>());
    EXPECT_THROW(Result<void>(error).value(), Failure);
}

TEST(Result, HasAFallbackForAnError) {
    const Result<std::string> good = std::string("pg1");
    const Result<std::string> bad = Error{};
    EXPECT_EQ(good.value_or("none"), "pg1");
    EXPECT_EQ(bad.value_or("none"), "none");
    EXPECT_EQ(bad.value_or({}), "");
    EXPECT_EQ(*Result<std::unique_ptr<int>>(std::make_unique<int>(7)).value_or(nullptr), 7);
}

}  // namespace
}  // namespace patroni
