// bench_status first|repeated etcd3|members ADDRESSES ROUNDS
//
// Calls Client::status again and again: each time with a new Client (first), or with the same one
// (repeated). A member that is not healthy counts as a failed request.
#include "bench/report.hpp"

#include <patroni/client.hpp>

#include <chrono>
#include <cstdio>
#include <optional>
#include <string>
#include <string_view>

int main(int argc, char** argv) {
    if (argc != 5) {
        std::fputs("bench_status first|repeated etcd3|members ADDRESSES ROUNDS\n", stderr);
        return 2;
    }
    using patroni::Seeds;
    const bool is_repeated = std::string_view(argv[1]) == "repeated";
    const bool uses_etcd = std::string_view(argv[2]) == "etcd3";
    const Seeds seeds = (uses_etcd ? Seeds::etcd3(argv[3]) : Seeds::members(argv[3])).value();
    std::optional<patroni::Client> client;
    long requests = 0;
    long failed = 0;
    for (int rounds = std::stoi(argv[4]); rounds > 0; --rounds) {
        if (!client || !is_repeated) {
            client.emplace(seeds);
        }
        const auto report = client->status(std::chrono::seconds(10));
        for (const auto& cluster : report.clusters) {
            for (const auto& member : cluster.members) {
                ++requests;
                failed += member.healthy ? 0 : 1;
            }
        }
    }
    patroni::bench::print_report(requests, failed);
}
