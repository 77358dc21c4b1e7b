#include "console/watch/problem_list.hpp"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

namespace console {

using patroni::WallTime;
using patroni::report::ProblemAges;

void ProblemList::restore(std::vector<TimedProblem> problems) {
    problems_ = std::move(problems);
    for (TimedProblem& problem : problems_) {
        problem.opening_message = problem.what.message;
        problem.first = {problem.what.kind, problem.what.member};
        ages_.remember(problem.what, problem.since, problem.seen);
    }
}

void ProblemList::update(patroni::ClusterStatus& status, const LagSamples& lags,
                         const SilenceList& silences, WallTime now) {
    std::vector<TimedProblem> problems;
    ages_.begin(now);
    for (auto& problem : status.problems) {
        const WallTime since = ages_.update(problem);
        const LagHistory* history = lags.of(problem.member);
        problems.push_back({problem,
                            since,
                            now,
                            history != nullptr ? history->forecast(problem.kind) : std::string(),
                            silences.note_for(problem),
                            problem.message,
                            {problem.kind, problem.member}});
        keep_opening(problems.back());
    }
    for (TimedProblem& old : problems_) {
        const bool is_present = std::ranges::any_of(problems, [&](const TimedProblem& one) {
            return ProblemAges::identity(one.what) == ProblemAges::identity(old.what);
        });
        if (!is_present && old.is_open() && !old.is_critical() &&
            now - old.seen < ProblemAges::k_gap) {
            problems.push_back(std::move(old));
        }
    }
    std::ranges::stable_sort(problems, {}, [](const TimedProblem& one) {
        return std::tuple(one.what.severity != patroni::Severity::critical, !one.is_open());
    });
    problems_ = std::move(problems);
}

void ProblemList::apply(const SilenceList& silences) {
    for (TimedProblem& problem : problems_) {
        problem.work = silences.note_for(problem.what);
    }
}

void ProblemList::remove_those_of(const std::string& member) {
    std::erase_if(problems_, [&](const TimedProblem& one) { return one.what.member == member; });
}

void ProblemList::keep_opening(TimedProblem& problem) const {
    for (const TimedProblem& open : problems_) {
        if (open.is_open() &&
            ProblemAges::identity(open.what) == ProblemAges::identity(problem.what)) {
            problem.first = open.first;
            if (open.what.kind == problem.what.kind && open.what.member == problem.what.member) {
                problem.opening_message = open.opening_message;
            }
        }
    }
}

template <class Matches>
bool ProblemList::has_problem(Silenced silenced, Matches matches) const {
    return std::ranges::any_of(problems_, [&](const TimedProblem& problem) {
        return (silenced == Silenced::included || !problem.is_silenced()) &&
               std::invoke(matches, problem);
    });
}

bool ProblemList::has_critical(Silenced silenced) const {
    return has_problem(silenced, &TimedProblem::is_critical);
}

bool ProblemList::has_pending_critical(Silenced silenced) const {
    return has_problem(silenced, [](const TimedProblem& problem) {
        return problem.what.severity == patroni::Severity::critical && !problem.is_open();
    });
}

bool ProblemList::has_open(Silenced silenced) const {
    return has_problem(silenced, &TimedProblem::is_open);
}

}  // namespace console
