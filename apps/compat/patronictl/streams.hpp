#pragma once

#include "client_config/environment.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace patronictl {

/// The environment of a patronictl command: streams, time and variables. `run_process` uses those
/// of the process. Tests pass functions that collect the output and answer prompts.
struct Streams {
    /// Standard output, unbuffered.
    std::function<void(std::string_view)> out;
    std::function<void(std::string_view)> err;
    /// For text with control characters for the terminal, such as those that clear the screen. Set
    /// by `guarded`.
    std::function<void(std::string_view)> styled = {};
    /// The next line of standard input without its line break; nullopt at the end of input.
    std::function<std::optional<std::string>()> read_line;
    /// The rest of standard input.
    std::function<std::string()> read_all;
    /// Prompts on the terminal without echo; nullopt at the end of input.
    std::function<std::optional<std::string>(std::string_view prompt)> ask_hidden;
    std::function<void(std::chrono::duration<double>)> sleep;
    std::function<std::chrono::system_clock::time_point()> now;
    bool out_is_terminal = false;
    bool err_is_terminal = false;
    patroni::client_config::Environment environment =
        patroni::client_config::Environment::of_process();

    /// Streams for names, tags and responses of servers. On a terminal their control characters are
    /// shown as text, because they could deceive the user.
    Streams guarded() const;

    static Streams of_process();
};

}  // namespace patronictl
