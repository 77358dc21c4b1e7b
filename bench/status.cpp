// bench_status first|repeated etcd3|members|registrator ADDRESSES ROUNDS
//
// Calls Client::status again and again: each time with a new Client (first), or with the same one
// (repeated). A member that is not healthy, or whose cluster was not read, counts as a failed
// request.
#include "bench/report.hpp"

#include <patroni/client.hpp>

#include <chrono>
#include <cstdio>
#include <optional>
#include <string>
#include <string_view>

namespace {

patroni::Result<patroni::Seeds> seeds_of(std::string_view kind, const std::string& addresses) {
    if (kind == "registrator") {
        return patroni::Seeds::registrator("etcd://" + addresses + "/patroni-8008");
    }
    return kind == "etcd3" ? patroni::Seeds::etcd3(addresses) : patroni::Seeds::members(addresses);
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 5) {
        std::fputs("bench_status first|repeated etcd3|members|registrator ADDRESSES ROUNDS\n",
                   stderr);
        return 2;
    }
    const bool is_repeated = std::string_view(argv[1]) == "repeated";
    const patroni::Seeds seeds = seeds_of(argv[2], argv[3]).value();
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
                failed += member.healthy && cluster.lock_holder ? 0 : 1;
            }
        }
    }
    patroni::bench::print_report(requests, failed);
}
