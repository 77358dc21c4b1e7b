#pragma once

namespace patroni::transport {

/// Makes `fork` in other threads wait until this object is destroyed. Hold one during each call of
/// OpenSSL that may take a global lock: that lock would stay locked in the child, which would hang
/// in its first handshake or in `exit`. The same applies to the initialization of a local static.
///
/// Objects may be nested, and do not delay each other. Call no function of the user in their scope.
class NoFork {
public:
    NoFork() noexcept;
    ~NoFork();
    NoFork(const NoFork&) = delete;
    NoFork& operator=(const NoFork&) = delete;
};

/// Like NoFork, but `fork` waits only briefly. It is for a call that holds global locks for
/// moments, and can wait for the network for many seconds without them.
class ForkDelay {
public:
    ForkDelay() noexcept;
    ~ForkDelay();
    ForkDelay(const ForkDelay&) = delete;
    ForkDelay& operator=(const ForkDelay&) = delete;
};

}  // namespace patroni::transport
