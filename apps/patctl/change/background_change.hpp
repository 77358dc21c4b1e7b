#pragma once

#include "client_config/environment.hpp"
#include "codec/documents.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/options/credentials.hpp"

#include <patroni/runtime.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

namespace patctl {

/// What a command that changes clusters has done.
struct CommandResult {
    int exit_code = exit_done;
    /// One for each change. A wrong command has none.
    std::vector<patroni::codec::OperationReport> steps = {};
    /// The warnings after the last step.
    std::vector<std::string> notices = {};
    /// Its last error or advice; empty: none. An error begins with its kind: "config: ...".
    std::string message = {};
    std::optional<patroni::Error> error = {};  ///< The last one.
};

/// True for "switchover" and the other commands that have --dry-run.
bool is_change(std::string_view command);

/// Runs such a command on a thread, for `follow` and the console. It cannot ask the user.
class BackgroundChange {
public:
    /// They are called on the thread of the runtime, and dropped if this object is destroyed first.
    struct Callbacks {
        /// Gets the next part of the text that patctl prints as standard error. Optional.
        std::function<void(const std::string&)> on_text;
        /// Called once. It may destroy this object.
        std::function<void(const CommandResult&)> on_end;
    };

    /// What the command gets from the process that runs it.
    struct Context {
        patroni::config::Environment environment;
        Credentials credentials = {};
        bool is_for_program = false;  ///< No person sees the warnings before the change.
    };

    /// `arguments` begin with a command for which `is_change` is true. Throws Failure (limit).
    BackgroundChange(patroni::Runtime& runtime, std::vector<std::string> arguments, Context context,
                     Callbacks callbacks);
    /// Stops the change, and waits for its end.
    ~BackgroundChange();
    BackgroundChange(const BackgroundChange&) = delete;
    BackgroundChange& operator=(const BackgroundChange&) = delete;

    /// See `RunOptions::stop`. `on_end` then says what was done.
    void stop() { stop_.request_stop(); }

private:
    std::shared_ptr<Callbacks> callbacks_;
    std::stop_source stop_;
    std::thread thread_;
};

}  // namespace patctl
