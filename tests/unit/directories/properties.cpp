#include "unit/directories/properties.hpp"

#include <algorithm>
#include <sstream>

namespace patroni::testing::directories {
namespace {

using Facts = std::multiset<std::string>;

/// After this time, a client may renew `GET /cluster` in one run but not in a faster one.
constexpr std::chrono::seconds k_comparable_time{10};

/// A report without its displayed names and addresses.
struct Summary {
    std::string label;
    std::map<std::size_t, Facts> clusters = {};
    Facts source_problems = {};
    /// The scopes that other scopes may affect; see README.md.
    std::set<std::string> unsettled_scopes = {};
    bool is_late = false;  ///< See `k_comparable_time`.
};

std::string facts_of(const Row& row) {
    const MemberHealth& health = row.health;
    std::ostringstream out;
    out << to_string(health.role) << " state=" << health.state
        << " patroni_name=" << health.patroni_name << " leader=" << row.is_leader
        << " lock=" << health.holds_lock.value_or(false)
        << " candidate=" << health.can_take_over.value_or(false)
        << " timeline=" << health.timeline.value_or(0)
        << " lag=" << (health.lag_bytes ? std::to_string(*health.lag_bytes) : "?");
    for (const std::string& reason : health.reasons) {
        out << ' ' << reason;
    }
    return out.str();
}

Facts facts_of(const Observation& seen, std::size_t cluster) {
    const ClusterStatus& status = seen.clusters.at(cluster);
    Facts facts{"verdict " + std::string(to_string(status.verdict))};
    std::map<std::string, std::string> identities;
    for (const Row& row : seen.rows) {
        if (row.shown_in == cluster && row.member) {
            identities[row.health.name] = row.member->text();
            facts.insert(row.member->text() + " " + facts_of(row));
        }
    }
    for (const ClusterProblem& problem : status.problems) {
        facts.insert(std::string(to_string(problem.severity)) + " " + problem.kind + " " +
                     identities[problem.member]);
    }
    return facts;
}

std::set<std::string> unsettled_scopes(const World& world, const Observation& seen) {
    const auto scope_of = [&](MemberId member) {
        return world.clusters().at(member.cluster).scope;
    };
    std::set<std::string> scopes;
    for (const Registration& entry : seen.evidence.listed) {
        const auto is_placed = [&](const Row& row) {
            return row.shown_in == entry.member.cluster &&
                   row.health.discovered.registrator_id == entry.id;
        };
        const auto takes_port = [&](const Registration& other) {
            return other.api.port == entry.api.port &&
                   scope_of(other.member) != scope_of(entry.member);
        };
        const auto user = world.member_at(entry.api);
        if (user && scope_of(*user) != scope_of(entry.member)) {
            scopes.insert({scope_of(*user), scope_of(entry.member)});
        }
        const bool is_unplaced =
            !seen.evidence.responded.contains(entry) && std::ranges::none_of(seen.rows, is_placed);
        if (is_unplaced || std::ranges::any_of(seen.evidence.listed, takes_port)) {
            scopes.insert(scope_of(entry.member));
        }
    }
    for (const Row& row : seen.rows) {
        if (row.shown_in && row.member && row.shown_in != row.member->cluster) {
            scopes.insert(world.clusters().at(*row.shown_in).scope);
        }
    }
    return scopes;
}

Summary summarize(const World& world, const Observation& seen, const std::string& label) {
    Summary summary{.label = label, .unsettled_scopes = unsettled_scopes(world, seen)};
    for (const auto& [cluster, plan] : world.clusters()) {
        summary.clusters[cluster] =
            seen.clusters.contains(cluster) ? facts_of(seen, cluster) : Facts{};
    }
    for (const Problem& problem : seen.report.problems) {
        summary.source_problems.insert(problem.kind);
    }
    return summary;
}

std::string lines_only_in(const Facts& facts, const Facts& others, const std::string& prefix) {
    std::string lines;
    for (const std::string& fact : facts) {
        if (facts.count(fact) > others.count(fact)) {
            lines += prefix + fact + "\n";
        }
    }
    return lines;
}

class ScenarioCheck {
public:
    explicit ScenarioCheck(const Scenario& scenario) : scenario_(scenario) {}

