#include "doctor/parallel_parts.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <set>
#include <thread>
#include <vector>

namespace patroni::doctor {
namespace {

using std::chrono::steady_clock;

constexpr std::size_t k_parts = 200;
constexpr std::chrono::seconds k_parts_time{4};

struct PartRuns {
    std::vector<std::thread::id> threads = std::vector<std::thread::id>(k_parts);
    std::vector<steady_clock::duration> starts = std::vector<steady_clock::duration>(k_parts);

    std::size_t thread_count() const { return std::set(threads.begin(), threads.end()).size(); }
};

/// The first parts are hung until the end.
PartRuns run_parts(std::size_t hung, std::size_t max_threads = k_parts) {
    PartRuns runs;
    const auto begun = steady_clock::now();
    run_in_parallel({.count = k_parts, .end = begun + k_parts_time, .max_threads = max_threads},
                    [&](std::size_t part) {
                        runs.threads[part] = std::this_thread::get_id();
                        runs.starts[part] = steady_clock::now() - begun;
                        std::this_thread::sleep_until(
                            part < hung ? begun + k_parts_time
                                        : steady_clock::now() + std::chrono::milliseconds(10));
                    });
    EXPECT_EQ(std::ranges::count(runs.threads, std::thread::id()), 0);
    return runs;
}

TEST(PartsOfDoctor, ShareAFewThreads) {
    EXPECT_LE(run_parts(0).thread_count(), 16U);
}

TEST(PartsOfDoctor, BeginInTimeHoweverManyAreHung) {
    for (const std::size_t hung : {15U, 16U, 100U, 199U}) {
        const PartRuns runs = run_parts(hung);
        EXPECT_LE(std::ranges::max(runs.starts), k_parts_time / 2) << hung;
        EXPECT_LE(runs.thread_count(), hung + 32) << hung;
    }
}

TEST(PartsOfDoctor, GetNoMoreThreadsThanAllowed) {
    EXPECT_EQ(run_parts(100, 32).thread_count(), 32U);
}

}  // namespace
}  // namespace patroni::doctor
