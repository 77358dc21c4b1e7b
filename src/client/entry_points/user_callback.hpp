#pragma once

#include "entry_points/runtime_impl.hpp"

#include <patroni/error.hpp>
#include <patroni/runtime.hpp>

#include <exception>
#include <utility>

namespace patroni {

/// Throws Failure (config) at the call, because the loop would crash much later.
template <class Signature>
void refuse_if_empty(const Callback<Signature>& callback) {
    if (!callback) {
        throw Failure(
            Error{.kind = ErrorKind::config,
                  .message = "the callback is empty. Pass a function that can be called"});
    }
}

/// Wraps a Callback or std::function of the user, so that its exceptions never unwind through the
/// library. They go to `Runtime::Impl::on_callback_exception`. An empty function stays empty.
template <class Function>
Function user_callback(Runtime& runtime, Function function) {
    if (!function) {
        return function;
    }
    return [impl = &impl_of(runtime), function = std::move(function)](auto&&... arguments) mutable {
        Runtime::Impl& loop = *impl;  // The function may destroy this closure.
        try {
            function(std::forward<decltype(arguments)>(arguments)...);
        } catch (...) {
            std::exception_ptr exception = std::current_exception();
            if (!exception) {
                throw;  // The thread is being cancelled.
            }
            loop.on_callback_exception(std::move(exception));
        }
    };
}

}  // namespace patroni
