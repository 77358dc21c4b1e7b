#include "unit/directories/scenario.hpp"

#include <patroni/simulator.hpp>

#include <algorithm>
#include <array>
#include <random>
#include <set>
#include <sstream>

namespace patroni::testing::directories {
namespace {

constexpr std::size_t k_most_clusters = 40;
constexpr std::size_t k_most_members = 3;
constexpr std::size_t k_changes = 10;
constexpr std::array k_client_words{"first runs", "long-running client", "saved runs"};
constexpr std::array k_naming_words{"unique", "equal", "misleading"};
constexpr std::array k_step_words{
    "look",           "end",     "die",     "restart",           "move", "rename", "expire",
    "expire_cluster", "refresh", "promote", "expire_member_keys"};

class Generator {
public:
    explicit Generator(unsigned seed) : random_(seed), has_few_ports_(seed % 3 == 2) {}

    Scenario generate(bool is_largest) {
        const std::size_t limit = one_in(20) ? k_most_clusters : 4;
        const std::size_t count = is_largest ? k_most_clusters : 1 + below(limit);
        for (std::size_t cluster = 0; cluster < count; ++cluster) {
            add_cluster(cluster);
        }
        for (std::size_t change = 0; change < k_changes; ++change) {
            const bool looks = change == 0 ? !one_in(4) : one_in(2);
            if (looks) {
                scenario_.steps.push_back({});
            }
            scenario_.steps.push_back(next_change());
        }
        scenario_.steps.push_back({});
        scenario_.client = static_cast<ClientKind>(below(k_client_words.size()));
        scenario_.compared_scope = scenario_.clusters.at(pick(active_).cluster).scope;
        return scenario_;
    }

private:
    using enum Step::Kind;

    std::size_t below(std::size_t limit) { return random_() % limit; }
    bool one_in(std::size_t cases) { return below(cases) == 0; }
    template <class List>
    typename List::value_type pick(const List& list) {
        return *std::next(list.begin(), static_cast<std::ptrdiff_t>(below(list.size())));
    }

    void add_cluster(std::size_t cluster) {
        const bool repeats_scope = cluster % 2 == 1 && one_in(4);
        ClusterPlan plan{.scope = "scope" + std::to_string(repeats_scope ? cluster - 1 : cluster),
                         .version = pick(Simulator::versions()),
                         .naming = static_cast<Naming>(below(k_naming_words.size())),
                         .repeats_scope = repeats_scope};
        const std::size_t size = one_in(3) ? k_most_members : 1 + below(k_most_members);
        const std::size_t forwarded_halves = has_few_ports_ ? 2 : below(3);
        for (std::size_t index = 0; index < size; ++index) {
            const MemberId member{.cluster = cluster, .index = index};
            plan.is_forwarded.push_back(below(2) < forwarded_halves);
            if (plan.is_forwarded.back()) {
                ports_[member] = first_ports(member);
            }
            if (cluster < k_active_clusters) {
                active_.push_back(member);
            }
        }
        scenario_.clusters[cluster] = plan;
    }

    Step next_change() {
        if (!dead_.empty() && one_in(8)) {
            return {.kind = expire_member_keys};
        }
        const MemberId member = dead_.size() > 1 && one_in(2) ? pick(dead_) : pick(active_);
        if (dead_.contains(member)) {
            return one_in(6) ? Step{.kind = expire, .member = member} : start(member);
        }
        Step::Kind kind = pick(std::array{end, end, die, die, die, promote, promote, promote,
                                          rename, expire, expire_cluster, refresh});
        if (has_few_ports_ && dead_.size() == 1) {
            kind = pick(std::array{end, die});
        }
        if (kind == end || kind == die) {
            dead_.insert(member);
            if (ports_.contains(member)) {
                free_ports_.insert(ports_[member]);
            }
        }
        return {.kind = kind, .member = member};
    }

    Step start(MemberId member) {
        dead_.erase(member);
        Step step{
            .kind = one_in(2) ? restart : move, .member = member, .ports = first_ports(member)};
        if (ports_.contains(member)) {
            step.ports = !has_few_ports_ && one_in(3) ? unused_ports_++ : pick(free_ports_);
            free_ports_.erase(step.ports);
            ports_[member] = step.ports;
        }
        return step;
    }

    std::mt19937 random_;
    bool has_few_ports_;  ///< Containers die more often, and always start with used ports.
    Scenario scenario_;
    std::vector<MemberId> active_;
    std::set<MemberId> dead_;
    std::map<MemberId, std::size_t> ports_;  ///< Only of forwarded containers.
    std::set<std::size_t> free_ports_;
    std::size_t unused_ports_ = k_most_clusters * k_most_members;
};

void print_step(std::ostream& out, const Step& step) {
    out << "  " << k_step_words.at(static_cast<std::size_t>(step.kind));
    if (step.kind != Step::Kind::look && step.kind != Step::Kind::expire_member_keys) {
        out << ' ' << step.member.text();
    }
    if (step.kind == Step::Kind::restart || step.kind == Step::Kind::move) {
        out << " with ports #" << step.ports;
    }
    out << '\n';
}

}  // namespace

std::size_t first_ports(MemberId member) {
    return member.cluster * k_most_members + member.index;
}

Scenario generate_scenario(unsigned seed) {
    return Generator(seed).generate(seed % 100 == 0);
}

Scenario with_other_names(Scenario scenario) {
    for (auto& [cluster, plan] : scenario.clusters) {
        const std::size_t next = static_cast<std::size_t>(plan.naming) + 1;
        plan.naming = static_cast<Naming>(next % k_naming_words.size());
    }
    return scenario;
}

Scenario with_only_scope(Scenario scenario, const std::string& scope) {
    std::erase_if(scenario.clusters,
                  [&](const auto& entry) { return entry.second.scope != scope; });
    return scenario;
}

std::string describe(const Scenario& scenario) {
    std::ostringstream out;
    out << "  " << k_client_words.at(static_cast<std::size_t>(scenario.client)) << '\n';
    for (const auto& [cluster, plan] : scenario.clusters) {
        out << "  c" << cluster << ": " << plan.scope
            << (plan.repeats_scope ? " in another DCS" : "") << ", Patroni " << plan.version << ", "
            << k_naming_words.at(static_cast<std::size_t>(plan.naming)) << " names, ports";
        for (std::size_t index = 0; index < plan.is_forwarded.size(); ++index) {
            out << (plan.is_forwarded[index] ? " forwarded#" : " direct#")
                << first_ports({.cluster = cluster, .index = index});
        }
        out << '\n';
    }
    for (const Step& step : scenario.steps) {
        print_step(out, step);
    }
    return out.str();
}

}  // namespace patroni::testing::directories
