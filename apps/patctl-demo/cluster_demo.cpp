// Runs a program with the URL of a simulated cluster as its argument; see scripts/demo.
#include "patctl-demo/demo_directory.hpp"

#include <patroni/simulator.hpp>

#include <array>
#include <chrono>
#include <iostream>
#include <spawn.h>
#include <string>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>

namespace {

std::string start_cluster(patroni::Simulator& simulator) {
    simulator.add_cluster({.scope = "batman", .members = {"pg1", "pg2", "pg3"}});
    simulator.write(1U << 20);
    simulator.stall_replication("pg3");
    simulator.advance(std::chrono::seconds(40));
    simulator.write(5U << 20);
    return "http://" + simulator.api("pg1").text();
}

}  // namespace

int main(int argc, char** argv) try {
    const bool uses_registrator = argc == 3 && std::string(argv[2]) == "--registrator";
    if (argc != 2 && !uses_registrator) {
        std::cerr << "usage: cluster-demo PROGRAM [--registrator]\n";
        return 2;
    }
    patroni::Simulator simulator{{.time = patroni::SimulatedTime::real}};
    std::string url =
        uses_registrator ? demo::start_directory(simulator) : start_cluster(simulator);
    const std::array<char*, 3> words{argv[1], url.data(), nullptr};
    pid_t program = 0;
    if (const int code = posix_spawn(&program, argv[1], nullptr, nullptr, words.data(), environ)) {
        throw std::system_error(code, std::generic_category(), argv[1]);
    }
    int status = 0;
    return waitpid(program, &status, 0) == program && WIFEXITED(status) ? WEXITSTATUS(status) : 1;
} catch (const std::exception& error) {
    std::cerr << "cluster-demo: " << error.what() << '\n';
    return 1;
}
