#pragma once

#include <functional>
#include <memory>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

/// A handle to cancel an operation, returned by every `start_` function. Destroying the handle does
/// not cancel the operation. Use it on the Runtime's thread. Only the operations of a Monitor can
/// be cancelled from any thread.
class Operation {
public:
    Operation() = default;
    /// For an asynchronous function of your own, or a test double. `cancel()` calls this function.
    explicit Operation(std::function<void()> cancel) : cancel_(std::move(cancel)) {}

    /// Ends the operation with an Error of kind `cancelled`. The callback is called soon, but never
    /// from within this function. No effect if the operation has ended, or in a child process after
    /// `fork`.
    void cancel() {
        if (cancel_) {
            cancel_();
        }
    }

private:
    std::function<void()> cancel_;
};

}  // namespace patroni
