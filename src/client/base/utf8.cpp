#include "base/utf8.hpp"

#include "base/text.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>

// These are in the C library. GNU libiconv, which conda installs, has an <iconv.h> that hides the
// system's and renames them.
extern "C" {
void* iconv_open(const char* to, const char* from);
std::size_t iconv(void* converter, char** from, std::size_t* unread, char** to,
                  std::size_t* unused);
int iconv_close(void* converter);
}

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
    void* const converter = ::iconv_open("UTF-8", is_little ? "UTF-16LE" : "UTF-16BE");
    if (reinterpret_cast<std::intptr_t>(converter) == -1) {
        return std::nullopt;
    }
    const std::unique_ptr<void, int (*)(void*)> owner(converter, &::iconv_close);
    std::string wide(text.substr(2));
    std::string narrow(wide.size() / 2 * 3, '\0');
    char* from = wide.data();
    char* to = narrow.data();
    std::size_t unread = wide.size();
    std::size_t unused = narrow.size();
    if (::iconv(converter, &from, &unread, &to, &unused) != 0) {
        return std::nullopt;
    }
    narrow.resize(narrow.size() - unused);
    return narrow;
}

}  // namespace patroni
