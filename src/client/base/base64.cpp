#include "base/base64.hpp"

#include <array>
#include <cstdint>

namespace patroni {
namespace {

constexpr std::string_view k_alphabet =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

// The value of each character, or -1. A table, because responses can have many megabytes.
constexpr std::array<std::int8_t, 256> make_values() {
    std::array<std::int8_t, 256> values{};
    values.fill(-1);
    for (std::size_t i = 0; i < k_alphabet.size(); ++i) {
        values[static_cast<unsigned char>(k_alphabet[i])] = static_cast<std::int8_t>(i);
    }
    return values;
}

constexpr auto k_values = make_values();

}  // namespace

std::string encode_base64(std::string_view bytes) {
    std::string text;
    text.reserve((bytes.size() + 2) / 3 * 4);
    for (std::size_t i = 0; i < bytes.size(); i += 3) {
        const std::size_t count = std::min<std::size_t>(3, bytes.size() - i);
        std::uint32_t group = 0;
        // Three bytes make four characters of six bits. Missing bytes of the last group are zeros.
        for (std::size_t k = 0; k < 3; ++k) {
            group = group << 8 | (k < count ? static_cast<unsigned char>(bytes[i + k]) : 0U);
        }
        for (std::size_t k = 0; k < 4; ++k) {
            text += k <= count ? k_alphabet[group >> (18 - 6 * k) & 63] : '=';
        }
    }
    return text;
}

std::string basic_authorization(std::string_view user, std::string_view password) {
    return "Basic " + encode_base64(std::string(user).append(":").append(password));
}

std::optional<std::string> decode_base64(std::string_view text) {
    if (text.size() % 4 != 0) {
        return std::nullopt;
    }
    std::size_t padding = 0;
    while (padding < 2 && padding < text.size() && text[text.size() - 1 - padding] == '=') {
        ++padding;
    }
    std::string bytes(text.size() / 4 * 3, '\0');
    char* out = bytes.data();
    for (std::size_t i = 0; i < text.size(); i += 4) {
        const auto value = [&](std::size_t k) -> int {
            return k_values[static_cast<unsigned char>(text[i + k])];
        };
        int group = value(0) << 18 | value(1) << 12;
        if (i + 4 < text.size() || padding == 0) {
            group |= value(2) << 6 | value(3);
        } else if (padding == 1) {
            group |= value(2) << 6;
        }
        if (group < 0) {  // An invalid character is -1.
            return std::nullopt;
        }
        *out++ = static_cast<char>(group >> 16);
        *out++ = static_cast<char>(group >> 8);
        *out++ = static_cast<char>(group);
    }
    bytes.resize(bytes.size() - padding);
    return bytes;
}

}  // namespace patroni
