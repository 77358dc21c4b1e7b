#include "codec/pasted_character.hpp"

#include "base/utf8.hpp"

#include <algorithm>
#include <array>

namespace patroni::codec {
namespace {

enum class Kind { none, blank, quote, dash, letter };

struct Range {
    char32_t first;
    char32_t last;
    Kind kind;
    std::string_view name;
};
constexpr std::array k_ranges = {
    Range{0x00A0, 0x00A0, Kind::blank, "a no-break space"},
    Range{0x00AB, 0x00AB, Kind::quote, "a typographic quote"},
    Range{0x00AD, 0x00AD, Kind::blank, "a soft hyphen"},
    Range{0x00B4, 0x00B4, Kind::quote, "an acute accent"},
    Range{0x00BB, 0x00BB, Kind::quote, "a typographic quote"},
    Range{0x2000, 0x200A, Kind::blank, "a typographic space"},
    Range{0x200B, 0x200B, Kind::blank, "a zero-width space"},
    Range{0x200C, 0x200F, Kind::blank, "an invisible character"},
    Range{0x2010, 0x2015, Kind::dash, "a typographic dash"},
    Range{0x2018, 0x201F, Kind::quote, "a typographic quote"},
    Range{0x2028, 0x2029, Kind::blank, "a line separator"},
    Range{0x202A, 0x202E, Kind::blank, "an invisible character"},
    Range{0x202F, 0x202F, Kind::blank, "a no-break space"},
    Range{0x2032, 0x2033, Kind::quote, "a prime"},
    Range{0x2039, 0x203A, Kind::quote, "a typographic quote"},
    Range{0x205F, 0x205F, Kind::blank, "a typographic space"},
    Range{0x2060, 0x206F, Kind::blank, "an invisible character"},
    Range{0x2212, 0x2212, Kind::dash, "a minus sign"},
    Range{0x3000, 0x3000, Kind::blank, "a full-width space"},
    Range{0xFEFF, 0xFEFF, Kind::blank, "a byte order mark"},
};

/// Cyrillic and Greek letters that look like ASCII letters.
constexpr std::u32string_view k_letters =
    U"\u0430\u0410\u0412\u0441\u0421\u0501\u0435\u0415\u04BB\u041D\u0456\u0406\u0458\u0408\u041A"
    U"\u04CF\u041C\u043E\u041E\u0440\u0420\u0455\u0405\u0422\u0445\u0425\u0443\u0423"
    U"\u0391\u0392\u0395\u0396\u0397\u0399\u039A\u039C\u039D\u03BF\u039F\u03C1\u03A1\u03A4\u03A5"
    U"\u03A7\u03BD";
constexpr std::string_view k_ascii =
    "aABcCdeEhHiIjJK"
    "lMoOpPsSTxXyY"
    "ABEZHIKMNoOpPTY"
    "Xv";
static_assert(k_letters.size() == k_ascii.size());

constexpr char32_t k_first_wide = 0xFF01;  ///< A full-width "!". The others follow as in ASCII.
constexpr char32_t k_last_wide = 0xFF5E;

bool is_wide(char32_t point) {
    return point >= k_first_wide && point <= k_last_wide;
}

const Range* range_of(char32_t point) {
    const auto* range = std::ranges::find_if(
        k_ranges, [&](const Range& one) { return point >= one.first && point <= one.last; });
    return range == k_ranges.end() ? nullptr : range;
}

/// The ASCII character that looks the same, or 0.
char ascii_of(char32_t point) {
    const auto letter = k_letters.find(point);
    return is_wide(point)             ? static_cast<char>(point - k_first_wide + '!')
           : letter != k_letters.npos ? k_ascii[letter]
                                      : '\0';
}

Kind kind_of(char32_t point) {
    const Range* range = range_of(point);
    return range != nullptr ? range->kind : ascii_of(point) != '\0' ? Kind::letter : Kind::none;
}

std::string name_of(char32_t point) {
    const Range* range = range_of(point);
    std::string name = range != nullptr
                           ? std::string(range->name)
                           : std::string(is_wide(point) ? "a full-width" : "a look-alike of") +
                                 " \"" + ascii_of(point) + '"';
    name += " (U+";
    for (int shift = 12; shift >= 0; shift -= 4) {
        name += "0123456789ABCDEF"[point >> shift & 0xF];
    }
    return name + ")";
}

bool is_ascii(char32_t point) {
    return point < 0x80;
}

bool is_plain(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

}  // namespace

std::optional<PastedCharacter> pasted_in_value(std::string_view text) {
    if (is_plain(text)) {
        return std::nullopt;
    }
    const std::u32string points = decode_utf8(text);
    const bool is_other_script = std::ranges::any_of(
        points, [](char32_t point) { return !is_ascii(point) && kind_of(point) == Kind::none; });
    const bool is_word = !is_other_script && points.find(U' ') == points.npos;
    const bool has_ascii = std::ranges::any_of(points, is_ascii);
    for (std::size_t i = 0; i < points.size(); ++i) {
        const Kind kind = is_ascii(points[i]) ? Kind::none : kind_of(points[i]);
        const bool is_at_end = i == 0 || i + 1 == points.size();
        // Within a sentence, quotes and dashes are typography.
        const bool is_pasted = kind == Kind::letter  ? is_word && (has_ascii || is_wide(points[i]))
                               : kind == Kind::blank ? !is_other_script || is_at_end
                                                     : kind != Kind::none && (is_word || is_at_end);
        if (is_pasted) {
            return PastedCharacter{i, name_of(points[i])};
        }
    }
    return std::nullopt;
}

std::optional<PastedCharacter> pasted_in_line(std::string_view line) {
    if (is_plain(line)) {
        return std::nullopt;
    }
    const std::u32string points = decode_utf8(line);
    bool is_begin = true;
    char32_t before = U' ';
    for (std::size_t i = 0; i < points.size(); before = points[i], ++i) {
        const char32_t point = points[i];
        const bool begins_token =
            std::u32string_view(U" \t[{,").find(before) != std::u32string_view::npos;
        if (point == U'#' && begins_token) {
            return std::nullopt;
        }
        if ((point == U'"' || point == U'\'') && begins_token) {
            // A quote that is not closed in this line can have a typographic one as its end.
            const std::size_t end = points.find(point, i + 1);
            i = end == points.npos ? i : end;
        }
        const Kind kind = is_ascii(point) ? Kind::none : kind_of(point);
        if (kind == Kind::blank || kind == Kind::quote || (kind == Kind::dash && is_begin) ||
            is_wide(point)) {
            return PastedCharacter{i, name_of(point)};
        }
        is_begin = is_begin && (point == U' ' || point == U'\t');
    }
    return std::nullopt;
}

}  // namespace patroni::codec
