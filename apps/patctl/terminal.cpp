#include "patctl/terminal.hpp"

#include "base/text.hpp"
#include "patctl/typed_input.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <string>
#include <tuple>
#include <unistd.h>

namespace patctl {
namespace {

/// Standard input can be a file or a pipe, so the terminal is opened.
std::optional<std::string> ask_on_tty(std::string_view prompt,
                                      std::optional<std::string> (*read)(int, std::string_view)) {
    const int tty = open("/dev/tty", O_RDWR | O_CLOEXEC);
    if (tty < 0) {
        return std::nullopt;
    }
    auto line = read(tty, prompt);
    close(tty);
    return line;
}

}  // namespace

bool try_write_all(int file, std::string_view text) {
    while (!text.empty()) {
        const ssize_t count = write(file, text.data(), text.size());
        if (count > 0) {
            text.remove_prefix(static_cast<std::size_t>(count));
        } else if (errno != EINTR) {
            if (errno != EPIPE) {  // The reader of a pipe, such as `head`, needs no more.
                const std::string message =
                    std::string(program_invocation_short_name) +
                    ": the output could not be written: " + std::strerror(errno) + "\n";
                std::ignore = write(STDERR_FILENO, message.data(), message.size());
            }
            return false;
        }
    }
    return true;
}

void write_all(int file, std::string_view text) {
    if (!try_write_all(file, text)) {
        _exit(1);
    }
}

bool Terminal::has_controls() const {
    return environment.variable("TERM") != "dumb";
}

bool Terminal::color() const {
    const auto no_color = environment.variable("NO_COLOR");
    return out_is_terminal && (!no_color || no_color->empty()) && has_controls();
}

Terminal Terminal::guarded() const {
    Terminal result = *this;
    result.styled = out;
    result.styled_err = err;
    if (out_is_terminal) {
        result.out = [write = out](std::string_view text) { write(patroni::escape_lines(text)); };
    }
    result.err = [write = err](std::string_view text) {
        write(patroni::escape_lines(patroni::without_userinfo(text)));
    };
    result.ask_secret = [ask = ask_secret](std::string_view prompt) {
        return ask(patroni::escape_lines(prompt));
    };
    result.ask = [ask = ask](std::string_view question) {
        return ask ? ask(patroni::escape_lines(question)) : std::nullopt;
    };
    return result;
}

Terminal Terminal::of_process() {
    Terminal terminal;
    terminal.out = [](std::string_view text) { write_all(STDOUT_FILENO, text); };
    terminal.err = [](std::string_view text) { write_all(STDERR_FILENO, text); };
    terminal.ask_secret = [](std::string_view prompt) { return ask_on_tty(prompt, &read_hidden); };
    terminal.ask = [](std::string_view question) { return ask_on_tty(question, &read_line); };
    terminal.out_is_terminal = isatty(STDOUT_FILENO) == 1;
    terminal.err_is_terminal = isatty(STDERR_FILENO) == 1;
    return terminal;
}

}  // namespace patctl
