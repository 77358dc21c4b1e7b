#pragma once

#include <patroni/simulator.hpp>

#include <functional>
#include <ostream>
#include <string>
#include <vector>

namespace patroni::testing {

/// A change of the cluster "demo", which has pg1 as its primary, and pg2 and pg3.
struct Situation {
    enum class Decision { allowed, refused };

    std::string name;
    std::function<void(Simulator&)> prepare;
    std::string command;  ///< Of the console.
    std::string member;   ///< A restart without one is a rolling restart.
    Decision decision;
    std::string text;  ///< A part of the refusal, or of a warning. Empty: there is no warning.
};

inline void PrintTo(const Situation& situation, std::ostream* out) {  // NOLINT: GoogleTest's name.
    *out << situation.name;
}

std::vector<Situation> situations();

}  // namespace patroni::testing
