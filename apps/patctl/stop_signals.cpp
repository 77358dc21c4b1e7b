#include "patctl/stop_signals.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <ctime>
#include <utility>

namespace patctl {
namespace {

/// Ends the process by the signal itself, so that the shell sees it.
[[noreturn]] void end_by(int signal) {
    std::signal(signal, SIG_DFL);
    sigset_t only;
    sigemptyset(&only);
    sigaddset(&only, signal);
    pthread_sigmask(SIG_UNBLOCK, &only, nullptr);
    std::raise(signal);
    std::abort();
}

bool is_ignored(int signal) {
    struct sigaction present = {};
    return ::sigaction(signal, nullptr, &present) == 0 && present.sa_handler == SIG_IGN;
}

}  // namespace

StopSignals::StopSignals(patroni::Runtime& runtime, const std::function<void()>& stop,
                         std::chrono::seconds grace, Hangup hangup)
    : StopSignals([&runtime, stop] { runtime.post(stop); }, grace, hangup) {}

StopSignals::StopSignals(std::function<void()> stop, std::chrono::seconds grace, Hangup hangup)
    : stop_(std::move(stop)), grace_(grace) {
    sigemptyset(&signals_);
    sigaddset(&signals_, SIGINT);
    sigaddset(&signals_, SIGTERM);
    if (hangup == Hangup::stops && !is_ignored(SIGHUP)) {
        sigaddset(&signals_, SIGHUP);
    }
    pthread_sigmask(SIG_BLOCK, &signals_, &old_);
    waiter_ = std::thread([this] { wait(); });
}

StopSignals::~StopSignals() {
    is_over_ = true;
    pthread_kill(waiter_.native_handle(), SIGINT);
    waiter_.join();
    pthread_sigmask(SIG_SETMASK, &old_, nullptr);
}

/// Runs on its own thread, so the rules for signal handlers do not apply.
void StopSignals::wait() const {
    using std::chrono::steady_clock;
    int first = 0;
    steady_clock::time_point end;
    for (;;) {
        int received = 0;
        if (first == 0) {
            sigwait(&signals_, &received);
        } else {
            const auto left = std::chrono::duration_cast<std::chrono::nanoseconds>(
                std::max(steady_clock::duration(0), end - steady_clock::now()));
            const timespec limit{static_cast<time_t>(left.count() / 1'000'000'000),
                                 static_cast<long>(left.count() % 1'000'000'000)};
            received = sigtimedwait(&signals_, nullptr, &limit);
        }
        if (is_over_) {
            return;
        }
        if (received > 0) {
            stop_();
        }
        if (first == 0) {
            first = received;
            end = steady_clock::now() + grace_;
        } else if (steady_clock::now() >= end) {
            end_by(first);
        }
    }
}

}  // namespace patctl
