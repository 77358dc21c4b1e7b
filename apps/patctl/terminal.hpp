#pragma once

#include "client_config/environment.hpp"
#include "codec/documents.hpp"

#include <patroni/types/result.hpp>

#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

namespace patctl {

/// The streams and the environment of a command. Tests replace them.
struct Terminal {
    std::function<void(std::string_view)> out;
    std::function<void(std::string_view)> err;
    /// Prints control sequences of this program, such as colours. `guarded` sets them.
    std::function<void(std::string_view)> styled = {};
    std::function<void(std::string_view)> styled_err = {};
    /// Reads a password without echo; nullopt without a terminal.
    std::function<std::optional<std::string>(std::string_view prompt)> ask_secret;
    /// Prints a question and reads a line; nullopt without a terminal.
    std::function<std::optional<std::string>(std::string_view question)> ask = {};
    /// Opens a text in an editor and returns the result. `name` is that of the cluster. Can be
    /// empty.
    std::function<patroni::Result<std::string>(const std::string& text, const std::string& name)>
        edit = {};
    /// Shows all clusters of a DCS until it is interrupted. Can be empty.
    std::function<int(const struct Options& options, Terminal& terminal)> show_fleet = {};
    /// Printed by `print_warning`, for the next OperationReport.
    std::vector<std::string> warnings = {};
    /// Set if the command runs within another one. It then handles no signals, and ends on this.
    std::optional<std::stop_token> stop = std::nullopt;
    /// For that other command: the result of each change, and the last error or advice.
    std::vector<patroni::codec::OperationReport> reports = {};
    std::optional<patroni::codec::MemberCall> call = {};  ///< The one that `api` has printed.
    std::string last_message = {};
    std::optional<patroni::Error> last_error = std::nullopt;
    bool out_is_terminal = false;
    bool err_is_terminal = false;
    patroni::client_config::Environment environment =
        patroni::client_config::Environment::of_process();

    /// False for TERM=dumb.
    bool has_controls() const;
    /// Respects NO_COLOR (https://no-color.org).
    bool color() const;

    /// Returns a terminal that escapes control characters of servers in `err`, and in `out` on a
    /// terminal. It also removes credentials from URLs in `err`.
    Terminal guarded() const;

    static Terminal of_process();
};

/// Writes everything, or prints the error and returns false.
bool try_write_all(int file, std::string_view text);
/// Writes everything, or prints the error and ends the process with exit code 1. In a pipe such as
/// `patctl ... | head`, SIGPIPE ends it before that.
void write_all(int file, std::string_view text);

}  // namespace patctl
