#pragma once

#include "simulation/timeline.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace patroni::many_clients {

/// The broken invariants of a run.
class Violations {
public:
    explicit Violations(Timeline timeline) : timeline_(timeline) {}

    void report(int invariant, const std::string& subject, const std::string& text) {
        Violation& violation = violations_[invariant];
        if (violation.subjects.empty()) {
            violation.first =
                "at " + seconds_text(timeline_.world.now()) + ", " + subject + " " + text;
            timeline_.note("VIOLATION: " + subject + " " + text);
        }
        violation.subjects.insert(subject);
    }

    /// One line for each broken invariant.
    std::vector<std::string> lines() const {
        std::vector<std::string> lines;
        for (const auto& [invariant, violation] : violations_) {
            lines.push_back("invariant " + std::to_string(invariant) + " (" +
                            std::to_string(violation.subjects.size()) +
                            " affected): " + violation.first);
        }
        return lines;
    }

private:
    struct Violation {
        std::string first;
        std::set<std::string> subjects;
    };

    Timeline timeline_;
    std::map<int, Violation> violations_;
};

}  // namespace patroni::many_clients
