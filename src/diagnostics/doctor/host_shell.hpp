// The one way to a host: a POSIX shell that reads its commands from standard input. It runs on this
// host, behind `ssh`, or behind `kubectl exec`. Scripts are constants of this program, and only
// read. All other text is an argument, so it never becomes a word of a command.
#pragma once

#include "base/read.hpp"
#include "doctor/shell_channel.hpp"

#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace patroni::doctor {

/// A text that is known at compile time. It exits with 0 only if it has read everything.
struct Script {
    consteval Script(const char* one_word, const char* literal) : name(one_word), text(literal) {}
    std::string_view name;  ///< Identifies its output in the recordings of the tests.
    std::string_view text;
};

/// For one thread. Scripts get their arguments as $1, $2 and so on, and can use:
/// - `put NAME COMMAND...` prints the output of the command as a fact, or ends the script;
/// - `present PATH` is true if the file exists and false if it does not, or else ends the script;
/// - `$as_owner PROGRAM...` runs a program. See `run_programs_as`.
class HostShell {
public:
    /// All texts are untrusted.
    struct Output {
        std::string text = {};
        std::string errors = {};  ///< Its standard error.
        std::string status = {};  ///< The exit code.
    };
    /// By name, without the last line feed. Untrusted.
    using Facts = std::map<std::string, std::string, std::less<>>;

    /// `remedy_if_denied` tells the user how to get more rights on this host.
    explicit HostShell(std::unique_ptr<ShellChannel> channel, std::string remedy_if_denied = {});

    /// Returns the output with any exit code. It fails if the script does not end.
    Read<Output> run(Script script, const Words& arguments = {});
    /// Returns the standard output. It also fails if the script does.
    Read<std::string> read(Script script, const Words& arguments = {});
    /// The same for a script that calls `put`.
    Read<Facts> facts(Script script, const Words& arguments = {});

    /// Returns why a script has failed.
    Gap gap_of(const Output& output) const;
    Gap denied(std::string reason) const { return {std::move(reason), remedy_if_denied_}; }

    /// For a shell of root. Programs from a member's configuration must not get more rights than
    /// its author has.
    void run_programs_as(std::string user) { owner_ = std::move(user); }

    /// Starts a script that gets all later input. The shell ends with it, so it cannot read any.
    void replace_by(Script script, const Words& arguments);
    /// Sends input that makes that script print a line with `mark()`, a blank and a status. If it
    /// ends instead, the result has its errors and its exit code.
    Read<Output> exchange(std::string_view input);
    const std::string& mark() const noexcept { return channel_->mark(); }

private:
    std::string call(std::string_view function, Script script, const Words& arguments) const;

    std::unique_ptr<ShellChannel> channel_;
    std::string remedy_if_denied_;
    std::string owner_;
};

}  // namespace patroni::doctor
