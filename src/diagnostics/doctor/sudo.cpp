#include "doctor/sudo.hpp"

#include "base/text.hpp"

namespace patroni::doctor {
namespace {

// The states that follow the mark.
constexpr std::string_view k_asks = "password";
constexpr std::string_view k_has_started = "started";

Error refusal(std::string message) {
    return {.kind = ErrorKind::unauthorized, .message = std::move(message)};
}

/// With -n, sudo does not begin an authentication that would count as failed. The first shell stays
/// as its parent, because this user cannot kill a process of root.
std::string sudo_command(const SudoLogin& login, const std::string& mark,
                         const std::string& shell) {
    const std::string prompt = "\n" + mark + " " + std::string(k_asks) + "\n";
    const std::string greeting = R"(printf '\n%s %s\n' )" + mark + " " + std::string(k_has_started);
    return "{ LC_ALL=C sudo " + (login.password ? "-S -p " + quoted_for_shell(prompt) : "-n") +
           " -u " + quoted_for_shell(login.user) + " -- /bin/sh -c " +
           quoted_for_shell(greeting + "; export PATCTL_SUDO=yes; " + shell) + "; exit; }\n";
}

}  // namespace

Result<void> change_user(ShellChannel& channel, SudoLogin& login, const std::string& shell) {
    auto reply = channel.exchange(sudo_command(login, channel.mark(), shell));
    if (reply.status == k_asks && login.password) {
        const std::string& password = login.password->reveal();
        const Secret line(password.substr(0, password.find('\n')) + "\n");
        reply = channel.exchange(line.reveal());
    }
    if (reply.status == k_has_started) {
        return {};
    }
    if (reply.status == k_asks) {
        return refusal("sudo has refused the password");
    }
    const std::string_view reason = last_line(reply.text);
    if (reason.empty()) {
        return Error{.kind = ErrorKind::unreachable, .message = "sudo did not respond in time"};
    }
    // The second text is that of sudo-rs.
    if (contains(reason, "a password is required") ||
        contains(reason, "interactive authentication is required")) {
        login.lacks_password = true;
    }
    return refusal(escape_untrusted(reason, 300));
}

}  // namespace patroni::doctor
