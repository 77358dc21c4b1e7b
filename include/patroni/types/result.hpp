#pragma once

#include <patroni/error.hpp>

#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

namespace [[gnu::visibility("default")]] patroni {

/// A value or an Error. Callbacks and functions that do not throw return it. Test it before use, or
/// call `value()`, which throws.
///
///     if (auto seeds = patroni::Seeds::etcd3("10.0.0.1")) {
///         use(*seeds);
///     } else {
///         std::cerr << seeds.error() << '\n';
///     }
///
/// A default-constructed Result has an Error of kind `internal`.
template <class T>
class [[nodiscard]] Result {
public:
    using value_type = T;

    Result() : error_(Error{}) {}
    Result(T value) : value_(std::in_place, std::move(value)) {}
    Result(Error error) : error_(std::move(error)) {}
    Result(const Result&) = default;
    Result(Result&&) = default;
    /// If the copy throws, this object is unchanged.
    Result& operator=(const Result& other)
        requires std::is_copy_constructible_v<T>
    {
        *this = Result(other);
        return *this;
    }
    Result& operator=(Result&&) = default;
    ~Result() = default;

    /// False if there is an Error.
    bool has_value() const noexcept { return !error_; }
    explicit operator bool() const noexcept { return has_value(); }

    /// Precondition: `has_value()`.
    T& operator*() & { return *value_; }
    const T& operator*() const& { return *value_; }
    T operator*() && { return std::move(*value_); }
    T* operator->() { return value_.operator->(); }
    const T* operator->() const { return value_.operator->(); }

    /// Precondition: `!has_value()`.
    Error& error() & { return *error_; }
    const Error& error() const& { return *error_; }
    Error error() && { return std::move(*error_); }

    /// Returns the value. Throws Failure if there is an Error.
    T value() && {
        if (!has_value()) {
            throw Failure(std::move(*this).error());
        }
        return std::move(**this);
    }
    /// Returns the value. Throws Failure if there is an Error.
    const T& value() const& {
        if (!has_value()) {
            throw Failure(error());
        }
        return **this;
    }
    /// Returns the value, or `fallback` if there is an Error.
    template <class Fallback = T>
    T value_or(Fallback&& fallback) const& {
        return value_.value_or(std::forward<Fallback>(fallback));
    }
    /// Returns the value, or `fallback` if there is an Error.
    template <class Fallback = T>
    T value_or(Fallback&& fallback) && {
        return std::move(value_).value_or(std::forward<Fallback>(fallback));
    }

private:
    // Exactly one is set. A variant for each T would take much longer to compile.
    std::optional<T> value_;
    std::optional<Error> error_;
};

/// Success without a value, or an Error.
template <>
class [[nodiscard]] Result<void> {
public:
    using value_type = void;

    Result() = default;
    Result(Error error) : error_(std::move(error)) {}

    /// False if there is an Error.
    bool has_value() const noexcept { return !error_; }
    explicit operator bool() const noexcept { return has_value(); }
    /// Precondition: `!has_value()`.
    const Error& error() const& { return *error_; }
    Error error() && { return std::move(*error_); }
    /// Throws Failure if there is an Error.
    void value() const {
        if (error_) {
            throw Failure(*error_);
        }
    }

private:
    std::optional<Error> error_;
};

}  // namespace patroni
