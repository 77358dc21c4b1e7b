#include "virtual_clock/other_threads.hpp"

#include "virtual_clock/virtual_clock.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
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

}  // namespace

OtherThreads::OtherThreads() : directory_(::opendir("/proc/self/task")) {
    if (directory_ == nullptr) {
        std::perror("the virtual clock cannot open /proc/self/task");
        std::abort();
    }
}

OtherThreads::~OtherThreads() {
    for (const auto& [thread, file] : state_files_) {
        ::close(file);
    }
    ::closedir(directory_);
}

bool OtherThreads::are_asleep() {
    processor_times_ = read_processor_times();
    close_files_of_ended_threads();
    return std::ranges::all_of(processor_times_,
                               [this](const auto& one) { return is_asleep(one.first); });
}

OtherThreads::ProcessorTimes OtherThreads::read_processor_times() const {
    ProcessorTimes times;
    const pid_t caller = ::gettid();
    ::rewinddir(directory_);
    while (const dirent* entry = ::readdir(directory_)) {
        const auto thread = static_cast<pid_t>(std::strtol(entry->d_name, nullptr, 10));
        if (thread != 0 && thread != caller) {
            times[thread] = real_time(processor_clock_of(thread));
        }
    }
    return times;
}

bool OtherThreads::is_asleep(pid_t thread) {
    if (!state_files_.contains(thread)) {
        const std::string path = "/proc/self/task/" + std::to_string(thread) + "/stat";
        const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
        if (file < 0) {
            return false;
        }
        state_files_[thread] = file;
    }
    std::array<char, 64> text{};  // "123 (name) S ..."
    const ssize_t size = ::pread(state_files_[thread], text.data(), text.size() - 1, 0);
    return size > 0 && std::string_view(text.data()).find(") S ") != std::string_view::npos;
}

void OtherThreads::close_files_of_ended_threads() {
    for (auto file = state_files_.begin(); file != state_files_.end();) {
        if (processor_times_.contains(file->first)) {
            ++file;
        } else {
            ::close(file->second);
            file = state_files_.erase(file);
        }
    }
}

}  // namespace patroni::testing
