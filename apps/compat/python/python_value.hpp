// The values of Python's own types. Unlike `patroni::Value`, which has JSON's types, they include
// dates, sets, binary data and maps with any keys. YAML documents and PostgreSQL rows can contain
// these. text.hpp, json.hpp and yaml.hpp write such values.
#pragma once

#include <patroni/types/value.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace python {

/// A Python value. As in Python, a copy shares its lists, maps and sets with the original, so a
/// change affects both. `deep_copy()` makes an independent value. An alias in YAML is such a
/// copy.
class Value {
public:
    /// Python's integers have any size, so this holds decimal digits, with a minus if negative.
    struct Integer {
        std::string digits;
    };
    struct Bytes {
        std::string data;
    };
    /// A value that is only printed, such as a date, an interval or a decimal.
    struct Other {
        enum class Kind { date, timestamp, timestamp_with_zone, time, interval, decimal, opaque };
        Kind kind = Kind::opaque;
        std::string str;   ///< Python's `str`: "2020-01-02".
        std::string repr;  ///< Python's `repr`: "datetime.date(2020, 1, 2)".
    };
    using List = std::vector<Value>;
    using Item = std::pair<Value, Value>;
    /// A map in insertion order. As in Python, 1, 1.0 and True are the same key.
    struct Dict {
        std::vector<Item> items;

        Value* find(const Value& key);
        const Value* find(const Value& key) const;
        void set(const Value& key, Value value);
        /// Removes a key and returns its value; nullopt if there is no such key.
        std::optional<Value> pop(const Value& key);
    };
    /// A set in document order. Python's own order is arbitrary.
    struct Set {
        List items;
    };

    Value() = default;  ///< None
    explicit Value(bool value) : data_(value) {}
    explicit Value(std::int64_t value) : data_(Integer{std::to_string(value)}) {}
    explicit Value(Integer value) : data_(std::move(value)) {}
    explicit Value(double value) : data_(value) {}
    explicit Value(std::string value) : data_(std::move(value)) {}
    explicit Value(std::string_view value) : data_(std::string(value)) {}
    explicit Value(const char* value) : data_(std::string(value)) {}
    explicit Value(Bytes value) : data_(std::move(value)) {}
    explicit Value(List value) : data_(std::make_shared<List>(std::move(value))) {}
    explicit Value(Dict value) : data_(std::make_shared<Dict>(std::move(value))) {}
    explicit Value(Set value) : data_(std::make_shared<Set>(std::move(value))) {}
    explicit Value(Other value) : data_(std::make_shared<const Other>(std::move(value))) {}
    /// Converts JSON as Python's `json.loads` does: 1.0 is a float, and 1 an integer.
    explicit Value(const patroni::Value& value);

    bool is_none() const noexcept { return data_.index() == 0; }
    const bool* if_bool() const noexcept { return std::get_if<bool>(&data_); }
    const Integer* if_integer() const noexcept { return std::get_if<Integer>(&data_); }
    const double* if_real() const noexcept { return std::get_if<double>(&data_); }
    const std::string* if_text() const noexcept { return std::get_if<std::string>(&data_); }
    const Bytes* if_bytes() const noexcept { return std::get_if<Bytes>(&data_); }
    const List* if_list() const noexcept { return pointer<List>(); }
    const Dict* if_dict() const noexcept { return pointer<Dict>(); }
    Dict* if_dict() noexcept { return pointer<Dict>(); }
    const Set* if_set() const noexcept { return pointer<Set>(); }
    const Other* if_other() const noexcept {
        const auto* shared = std::get_if<std::shared_ptr<const Other>>(&data_);
        return shared ? shared->get() : nullptr;
    }
    /// Python's `id()`: equal for two copies that share a container. nullptr for values that are
    /// not containers.
    const void* identity() const noexcept;

    /// Python's `copy.deepcopy`: shares nothing with the original. Containers that are shared
    /// within the original are also shared within the copy.
    Value deep_copy() const;
    /// A copy without shared containers.
    Value unshared_copy() const;

private:
    template <class T>
    T* pointer() const noexcept {
        const auto* shared = std::get_if<std::shared_ptr<T>>(&data_);
        return shared ? shared->get() : nullptr;
    }

    std::variant<std::monostate, bool, Integer, double, std::string, Bytes, std::shared_ptr<List>,
                 std::shared_ptr<Dict>, std::shared_ptr<Set>, std::shared_ptr<const Other>>
        data_;
};

/// Python's `==` compares by value: 30 == 30.0 and True == 1.
bool operator==(const Value& left, const Value& right);

}  // namespace python
