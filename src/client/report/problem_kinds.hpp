#pragma once

#include <patroni/status.hpp>

#include <chrono>
#include <span>
#include <string_view>

namespace patroni::report {

/// The command of patctl that helps with a problem.
enum class Remedy { none, doctor, explain, end_strict_mode, flush_switchover, promote_cluster };

/// Everything that follows from the kind of a problem alone.
struct ProblemKind {
    struct Delay {
        std::chrono::seconds time;
        bool adds_ttl = false;  ///< Patroni waits until the leader lock expires.
    };

    std::string_view kind;
    std::string_view title;
    Severity severity;
    Delay delay;  ///< This is the alert delay.
    Remedy remedy = Remedy::none;
    std::string_view advice = {};  ///< Empty if it depends on the state of the cluster.
};

std::span<const ProblemKind> problem_kinds() noexcept;
/// Returns nullptr for any other kind, such as that of an Error.
const ProblemKind* find_problem_kind(std::string_view kind) noexcept;

}  // namespace patroni::report
