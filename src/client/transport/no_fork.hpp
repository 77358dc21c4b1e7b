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

}  // namespace patroni::transport
