#include "base/read_double.hpp"

#include <cerrno>
#include <clocale>
#include <cmath>
#include <cstdlib>
#include <string>

namespace patroni {

#ifdef __cpp_lib_to_chars

std::from_chars_result read_double(const char* first, const char* last, double& number) {
    return std::from_chars(first, last, number);
}

#else

std::from_chars_result read_double(const char* first, const char* last, double& number) {
    // Unlike from_chars, strtod accepts hexadecimal numbers, and spaces or a plus in front.
    std::string text(first, last);
    text = text.substr(0, text.find_first_of("xX \t\n\v\f\r"));
    if (text.starts_with('+')) {
        return {first, std::errc::invalid_argument};
    }
    static const locale_t plain = ::newlocale(LC_ALL_MASK, "C", nullptr);
    const locale_t before = ::uselocale(plain);
    char* end = nullptr;
    errno = 0;
    const double value = std::strtod(text.c_str(), &end);
    const bool is_out_of_range = errno == ERANGE && (value == 0 || std::isinf(value));
    ::uselocale(before);
    if (end == text.c_str()) {
        return {first, std::errc::invalid_argument};
    }
    const char* rest = first + (end - text.c_str());
    if (is_out_of_range) {
        return {rest, std::errc::result_out_of_range};
    }
    number = value;
    return {rest, std::errc()};
}

#endif

}  // namespace patroni
