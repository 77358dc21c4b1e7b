#pragma once

#include "client_config/environment.hpp"
#include "codec/documents.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/options/options.hpp"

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

/// What a command has done.
struct CommandResult {
    int exit_code = exit_done;
    /// One for each change. A wrong command has none.
    std::vector<patroni::codec::OperationReport> steps = {};
    /// The warnings after the last step.
    std::vector<std::string> notices = {};
    /// Its last error or advice; empty: none. An error begins with its kind: "config: ...".
    std::string message = {};
    std::optional<patroni::Error> error = {};  ///< The last one.
    std::string output = {};
    std::optional<patroni::codec::MemberCall> call = {};  ///< Of `api`.
};

/// A command that `follow` or the console asks for.
struct CommandTask {
    /// Takes only the source and the connection from the options of the running program.
    CommandTask(std::string_view command_name, const Options& program);

    std::string command;
    Options options;
};

/// The result of a task that could not begin.
CommandResult result_of(const patroni::Error& error);

/// Runs a task on a thread, for `follow` and the console. It cannot ask the user.
class BackgroundCommand {
public:
    /// They are called on the thread of the runtime, and dropped if this object is destroyed first.
    struct Callbacks {
        /// Gets the next part of the text that patctl prints as standard error. Optional.
        std::function<void(const std::string&)> on_text;
        /// Called once. It may destroy this object.
        std::function<void(const CommandResult&)> on_end;
    };

    /// Throws Failure (limit).
    BackgroundCommand(patroni::Runtime& runtime, CommandTask task,
                      patroni::client_config::Environment environment, Callbacks callbacks);
    /// Stops the command, and waits for its end.
    ~BackgroundCommand();
    BackgroundCommand(const BackgroundCommand&) = delete;
    BackgroundCommand& operator=(const BackgroundCommand&) = delete;

    /// See `RunOptions::stop`. `on_end` then says what was done.
    void stop() { stop_.request_stop(); }

private:
    std::shared_ptr<Callbacks> callbacks_;
    std::stop_source stop_;
    std::thread thread_;
};

}  // namespace patctl
