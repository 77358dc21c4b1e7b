#include "base/logging.hpp"
#include "support/scripted_server.hpp"

#include <patroni/client.hpp>
#include <patroni/runtime.hpp>

#include <gmock/gmock.h>

#include <future>
#include <mutex>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

TEST(RunFor, ZeroRunsWhatIsReadyAndReturns) {
    Runtime runtime;
    int runs = 0;
    const std::function<void()> again = [&] {
        ++runs;
        runtime.post([&] { again(); });
    };
    runtime.post([&] { again(); });
    runtime.run_for(0ms);
    EXPECT_GT(runs, 0);
}

TEST(BlockingCall, TheWaitForAnotherThreadIsPartOfItsTimeout) {
    std::promise<void> running;
    std::promise<void> release;
    std::once_flag once;
    ClientOptions options;
    options.log = trace_log([&](std::string_view) {
        std::call_once(once, [&] {
            running.set_value();
            release.get_future().wait_for(30s);
        });
    });
    Client client(Seeds::members(closed_port().text()).value(), options);
    auto first = std::async(std::launch::async, [&] { client.status(60s); });
    running.get_future().wait();
    EXPECT_THAT([&] { client.status(50ms); },
                ::testing::ThrowsMessage<Failure>(::testing::HasSubstr("other threads")));
    release.set_value();
    first.get();
    EXPECT_NO_THROW(client.status(60s));
}

}  // namespace
}  // namespace patroni::testing
