#include "doctor/shell_channel.hpp"

#include "base/descriptor.hpp"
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

std::string new_mark() {
    std::random_device random;
    std::string mark = "mark";
    for (int i = 0; i < 4; ++i) {
        append_hex(mark, random(), 8);
    }
    return mark;
}

class ProcessChannel final : public ShellChannel {
public:
    ProcessChannel(pid_t process, Descriptor socket, Deadline end)
        : process_(process), socket_(std::move(socket)), end_(end) {}

    ~ProcessChannel() override {
        // At the end of its input, psql logs out. Otherwise its server would log a lost connection.
        if (is_open()) {
            ::shutdown(socket_.number(), SHUT_WR);
            end_ =
                std::min(end_, std::chrono::steady_clock::now() + std::chrono::milliseconds(200));
            wait_for(POLLIN);
        }
        ::kill(-process_, SIGKILL);
        ::waitpid(process_, nullptr, 0);
    }

    Reply exchange(std::string_view input) override {
        send(input);
        const std::string marked = "\n" + mark_ + " ";
        std::string text = std::exchange(unread_, {});
        do {
            const std::size_t begin = text.find(marked);
            const std::size_t end = begin == std::string::npos ? begin : text.find('\n', begin + 1);
            if (end != std::string::npos) {
                const std::size_t status = begin + marked.size();
                unread_ = text.substr(end + 1);
                return {text.substr(0, begin), text.substr(status, end - status)};
            }
        } while (text.size() <= k_max_output_bytes && receive(text));
        socket_.close();
        return {std::move(text), std::nullopt};
    }

    const std::string& mark() const noexcept override { return mark_; }

private:
    bool is_open() const noexcept { return socket_.number() >= 0; }

    bool wait_for(short event) const {
        while (is_open()) {
            const auto left = std::chrono::ceil<std::chrono::milliseconds>(
                end_ - std::chrono::steady_clock::now());
            if (left.count() <= 0) {
                return false;
            }
            pollfd waiting{socket_.number(), event, 0};
            const int ready = ::poll(&waiting, 1, static_cast<int>(left.count()));
            if (ready >= 0 || errno != EINTR) {
                return ready > 0;
            }
        }
        return false;
    }

    void send(std::string_view input) {
        while (!input.empty() && wait_for(POLLOUT)) {
            const ssize_t size =
                ::send(socket_.number(), input.data(), input.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
            if (size < 0) {
                return;  // The program has ended, and its output says why.
            }
            input.remove_prefix(static_cast<std::size_t>(size));
        }
    }

    bool receive(std::string& text) {
        const ssize_t size =
            wait_for(POLLIN) ? ::recv(socket_.number(), buffer_.data(), buffer_.size(), 0) : 0;
        if (size <= 0) {
            return false;
        }
        text.append(buffer_.data(), static_cast<std::size_t>(size));
        return true;
    }

    pid_t process_;
    Descriptor socket_;
    Deadline end_;
    std::string mark_ = new_mark();
    std::string unread_;  ///< Output after the last mark.
    std::vector<char> buffer_ = std::vector<char>(std::size_t{64} * 1024);
};

}  // namespace

Result<std::unique_ptr<ShellChannel>> open_channel(Words command, Words environment, Deadline end) {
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
    std::unique_ptr<ShellChannel> channel =
        std::make_unique<ProcessChannel>(*process, std::move(ends.read_end), end);
    const auto greeting = channel->exchange(R"(printf '\n%s 0\n' )" + channel->mark() + "\n");
    if (!greeting.status) {
        const std::string_view reason = last_line(greeting.text);
        return Error{.kind = ErrorKind::unreachable,
                     .message = reason.empty() ? program + " did not respond in time"
                                               : escape_untrusted(reason, 300)};
    }
    return channel;
}

std::string quoted_for_shell(std::string_view text) {
    std::string word = "'";
    for (const char c : text.substr(0, text.find('\0'))) {
        word += c == '\'' ? std::string(R"('\'')") : std::string(1, c);
    }
    return word + "'";
}

std::string_view last_line(std::string_view output) {
    return trim(split(trim(output), '\n').back());
}

}  // namespace patroni::doctor
