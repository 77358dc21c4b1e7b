#pragma once

#include <patroni/callback.hpp>

#include <thread>

namespace patroni {

/// Starts a thread that blocks all signals, so that they reach the program's own threads. Throws
/// Failure (limit).
std::thread start_thread(Callback<void()> work);

}  // namespace patroni
