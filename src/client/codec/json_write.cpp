#include "base/text.hpp"
#include "codec/json.hpp"

#include <algorithm>
#include <cstddef>

namespace patroni::codec {
namespace {

class JsonWriter {
public:
    explicit JsonWriter(JsonStyle style)
        : pretty_(style == JsonStyle::pretty),
          ascii_(style == JsonStyle::python || style == JsonStyle::stored),
          comma_(style == JsonStyle::python ? ", " : ","),
          colon_(style == JsonStyle::python || pretty_ ? ": " : ":") {}

    std::string text() && { return std::move(out_); }

    void write(const Value& value, std::size_t depth) {
        if (const auto* text = value.if_string()) {
            write_text(*text);
        } else if (const auto* object = value.if_object()) {
            write_items('{', *object, '}', depth, [&](const Value::Field& field) {
                write_text(field.first);
                out_ += colon_;
                write(field.second, depth + 1);
            });
        } else if (const auto* array = value.if_array()) {
            write_items('[', *array, ']', depth,
                        [&](const Value& item) { write(item, depth + 1); });
        } else if (const auto* integer = value.if_int()) {
            out_ += std::to_string(*integer);
        } else if (const auto* natural = value.if_uint()) {
            out_ += std::to_string(*natural);
        } else if (const auto* number = value.if_number()) {
            out_ += number->text;
        } else if (const auto* boolean = value.if_bool()) {
            out_ += *boolean ? "true" : "false";
        } else {
            out_ += "null";
        }
    }

private:
    template <class Items, class Write>
    void write_items(char open, const Items& items, char close, std::size_t depth, Write write) {
        out_ += open;
        for (std::size_t i = 0; i < items.size(); ++i) {
            out_ += i == 0 ? std::string_view() : comma_;
            break_line(depth + 1);
            write(items[i]);
        }
        if (!items.empty()) {
            break_line(depth);
        }
        out_ += close;
    }

    void write_text(std::string_view text) {
        out_ += '"';
        std::size_t clean = 0;
        for (std::size_t i = 0; i < text.size();) {
            const std::size_t length = utf8_length(text, i);
            const std::size_t end = i + std::max<std::size_t>(length, 1);
            if (length == 1 ? is_special(text[i]) : length == 0 || ascii_) {
                out_ += text.substr(clean, i - clean);
                write_escape(text, i, length);
                clean = end;
            }
            i = end;
        }
        out_ += text.substr(clean);
        out_ += '"';
    }

    bool is_special(char c) const {
        return static_cast<unsigned char>(c) < 0x20 || c == '"' || c == '\\' ||
               (ascii_ && c == '\x7f');
    }

    void write_escape(std::string_view text, std::size_t i, std::size_t length) {
        constexpr std::string_view named = "\"\\\n\r\t\b\f";
        constexpr std::string_view letters = "\"\\nrtbf";
        if (length == 0) {
            // Invalid UTF-8. Python reads such a byte as a lone surrogate (U+DC80 to U+DCFF) and
            // writes that. The other styles write the replacement character.
            write_unit(ascii_ ? 0xDC00U + static_cast<unsigned char>(text[i]) : 0xFFFDU);
        } else if (const std::size_t at = named.find(text[i]); at != std::string_view::npos) {
            out_ += '\\';
            out_ += letters[at];
        } else if (const char32_t code = utf8_decode(text, i, length); code < 0x10000) {
            write_unit(code);
        } else {  // A surrogate pair.
            write_unit(0xD800U + ((code - 0x10000U) >> 10));
            write_unit(0xDC00U + ((code - 0x10000U) & 0x3FFU));
        }
    }

    void write_unit(char32_t unit) {
        out_ += "\\u";
        append_hex(out_, unit, 4);
    }

    void break_line(std::size_t depth) {
        if (pretty_) {
            out_ += '\n';
            out_.append(2 * depth, ' ');
        }
    }

    std::string out_;
    bool pretty_;
    bool ascii_;
    std::string_view comma_;
    std::string_view colon_;
};

}  // namespace

std::string to_json(const Value& value, JsonStyle style) {
    JsonWriter writer(style);
    writer.write(value, 0);
    return std::move(writer).text();
}

std::string plain_text(const Value& value) {
    const std::string* text = value.if_string();
    return text != nullptr ? *text : to_json(value);
}

}  // namespace patroni::codec
