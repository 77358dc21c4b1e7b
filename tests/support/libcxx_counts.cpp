// The libc++ of the system is built without the thread sanitizer, which therefore misses the atomic
// counts of weak pointers and of futures of `void`, and reports a race. These definitions of the
// functions that lower a count are visible to it. The preset tsan lets them override those of the
// static libc++, which it links because the shared one of Debian 12 is older than its headers.
#include <future>
#include <memory>

#ifdef _LIBCPP_VERSION
#if __has_feature(thread_sanitizer)

namespace std {

void __shared_weak_count::__release_weak() noexcept {
    if (__atomic_sub_fetch(&__shared_weak_owners_, 1, __ATOMIC_ACQ_REL) == -1) {
        __on_zero_shared_weak();
    }
}

future<void>::~future() {
    if (valid()) {
        __state_->__release_shared();
    }
}

shared_future<void>::~shared_future() {
    if (valid()) {
        __state_->__release_shared();
    }
}

void future<void>::get() {
    const future consumed = std::move(*this);
    consumed.__state_->copy();
}

promise<void>::~promise() {
    if (__state_ == nullptr) {
        return;
    }
    const bool has_future = __state_->use_count() > 1;
    if (has_future && !__state_->__has_value()) {
        set_exception(make_exception_ptr(future_error(future_errc::broken_promise)));
    }
    __state_->__release_shared();
}

}  // namespace std

#endif
#endif
