// A service broker for tests/servers/one_host/test_broker.py: broker_tour SOURCE LOGIN
// Each line of its input is `wait SCOPE`, `remove SCOPE`, `write SCOPE POOL` or
// `closed SCOPE POOL`.
#include <patroni/drivers/libpq.hpp>
#include <patroni/maintenance.hpp>

#include <algorithm>
#include <iostream>
#include <map>
#include <sstream>

namespace {

using namespace patroni;
using namespace std::chrono_literals;

class Broker {
public:
    Broker(const std::string& source, std::string login)
        : monitor_(source), maintenance_(monitor_), driver_{std::move(login)} {}

    std::string run(const std::string& command, const std::string& scope, const std::string& name) {
        if (command == "remove") {
            const Outcome outcome =
                maintenance_.run(RemoveCluster{}, {.scope = scope}).outcome.value();
            return outcome.kind == OutcomeKind::done ? "done" : to_line(outcome);
        }
        if (command == "wait") {
            const WaitFor task{.state = WaitFor::State::healthy, .members = 2};
            return std::to_string(
                maintenance_.run(task, {.scope = scope, .timeout = 2min}).members.size());
        }
        const PoolOptions options{.selector = {.scope = scope}, .timeout = 2min};
        auto& pool = pools_.try_emplace(name, monitor_, driver_, options).first->second;
        if (command == "closed") {
            return std::to_string(pool.statistics().closed.stale + pool.statistics().closed.broken);
        }
        const auto rows = pool.transaction([](auto& transaction) {
            return transaction.execute("INSERT INTO orders DEFAULT VALUES RETURNING owner");
        });
        return PQgetvalue(rows.get(), 0, 0);
    }

private:
    Monitor monitor_;
    Maintenance maintenance_;
    Libpq driver_;
    std::map<std::string, Pool<Libpq>> pools_;
};

}  // namespace

int main(int count, char** words) {
    if (count != 3) {
        return 2;
    }
    Broker broker(words[1], words[2]);
    for (std::string line; std::getline(std::cin, line);) {
        std::string command;
        std::string scope;
        std::string pool;
        std::istringstream(line) >> command >> scope >> pool;
        try {
            line = broker.run(command, scope, pool);
        } catch (const Failure& failure) {
            line = std::string(to_string(failure.error().kind)) + ": " + failure.error().message;
        }
        std::ranges::replace(line, '\n', ' ');
        std::cout << line << std::endl;
    }
}
