// Measures the cost of watching all clusters of an etcd while they change:
//   bench_monitor_load HOST PORT CLUSTERS SECONDS
// Prints a line of JSON when the primary of each cluster is known, or after two minutes: the CPU
// seconds and the known primaries. Then watches for SECONDS, and prints such a line for that time.
#include "bench/report.hpp"

#include <patroni/monitor.hpp>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <string>
#include <unordered_set>

namespace {

constexpr std::chrono::minutes k_start_limit{2};

double cpu_seconds() {
    timespec time{};
    ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 5) {
        std::fprintf(stderr, "bench_monitor_load HOST PORT CLUSTERS SECONDS\n");
        return 2;
    }
    const auto clusters = static_cast<std::size_t>(std::atol(argv[3]));
    patroni::Runtime runtime;
    patroni::Monitor monitor(runtime,
                             patroni::Seeds::etcd3(std::string(argv[1]) + ":" + argv[2]).value());
    std::unordered_set<std::string> writable;
    bool is_starting = true;
    monitor.start_events([&](const patroni::TopologyEvent& event) {
        if (event.now->writable) {
            writable.insert(event.now->scope);
        } else {
            writable.erase(event.now->scope);
        }
        if (is_starting && writable.size() == clusters) {
            runtime.stop();
        }
    });
    const auto measure = [&](std::chrono::seconds duration) {
        const double begin = cpu_seconds();
        runtime.run_for(duration);
        std::printf("{\"cpu\": %.3f, \"writable\": %zu, \"peak_kib\": %ld}\n",
                    cpu_seconds() - begin, writable.size(), patroni::bench::peak_memory_kib());
        std::fflush(stdout);
    };
    measure(k_start_limit);
    is_starting = false;
    measure(std::chrono::seconds(std::atol(argv[4])));
    return 0;
}
