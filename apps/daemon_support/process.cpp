#include "daemon_support/process.hpp"

#include <patroni/error.hpp>

#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <sys/resource.h>
#include <system_error>
#include <unistd.h>

namespace patroni::daemon_support {

void prepare_process() {
    rlimit limit{};
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        setrlimit(RLIMIT_NOFILE, &limit);
    }
    std::signal(SIGCHLD, SIG_DFL);
    std::signal(SIGPIPE, SIG_IGN);
}

Descriptor take_standard_input() {
    constexpr int k_first_free = 3;
    // If the program was started without a standard input, this becomes it.
    Descriptor empty(::open("/dev/null", O_RDONLY | O_CLOEXEC));
    Descriptor input(::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, k_first_free));
    if (input.number() < 0 || ::dup2(empty.number(), STDIN_FILENO) < 0) {
        throw Failure(Error{.kind = ErrorKind::limit,
                            .code = std::error_code(errno, std::generic_category()),
                            .message = "cannot replace standard input by /dev/null"});
    }
    if (empty.number() == STDIN_FILENO) {
        empty.release();
    }
    return input;
}

std::size_t max_descriptors() {
    rlimit limit{};
    return getrlimit(RLIMIT_NOFILE, &limit) == 0 ? static_cast<std::size_t>(limit.rlim_cur) : 0;
}

void log_line(const std::string& line) {
    const std::string whole = line + "\n";
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, whole.data(), whole.size());
}

}  // namespace patroni::daemon_support
