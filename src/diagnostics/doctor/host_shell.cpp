#include "doctor/host_shell.hpp"

#include "base/text.hpp"

#include <utility>

namespace patroni::doctor {
namespace {

/// Functions are part of the shell, so no process has their arguments in its command line.
constexpr std::string_view k_functions = R"sh(export LC_ALL=C
put() { printf '%s\0' "$1"; shift; "$@" || exit; printf '\0'; }
present() {
  [ -e "$1" ] && return
  case $(ls -dL -- "$1" 2>&1) in *'No such file'* | *'Not a directory'*) return 1 ;; esac
  ls -dL -- "$1" >/dev/null || exit
}
finish() { printf '\n%se\n%s\n%s %s\n' "$mark" "$errors" "$mark" "$1"; }
run() { shift; { errors=$(script "$@" 2>&1 >&3 3>&- </dev/null); } 3>&1; finish $?; }
converse() { shift; errors=; finish 0; { errors=$(script "$@" 2>&1 >&3 3>&-); } 3>&1; finish $?; exit; }
)sh";

}  // namespace

HostShell::HostShell(std::unique_ptr<ShellChannel> channel, std::string remedy_if_denied)
    : channel_(std::move(channel)), remedy_if_denied_(std::move(remedy_if_denied)) {}

std::string HostShell::call(std::string_view function, Script script,
                            const Words& arguments) const {
    const std::string as_owner = owner_.empty() ? "" : "runuser -u " + owner_ + " --";
    std::string text = std::string(k_functions) + "mark=" + mark() +
                       " as_owner=" + quoted_for_shell(as_owner) + "\n";
    if (!owner_.empty()) {
        text += "command -v runuser >/dev/null || PATH=$PATH:/usr/sbin:/sbin\n";
    }
    text += "script() {\n" + std::string(script.text) + "\n}\n";
    text += std::string(function) + " " + std::string(script.name);
    for (const std::string& argument : arguments) {
        text += " " + quoted_for_shell(argument);
    }
    return text + "\n";
}

Read<HostShell::Output> HostShell::exchange(std::string_view input) {
    auto [text, status] = channel_->exchange(input);
    if (!status) {
        return Gap{"no response in time, or the connection has ended",
                   "Repeat the command with a longer --timeout"};
    }
    const std::string separator = "\n" + mark() + "e\n";
    const std::size_t end = text.find(separator);
    if (end == std::string::npos) {
        return Output{.text = std::move(text), .status = *std::move(status)};
    }
    return Output{text.substr(0, end), text.substr(end + separator.size()), *std::move(status)};
}

Read<HostShell::Output> HostShell::run(Script script, const Words& arguments) {
    return exchange(call("run", script, arguments));
}

Gap HostShell::gap_of(const Output& output) const {
    const std::string_view line = last_line(output.errors);
    const std::string reason =
        escape_untrusted(line.substr(0, line.find_last_not_of('.') + 1), 300);
    if (contains(reason, "Permission denied") || contains(reason, "insufficient permissions")) {
        return denied(reason);
    }
    return {reason.empty() ? "a command has failed with exit code " + shown_word(output.status)
                           : reason};
}

Read<std::string> HostShell::read(Script script, const Words& arguments) {
    const Read<Output> result = run(script, arguments);
    const Output* output = result.whole();
    if (output == nullptr) {
        return result.failure();
    }
    if (output->status != "0") {
        return gap_of(*output);
    }
    return output->text;
}

Read<HostShell::Facts> HostShell::facts(Script script, const Words& arguments) {
    const Read<std::string> text = read(script, arguments);
    if (text.whole() == nullptr) {
        return text.failure();
    }
    const auto fields = split(*text.whole(), '\0');
    Facts facts;
    for (std::size_t i = 0; i + 1 < fields.size(); i += 2) {
        const std::string_view value = fields[i + 1];
        facts.emplace(fields[i], value.substr(0, value.size() - (value.ends_with('\n') ? 1 : 0)));
    }
    return facts;
}

void HostShell::replace_by(Script script, const Words& arguments) {
    // The shell reads the whole call before it prints the mark, and nothing after it.
    exchange(call("converse", script, arguments));
}

}  // namespace patroni::doctor
