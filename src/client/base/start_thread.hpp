#pragma once

#include <patroni/types/callback.hpp>

#include <csignal>
#include <thread>

namespace patroni {

/// Blocks the signals of this thread while it exists. A new thread inherits the mask, so no signal
/// can reach it before it runs.
class BlockedSignals {
public:
    BlockedSignals();
    ~BlockedSignals();
    BlockedSignals(const BlockedSignals&) = delete;
    BlockedSignals& operator=(const BlockedSignals&) = delete;

private:
    sigset_t before_ = {};
};

/// Starts a thread that blocks all signals, so that they reach the program's own threads. Throws
/// Failure (limit).
std::thread start_thread(Callback<void()> work);

}  // namespace patroni
