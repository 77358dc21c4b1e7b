#pragma once

#include "support/virtual_world.hpp"

#include <chrono>
#include <iomanip>
#include <ostream>
#include <sstream>
#include <string>
#include <string_view>

namespace patroni::many_clients {

inline std::string seconds_text(std::chrono::duration<double> time) {
    std::ostringstream text;
    text << std::fixed << std::setprecision(3) << time.count() << " s";
    return text.str();
}

/// Prints lines with the virtual time.
struct Timeline {
    const testing::VirtualWorld& world;
    std::ostream* out;  ///< nullptr: nothing is printed.

    void note(std::string_view line) const {
        if (out != nullptr) {
            *out << std::setw(10) << seconds_text(world.now()) << "  " << line << '\n';
        }
    }
};

}  // namespace patroni::many_clients
