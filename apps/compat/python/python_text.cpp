#include "python/python_text.hpp"

#include "base/float_text.hpp"
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdlib>
#include <string>
#include <string_view>

namespace python {
namespace {

/// True if `repr` escapes the character because Python's `str.isprintable` is false. These are
/// special blanks, control and format characters, surrogates and private characters.
bool is_unprintable(char32_t c) {
    struct Range {
        char32_t first, last;
    };
    static constexpr std::array<Range, 29> ranges{{
        {0x00, 0x1F},        {0x7F, 0xA0},       {0xAD, 0xAD},       {0x600, 0x605},
        {0x61C, 0x61C},      {0x6DD, 0x6DD},     {0x70F, 0x70F},     {0x890, 0x891},
        {0x8E2, 0x8E2},      {0x1680, 0x1680},   {0x180E, 0x180E},   {0x2000, 0x200F},
        {0x2028, 0x202F},    {0x205F, 0x206F},   {0x3000, 0x3000},   {0xD800, 0xF8FF},
        {0xFEFF, 0xFEFF},    {0xFFF0, 0xFFFB},   {0xFFFE, 0xFFFF},   {0x110BD, 0x110BD},
        {0x110CD, 0x110CD},  {0x13430, 0x1343F}, {0x1BCA0, 0x1BCA3}, {0x1D173, 0x1D17A},
        {0x1FFFE, 0x1FFFF},  {0x2FFFE, 0x2FFFF}, {0xE0000, 0xE00FF}, {0xE01F0, 0xEFFFF},
        {0xF0000, 0x10FFFF},
    }};
    return std::any_of(ranges.begin(), ranges.end(),
                       [c](const Range& range) { return c >= range.first && c <= range.last; });
}

void append_escape(std::string& out, char32_t code) {
    if (code == '\n' || code == '\r' || code == '\t') {
        out += code == '\n' ? "\\n" : code == '\r' ? "\\r" : "\\t";
    } else if (code < 0x100) {
        out += "\\x";
        patroni::append_hex(out, code, 2);
    } else if (code < 0x10000) {
        out += "\\u";
        patroni::append_hex(out, code, 4);
    } else {
        out += "\\U";
        patroni::append_hex(out, code, 8);
    }
}

/// Python uses double quotes only if that avoids escaping a single quote.
char quote_for(std::string_view text) {
    const bool single = text.find('\'') != std::string_view::npos;
    return single && text.find('"') == std::string_view::npos ? '"' : '\'';
}

void append_quoted(std::string& out, std::string_view text) {
    const char quote = quote_for(text);
    out += quote;
    for (std::size_t i = 0; i < text.size();) {
        const std::size_t length = patroni::utf8_length(text, i);
        if (length == 0) {
            // Python reads an invalid UTF-8 byte as a lone surrogate, U+DC80 to U+DCFF.
            append_escape(out, 0xDC00U + static_cast<unsigned char>(text[i]));
            ++i;
            continue;
        }
        const char32_t code = patroni::utf8_decode(text, i, length);
        if (text[i] == quote || text[i] == '\\') {
            out += '\\';
            out += text[i];
        } else if (is_unprintable(code)) {
            append_escape(out, code);
        } else {
            out += text.substr(i, length);
        }
        i += length;
    }
    out += quote;
}

/// Binary data in Python's format: b'\x00abc'.
void append_bytes(std::string& out, std::string_view data) {
    const char quote = quote_for(data);
    out += 'b';
    out += quote;
    for (const char c : data) {
        const auto code = static_cast<unsigned char>(c);
        if (c == quote || c == '\\') {
            out += '\\';
            out += c;
        } else if (code < 0x20 || code > 0x7E) {
            append_escape(out, code);
        } else {
            out += c;
        }
    }
    out += quote;
}

template <class Items, class Write>
void append_items(std::string& out, const Items& items, char open, char close, Write write) {
    out += open;
    bool first = true;
    for (const auto& item : items) {
        out += first ? "" : ", ";
        first = false;
        write(item);
    }
    out += close;
}

void append(std::string& out, const Value& value) {
    const auto write = [&](const Value& item) { append(out, item); };
    if (const auto* text = value.if_text()) {
        append_quoted(out, *text);
    } else if (const auto* dict = value.if_dict()) {
        append_items(out, dict->items, '{', '}', [&](const Value::Item& item) {
            append(out, item.first);
            out += ": ";
            append(out, item.second);
        });
    } else if (const auto* list = value.if_list()) {
        append_items(out, *list, '[', ']', write);
    } else if (const auto* set = value.if_set()) {
        if (set->items.empty()) {
            out += "set()";
        } else {
            append_items(out, set->items, '{', '}', write);
        }
    } else if (const auto* boolean = value.if_bool()) {
        out += *boolean ? "True" : "False";
    } else if (const auto* integer = value.if_integer()) {
        out += integer->digits;
    } else if (const auto* real = value.if_real()) {
        out += patroni::float_text(*real);
    } else if (const auto* bytes = value.if_bytes()) {
        append_bytes(out, bytes->data);
    } else if (const auto* other = value.if_other()) {
        out += other->repr;
    } else {
        out += "None";
    }
}

}  // namespace

std::string repr(std::string_view text) {
    std::string out;
    append_quoted(out, text);
    return out;
}

std::string repr(const Value& value) {
    std::string out;
    append(out, value);
    return out;
}

std::string str(const Value& value) {
    if (const auto* text = value.if_text()) {
        return *text;
    }
    if (const auto* other = value.if_other()) {
        return other->str;
    }
    return repr(value);
}

std::string str(const patroni::Value& value) {
    const auto* text = value.if_string();
    return text != nullptr ? *text : str(Value(value));
}

std::string repr(const patroni::Value& value) {
    return repr(Value(value));
}

std::optional<std::string> text_of(const patroni::Value* value) {
    return value == nullptr || value->is_null() ? std::nullopt : std::optional(str(*value));
}

std::optional<std::int64_t> parse_int(std::string_view text) {
    auto digits = patroni::cluster_settings::plain_number(text);
    if (!digits) {
        return std::nullopt;
    }
    std::string_view rest = *digits;
    // parse_integer accepts only a minus, so a plus is removed here. "+-1" must stay invalid.
    if (rest.starts_with('+') && !rest.starts_with("+-")) {
        rest.remove_prefix(1);
    }
    return patroni::parse_integer<std::int64_t>(rest);
}

std::optional<double> parse_float(std::string_view text) {
    const auto digits = patroni::cluster_settings::plain_number(text);
    if (!digits || digits->empty()) {
        return std::nullopt;
    }
    std::string_view rest = *digits;
    if (rest.front() == '+' || rest.front() == '-') {
        rest.remove_prefix(1);
    }
    const std::string word = patroni::to_lower(rest);
    const bool named = word == "inf" || word == "infinity" || word == "nan";
    if (!named && rest.find_first_not_of("0123456789.eE+-") != rest.npos) {
        return std::nullopt;  // strtod also accepts "0x10", which Python's float() refuses.
    }
    char* end = nullptr;
    const double value = std::strtod(digits->c_str(), &end);
    return end == digits->c_str() + digits->size() ? std::optional(value) : std::nullopt;
}

}  // namespace python
