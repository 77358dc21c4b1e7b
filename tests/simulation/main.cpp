#include "base/text.hpp"
#include "simulation/play.hpp"
#include "simulation/timeline.hpp"

#include <algorithm>
#include <ctime>
#include <iostream>
#include <sstream>
#include <stdexcept>

namespace patroni::many_clients {
namespace {

constexpr std::string_view k_usage = R"(Usage: simulation [OPTION]...
Runs real clients against simulated servers in virtual time; see tests/simulation/README.md.

  --seed N, --seeds A-B  plays these seeds; may be repeated (default: 1)
  --scenario NAME        plays a named scenario, in which the seed only changes the timing
  --clients N            replaces the number of clients
  --crowd                starts five commands a second in each seed, with a cache in the even ones
  --max-clients N        skips the seeds with more clients
  -v                     prints the timeline
  --trace N              prints the timeline with each request of this client (the first is 0)
  --list                 describes the seeds without playing them
  --check-repeat         checks only that a second run of each seed is the same
)";

struct Arguments {
    enum class Mode { judge, list, check_repeat, help };
    Mode mode = Mode::judge;
    std::vector<std::uint32_t> seeds;
    std::string scenario;
    std::optional<int> clients;
    std::optional<int> max_clients;
    bool has_crowd = false;
    Printing printing;
};

int read_number(std::string_view text, int least) {
    const auto number = parse_integer<int>(text);
    if (!number || *number < least) {
        throw std::invalid_argument("'" + std::string(text) + "' is not a number of at least " +
                                    std::to_string(least));
    }
    return *number;
}

void add_seeds(std::string_view range, std::vector<std::uint32_t>& seeds) {
    const std::size_t dash = range.find('-');
    const int first = read_number(range.substr(0, dash), 1);
    const int last =
        dash == std::string_view::npos ? first : read_number(range.substr(dash + 1), first);
    for (std::int64_t seed = first; seed <= last; ++seed) {
        seeds.push_back(static_cast<std::uint32_t>(seed));
    }
}

Arguments read_arguments(const std::vector<std::string>& words) {
    Arguments arguments;
    for (auto word = words.begin(); word != words.end(); ++word) {
        const std::string& option = *word;
        const auto value = [&] {
            if (++word == words.end()) {
                throw std::invalid_argument(option + " needs a value");
            }
            return *word;
        };
        if (option == "--seed" || option == "--seeds") {
            add_seeds(value(), arguments.seeds);
        } else if (option == "--scenario") {
            arguments.scenario = value();
        } else if (option == "--clients") {
            arguments.clients = read_number(value(), 1);
        } else if (option == "--max-clients") {
            arguments.max_clients = read_number(value(), 1);
        } else if (option == "--crowd") {
            arguments.has_crowd = true;
        } else if (option == "-v") {
            arguments.printing.timeline = &std::cout;
        } else if (option == "--trace") {
            arguments.printing = {&std::cout, read_number(value(), 0)};
        } else if (option == "--list") {
            arguments.mode = Arguments::Mode::list;
        } else if (option == "--check-repeat") {
            arguments.mode = Arguments::Mode::check_repeat;
        } else if (option == "--help") {
            arguments.mode = Arguments::Mode::help;
        } else {
            throw std::invalid_argument("there is no option " + option + ". See --help");
        }
    }
    if (arguments.seeds.empty()) {
        arguments.seeds = {1};
    }
    return arguments;
}

std::string median_and_maximum(std::vector<Duration> times) {
    if (times.empty()) {
        return "unknown";
    }
    std::ranges::sort(times);
    return seconds_text(times[times.size() / 2]) + " (max " + seconds_text(times.back()) + ")";
}

std::string figures(const Verdict& verdict, std::clock_t since) {
    const std::chrono::duration<double> used(static_cast<double>(std::clock() - since) /
                                             CLOCKS_PER_SEC);
    return "first select " + median_and_maximum(verdict.first_selects) + ", no writes " +
           median_and_maximum(verdict.interruptions) + ", processor " + seconds_text(used);
}

Verdict play_twice(const Scenario& scenario) {
    std::ostringstream first;
    std::ostringstream second;
    play(scenario, {&first, 0});
    Verdict verdict = play(scenario, {&second, 0});
    verdict.violations.clear();
    if (first.str() != second.str()) {
        verdict.violations = {"the second run has another timeline"};
    }
    return verdict;
}

Scenario scenario_of(const Arguments& arguments, std::uint32_t seed) {
    Scenario scenario = arguments.scenario.empty()
                            ? random_scenario(seed, arguments.clients)
                            : named_scenario(arguments.scenario, seed, arguments.clients);
    if (arguments.has_crowd) {
        scenario.crowd = Crowd{.has_cache = seed % 2 == 0};
    }
    return scenario;
}

int run(const Arguments& arguments) {
    using enum Arguments::Mode;
    if (arguments.mode == help) {
        std::cout << k_usage;
        return 0;
    }
    Verdict total;
    int played = 0;
    int failed = 0;
    for (const std::uint32_t seed : arguments.seeds) {
        const Scenario scenario = scenario_of(arguments, seed);
        if (arguments.max_clients && scenario.clients > *arguments.max_clients) {
            continue;
        }
        std::cout << "seed " << seed << ": " << describe(scenario) << std::endl;
        if (arguments.mode == list) {
            continue;
        }
        const std::clock_t start = std::clock();
        const Verdict verdict = arguments.mode == check_repeat ? play_twice(scenario)
                                                               : play(scenario, arguments.printing);
        for (const std::string& violation : verdict.violations) {
            std::cout << "  FAIL seed " << seed << ": " << violation << '\n';
        }
        std::cout << "  " << figures(verdict, start) << '\n';
        ++played;
        failed += verdict.violations.empty() ? 0 : 1;
        std::ranges::copy(verdict.first_selects, std::back_inserter(total.first_selects));
        std::ranges::copy(verdict.interruptions, std::back_inserter(total.interruptions));
    }
    if (played > 0) {
        std::cout << failed << " of " << played << " failed; " << figures(total, 0) << '\n';
    }
    return failed == 0 ? 0 : 1;
}

}  // namespace
}  // namespace patroni::many_clients

int main(int count, char** words) try {
    using namespace patroni::many_clients;
    return run(read_arguments({words + 1, words + count}));
} catch (const std::invalid_argument& error) {
    std::cerr << "simulation: " << error.what() << '\n';
    return 2;
}
