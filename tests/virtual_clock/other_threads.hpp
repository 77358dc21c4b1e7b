#pragma once

#include <chrono>
#include <dirent.h>
#include <map>
#include <sys/types.h>

namespace patroni::testing {

/// Observes the threads of this process, except the caller. It keeps their files in /proc open,
/// because the clock reads them at each step.
class OtherThreads {
public:
    OtherThreads();
    ~OtherThreads();
    OtherThreads(const OtherThreads&) = delete;
    OtherThreads& operator=(const OtherThreads&) = delete;

    /// A thread that waits for a processor or a disk is not asleep. One thread can wake another
    /// during this call, so the result only holds if `have_run` is then false.
    bool are_asleep();
    /// True if a thread has run, started or ended since the last `are_asleep` began.
    bool have_run() const { return read_processor_times() != processor_times_; }

private:
    using ProcessorTimes = std::map<pid_t, std::chrono::nanoseconds>;

    ProcessorTimes read_processor_times() const;
    bool is_asleep(pid_t thread);
    void close_files_of_ended_threads();

    DIR* directory_;
    ProcessorTimes processor_times_;
    std::map<pid_t, int> state_files_;
};

}  // namespace patroni::testing
