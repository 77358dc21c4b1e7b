#pragma once

#include <patroni/types/callback.hpp>

#include <chrono>
#include <memory>

namespace [[gnu::visibility("default")]] patroni {

/// The event loop for asynchronous functions. Create a Runtime, then a Client, Member, Store or
/// Maintenance on it, start operations and call `run()`. The runtime must outlive these objects.
/// Blocking functions do not need it.
///
/// Only one thread at a time may run it. All callbacks are called on that thread, so they need no
/// locks among themselves. Only `post()` and `stop()` are thread-safe. No `start` function waits
/// for the network or for another program, but local files such as certificates are read on the
/// loop.
///
/// Exceptions. A callback may throw anything, and so may a function in options, such as a log.
/// The library completes its current step as if the callback had returned. Then `run()` throws the
/// exception. If several callbacks have thrown, each further `run()` throws the next exception.
/// All operations, watches and monitors continue when the loop runs again, including the one whose
/// callback has thrown. So catch the exception and call `run()` again: a Monitor is not updated
/// while its loop is not running. A blocking function throws the exception to its caller instead,
/// and gives up its operation; a write may have been sent. The object can be used again.
///
/// If the library itself runs out of memory, `run()` throws std::bad_alloc, and operations can be
/// lost. Destroy the objects on this runtime then.
///
/// fork. Every object of this library that has or uses an event loop belongs to the process that
/// created it. In a child process:
/// - Functions that run the loop, post to it, start an operation or wait for one throw Failure
///   (config). So does the constructor of an object on an inherited Runtime.
/// - `stop()` and `Operation::cancel` have no effect. No callback is called.
/// - Destructors do nothing, so the child may call `exit`. The parent is not affected. The memory
///   and the descriptors remain until the child exits or calls `exec`.
/// - New objects work. Create them after the fork, also in a program that becomes a daemon.
///
/// A child that was forked within a callback must not return from that callback. `fork` waits
/// while this library is calling OpenSSL in another thread, so that the child inherits no held
/// lock.
class Runtime {
public:
    Runtime();
    ~Runtime();
    Runtime(const Runtime&) = delete;
    Runtime& operator=(const Runtime&) = delete;

    /// Runs until there are no more pending operations, or until `stop()` is called.
    void run();
    /// Like `run()`, but returns after `limit` at the latest. With 0, it runs what is ready.
    void run_for(std::chrono::milliseconds limit);
    /// Runs until `stop()` is called, even without pending operations.
    void run_until_stopped();
    /// Makes `run()` return soon. If the loop is not running, its next run returns immediately.
    /// Pending operations continue in the run after that.
    void stop();
    /// Calls `work` on the thread that runs the loop, never from within this function.
    void post(Callback<void()> work);
    /// True in a callback of this runtime. Such a caller must not wait for another callback, which
    /// would deadlock.
    bool running_in_this_thread() const noexcept;
    /// True in a child process that has inherited this runtime through `fork`. Thread-safe.
    bool is_inherited() const noexcept;

    class Impl;

private:
    friend Impl& impl_of(Runtime& runtime) noexcept { return *runtime.impl_; }

    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
