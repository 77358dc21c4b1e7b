#pragma once

#include <cstddef>
#include <filesystem>
#include <sys/resource.h>
#include <system_error>

#ifdef __has_feature
#if __has_feature(address_sanitizer)
#define PATRONI_TEST_ADDRESS_SANITIZER 1
#endif
#elif defined(__SANITIZE_ADDRESS__)
#define PATRONI_TEST_ADDRESS_SANITIZER 1
#endif

namespace patroni::testing {

/// False with the address sanitizer, which opens file descriptors itself.
#ifdef PATRONI_TEST_ADDRESS_SANITIZER
inline constexpr bool k_descriptors_can_be_limited = false;
#else
inline constexpr bool k_descriptors_can_be_limited = true;
#endif

/// The number of open file descriptors of this process. It leaves out files in /proc, which the
/// virtual clock opens in its own thread.
inline std::size_t open_descriptors() {
    std::size_t count = 0;
    for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
        std::error_code is_closed;
        const auto target = std::filesystem::read_symlink(entry.path(), is_closed);
        if (!is_closed && !target.native().starts_with("/proc/")) {
            ++count;
        }
    }
    return count;
}

/// Limits the descriptors of this process to those below `limit` until it is destroyed.
class DescriptorLimit {
public:
    explicit DescriptorLimit(rlim_t limit) {
        ::getrlimit(RLIMIT_NOFILE, &before_);
        rlimit lower = before_;
        lower.rlim_cur = limit;
        ::setrlimit(RLIMIT_NOFILE, &lower);
    }
    ~DescriptorLimit() { ::setrlimit(RLIMIT_NOFILE, &before_); }
    DescriptorLimit(const DescriptorLimit&) = delete;
    DescriptorLimit& operator=(const DescriptorLimit&) = delete;

private:
    rlimit before_{};
};

}  // namespace patroni::testing
