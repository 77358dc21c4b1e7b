#pragma once

#include "support/virtual_world.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <semaphore.h>
#include <thread>

namespace patroni::many_clients {

/// Runs blocking code of the library, such as a Pool or a wait, in a VirtualWorld. Each thread is a
/// real one, but only one of them runs at a time. It runs until it waits, and then the world
/// continues. So computing takes no time, and the same seed gives the same run.
///
/// blocking_calls.cpp leads the waits of the library here. A thread must hold no mutex while it
/// waits, and may use no other Runtime than that of its process.
class VirtualThreads {
public:
    using Duration = std::chrono::nanoseconds;
    using Time = std::chrono::steady_clock::time_point;

    /// nullptr if there is no such object.
    static VirtualThreads* current() { return current_; }

    /// All threads must have ended before it is destroyed.
    explicit VirtualThreads(testing::VirtualWorld& world);
    ~VirtualThreads();
    VirtualThreads(const VirtualThreads&) = delete;
    VirtualThreads& operator=(const VirtualThreads&) = delete;

    /// Starts a thread of this process. An exception of `work` ends the simulation.
    void start(testing::VirtualClient& process, Callback<void()> work);
    bool has_threads() const { return !threads_.empty(); }
    /// Ends the waits for this object.
    void notify(const void* object);

    // Only for the threads of this object.

    /// Starts another thread of the caller's process.
    std::thread start_sibling(Callback<void()> work);
    /// Waits for `notify`. Returns false if the deadline came first.
    bool wait(const void* object, std::optional<Time> deadline = std::nullopt);
    void sleep(Duration time);
    /// After that, `std::thread::join` takes no virtual time.
    void wait_for_end(std::thread::id thread);

private:
    struct Thread;

    std::shared_ptr<Thread> launch(testing::VirtualClient& process, Callback<void()> work);
    void run(Thread& thread, Callback<void()> work);
    void resume_after(Duration delay, const std::shared_ptr<Thread>& thread);
    void resume(const std::shared_ptr<Thread>& thread);
    const std::shared_ptr<Thread>& caller() const;

    static inline VirtualThreads* current_ = nullptr;

    testing::VirtualWorld& world_;
    transport::VirtualIo& io_;
    /// Those that have not ended, in the order of their starts.
    std::map<unsigned, std::shared_ptr<Thread>> threads_;
    unsigned last_number_ = 0;
    std::shared_ptr<Thread> running_;  ///< nullptr while the world runs.
    VirtualTime clocks_;               ///< For the running thread.
    sem_t turn_of_world_{};
};

}  // namespace patroni::many_clients
