// Serves the simulator's etcd for tests in other languages. Prints its address, then executes one
// command per line until standard input ends. The answer is "ok" or "error: ...".
//
//     cluster SCOPE VERSION etcd2|etcd3 [MEMBER...]     login USER PASSWORD [PREFIX]
//     advance MILLISECONDS     compact     run SCALE          quorum on|off
//     kill MEMBER              cut         register IMAGE [SCOPE]
//
// Two commands answer with numbers instead: `ports MEMBER` with those of its REST API and of its
// PostgreSQL, and `requests` with the sum for all members that `cluster` has named.
#include <patroni/simulator.hpp>

#include <exception>
#include <iostream>
#include <iterator>
#include <sstream>
#include <string>
#include <vector>

namespace {

using patroni::SimulatedStore;
using patroni::Simulator;

/// Returns the answer. `named` has the members for `requests`.
std::string carry_out(Simulator& sim, std::vector<std::string>& named, const std::string& line) {
    std::istringstream words(line);
    std::string command;
    std::string first;
    std::string second;
    std::string third;
    words >> command >> first >> second >> third;
    if (command == "cluster") {
        patroni::SimulatedCluster cluster{
            .scope = first,
            .patroni_version = second,
            .store = third == "etcd2" ? SimulatedStore::etcd2 : SimulatedStore::etcd3,
            .automatic_failover = true};
        const std::vector<std::string> members(std::istream_iterator<std::string>(words), {});
        if (!members.empty()) {
            cluster.members.clear();
            for (const std::string& name : members) {
                cluster.members.emplace_back(name);
            }
            named.insert(named.end(), members.begin(), members.end());
        }
        sim.add_cluster(cluster);
    } else if (command == "ports") {
        return std::to_string(sim.api(first).port) + " " + std::to_string(sim.postgres(first).port);
    } else if (command == "requests") {
        std::size_t sum = 0;
        for (const std::string& member : named) {
            sum += sim.traffic(member).requests;
        }
        return std::to_string(sum);
    } else if (command == "quorum") {
        sim.etcd_quorum(first == "on");
    } else if (command == "login") {
        sim.require_etcd_login(first, second, third);
        sim.forget_etcd_tokens();  // As etcd does after a change of a password.
    } else if (command == "advance") {
        sim.advance(std::chrono::milliseconds(std::stol(first)));
    } else if (command == "run") {
        sim.run_real_time(std::stod(first));
    } else if (command == "compact") {
        sim.compact_etcd();
    } else if (command == "kill") {
        sim.kill(first);
    } else if (command == "register") {
        sim.register_in_etcd(first, second);
    } else if (command == "cut") {
        sim.cut_etcd_watches();
    } else {
        return "error: no such command";
    }
    return "ok";
}

}  // namespace

int main() {
    Simulator sim;
    std::cout << sim.etcd().text() << std::endl;
    std::vector<std::string> named;
    std::string line;
    while (std::getline(std::cin, line)) {
        try {
            std::cout << carry_out(sim, named, line) << std::endl;
        } catch (const std::exception& error) {
            std::cout << "error: " << error.what() << std::endl;
        }
    }
    return 0;
}
