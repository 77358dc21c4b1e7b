#pragma once

/// @file
/// The parameters of a statement for the driver Libpq.

#include <patroni/detail/language.hpp>

#include <array>
#include <charconv>
#include <cmath>
#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

namespace libpq_detail {

template <class T, class... Others>
concept OneOf = (std::same_as<T, Others> || ...);

template <class T>
concept Character = OneOf<T, char, wchar_t, char8_t, char16_t, char32_t>;

/// Without the type of the macro NULL, which is usually `long`.
template <class T>
concept Integer = std::integral<T> && !Character<T> && !OneOf<T, bool, decltype(NULL)>;

template <class T>
concept CString = std::convertible_to<const T&, const char*>;

template <class T>
concept String = std::convertible_to<const T&, std::string_view> && !CString<T>;

}  // namespace libpq_detail

/// The value for `$1`, `$2` and so on: a string, a number, a `bool`, or a `std::optional` of one of
/// these. It is copied, and sent as text. The server derives its type from the statement.
///
/// `std::nullopt` and `nullptr` are NULL. The macro `NULL` does not compile. Neither does `0L`,
/// which C++ cannot tell from it: write `0`.
class LibpqParameter {
public:
    // NOLINTBEGIN(*-explicit-*): a list of values converts to parameters.
    /// NULL.
    LibpqParameter(std::nullopt_t) {}
    /// NULL.
    LibpqParameter(std::nullptr_t) {}
    /// A `const char*`. A null pointer is NULL.
    template <libpq_detail::CString T>
    LibpqParameter(const T& text) {
        if (const char* pointer = text; pointer != nullptr) {
            text_ = pointer;
        }
    }
    /// A `std::string` or `std::string_view`.
    template <libpq_detail::String T>
    LibpqParameter(const T& text) : text_(std::string_view(text)) {}
    /// `true` or `false`.
    template <std::same_as<bool> T>
    LibpqParameter(T value) : text_(value ? "true" : "false") {}
    /// An integer.
    template <libpq_detail::Integer T>
    LibpqParameter(T number) : text_(std::to_string(number)) {}
    /// This one also takes a `long`. For the macro `NULL` it is as good as the constructor for
    /// `nullptr`, so the compiler refuses the macro instead of sending 0.
    LibpqParameter(long long number) : text_(std::to_string(number)) {}
    /// A floating-point number, with the fewest digits that restore it, in any locale.
    template <std::floating_point T>
    LibpqParameter(T number) {
        if (std::isnan(number)) {
            text_ = "NaN";
        } else if (std::isinf(number)) {
            text_ = number < 0 ? "-Infinity" : "Infinity";
        } else {
            std::array<char, 64> digits{};
            char* end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
            text_.emplace(digits.data(), end);
        }
    }
    /// The value, or NULL.
    template <std::convertible_to<LibpqParameter> T>
    LibpqParameter(const std::optional<T>& value) {
        if (value) {
            *this = *value;
        }
    }
    /// A character could mean a string or a number, so convert it yourself.
    template <libpq_detail::Character T>
    LibpqParameter(T) = delete;
    // NOLINTEND(*-explicit-*)

    /// What the server gets. nullopt is NULL.
    const std::optional<std::string>& text() const& noexcept { return text_; }
    /// A temporary returns a copy.
    std::optional<std::string> text() const&& { return text_; }

private:
    std::optional<std::string> text_;
};

/// All parameters of a statement, usually as a list in braces: `{id, "figs", std::nullopt}`.
class LibpqParameters {
public:
    // NOLINTBEGIN(*-explicit-*)
    /// Each value is one parameter.
    LibpqParameters(std::initializer_list<LibpqParameter> values) : values_(values) {}
    // The other constructors are templates, so that braces never select a constructor of a vector.
    // `{2, "a"}` would be two copies of "a".

    /// A `std::vector<LibpqParameter>`, if their number varies.
    template <std::same_as<std::vector<LibpqParameter>> T>
    LibpqParameters(T values) : values_(std::move(values)) {}
    /// A `std::vector<const char*>`.
    template <class T>
        requires std::convertible_to<const T&, std::vector<const char*>>
    LibpqParameters(const T& texts) {
        const std::vector<const char*>& pointers = texts;
        values_.assign(pointers.begin(), pointers.end());
    }
    /// A range of `const char*`, such as `{argv + 1, argv + argc}`.
    template <std::input_iterator Iterator>
        requires libpq_detail::CString<std::iter_value_t<Iterator>>
    LibpqParameters(Iterator first, Iterator last) : values_(first, last) {}
    // NOLINTEND(*-explicit-*)

    /// In the order of their numbers.
    const std::vector<LibpqParameter>& values() const& noexcept { return values_; }
    /// A temporary returns a copy.
    std::vector<LibpqParameter> values() const&& { return values_; }

private:
    std::vector<LibpqParameter> values_;
};

}  // namespace patroni
