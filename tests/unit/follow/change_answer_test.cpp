#include "follow/change_answer.hpp"

#include "codec/fields.hpp"

#include <gmock/gmock.h>

namespace follow {
namespace {

using patroni::codec::object_field;
using patroni::codec::text_field;

std::string step_with(const std::string& kind, const std::string& reason = "none") {
    return R"({"outcome":{"kind":")" + kind + R"(","reason":")" + reason + R"(","message":"m"}})" +
           "\n";
}

std::string failure_kind(std::optional<int> exit_code, const std::string& output) {
    const auto answer = change_answer({.exit_code = exit_code, .output = output}, false);
    EXPECT_TRUE(answer.find("result")->is_null());
    const auto failure = object_field(answer, "failure");
    return text_field(failure, "kind") + " " + text_field(failure, "delivery");
}

TEST(ChangeAnswer, IsRejectedOnlyIfNothingHasChanged) {
    EXPECT_EQ(failure_kind(1, step_with("rejected")), "rejected answered");
    EXPECT_EQ(failure_kind(1, step_with("done", "nothing_to_do") + step_with("rejected")),
              "rejected answered");
    EXPECT_EQ(failure_kind(1, step_with("done") + step_with("rejected")), "incomplete answered");
    EXPECT_EQ(failure_kind(1, step_with("done")), "incomplete answered") << "WAL was lost";
    EXPECT_EQ(
        failure_kind(1, R"({"outcome":{"kind":"rejected"},"steps":[{"outcome":{"kind":"done"}}]})"),
        "incomplete answered")
        << "one of two members has restarted";
}

TEST(ChangeAnswer, IsUnknownWithoutAnEnd) {
    EXPECT_EQ(failure_kind(std::nullopt, ""), "unknown may_have_been_sent");
    EXPECT_EQ(failure_kind(std::nullopt, step_with("done")), "unknown may_have_been_sent");
    EXPECT_EQ(failure_kind(4, step_with("unknown")), "unknown may_have_been_sent");
}

TEST(ChangeAnswer, HasTheErrorOfAStep) {
    const std::string failed = R"({"error":{"kind":"timeout","delivery":"not_sent"}})";
    EXPECT_EQ(failure_kind(5, failed), "timeout not_sent");
    EXPECT_EQ(failure_kind(5, step_with("done") + failed), "incomplete answered");
    EXPECT_EQ(failure_kind(2, ""), "config not_sent");
    EXPECT_EQ(failure_kind(1, R"({"error":{"kind":"conflict"}})"), "rejected answered");
}

TEST(ChangeAnswer, NamesWhatHasFailedAndWhatIsDone) {
    const auto answer = change_answer(
        {.exit_code = 1,
         .output =
             R"({"summary":"restart a","outcome":{"kind":"done"}})"
             "\n"
             R"({"summary":"restart b","outcome":{"kind":"rejected","message":"it failed"}})"},
        false);
    EXPECT_EQ(text_field(object_field(answer, "failure"), "message"),
              "restart b: it failed. Done: restart a");
}

}  // namespace
}  // namespace follow
