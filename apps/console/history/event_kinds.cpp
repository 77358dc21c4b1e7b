#include "console/history/event_kinds.hpp"

#include "console/history/event_text.hpp"
#include "console/watch/watched_cluster.hpp"
#include "report/problem_kinds.hpp"

namespace console {

std::vector<std::string_view> problem_kinds() {
    std::vector<std::string_view> kinds;
    for (const patroni::report::ProblemKind& row : patroni::report::problem_kinds()) {
        kinds.push_back(row.kind);
    }
    kinds.insert(kinds.end(), k_lasting_problems.begin(), k_lasting_problems.end());
    kinds.push_back(k_store_lost);
    return kinds;
}

std::vector<std::string_view> event_kinds() {
    std::vector<std::string_view> kinds{k_leader, k_leader_change, k_outage,    k_change,
                                        k_work,   k_login_failed,  k_host_lost, k_console_unseen};
    const auto problems = problem_kinds();
    kinds.insert(kinds.end(), problems.begin(), problems.end());
    return kinds;
}

bool has_kind(const Event& event, std::string_view kind) {
    if (kind == k_outage) {
        return event.facts.outage.has_value();
    }
    if (kind == k_leader_change) {
        return event.kind == k_leader && names_two_leaders(event.text);
    }
    return event.kind == kind;
}

bool is_audited(const Event& event) {
    return event.kind == k_change || event.kind == k_work || event.kind == k_login_failed;
}

bool is_open_problem(const Event& event) {
    return !event.ended && event.kind != k_leader && event.kind != k_change;
}

}  // namespace console
