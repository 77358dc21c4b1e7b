#pragma once

#include "patctl/options/options.hpp"
#include "patctl/terminal.hpp"

#include <chrono>
#include <set>
#include <string>
#include <vector>

namespace patctl {

/// Prints "patctl: warning: TEXT" on standard error.
void print_warning(Terminal& terminal, const std::string& text);
/// Prints "patctl: TEXT" on standard error. Empty: nothing.
void print_advice(Terminal& terminal, const std::string& text);
/// Prints text from servers. `where` is empty if the cluster or the entry has no name.
void print_problem(Terminal& terminal, const std::string& where, const std::string& message);

/// Prints the messages of a command, beside its result.
class Reporter {
public:
    /// Longest time without a progress message.
    static constexpr std::chrono::milliseconds k_progress_interval{10'000};

    Reporter(const Options& options, Terminal& terminal) : options_(options), terminal_(terminal) {}

    Format format() const { return options_.format_for(terminal_.out_is_terminal); }

    /// Prints text that only people need: nothing with `-f tsv`, `json` or `yaml`.
    void say(const std::string& text) const;
    /// Prints a warning once, in all formats. `cluster` can be empty.
    void warn(const std::string& cluster, const std::string& text);
    /// Prints the time since `begun` and a text, on a terminal or with -v.
    void progress(std::chrono::steady_clock::time_point begun, const std::string& text) const;
    void progress(std::chrono::steady_clock::duration elapsed, const std::string& text) const;
    bool shows_progress() const { return terminal_.err_is_terminal || options_.verbosity > 0; }

private:
    const Options& options_;
    Terminal& terminal_;
    std::set<std::string> warnings_;  ///< Printed before.
};

}  // namespace patctl
