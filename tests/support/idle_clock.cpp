#include "support/idle_clock.hpp"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <ctime>
#include <dirent.h>
#include <fcntl.h>
#include <map>
#include <mutex>
#include <sstream>
#include <string>
#include <thread>
#include <unistd.h>

namespace patroni::testing {
namespace {

using std::chrono::nanoseconds;
using std::chrono::steady_clock;

/// A sample reads two files for each thread, which is too slow for every call of `now`.
constexpr std::chrono::milliseconds k_sample_interval{2};
constexpr int k_max_slowdown = 20;

nanoseconds real_time() {
    timespec time{};
    ::clock_gettime(CLOCK_MONOTONIC, &time);
    return std::chrono::seconds(time.tv_sec) + nanoseconds(time.tv_nsec);
}

/// Returns an empty text if the thread has ended.
std::string read_thread_file(const std::string& thread, const char* name) {
    const std::string path = "/proc/self/task/" + thread + "/" + name;
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return "";
    }
    char text[128];
    const ssize_t size = ::read(file, text, sizeof text);
    ::close(file);
    return {text, static_cast<std::size_t>(std::max<ssize_t>(size, 0))};
}

struct ThreadTimes {
    nanoseconds running{};
    nanoseconds waiting{};  ///< For a processor. The kernel adds a wait only when it ends.
};

struct SchedulerSample {
    nanoseconds time{};
    std::map<std::string, ThreadTimes> threads;
    bool is_other_thread_ready = false;
};

SchedulerSample read_threads() {
    SchedulerSample sample;
    const std::string self = std::to_string(::gettid());
    if (DIR* directory = ::opendir("/proc/self/task")) {
        while (const dirent* entry = ::readdir(directory)) {
            const std::string thread = entry->d_name;
            if (thread.starts_with('.')) {
                continue;
            }
            if (thread != self &&
                read_thread_file(thread, "stat").find(") R ") != std::string::npos) {
                sample.is_other_thread_ready = true;
            }
            long long running = 0;
            long long waiting = 0;
            if (std::istringstream(read_thread_file(thread, "schedstat")) >> running >> waiting) {
                sample.threads[thread] = {nanoseconds(running), nanoseconds(waiting)};
            }
        }
        ::closedir(directory);
    }
    sample.time = real_time();
    return sample;
}

/// Repeats a sample that was interrupted, because its numbers do not belong to its time.
SchedulerSample take_sample() {
    for (int attempt = 1;; ++attempt) {
        const nanoseconds start = real_time();
        SchedulerSample sample = read_threads();
        if (sample.time - start < k_sample_interval || attempt == 3) {
            return sample;
        }
    }
}

nanoseconds idle_time_between(const SchedulerSample& before, const SchedulerSample& after) {
    nanoseconds longest_run{};
    nanoseconds waits{};
    for (const auto& [thread, times] : after.threads) {
        const auto found = before.threads.find(thread);
        const ThreadTimes earlier = found == before.threads.end() ? ThreadTimes{} : found->second;
        longest_run = std::max(longest_run, times.running - earlier.running);
        waits += times.waiting - earlier.waiting;
    }
    const nanoseconds real = after.time - before.time;
    if (after.is_other_thread_ready) {
        waits = real;  // That thread may have been waiting all the time.
    }
    return std::clamp(std::max(real - waits, longest_run), real / k_max_slowdown, real);
}

class SharedIdleTime {
public:
    void add_user() {
        const std::lock_guard lock(mutex_);
        if (users_ == 0) {
            sample_ = take_sample();
            at_sample_ = latest_ = sample_.time;
        }
        ++users_;
    }
    void remove_user() { --users_; }

    nanoseconds now() {
        const std::lock_guard lock(mutex_);
        const nanoseconds since_sample = real_time() - sample_.time;
        if (since_sample < k_sample_interval) {
            latest_ = std::max(latest_, at_sample_ + since_sample);
            return latest_;
        }
        SchedulerSample next = take_sample();
        latest_ = std::max(latest_, at_sample_ + idle_time_between(sample_, next));
        at_sample_ = latest_;
        sample_ = std::move(next);
        return latest_;
    }

    static bool is_used() { return users_ > 0; }

private:
    static inline std::atomic<int> users_ = 0;
    std::mutex mutex_;
    SchedulerSample sample_;
    nanoseconds at_sample_{};
    nanoseconds latest_{};
};

SharedIdleTime& shared_idle_time() {
    static SharedIdleTime time;
    return time;
}

}  // namespace

/// The linker redirects the calls of `steady_clock::now` to this function (tests/CMakeLists.txt).
/// It is weak, because the simulation has its own.
#ifdef _LIBCPP_VERSION
steady_clock::time_point wrapped_now() noexcept asm("__wrap__ZNSt3__16chrono12steady_clock3nowEv");
#else
steady_clock::time_point wrapped_now() noexcept asm("__wrap__ZNSt6chrono3_V212steady_clock3nowEv");
#endif
[[gnu::weak]] steady_clock::time_point wrapped_now() noexcept {
    if (!SharedIdleTime::is_used()) {
        return steady_clock::time_point(real_time());
    }
    const int error = errno;  // The caller may not have read it yet.
    const nanoseconds time = shared_idle_time().now();
    errno = error;
    return steady_clock::time_point(time);
}

IdleClock::IdleClock() {
    shared_idle_time().add_user();
    started_ = steady_clock::now();
}

IdleClock::~IdleClock() {
    shared_idle_time().remove_user();
}

std::chrono::milliseconds IdleClock::elapsed() const {
    return std::chrono::duration_cast<std::chrono::milliseconds>(steady_clock::now() - started_);
}

void IdleClock::sleep_for(std::chrono::milliseconds time) {
    const auto end = steady_clock::now() + time;
    for (auto now = steady_clock::now(); now < end; now = steady_clock::now()) {
        std::this_thread::sleep_for(end - now);
    }
}

}  // namespace patroni::testing
