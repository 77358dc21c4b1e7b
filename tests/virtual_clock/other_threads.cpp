#include "virtual_clock/other_threads.hpp"

#include "virtual_clock/virtual_clock.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <dirent.h>
#include <fcntl.h>
#include <string>
#include <string_view>
#include <unistd.h>

namespace patroni::testing {
namespace {

/// What `pthread_getcpuclockid` returns, which needs a handle of the thread.
clockid_t processor_clock_of(pid_t thread) {
    return static_cast<clockid_t>((~static_cast<unsigned>(thread) << 3U) | 6U);
}

bool is_asleep(pid_t thread) {
    const std::string path = "/proc/self/task/" + std::to_string(thread) + "/stat";
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return false;
    }
    std::array<char, 64> text{};  // "123 (name) S ..."
    const ssize_t size = ::read(file, text.data(), text.size() - 1);
    ::close(file);
    return size > 0 && std::string_view(text.data()).find(") S ") != std::string_view::npos;
}

}  // namespace

OtherThreads::OtherThreads() {
    DIR* directory = ::opendir("/proc/self/task");
    if (directory == nullptr) {
        return;
    }
    const pid_t caller = ::gettid();
    while (const dirent* entry = ::readdir(directory)) {
        const auto thread = static_cast<pid_t>(std::strtol(entry->d_name, nullptr, 10));
        if (thread != 0 && thread != caller) {
            processor_times_[thread] = real_time(processor_clock_of(thread));
        }
    }
    ::closedir(directory);
}

bool OtherThreads::are_asleep() const {
    return !processor_times_.empty() && std::ranges::all_of(processor_times_, [](const auto& one) {
        return is_asleep(one.first);
    });
}

}  // namespace patroni::testing
