#pragma once

#include <cstdlib>
#include <exception>
#include <functional>
#include <iostream>
#include <map>
#include <stdexcept>
#include <string>

namespace patroni::bench {

/// The work that is timed. It returns its result as text.
using Call = std::function<std::string()>;
/// By name, the functions that prepare a call.
using Calls = std::map<std::string, Call (*)()>;

/// See `Input.settings` in bench/features/inputs.py.
inline std::string setting(const std::string& name) {
    const char* value = std::getenv(("BENCH_" + name).c_str());
    return value != nullptr ? value : "";
}

/// The whole program; see `Calls` in bench/features/sides.py.
inline int serve(const Calls& calls) try {
    const Call call = calls.at(setting("CALL"))();
    const std::string expected = setting("EXPECTED");
    for (long count = 0; std::cin >> count; std::cout << "done\n" << std::flush) {
        while (count-- > 0) {
            if (const std::string result = call(); result != expected) {
                throw std::runtime_error("unexpected result: " + result);
            }
        }
    }
    return 0;
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}

}  // namespace patroni::bench
