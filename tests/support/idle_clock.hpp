#pragma once

#include <chrono>

namespace patroni::testing {

/// While an IdleClock exists, `steady_clock` runs as on an idle machine, in all threads. It leaves
/// out the time in which a thread of this process waits for a processor. So a short timeout cannot
/// expire before a server of the test had its turn. Time spent computing or sleeping still passes.
///
/// The clock is at most twenty times slower than real time. It jumps to the real time when the last
/// IdleClock ends. It does not cover child processes, or timed waits of futures and condition
/// variables.
class IdleClock {
public:
    IdleClock();
    ~IdleClock();
    IdleClock(const IdleClock&) = delete;
    IdleClock& operator=(const IdleClock&) = delete;

    std::chrono::milliseconds elapsed() const;

    /// Sleeps until `steady_clock` has advanced by this time. Use it for the delays of a server.
    static void sleep_for(std::chrono::milliseconds time);

private:
    std::chrono::steady_clock::time_point started_;
};

}  // namespace patroni::testing
