// For tests/servers/one_host/test_twenty_clusters.py: directory_tour client|monitor SOURCE [SCOPE]
// Each line `status` of its input prints SCOPE MEMBER ROLE healthy|unhealthy for each member, and
// `list` prints the name of each container. The line `end` follows.
#include <patroni/client.hpp>
#include <patroni/monitor.hpp>

#include <iostream>
#include <string>
#include <vector>

namespace {

using namespace patroni;

constexpr std::chrono::seconds k_timeout{30};

StatusReport status_of(Client& client) {
    return client.status(k_timeout);
}

StatusReport status_of(Monitor& monitor) {
    return monitor.status({}, k_timeout);
}

template <class Observer>
void serve(Observer observer) {
    for (std::string command; std::getline(std::cin, command);) {
        if (command == "list") {
            for (const DiscoveredMember& member : observer.discover(k_timeout).members) {
                std::cout << member.display_name() << '\n';
            }
        } else {
            for (const ClusterStatus& cluster : status_of(observer).clusters) {
                for (const MemberHealth& member : cluster.members) {
                    std::cout << cluster.scope << ' ' << member.name << ' '
                              << to_string(member.role)
                              << (member.healthy ? " healthy\n" : " unhealthy\n");
                }
            }
        }
        std::cout << "end" << std::endl;
    }
}

}  // namespace

int main(int argc, char** argv) {
    try {
        const std::vector<std::string> words(argv + 1, argv + argc);
        Seeds seeds = Seeds::from_url(words.at(1)).value();
        seeds.scope = words.size() > 2 ? words[2] : "";
        if (words[0] == "client") {
            serve(Client(seeds));
        } else {
            serve(Monitor(seeds));
        }
    } catch (const std::exception& error) {
        std::cerr << "directory_tour: " << error.what() << '\n';
        return 1;
    }
    return 0;
}
