#include "base/read_double.hpp"

#include <patroni/types/value.hpp>

#include <algorithm>
#include <charconv>
#include <limits>

namespace patroni {

namespace {

/// True if a number outside the range of `double` is too small, not too large: its first nonzero
/// digit is after the point.
bool is_tiny(std::string_view text) {
    const std::size_t end = std::min(text.find_first_of("eE"), text.size());
    const std::string_view digits = text.substr(0, end);
    std::string_view exponent = text.substr(std::min(end + 1, text.size()));
    const bool is_negative = exponent.starts_with('-');
    exponent.remove_prefix(is_negative || exponent.starts_with('+') ? 1 : 0);
    long long shift = 0;
    const char* last = exponent.data() + exponent.size();
    if (std::from_chars(exponent.data(), last, shift).ec == std::errc::result_out_of_range) {
        return is_negative;
    }
    const std::size_t first = std::min(digits.find_first_of("123456789"), digits.size());
    const std::size_t point = std::min(digits.find('.'), digits.size());
    const auto place = static_cast<long long>(point) - static_cast<long long>(first);
    return place + (is_negative ? -shift : shift) <= 0;
}

}  // namespace

double Value::Number::as_double() const {
    double value = 0;
    const auto [end, error] = read_double(text.data(), text.data() + text.size(), value);
    if (error == std::errc::result_out_of_range) {
        const double magnitude = is_tiny(text) ? 0.0 : std::numeric_limits<double>::infinity();
        return text.front() == '-' ? -magnitude : magnitude;
    }
    return value;
}

Value::Value() noexcept = default;
Value::Value(std::nullptr_t) {}
Value::Value(bool value) : data_(value) {}
Value::Value(int value) : data_(std::int64_t{value}) {}
Value::Value(std::int64_t value) : data_(value) {}
Value::Value(Number value) : data_(std::move(value)) {}
Value::Value(std::string value) : data_(std::move(value)) {}
Value::Value(std::string_view value) : data_(std::in_place_type<std::string>, value) {}
Value::Value(const char* value) : data_(std::string(value)) {}
Value::Value(Array value) : data_(std::move(value)) {}
Value::Value(Object value) : data_(std::move(value)) {}
Value::Value(const Value&) = default;
Value::Value(Value&&) noexcept = default;
Value& Value::operator=(const Value&) = default;
Value& Value::operator=(Value&&) noexcept = default;
Value::~Value() = default;

Value::Value(std::uint64_t value) {
    // Equal numbers need the same representation.
    if (value <= static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max())) {
        data_ = static_cast<std::int64_t>(value);
    } else {
        data_ = value;
    }
}

bool Value::equals(const Value& other) const {
    return data_ == other.data_;
}

Value Value::array() {
    return Array();
}

Value Value::object() {
    return Object();
}

Value Value::object(std::initializer_list<Field> fields) {
    Value result = object();
    for (const Field& field : fields) {
        result.set(field.first, field.second);
    }
    return result;
}

const Value* Value::find(std::string_view key) const& noexcept {
    if (const Object* fields = if_object()) {
        for (const Field& field : *fields) {
            if (field.first == key) {
                return &field.second;
            }
        }
    }
    return nullptr;
}

Value* Value::find(std::string_view key) & noexcept {
    return const_cast<Value*>(std::as_const(*this).find(key));
}

Value Value::set(std::string_view key, Value value) && {
    return std::move(set(key, std::move(value)));
}

Value& Value::set(std::string_view key, Value value) & {
    if (!if_object()) {
        data_ = Object{};
    }
    if (Value* existing = find(key)) {
        *existing = std::move(value);
    } else {
        if_object()->emplace_back(std::string(key), std::move(value));
    }
    return *this;
}

void Value::push_back(Value value) {
    if (!if_array()) {
        data_ = Array{};
    }
    if_array()->push_back(std::move(value));
}

}  // namespace patroni
