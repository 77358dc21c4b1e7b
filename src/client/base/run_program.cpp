#include "base/run_program.hpp"

#include "base/clock.hpp"
#include "base/start_program.hpp"
#include "base/system.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <poll.h>
#include <span>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace patroni {
namespace {

constexpr std::size_t k_max_output_bytes = 1024 * 1024;

/// The remaining time of a program.
class ProgramTime {
public:
    ProgramTime(std::chrono::milliseconds limit, const std::atomic<bool>& is_cancelled)
        : is_cancelled_(is_cancelled), end_(steady_now() + limit) {}

    bool is_over() const { return is_cancelled_ || steady_now() >= end_; }
    /// The number of bytes read: 0 at the end of the pipe, -1 if the time is over.
    ssize_t read(int pipe, std::span<char> buffer) const {
        while (!is_over()) {
            pollfd waiting{pipe, POLLIN, 0};
            if (::poll(&waiting, 1, k_turn_ms) > 0) {
                const ssize_t size = ::read(pipe, buffer.data(), buffer.size());
                if (size >= 0) {
                    return size;
                }
            }
        }
        return -1;
    }

private:
    static constexpr int k_turn_ms = 50;

    const std::atomic<bool>& is_cancelled_;
    std::chrono::steady_clock::time_point end_;
};

}  // namespace

Result<ProgramResult> run_program(const std::vector<std::string>& words,
                                  const std::vector<std::string>& variables,
                                  std::chrono::milliseconds limit,
                                  const std::atomic<bool>& is_cancelled, ProgramErrors errors) {
    Pipe output = open_pipe();
    const int write_end = output.write_end.number();
    if (write_end < 0) {
        return Error{.kind = ErrorKind::limit, .message = "no file descriptor is left"};
    }
    const auto process = start_program(words, environment_with(variables), write_end,
                                       errors == ProgramErrors::returned ? write_end : -1, false);
    output.write_end.close();
    ProgramResult result;
    const ProgramTime time(limit, is_cancelled);
    bool is_late = false;
    for (std::array<char, 4096> buffer{}; process;) {
        const ssize_t size = time.read(output.read_end.number(), buffer);
        is_late = size < 0;
        if (size <= 0 || result.output.size() > k_max_output_bytes) {
            break;
        }
        result.output.append(buffer.data(), static_cast<std::size_t>(size));
    }
    output.read_end.close();
    if (!process) {
        return process.error();
    }
    // A program can close its output and continue.
    int status = 0;
    while (!is_late && ::waitpid(*process, &status, WNOHANG) == 0) {
        is_late = time.is_over();
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    if (is_late) {
        ::kill(*process, SIGKILL);
        ::waitpid(*process, &status, 0);
        return Error{.kind = ErrorKind::timeout,
                     .message = words.front() + " did not finish in time"};
    }
    result.has_succeeded = WIFEXITED(status) && WEXITSTATUS(status) == 0;
    return result;
}

}  // namespace patroni
