// The connection to a shell on a host.
#pragma once

#include <patroni/types/result.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

using Deadline = std::chrono::steady_clock::time_point;
using Words = std::vector<std::string>;

/// For one thread. After the deadline or too much output, it is closed.
class ShellChannel {
public:
    struct Reply {
        std::string text;  ///< Untrusted.
        /// What follows the mark. nullopt: the channel is closed, and `text` is incomplete.
        std::optional<std::string> status;
    };

    ShellChannel() = default;
    ShellChannel(const ShellChannel&) = delete;
    ShellChannel& operator=(const ShellChannel&) = delete;
    virtual ~ShellChannel() = default;

    /// Sends input that makes the far end print a line with `mark()`, a blank and a status.
    virtual Reply exchange(std::string_view input) = 0;
    /// A word that no server can know.
    virtual const std::string& mark() const noexcept = 0;
};

/// Runs `command`, which must start `sh`. The error has its last line of output, escaped.
Result<std::unique_ptr<ShellChannel>> open_channel(Words command, Words environment, Deadline end);

/// Returns one word of the shell with exactly this text, up to a null character.
std::string quoted_for_shell(std::string_view text);

/// A program that fails prints the reason last.
std::string_view last_line(std::string_view output);

}  // namespace patroni::doctor
