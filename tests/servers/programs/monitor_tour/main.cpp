// monitor_tour: one Monitor::select of the primary, for tests/servers/one_host/test_select.py.
//   monitor_tour etcd3|api|members SOURCE SCOPE TIMEOUT_MS
// Prints one JSON object. Exits with 0 even if the call failed, and with 2 if the arguments are
// invalid.
#include "codec/json.hpp"

#include <patroni/monitor.hpp>

#include <chrono>
#include <iostream>
#include <string>
#include <vector>

using namespace patroni;

namespace {

Result<Seeds> seeds_of(const std::string& kind, const std::string& source,
                       const std::string& scope) {
    if (kind == "etcd3") {
        return Seeds::etcd3(source, scope);
    }
    return kind == "api" ? Seeds::api(source) : Seeds::members(source);
}

Value document_of(const Selection& selected) {
    return Value::object({{"scope", selected.topology->scope},
                          {"member", selected.member.name},
                          {"postgres", selected.postgres.text()}});
}

}  // namespace

int main(int argc, char** argv) {
    const std::vector<std::string> words(argv + 1, argv + argc);
    auto seeds = words.size() == 4 ? seeds_of(words[0], words[1], words[2]) : Result<Seeds>();
    if (!seeds) {
        std::cerr << "monitor_tour: see the head of its source\n";
        return 2;
    }
    const auto begun = std::chrono::steady_clock::now();
    Value document;
    try {
        Monitor monitor{*std::move(seeds)};
        document = document_of(monitor.select({}, std::chrono::milliseconds(std::stoi(words[3]))));
    } catch (const Failure& failure) {
        document = Value::object(
            {{"error", to_string(failure.error().kind)}, {"line", to_line(failure.error())}});
    }
    const auto elapsed = std::chrono::duration_cast<std::chrono::milliseconds>(
        std::chrono::steady_clock::now() - begun);
    document.set("elapsed_ms", std::int64_t{elapsed.count()});
    std::cout << codec::to_json(document) << "\n";
    return 0;
}
