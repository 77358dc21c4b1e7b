// The libc++ of the system is built without the thread sanitizer, which therefore misses the atomic
// count of weak pointers, and reports a race. This definition of the function is visible to it.
#include <memory>

#ifdef _LIBCPP_VERSION
#if __has_feature(thread_sanitizer)

void std::__shared_weak_count::__release_weak() noexcept {
    if (__atomic_sub_fetch(&__shared_weak_owners_, 1, __ATOMIC_ACQ_REL) == -1) {
        __on_zero_shared_weak();
    }
}

#endif
#endif
