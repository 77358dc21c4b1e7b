#pragma once

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <optional>

namespace console {

/// Notices that this process or its host was suspended, or that the clock was set.
class AbsenceDetector {
public:
    struct Absence {
        patroni::WallTime since{};  ///< The previous check.
        bool is_clock_set_back = false;
    };

    /// Call it several times a second, and before any use of a response.
    std::optional<Absence> check(std::chrono::steady_clock::time_point steady,
                                 patroni::WallTime wall);

private:
    struct Clocks {
        std::chrono::steady_clock::time_point steady;
        patroni::WallTime wall;
    };

    std::optional<Clocks> last_;
};

}  // namespace console
