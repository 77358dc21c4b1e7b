#include <patroni/client.hpp>

#include <cmath>
#include <iostream>

// Pass the URL of any member (http://10.0.0.1:8008) or of the DCS (etcd3://10.0.0.1).
int main(int argc, char** argv) try {
    patroni::Client client{argc > 1 ? argv[1] : "http://127.0.0.1:8008"};
    for (const auto& cluster : client.status().clusters) {
        std::cout << cluster.scope << ": primary " << cluster.primary.value_or("none") << '\n';
        for (const auto& member : cluster.members) {
            std::cout << "  " << member.name << ' ' << member.role << ' '
                      << (member.healthy ? "healthy" : member.reasons.front());
            if (member.lag_seconds) {
                std::cout << ", " << std::lround(*member.lag_seconds) << " s behind";
            }
            std::cout << '\n';
        }
    }
} catch (const patroni::Failure& failure) {
    std::cerr << failure.what() << '\n';
    return 1;
}
