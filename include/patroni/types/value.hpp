#pragma once

#include <patroni/types/result.hpp>

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// A JSON or YAML value of unknown structure: a member's tags, the dynamic configuration, or fields
/// of a later Patroni. Programs do not need a JSON library for it.
///
///     const patroni::Value* ttl = config.find("ttl");
///     if (ttl && ttl->if_int()) { use(*ttl->if_int()); }
///
/// Writing a value preserves its format: objects keep their order, integers keep 64 bits, and other
/// numbers keep their text. The `if_` functions return nullptr if the value has another type.
/// Like `find`, they do not compile for a temporary.
class Value {
public:
    using Array = std::vector<Value>;             ///< The elements of an array.
    using Field = std::pair<std::string, Value>;  ///< A key and its value.
    /// In the order of the document. A repeated key keeps its first position and its last value.
    using Object = std::vector<Field>;
    /// A number that is not a 64-bit integer, as written ("1.4", "1e3", "18446744073709551616").
    struct Number {
        std::string text;
        /// The nearest `double`.
        double as_double() const;
        friend bool operator==(const Number&, const Number&) = default;
    };

    // Nothing that changes the variant is inline, because that would slow down each compilation.

    Value() noexcept;  ///< null
    Value(std::nullptr_t);
    Value(bool value);
    Value(int value);
    Value(std::int64_t value);
    Value(std::uint64_t value);
    /// Infinity and NaN, which JSON does not have, become null.
    Value(double value);
    Value(Number value);
    Value(std::string value);
    Value(std::string_view value);
    Value(const char* value);
    Value(Array value);
    Value(Object value);
    Value(const Value&);
    Value(Value&&) noexcept;
    Value& operator=(const Value&);
    Value& operator=(Value&&) noexcept;
    ~Value();

    /// Returns an empty array.
    static Value array();
    /// Returns an empty object.
    static Value object();
    /// Returns an object with these fields.
    static Value object(std::initializer_list<Field> fields);

    /// Parses one JSON document in UTF-8. The Error is `decode` with the byte offset, or `limit`
    /// for more than 32 levels or four million values.
    static Result<Value> parse(std::string_view json);
    /// Returns JSON on one line.
    std::string to_json() const;

    bool is_null() const noexcept { return data_.index() == 0; }
    const bool* if_bool() const& noexcept { return std::get_if<bool>(&data_); }
    const std::int64_t* if_int() const& noexcept { return std::get_if<std::int64_t>(&data_); }
    const std::uint64_t* if_uint() const& noexcept { return std::get_if<std::uint64_t>(&data_); }
    const Number* if_number() const& noexcept { return std::get_if<Number>(&data_); }
    /// True for an array or an object.
    bool is_container() const noexcept { return if_array() != nullptr || if_object() != nullptr; }
    const std::string* if_string() const& noexcept { return std::get_if<std::string>(&data_); }
    const Array* if_array() const& noexcept { return std::get_if<Array>(&data_); }
    Array* if_array() & noexcept { return std::get_if<Array>(&data_); }
    const Object* if_object() const& noexcept { return std::get_if<Object>(&data_); }
    Object* if_object() & noexcept { return std::get_if<Object>(&data_); }

    /// nullptr if there is no such field, or if this is not an object.
    const Value* find(std::string_view key) const& noexcept;
    Value* find(std::string_view key) & noexcept;
    /// Sets a field of an object. A new field is added at the end. A null becomes an object first.
    /// Returns this value, not the field.
    Value& set(std::string_view key, Value value) &;
    /// Returns the changed temporary.
    Value set(std::string_view key, Value value) &&;
    /// Appends to an array. A null becomes an array first.
    void push_back(Value value);

    /// @cond
    void if_bool() const&& = delete;
    void if_int() const&& = delete;
    void if_uint() const&& = delete;
    void if_number() const&& = delete;
    void if_string() const&& = delete;
    void if_array() const&& = delete;
    void if_object() const&& = delete;
    void find(std::string_view) const&& = delete;
    /// @endcond

    friend bool operator==(const Value& one, const Value& other) { return one.equals(other); }

private:
    bool equals(const Value& other) const;

    std::variant<std::nullptr_t, bool, std::int64_t, std::uint64_t, Number, std::string, Array,
                 Object>
        data_;
};

}  // namespace patroni
