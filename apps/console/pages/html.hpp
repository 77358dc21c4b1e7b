#pragma once

#include <concepts>
#include <cstddef>
#include <string>
#include <string_view>

namespace console {

/// Trusted HTML. Only literals can become it, so text from servers never does.
struct Markup {
    std::string_view text;
};
consteval Markup operator""_html(const char* text, std::size_t size) {
    return {{text, size}};
}

/// A part of a page. Everything that is not Markup is escaped:
///
///     html << "<td class=name>"_html << cluster.name() << "</td>"_html;
class Html {
public:
    Html& operator<<(Markup markup) {
        text_ += markup.text;
        return *this;
    }
    /// Text, also within a quoted attribute. Invisible characters are shown as `\u202e`.
    Html& operator<<(std::string_view text);
    Html& operator<<(const std::string& text) { return *this << std::string_view(text); }
    Html& operator<<(const char* text) { return *this << std::string_view(text); }
    Html& operator<<(const Html& part) {
        text_ += part.text_;
        return *this;
    }
    template <std::integral Number>
        requires(!std::same_as<Number, char> && !std::same_as<Number, bool>)
    Html& operator<<(Number number) {
        text_ += std::to_string(number);
        return *this;
    }
    /// Rounds to one decimal, for drawings.
    Html& operator<<(double number);

    const std::string& text() const noexcept { return text_; }
    std::string take() { return std::move(text_); }

private:
    std::string text_;
};

}  // namespace console
