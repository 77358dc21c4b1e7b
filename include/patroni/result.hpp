#pragma once

#include <patroni/error.hpp>

#include <optional>
#include <utility>
#include <variant>

namespace [[gnu::visibility("default")]] patroni {

/// A value or an Error. Callbacks and functions that do not throw return it. Test it before use, or
/// call `value()`, which throws.
///
///     if (auto seeds = patroni::Seeds::etcd3("10.0.0.1")) {
///         use(*seeds);
///     } else {
///         std::cerr << to_line(seeds.error()) << '\n';
///     }
///
/// A default-constructed Result has an Error of kind `internal`.
template <class T>
class [[nodiscard]] Result {
public:
    using value_type = T;

    Result() : state_(Error{}) {}
    Result(T value) : state_(std::move(value)) {}
    Result(Error error) : state_(std::move(error)) {}

    /// False if there is an Error.
    bool has_value() const noexcept { return state_.index() == 0; }
    explicit operator bool() const noexcept { return has_value(); }

    /// Precondition: `has_value()`.
    T& operator*() & { return *std::get_if<0>(&state_); }
    const T& operator*() const& { return *std::get_if<0>(&state_); }
    T&& operator*() && { return std::move(*std::get_if<0>(&state_)); }
    T* operator->() { return std::get_if<0>(&state_); }
    const T* operator->() const { return std::get_if<0>(&state_); }

    /// Precondition: `!has_value()`.
    Error& error() & { return *std::get_if<1>(&state_); }
    const Error& error() const& { return *std::get_if<1>(&state_); }
    Error&& error() && { return std::move(*std::get_if<1>(&state_)); }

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

private:
    std::variant<T, Error> state_;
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
    Error&& error() && { return std::move(*error_); }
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
