#include "simulator/clock.hpp"

#include <gtest/gtest.h>

#include <thread>

namespace patroni::simulation {
namespace {

TEST(SimulatedClock, FallsBehindIfItsEventsAreTooSlow) {
    boost::asio::io_context context;
    Clock clock(context);
    int events = 0;
    for (int second = 1; second <= 200; ++second) {
        clock.at(std::chrono::seconds(second), [&] {
            ++events;
            std::this_thread::sleep_for(std::chrono::milliseconds(20));
        });
    }
    clock.run(1e6);
    std::this_thread::sleep_for(std::chrono::milliseconds(1));

    clock.catch_up();
    EXPECT_GT(events, 0);
    EXPECT_LT(events, 20) << "the servers of the simulator cannot respond in this time";
    EXPECT_EQ(clock.time(), std::chrono::seconds(events));

    const int before = events;
    while (events == before && context.run_one() != 0) {
    }
    EXPECT_GT(events, before) << "the other events follow";
}

}  // namespace
}  // namespace patroni::simulation
