#include "doctor/parallel_parts.hpp"

#include "base/start_task.hpp"

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <future>
#include <vector>

namespace patroni::doctor {

void run_in_parallel(const ParallelParts& parts, const std::function<void(std::size_t)>& run) {
    const auto begun = std::chrono::steady_clock::now();
    const auto batches =
        static_cast<std::int64_t>((parts.count + parts.first_threads - 1) / parts.first_threads);
    std::atomic<std::size_t> next = 0;
    const auto work = [&] {
        for (std::size_t part = next++; part < parts.count; part = next++) {
            run(part);
        }
    };
    std::vector<std::future<void>> threads;
    std::size_t due = 0;
    for (std::int64_t batch = 0; batch < batches && next < parts.count; ++batch) {
        if (!threads.empty()) {
            // A thread ends only when all parts have begun.
            threads.front().wait_until(begun + (parts.end - begun) / 2 * batch / batches);
        }
        due = std::min(due + parts.first_threads, parts.count);
        for (std::size_t part = next; part < due && threads.size() < parts.max_threads; ++part) {
            threads.push_back(start_task(work));
        }
    }
    for (std::future<void>& thread : threads) {
        thread.get();
    }
}

}  // namespace patroni::doctor
