// bench_status etcd3|members ADDRESSES ROUNDS
//
// Calls Client::status again and again. A member that is not healthy counts as a failed request.
#include "bench/report.hpp"

#include <patroni/client.hpp>

#include <chrono>
#include <cstdio>
#include <string>
#include <string_view>

int main(int argc, char** argv) {
    if (argc != 4) {
        std::fputs("bench_status etcd3|members ADDRESSES ROUNDS\n", stderr);
        return 2;
    }
    using patroni::Seeds;
    const bool uses_etcd = std::string_view(argv[1]) == "etcd3";
    patroni::Client client{(uses_etcd ? Seeds::etcd3(argv[2]) : Seeds::members(argv[2])).value()};
    long requests = 0;
    long failed = 0;
    for (int rounds = std::stoi(argv[3]); rounds > 0; --rounds) {
        const auto report = client.status(std::chrono::seconds(10));
        for (const auto& cluster : report.clusters) {
            for (const auto& member : cluster.members) {
                ++requests;
                failed += member.healthy ? 0 : 1;
            }
        }
    }
    patroni::bench::print_report(requests, failed);
}
