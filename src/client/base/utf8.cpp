#include "base/utf8.hpp"

#include "base/text.hpp"

#include <cstddef>
#include <utility>

namespace patroni {

void append_utf8(std::string& out, char32_t point) {
    const auto byte = [&](char32_t value) { out += static_cast<char>(value); };
    const auto tail = [&](unsigned shift) { byte(0x80 | ((point >> shift) & 0x3F)); };
    if (point < 0x80) {
        byte(point);
    } else if (point < 0x800) {
        byte(0xC0 | (point >> 6));
        tail(0);
    } else if (point < 0x10000) {
        byte(0xE0 | (point >> 12));
        tail(6);
        tail(0);
    } else {
        byte(0xF0 | (point >> 18));
        tail(12);
        tail(6);
        tail(0);
    }
}

std::u32string decode_utf8(std::string_view text) {
    std::u32string out;
    out.reserve(text.size());
    for (std::size_t i = 0; i < text.size();) {
        const std::size_t length = utf8_length(text, i);
        out += length == 0 ? char32_t{0xFFFD} : utf8_decode(text, i, length);
        i += length == 0 ? 1 : length;
    }
    return out;
}

std::size_t valid_utf8_size(std::string_view text) {
    std::size_t size = 0;
    while (size < text.size()) {
        const std::size_t length = utf8_length(text, size);
        if (length == 0) {
            break;
        }
        size += length;
    }
    return size;
}

std::optional<std::string> without_byte_order_mark(std::string_view text) {
    const bool is_little = text.starts_with("\xFF\xFE");
    if (!is_little && !text.starts_with("\xFE\xFF")) {
        return std::string(text.substr(text.starts_with("\xEF\xBB\xBF") ? 3 : 0));
    }
    const auto unit = [&](std::size_t i) {
        const auto low = static_cast<unsigned char>(text[is_little ? i : i + 1]);
        const auto high = static_cast<unsigned char>(text[is_little ? i + 1 : i]);
        return static_cast<char32_t>(high << 8 | low);
    };
    std::string out;
    std::size_t i = 2;
    for (; i + 1 < text.size(); i += 2) {
        char32_t point = unit(i);
        if (point >= 0xD800 && point < 0xE000) {  // A surrogate pair.
            i += 2;
            const char32_t second = i + 1 < text.size() ? unit(i) : 0;
            if (point >= 0xDC00 || second < 0xDC00 || second >= 0xE000) {
                return std::nullopt;
            }
            point = 0x10000 + ((point - 0xD800) << 10) + (second - 0xDC00);
        }
        append_utf8(out, point);
    }
    return i == text.size() ? std::optional(std::move(out)) : std::nullopt;
}

}  // namespace patroni
