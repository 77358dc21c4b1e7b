#pragma once

#include <patroni/detail/language.hpp>

#include <cstddef>
#include <memory>
#include <type_traits>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

/// The type of all callbacks, such as those of `Client::start_status` and `Store::start_watch`.
///
/// It accepts a function or any function object, even a move-only one such as a lambda that holds a
/// `std::unique_ptr`. A Callback can be moved but not copied, like `std::move_only_function` of
/// C++23. It is also empty if it was made from a null pointer or an empty `std::function`. Calling
/// an empty one is undefined behavior, so each function that needs one throws Failure (config).
///
/// A callback may throw. The library keeps working; Runtime and Monitor describe where the
/// exception goes.
template <class Signature>
class Callback;

/// The Callback for one signature.
template <class R, class... Args>
class Callback<R(Args...)> {
public:
    Callback() = default;
    Callback(std::nullptr_t) {}
    Callback(Callback&& other) noexcept : target_(std::exchange(other.target_, nullptr)) {}
    Callback& operator=(Callback&& other) noexcept {
        delete std::exchange(target_, std::exchange(other.target_, nullptr));
        return *this;
    }
    ~Callback() { delete target_; }

    template <class F>
        requires(!std::is_same_v<std::remove_cvref_t<F>, Callback> &&
                 std::is_invocable_r_v<R, std::decay_t<F>&, Args...>)
    /// Stores a copy of the function, or moves it in.
    Callback(F&& function) {
        using Function = std::decay_t<F>;
        auto* const target = new Target<Function>(std::forward<F>(function));
        target_ = target;
        if constexpr (std::is_constructible_v<Function, std::nullptr_t> &&
                      std::is_constructible_v<bool, Function>) {
            if (!target->function) {
                *this = nullptr;
            }
        }
    }

    explicit operator bool() const noexcept { return target_ != nullptr; }
    R operator()(Args... args) { return target_->call(std::forward<Args>(args)...); }

private:
    struct Base {
        virtual ~Base() = default;
        virtual R call(Args... args) = 0;
    };
    template <class F>
    struct Target final : Base {
        explicit Target(F function_in) : function(std::move(function_in)) {}
        R call(Args... args) override {
            if constexpr (std::is_void_v<R>) {
                static_cast<void>(function(std::forward<Args>(args)...));
            } else {
                return function(std::forward<Args>(args)...);
            }
        }
        F function;
    };
    /// Owned. A unique_ptr for each signature and each lambda would be slow to compile.
    Base* target_ = nullptr;
};

}  // namespace patroni
