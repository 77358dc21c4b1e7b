#include "entry_points/hedged_request.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <optional>
#include <vector>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using Request = HedgedRequest<int>;

/// A request to two members. The test sends the responses; 1 is a valid one.
struct TwoMembers {
    explicit TwoMembers(milliseconds hedge_after)
        : request(std::make_shared<Request>(
              context, owner, 2, hedge_after,
              [this](std::size_t, Callback<void(Result<int>)> next) {
                  responses.push_back(std::move(next));
                  return Operation([this] { ++cancels; });
              },
              [](const int& value) { return value == 1; },
              [this](Result<Request::Answer> answer) {
                  ++ends;
                  end = std::move(answer);
              })) {
        request->start();
    }
    static Error failure(ErrorKind kind) {
        Error error;
        error.kind = kind;
        error.message = "no";
        return error;
    }

    boost::asio::io_context context;
    std::shared_ptr<int> owner = std::make_shared<int>();
    std::vector<Callback<void(Result<int>)>> responses;
    int cancels = 0;
    int ends = 0;
    std::optional<Result<Request::Answer>> end;
    std::shared_ptr<Request> request;
};

TEST(HedgedRequest, IgnoresAResponseAfterCancel) {
    TwoMembers members(std::chrono::hours(1));
    members.request->cancel();
    EXPECT_EQ(members.cancels, 1);
    ASSERT_EQ(members.responses.size(), 1U);
    members.responses[0](2);  // It was pending, and is not valid.
    EXPECT_EQ(members.ends, 1);
    ASSERT_TRUE(members.end && !*members.end);
    EXPECT_EQ(members.end->error().kind, ErrorKind::cancelled);
}

TEST(HedgedRequest, ReportsACancelInsteadOfOtherErrors) {
    TwoMembers members(milliseconds(0));
    ASSERT_EQ(members.responses.size(), 2U);
    members.request->cancel();
    members.responses[0](TwoMembers::failure(ErrorKind::cancelled));
    members.responses[1](TwoMembers::failure(ErrorKind::connect_refused));
    EXPECT_EQ(members.ends, 1);
    EXPECT_EQ(members.end->error().kind, ErrorKind::cancelled);
}

TEST(HedgedRequest, CancelsTheOthersAfterAGoodResponse) {
    TwoMembers members(milliseconds(0));
    members.responses[1](1);
    EXPECT_EQ(members.cancels, 2);
    members.responses[0](1);
    EXPECT_EQ(members.ends, 1);
    EXPECT_EQ((*members.end)->value, 1);
}

TEST(HedgedRequest, StopsAtAConfigurationError) {
    TwoMembers members(std::chrono::hours(1));
    members.responses[0](TwoMembers::failure(ErrorKind::config));
    EXPECT_EQ(members.responses.size(), 1U);
    EXPECT_EQ(members.end->error().kind, ErrorKind::config);
}

}  // namespace
}  // namespace patroni
