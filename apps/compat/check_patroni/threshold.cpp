#include "check_patroni/threshold.hpp"

#include "base/float_text.hpp"
#include "check_patroni/check_failure.hpp"
#include "python/python_text.hpp"

#include <optional>

namespace check_patroni {
namespace {

/// As in Python, a number with a point is a float, and is written as one.
std::optional<double> read_end(std::string_view text, std::string& written) {
    if (text.find('.') != std::string_view::npos) {
        const auto real = python::parse_float(text);
        written = real ? patroni::float_text(*real) : "";
        return real;
    }
    const auto integer = python::parse_int(text);
    written = integer ? std::to_string(*integer) : "";
    return integer ? std::optional(static_cast<double>(*integer)) : std::nullopt;
}

}  // namespace

Threshold::Threshold(std::string_view text) {
    const Unknown wrong("expected a range such as 2: or @1:3, not " + python::repr(text));
    is_inverted_ = text.starts_with('@');
    text.remove_prefix(is_inverted_ ? 1 : 0);
    if (const auto colon = text.find(':'); colon != std::string_view::npos) {
        const auto start = text.substr(0, colon);
        text.remove_prefix(colon + 1);
        if (start == "~") {
            start_ = -std::numeric_limits<double>::infinity();
            start_text_ = "~";
        } else if (!start.empty()) {
            const auto number = read_end(start, start_text_);
            start_ = number ? *number : throw Unknown(wrong);
        }
    }
    if (!text.empty()) {
        const auto number = read_end(text, end_text_);
        end_ = number ? *number : throw Unknown(wrong);
    }
    if (start_ > end_) {
        throw Unknown("the range begins with " + start_text_ + ", above its end " + end_text_);
    }
}

std::string Threshold::written(bool has_zero) const {
    return (is_inverted_ ? "@" : "") + (start_ != 0 || has_zero ? start_text_ + ":" : "") +
           end_text_;
}

std::string Threshold::text() const {
    return written(false);
}

std::string Threshold::full_text() const {
    return written(true);
}

}  // namespace check_patroni