    Violations run() {
        original_ = play(scenario_, "original");
        check_renaming();
        check_independence(scenario_.compared_scope);
        return violations_;
    }

private:
    std::vector<Summary> play(const Scenario& scenario, const std::string& variant) {
        World world(scenario);
        Observer observer(world, scenario.client);
        const auto started = std::chrono::steady_clock::now();
        std::vector<Summary> summaries;
        for (const Step& step : scenario.steps) {
            if (step.kind != Step::Kind::look) {
                world.apply(step);
                continue;
            }
            const std::string label = variant + ", look " + std::to_string(summaries.size() + 1);
            const Observation seen = observer.look();
            add(check_report(world, seen), label);
            summaries.push_back(summarize(world, seen, label));
            summaries.back().is_late =
                std::chrono::steady_clock::now() - started > k_comparable_time;
        }
        for (const auto& [cluster, plan] : scenario.clusters) {
            if (plan.scope == scenario.compared_scope) {
                add(check_selection(world, cluster), variant + ", after the last step");
            }
        }
        return summaries;
    }

    void check_renaming() {
        const char* rule = "renaming containers changes only names";
        const auto renamed = play(with_other_names(scenario_), "renamed");
        for (std::size_t index = 0; index < renamed.size(); ++index) {
            compare_clusters(original_[index], renamed[index], rule);
            compare(original_[index].source_problems, renamed[index].source_problems, rule,
                    renamed[index].label);
        }
    }

    void check_independence(const std::string& scope) {
        const Scenario single = with_only_scope(scenario_, scope);
        if (single.clusters.empty() || single.clusters.size() == scenario_.clusters.size()) {
            return;
        }
        const auto alone = play(single, "only " + scope);
        for (std::size_t index = 0; index < alone.size(); ++index) {
            if (!original_[index].unsettled_scopes.contains(scope)) {
                compare_clusters(original_[index], alone[index], "other scopes change only names");
            }
        }
    }

    void compare_clusters(const Summary& original, const Summary& variant, const char* rule) {
        if (original.is_late || variant.is_late) {
            return;
        }
        for (const auto& [cluster, facts] : variant.clusters) {
            compare(original.clusters.at(cluster), facts, rule, variant.label);
        }
    }

    void compare(const Facts& original, const Facts& variant, const char* rule,
                 const std::string& label) {
        if (original != variant) {
            violations_.emplace(rule, label + "\n" +
                                          lines_only_in(original, variant, "  original: ") +
                                          lines_only_in(variant, original, "  variant:  "));
        }
    }

    void add(const Violations& found, const std::string& label) {
        for (const auto& [rule, details] : found) {
            violations_.emplace(rule, label + ": " + details);
        }
    }

    const Scenario& scenario_;
    std::vector<Summary> original_;
    Violations violations_;
};

}  // namespace

Violations check_scenario(const Scenario& scenario) {
    return ScenarioCheck(scenario).run();
}

Scenario shrink(Scenario scenario, const std::string& rule) {
    const auto keep_if_violating = [&](const Scenario& smaller) {
        if (!smaller.clusters.empty() && check_scenario(smaller).contains(rule)) {
            scenario = smaller;
        }
    };
    for (std::size_t cluster = scenario.clusters.size(); cluster-- > 0;) {
        Scenario smaller = scenario;
        smaller.clusters.erase(cluster);
        keep_if_violating(smaller);
    }
    for (auto step = std::ssize(scenario.steps); step-- > 0;) {
        Scenario smaller = scenario;
        smaller.steps.erase(smaller.steps.begin() + step);
        keep_if_violating(smaller);
    }
    return scenario;
}

}  // namespace patroni::testing::directories
