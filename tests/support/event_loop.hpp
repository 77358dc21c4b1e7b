#pragma once

#include "transport/http_client.hpp"

#include <patroni/runtime.hpp>

#include <boost/asio/io_context.hpp>
#include <gtest/gtest.h>

#include <chrono>
#include <optional>

namespace patroni::testing {

class EventLoop {
public:
    boost::asio::io_context context{1};
    transport::HttpClient http{context};

    static transport::SteadyTime in(std::chrono::milliseconds time) {
        return std::chrono::steady_clock::now() + time;
    }

    /// Runs until the slot has a value. Fails after ten seconds.
    template <class T>
    T& wait(std::optional<T>& slot) {
        const auto end = in(std::chrono::seconds(10));
        while (!slot && std::chrono::steady_clock::now() < end) {
            context.restart();
            context.run_one_until(end);
        }
        if (!slot) {
            ADD_FAILURE() << "no callback in ten seconds";
            slot.emplace();
        }
        return *slot;
    }

    /// Runs until the condition is true, which may depend on other threads. Fails after a minute.
    template <class Condition>
    void run_until(Condition condition) {
        const auto end = in(std::chrono::minutes(1));
        while (!condition()) {
            ASSERT_TRUE(std::chrono::steady_clock::now() < end) << "not within a minute";
            context.restart();
            context.run_for(std::chrono::milliseconds(5));
        }
    }
};

class TestWithRuntime : public ::testing::Test {
protected:
    /// Runs until the condition is true. Returns false after a minute.
    template <class Condition>
    bool run_until(Condition condition) {
        const auto end = EventLoop::in(std::chrono::minutes(1));
        while (!condition() && std::chrono::steady_clock::now() < end) {
            runtime_.run_for(std::chrono::milliseconds(10));
        }
        return condition();
    }

    Runtime runtime_;
};

}  // namespace patroni::testing
