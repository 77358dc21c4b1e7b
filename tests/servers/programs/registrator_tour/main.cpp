// registrator_tour URL USER PASSWORD: lists, watches and switches over a cluster through
// registrator's keys, with only the public library. For tests/servers/one_host/test_registrator.py.
#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>

#include <atomic>
#include <chrono>
#include <iostream>
#include <string>
#include <thread>
#include <vector>

using namespace std::chrono_literals;

namespace {

/// Returns a healthy replica.
std::string list(const patroni::Seeds& seeds) {
    const patroni::StatusReport report = patroni::Client(seeds).status(20s);
    std::string replica;
    for (const patroni::MemberHealth& member : report.clusters.at(0).members) {
        std::cout << "member " << member.name << ' ' << to_string(member.role) << '\n';
        if (member.role == patroni::Role::replica && member.healthy) {
            replica = member.name;
        }
    }
    return replica;
}

void tour(const patroni::Seeds& seeds, const patroni::MemberOptions& login) {
    const std::string candidate = list(seeds);

    std::atomic<int> withdrawals = 0;
    patroni::Monitor monitor{seeds};
    monitor.start_events([&withdrawals](const patroni::TopologyEvent& event) {
        withdrawals += event.kind == patroni::TopologyEvent::Kind::not_writable ? 1 : 0;
    });
    std::cout << "primary " << monitor.select().member.name << '\n';
    std::this_thread::sleep_for(7s);  // The monitor probes the primary in this time.
    std::cout << "withdrawals " << withdrawals << '\n';

    patroni::Maintenance maintenance{seeds, {.member = login}};
    const patroni::Outcome outcome =
        maintenance.run(patroni::Switchover{.candidate = candidate}, {.timeout = 90s})
            .outcome.value();
    std::cout << "switchover " << to_string(outcome.kind) << '\n';
    std::cerr << to_line(outcome) << '\n';
    std::cout << "primary " << monitor.select({.names = {candidate}}, 60s).member.name << '\n';
}

}  // namespace

int main(int argc, char** argv) {
    try {
        const std::vector<std::string> words(argv + 1, argv + argc);
        tour(patroni::Seeds::registrator(words.at(0)).value(),
             {.user = words.at(1), .password = patroni::Secret(words.at(2))});
    } catch (const std::exception& error) {
        std::cerr << "registrator_tour: " << error.what() << '\n';
        return 1;
    }
    return 0;
}
