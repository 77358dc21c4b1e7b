// What the console says about the result of a command of patctl.
#pragma once

#include "patctl/commands/background_command.hpp"

#include <patroni/types/timestamp.hpp>

#include <string>
#include <string_view>

namespace console {

/// For a dry run: why the change is impossible; empty: it is possible.
std::string refusal_of(const patctl::CommandResult& result);

struct ChangeOutcome {
    /// "done", "failed" or "unknown". "incomplete": the cluster was changed, but a step has failed,
    /// or the change has left a problem such as blocked commits.
    std::string word;
    std::string text;
    bool has_warning = false;  ///< It was made, but commits may be lost, for example.
};
ChangeOutcome outcome_of(const patctl::CommandResult& result, patroni::WallTime::duration took);

/// What stands between the word and the text: "done after 2 s", but "failed: ...".
std::string_view separator_after(std::string_view word);

}  // namespace console
