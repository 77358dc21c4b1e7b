#include "follow/change_answer.hpp"

#include "codec/fields.hpp"

#include <gmock/gmock.h>

namespace follow {
namespace {

using patroni::ErrorKind;
using patroni::OutcomeKind;
using patroni::codec::object_field;
using patroni::codec::text_field;
using Step = patroni::codec::OperationReport;

Step step_with(OutcomeKind kind, patroni::Reason reason = patroni::Reason::none) {
    Step step;
    step.outcome.emplace().kind = kind;
    step.outcome->reason = reason;
    return step;
}

Step step_with(ErrorKind kind) {
    Step step;
    step.error = patroni::Error{.kind = kind};
    return step;
}

std::string failure_kind(const patctl::CommandResult& command) {
    const auto answer = change_answer(command, false);
    EXPECT_TRUE(answer.find("result")->is_null());
    const auto failure = object_field(answer, "failure");
    return text_field(failure, "kind") + " " + text_field(failure, "delivery");
}

TEST(ChangeAnswer, IsRejectedOnlyIfNothingHasChanged) {
    const Step done = step_with(OutcomeKind::done);
    const Step needless = step_with(OutcomeKind::done, patroni::Reason::nothing_to_do);
    const Step rejected = step_with(OutcomeKind::rejected);
    EXPECT_EQ(failure_kind({1, {rejected}}), "rejected answered");
    EXPECT_EQ(failure_kind({1, {needless, rejected}}), "rejected answered");
    EXPECT_EQ(failure_kind({1, {done, rejected}}), "incomplete answered");
    EXPECT_EQ(failure_kind({1, {done}}), "incomplete answered") << "WAL was lost";
    Step partly = step_with(OutcomeKind::incomplete);
    partly.steps.push_back({"pg2", *done.outcome});
    EXPECT_EQ(failure_kind({1, {partly}}), "incomplete answered")
        << "one of two members has restarted";
}

TEST(ChangeAnswer, IsUnknownWithoutAnEnd) {
    EXPECT_EQ(failure_kind({4, {}}), "unknown may_have_been_sent");
    EXPECT_EQ(failure_kind({4, {step_with(OutcomeKind::done)}}), "unknown may_have_been_sent");
    EXPECT_EQ(failure_kind({4, {step_with(OutcomeKind::unknown)}}), "unknown may_have_been_sent");
}

TEST(ChangeAnswer, HasTheErrorOfAStep) {
    const Step failed = step_with(ErrorKind::timeout);
    EXPECT_EQ(failure_kind({5, {failed}}), "timeout not_sent");
    EXPECT_EQ(failure_kind({5, {step_with(OutcomeKind::done), failed}}), "incomplete answered");
    EXPECT_EQ(failure_kind({.exit_code = 2, .error = patroni::Error{.kind = ErrorKind::config}}),
              "config not_sent");
    EXPECT_EQ(failure_kind({1, {step_with(ErrorKind::conflict)}}), "rejected answered");
}

TEST(ChangeAnswer, NamesWhatHasFailedAndWhatIsDone) {
    Step first = step_with(OutcomeKind::done);
    first.plan.summary = "restart a";
    Step second = step_with(OutcomeKind::rejected);
    second.plan.summary = "restart b";
    second.outcome->message = "it failed";
    const auto answer = change_answer({1, {first, second}}, false);
    EXPECT_EQ(text_field(object_field(answer, "failure"), "message"),
              "restart b: it failed. Done: restart a");
}

TEST(ChangeAnswer, HasTheWarningsOfACommandWithoutSteps) {
    const auto answer = change_answer({.notices = {"pg1 has the only copy of the data"}}, false);
    const auto result = object_field(answer, "result");
    EXPECT_EQ(result.find("warnings")->to_json(), R"(["pg1 has the only copy of the data"])");
}

}  // namespace
}  // namespace follow
