#include "doctor/host_shell.hpp"

#include "base/start_program.hpp"
#include "base/system.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <poll.h>
#include <random>
#include <sys/socket.h>
#include <sys/wait.h>
#include <utility>

namespace patroni::doctor {
namespace {

constexpr std::size_t k_max_output_bytes = std::size_t{4} << 20U;

constexpr std::string_view k_preamble = R"(export LC_ALL=C; as_owner=
put() { printf '%s\0' "$1"; shift; "$@" 2>/dev/null; printf '\0'; })";

std::string new_mark() {
    std::random_device random;
    std::string mark = "mark";
    for (int i = 0; i < 4; ++i) {
        append_hex(mark, random(), 8);
    }
    return mark;
}

/// `set` is part of the shell, so no process has these words in its command line.
std::string with_arguments(Script script, const Words& arguments) {
    std::string text = "set --";
    for (const std::string& argument : arguments) {
        text += " '";
        for (const char c : argument.substr(0, argument.find('\0'))) {
            text += c == '\'' ? std::string(R"('\'')") : std::string(1, c);
        }
        text += '\'';
    }
    return text + "\n" + std::string(script.text) + "\n";
}

std::string printed_mark(const std::string& mark) {
    return R"(printf '\n%s %s\n' )" + mark + " $?\n";
}

}  // namespace

HostShell::HostShell(pid_t process, Descriptor socket, Deadline end)
    : process_(process), socket_(std::move(socket)), end_(end), mark_(new_mark()) {}

HostShell::~HostShell() {
    // At the end of its input, psql logs out. Otherwise its server would log a lost connection.
    if (is_open()) {
        ::shutdown(socket_.number(), SHUT_WR);
        end_ = std::min(end_, std::chrono::steady_clock::now() + std::chrono::milliseconds(200));
        wait_for(POLLIN);
    }
    ::kill(-process_, SIGKILL);
    ::waitpid(process_, nullptr, 0);
}

Result<std::unique_ptr<HostShell>> HostShell::open(Words command, Words environment, Deadline end) {
    Pipe ends = open_socket_pair();
    const int far_end = ends.write_end.number();
    if (far_end < 0) {
        return Error{.kind = ErrorKind::limit, .message = "no file descriptor is left"};
    }
    const std::string program = command.front();
    command.insert(command.begin(), "/usr/bin/env");  // It searches the PATH of `environment`.
    const auto process =
        start_program(std::move(command), std::move(environment), far_end, far_end, true, far_end);
    if (!process) {
        return process.error();
    }
    ends.write_end.close();
    std::unique_ptr<HostShell> shell(new HostShell(*process, std::move(ends.read_end), end));
    const Output greeting =
        shell->exchange(std::string(k_preamble) + "\n" + printed_mark(shell->mark_));
    if (!shell->is_open()) {
        const std::string_view last_line = split(trim(greeting.text), '\n').back();
        return Error{.kind = ErrorKind::unreachable,
                     .message = last_line.empty() ? program + " did not respond in time"
                                                  : escape_untrusted(trim(last_line), 300)};
    }
    return shell;
}

bool HostShell::wait_for(short event) const {
    while (true) {
        const auto left =
            std::chrono::ceil<std::chrono::milliseconds>(end_ - std::chrono::steady_clock::now());
        if (left.count() <= 0) {
            return false;
        }
        pollfd waiting{socket_.number(), event, 0};
        const int ready = ::poll(&waiting, 1, static_cast<int>(left.count()));
        if (ready >= 0 || errno != EINTR) {
            return ready > 0;
        }
    }
}

HostShell::Output HostShell::exchange(std::string_view input) {
    while (is_open() && !input.empty() && wait_for(POLLOUT)) {
        const ssize_t size =
            ::send(socket_.number(), input.data(), input.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
        if (size < 0) {
            break;  // The program has ended, and its output says why.
        }
        input.remove_prefix(static_cast<std::size_t>(size));
    }
    const std::string last_line = "\n" + mark_ + " ";
    std::string text = std::exchange(unread_, {});
    std::vector<char> buffer(std::size_t{64} * 1024);
    while (is_open() && text.size() <= k_max_output_bytes && wait_for(POLLIN)) {
        const ssize_t size = ::recv(socket_.number(), buffer.data(), buffer.size(), 0);
        if (size <= 0) {
            break;
        }
        text.append(buffer.data(), static_cast<std::size_t>(size));
        const std::size_t begin = text.find(last_line);
        const std::size_t end = begin == std::string::npos ? begin : text.find('\n', begin + 1);
        if (end != std::string::npos) {
            const std::size_t status = begin + last_line.size();
            unread_ = text.substr(end + 1);
            return {text.substr(0, begin), text.substr(status, end - status)};
        }
    }
    socket_.close();
    return {std::move(text), {}};
}

HostShell::Output HostShell::run(Script script, const Words& arguments) {
    Output output = exchange("(" + with_arguments(script, arguments) + ") </dev/null 2>&1\n" +
                             printed_mark(mark_));
    return is_open() ? output : Output();
}

HostShell::Facts HostShell::facts(Script script, const Words& arguments) {
    const std::string text = run(script, arguments).text;
    const auto fields = split(text, '\0');
    Facts facts;
    for (std::size_t i = 0; i + 1 < fields.size(); i += 2) {
        const std::string_view value = fields[i + 1];
        facts.emplace(fields[i], value.substr(0, value.size() - (value.ends_with('\n') ? 1 : 0)));
    }
    return facts;
}

void HostShell::drop_privileges(const Words& paths) {
    exchange(with_arguments(R"sh(if [ "$(id -u)" = 0 ]; then
  owner=$(stat -L -c %U -- "$@" 2>/dev/null | grep -vx root | head -n 1)
  if [ -n "$owner" ]; then as_owner="runuser -u $owner --" PATH=$PATH:/usr/sbin:/sbin; fi
fi)sh",
                            paths) +
             printed_mark(mark_));
}

void HostShell::replace_by(Script script, const Words& arguments) {
    // The shell reads the whole block before it prints the mark, and nothing after it.
    exchange("{\n" + printed_mark(mark_) + with_arguments(script, arguments) + "exit; } 2>&1\n");
}

}  // namespace patroni::doctor
