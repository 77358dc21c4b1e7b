#pragma once

#include <functional>
#include <memory>
#include <stop_token>
#include <utility>

namespace patroni {

/// Wraps a Callback or std::function. A stop request destroys the function, and later calls do
/// nothing. Request the stop on the thread of the calls. An empty function stays empty.
template <class Function>
Function until_stopped(const std::stop_token& stop, Function function) {
    if (!function) {
        return function;
    }
    struct Holder {
        Holder(const std::stop_token& token, Function held)
            : target(std::make_shared<Function>(std::move(held))),
              on_stop(token, [this] { target.reset(); }) {}

        std::shared_ptr<Function> target;
        std::stop_callback<std::function<void()>> on_stop;
    };
    return [holder = std::make_shared<Holder>(stop, std::move(function))](auto&&... arguments) {
        // A copy, because the function itself may request the stop.
        if (const std::shared_ptr<Function> target = holder->target) {
            (*target)(std::forward<decltype(arguments)>(arguments)...);
        }
    };
}

}  // namespace patroni
