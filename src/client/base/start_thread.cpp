#include "base/start_thread.hpp"

#include <patroni/error.hpp>

#include <pthread.h>
#include <system_error>
#include <utility>

namespace patroni {

BlockedSignals::BlockedSignals() {
    sigset_t all;
    sigfillset(&all);
    // A blocked fault would end the process without the program's crash handler.
    for (const int fault : {SIGSEGV, SIGBUS, SIGFPE, SIGILL}) {
        sigdelset(&all, fault);
    }
    pthread_sigmask(SIG_BLOCK, &all, &before_);
}

BlockedSignals::~BlockedSignals() {
    pthread_sigmask(SIG_SETMASK, &before_, nullptr);
}

std::thread start_thread(Callback<void()> work) {
    const BlockedSignals blocked;
    try {
        return std::thread(std::move(work));
    } catch (const std::system_error& reason) {
        throw Failure(
            Error{.kind = ErrorKind::limit,
                  .code = reason.code(),
                  .message =
                      "cannot start a thread, because this process or system has reached a limit"});
    }
}

}  // namespace patroni
