#pragma once

#include <patroni/detail/language.hpp>

#include <concepts>
#include <cstddef>
#include <iosfwd>
#include <string>
#include <string_view>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

/// Text from a server, a name server or the DCS. It can contain escape sequences that hide or fake
/// lines on a terminal. So printing it escapes it: `std::cerr << error.server_text`. `raw()`
/// returns the original bytes.
class UntrustedText {
public:
    UntrustedText() = default;
    /// Implicit, because treating any text as untrusted is safe.
    template <std::convertible_to<std::string_view> Text>
    UntrustedText(Text&& text) : text_(std::forward<Text>(text)) {}

    bool empty() const noexcept { return text_.empty(); }
    void clear() noexcept { text_.clear(); }
    /// Safe for terminals and logs. Control characters, bidirectional marks and invalid UTF-8
    /// become `\n`, `\x1b`, `\u202e` and so on. Text longer than `max_bytes` is cut and ends with
    /// "...".
    std::string escaped(std::size_t max_bytes = std::string::npos) const;
    /// The original bytes. Do not print them to a terminal.
    const std::string& raw() const& noexcept { return text_; }
    /// A temporary returns a copy.
    std::string raw() const&& { return text_; }

    /// The conversion and the concatenations use the escaped text.
    operator std::string() const { return escaped(); }
    friend std::string operator+(std::string text, const UntrustedText& end) {
        return std::move(text) + end.escaped();
    }
    friend std::string operator+(const UntrustedText& text, std::string_view end) {
        return text.escaped().append(end);
    }
    friend std::string& operator+=(std::string& text, const UntrustedText& end) {
        return text += end.escaped();
    }

    friend bool operator==(const UntrustedText&, const UntrustedText&) = default;
    friend bool operator==(const UntrustedText& one,
                           const std::convertible_to<std::string_view> auto& other) {
        return one.text_ == std::string_view(other);
    }
    friend std::ostream& operator<<(std::ostream& out, const UntrustedText& text);

private:
    std::string text_;
};

}  // namespace patroni
