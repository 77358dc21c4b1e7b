#pragma once

namespace patroni::testing {

/// While it exists, the virtual clock is no faster than the real one. Use it to wait for the timers
/// of the kernel or of a shared library, such as c-ares.
class RealTime {
public:
    RealTime() noexcept;
    ~RealTime();
    RealTime(const RealTime&) = delete;
    RealTime& operator=(const RealTime&) = delete;

    static bool is_wanted();
};

}  // namespace patroni::testing
