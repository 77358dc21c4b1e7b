#pragma once

#include "console/watch/lag_samples.hpp"
#include "console/watch/silence_list.hpp"
#include "report/problem_ages.hpp"

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>

#include <string>
#include <vector>

namespace console {

struct TimedProblem {
    patroni::ClusterProblem what;
    patroni::WallTime since{};
    patroni::WallTime seen{};
    std::string forecast = {};  ///< "caught up in 11 min".
    std::string work = {};      ///< The planned work that silences it: "anna, until 14:30 UTC".
    /// The message when the problem opened. Times and sizes in `what.message` change.
    std::string opening_message = {};
    /// As it first opened. The same trouble can change its kind later.
    struct {
        std::string kind = {};
        std::string member = {};
    } first = {};

    bool is_open() const { return seen - since >= what.hold; }
    bool is_critical() const { return is_open() && what.severity == patroni::Severity::critical; }
    /// Only alerts depend on it. Pages and events report silenced problems too.
    bool is_silenced() const { return !work.empty(); }
};

/// Whether silenced problems count.
enum class Silenced { included, left_out };

/// The problems of one cluster, and since when each has existed.
class ProblemList {
public:
    /// The open problems of an earlier run.
    void restore(std::vector<TimedProblem> problems);
    /// Sets the begin of a problem, in case the next status has it.
    void restore_begin(const patroni::ClusterProblem& problem, patroni::WallTime since) {
        ages_.remember(problem, since, since);
    }
    /// Also sets the ages of the problems in `status`.
    void update(patroni::ClusterStatus& status, const LagSamples& lags, const SilenceList& silences,
                patroni::WallTime now);
    void apply(const SilenceList& silences);
    void remove_those_of(const std::string& member);

    /// The worst first. Open warnings stay for ten seconds after their end, so that rows do not
    /// jump.
    const std::vector<TimedProblem>& all() const noexcept { return problems_; }
    bool has_critical(Silenced silenced) const;
    bool has_open(Silenced silenced) const;
    bool has_pending_critical(Silenced silenced) const;

private:
    template <class Matches>
    bool has_problem(Silenced silenced, Matches matches) const;
    void keep_opening(TimedProblem& problem) const;

    std::vector<TimedProblem> problems_;
    patroni::report::ProblemAges ages_;
};

}  // namespace console
