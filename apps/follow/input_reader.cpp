#include "follow/input_reader.hpp"

#include "follow/client_request.hpp"

#include <array>
#include <cerrno>
#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>
#include <utility>

namespace follow {
namespace {

/// No more input is read while so many lines wait.
constexpr int k_max_waiting = 1000;
constexpr int k_retry_ms = 20;

/// A background process that reads from its terminal is stopped by the kernel.
bool is_readable(int file) {
    return ::isatty(file) == 0 || ::tcgetpgrp(file) == ::getpgrp();
}

}  // namespace

InputReader::InputReader(patroni::Runtime& runtime, int input, int output, Callbacks callbacks)
    : runtime_(runtime),
      input_(input),
      output_(output),
      callbacks_(std::move(callbacks)),
      wake_(::eventfd(0, EFD_CLOEXEC)),
      thread_([this] { run(); }) {}

InputReader::~InputReader() {
    ::eventfd_write(wake_, 1);
    thread_.join();
    ::close(wake_);
}

void InputReader::run() {
    for (;;) {
        const bool may_read = input_ >= 0 && waiting_ < k_max_waiting && is_readable(input_);
        std::array files{pollfd{output_, 0, 0}, pollfd{may_read ? input_ : -1, POLLIN, 0},
                         pollfd{wake_, POLLIN, 0}};
        if (::poll(files.data(), files.size(), may_read || input_ < 0 ? -1 : k_retry_ms) <= 0) {
            continue;
        }
        if (files[2].revents != 0) {
            return;
        }
        if (files[0].revents != 0) {
            return runtime_.post([this] { callbacks_.on_output_closed(); });
        }
        if (files[1].revents != 0 && !read()) {
            input_ = -1;
            runtime_.post([this] { callbacks_.on_end(); });
        }
    }
}

bool InputReader::read() {
    std::array<char, 65'536> buffer;
    const ssize_t size = ::read(input_, buffer.data(), buffer.size());
    if (size > 0) {
        add({buffer.data(), static_cast<std::size_t>(size)});
    } else if (size == 0 && !line_.empty()) {
        add("\n");  // The last line may lack its end.
    }
    return size > 0 || (size < 0 && errno == EINTR);
}

void InputReader::add(std::string_view text) {
    while (!text.empty()) {
        const auto end = text.find('\n');
        line_.append(text.substr(0, end));
        if (line_.size() > k_max_line_bytes) {
            line_.resize(
                k_max_line_bytes);  // It is no valid JSON then, and answered with an error.
        }
        if (end == std::string_view::npos) {
            return;
        }
        text.remove_prefix(end + 1);
        if (line_.find_first_not_of(" \t\r") != std::string::npos) {
            ++waiting_;
            runtime_.post([this, line = std::exchange(line_, {})] {
                --waiting_;
                callbacks_.on_line(line);
            });
        }
        line_.clear();
    }
}

}  // namespace follow
