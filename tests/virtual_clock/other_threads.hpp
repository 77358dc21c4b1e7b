#pragma once

#include <chrono>
#include <map>
#include <sys/types.h>

namespace patroni::testing {

/// The threads of this process, except the caller, at the time of the construction.
class OtherThreads {
public:
    OtherThreads();

    /// A thread that waits for a processor or a disk is not asleep. It needs a free descriptor.
    bool are_asleep() const;
    /// True if a thread has run, started or ended since the construction.
    bool have_run() const { return OtherThreads().processor_times_ != processor_times_; }

private:
    std::map<pid_t, std::chrono::nanoseconds> processor_times_;
};

}  // namespace patroni::testing
