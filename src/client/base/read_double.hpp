#pragma once

#include <charconv>

namespace patroni {

/// This is `std::from_chars` for a `double`, which libc++ has only since version 20.
std::from_chars_result read_double(const char* first, const char* last, double& number);

}  // namespace patroni
