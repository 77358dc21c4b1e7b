// The one way to a host: a POSIX shell that reads its commands from standard input. It runs on this
// host, behind `ssh`, or behind `kubectl exec`. Scripts are constants of this program, and only
// read. All other text is an argument, so it never becomes a word of a command.
#pragma once

#include "base/descriptor.hpp"

#include <patroni/result.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <sys/types.h>
#include <vector>

namespace patroni::doctor {

using Deadline = std::chrono::steady_clock::time_point;
using Words = std::vector<std::string>;

/// A text that is known at compile time.
struct Script {
    consteval Script(const char* literal) : text(literal) {}  // NOLINT(google-explicit-constructor)
    std::string_view text;
};

/// For one thread. After the deadline or too much output, it is closed and returns nothing.
///
/// Scripts get their arguments as $1, $2 and so on, and can use:
/// - `put NAME COMMAND...` prints the output of the command as a fact;
/// - `$as_owner PROGRAM...` runs a program. See `drop_privileges`.
class HostShell {
public:
    struct Output {
        std::string text = {};    ///< With the errors. Untrusted.
        std::string status = {};  ///< The exit code; empty if the shell was closed.
    };
    /// By name, without the last line feed. Untrusted.
    using Facts = std::map<std::string, std::string, std::less<>>;

    /// Runs `command`, which must start `sh`. The error has its output, escaped.
    static Result<std::unique_ptr<HostShell>> open(Words command, Words environment, Deadline end);
    HostShell(const HostShell&) = delete;
    HostShell& operator=(const HostShell&) = delete;
    ~HostShell();

    bool is_open() const noexcept { return socket_.number() >= 0; }

    Output run(Script script, const Words& arguments = {});
    /// Runs a script that calls `put`.
    Facts facts(Script script, const Words& arguments = {});

    /// If the shell runs as root, `$as_owner` changes to the first other owner of these paths.
    /// Programs from a member's configuration must not get more rights than its author has.
    void drop_privileges(const Words& paths);

    /// Runs a script that ends with `exec`. Later input is for that program, and no shell is left
    /// that could read it.
    void replace_by(Script script, const Words& arguments);
    /// Sends input that makes the program print a line with `mark()`, a blank and a status.
    Output exchange(std::string_view input);
    /// A word that no server can know.
    const std::string& mark() const noexcept { return mark_; }

private:
    HostShell(pid_t process, Descriptor socket, Deadline end);
    bool wait_for(short event) const;

    pid_t process_;
    Descriptor socket_;
    Deadline end_;
    std::string mark_;
    std::string unread_;  ///< Output after the last mark.
};

}  // namespace patroni::doctor
