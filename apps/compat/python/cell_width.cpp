#include "python/cell_width.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <cstddef>
#include <utf8proc.h>

namespace python {
namespace {

/// The length of a color sequence at the front, which has no width; 0 if there is none. It is ESC [
/// with numbers and an "m", or ESC ( B.
std::size_t color_length(std::string_view text) {
    if (text.starts_with("\x1b(B")) {
        return 3;
    }
    if (!text.starts_with("\x1b[")) {
        return 0;
    }
    const std::size_t end = text.find_first_not_of("0123456789;", 2);
    return end != std::string_view::npos && text[end] == 'm' ? end + 1 : 0;
}

int code_width(char32_t code) {
    if (code == 0) {
        return 0;
    }
    if (code < 0x20 || (code >= 0x7F && code < 0xA0)) {
        return -1;
    }
    return utf8proc_charwidth(static_cast<utf8proc_int32_t>(code));
}

}  // namespace

int cell_width(std::string_view line) {
    int width = 0;
    for (std::size_t i = 0; i < line.size();) {
        if (const std::size_t color = color_length(line.substr(i)); color != 0) {
            i += color;
            continue;
        }
        const std::size_t length = patroni::utf8_length(line, i);
        const int one = length == 0 ? 1 : code_width(patroni::utf8_decode(line, i, length));
        if (one < 0) {
            return -1;
        }
        width += one;
        i += std::max<std::size_t>(length, 1);
    }
    return width;
}

}  // namespace python
