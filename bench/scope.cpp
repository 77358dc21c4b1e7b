// bench_scope ETCD SCOPE ROUNDS
//
// Calls Client::status for one cluster of bench_directory. The first call finds its containers.
// Prints the HTTP requests and the time of an average later call.
#include <patroni/client.hpp>

#include <chrono>
#include <cstdio>
#include <string>

namespace {

bool is_healthy(patroni::Client& client, const std::string& scope) {
    const patroni::StatusReport report = client.status(std::chrono::seconds(10));
    return report.clusters.size() == 1 && report.clusters.front().scope == scope &&
           report.clusters.front().verdict == patroni::Verdict::ok;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 4) {
        std::fputs("bench_scope ETCD SCOPE ROUNDS\n", stderr);
        return 2;
    }
    patroni::Seeds seeds =
        patroni::Seeds::registrator(std::string("etcd://") + argv[1] + "/patroni-8008").value();
    seeds.scope = argv[2];
    double requests = 0;
    const auto count = [&](const patroni::LogEvent& event) { requests += event.request ? 1 : 0; };
    patroni::Client client(seeds, {.log = {patroni::LogLevel::debug, count}});
    bool was_healthy = is_healthy(client, argv[2]);

    requests = 0;
    const int rounds = std::stoi(argv[3]);
    const auto begin = std::chrono::steady_clock::now();
    for (int round = 0; round < rounds; ++round) {
        was_healthy = is_healthy(client, argv[2]) && was_healthy;
    }
    const std::chrono::duration<double, std::milli> time = std::chrono::steady_clock::now() - begin;
    std::printf("{\"requests\": %.2f, \"wall\": %.3f}\n", requests / rounds, time.count() / rounds);
    if (!was_healthy) {
        std::puts("a report did not have exactly this cluster, with the verdict OK");
        return 1;
    }
}
