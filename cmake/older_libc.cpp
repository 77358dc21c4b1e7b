// Lets programs that are compiled on a newer system run with glibc 2.28. This file defines what
// their objects and static libraries need from later versions. With PATRONI_LINK_SYSROOT, the
// linker reports any function that is missing here.
//
// Each part is compiled only if the headers have that version, because nothing else can need it.
// The symbols are hidden, so libpq uses the functions of the system.
#include <cerrno>
#include <cstdarg>
#include <cstdint>
#include <cstdlib>
#include <dlfcn.h>
#include <link.h>
#include <pthread.h>
#include <spawn.h>
#include <sys/random.h>

namespace {

/// Returns the function of the running glibc, or nullptr if that is too old.
template <typename Function>
Function* from_system(Function& /*replacement*/, const char* name) {
    return reinterpret_cast<Function*>(dlsym(RTLD_NEXT, name));
}

}  // namespace

extern "C" {

#if __GLIBC_MINOR__ >= 30
// For std::condition_variable. An older glibc can wait only for a time of the wall clock.
int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const timespec* deadline) {
    static auto* const original = from_system(pthread_cond_clockwait, "pthread_cond_clockwait");
    if (original != nullptr) {
        return original(condition, mutex, clock, deadline);
    }
    constexpr long k_second = 1'000'000'000;
    timespec now{};
    timespec wall{};
    clock_gettime(clock, &now);
    clock_gettime(CLOCK_REALTIME, &wall);
    // One second is borrowed, so that the nanoseconds are never negative.
    const long nanoseconds = wall.tv_nsec + (deadline->tv_nsec - now.tv_nsec) + k_second;
    wall.tv_sec += (deadline->tv_sec - now.tv_sec) - 1 + nanoseconds / k_second;
    wall.tv_nsec = nanoseconds % k_second;
    return pthread_cond_timedwait(condition, mutex, &wall);
}
#endif

#if __GLIBC_MINOR__ >= 32
// For std::shared_ptr. Zero means that there may be threads, which is always safe.
char __libc_single_threaded = 0;
#endif

#if __GLIBC_MINOR__ >= 34
// For close_other_descriptors(), which has another way if this one fails.
int posix_spawn_file_actions_addclosefrom_np(posix_spawn_file_actions_t* actions,
                                             int first) noexcept {
    static auto* const original = from_system(posix_spawn_file_actions_addclosefrom_np,
                                              "posix_spawn_file_actions_addclosefrom_np");
    return original != nullptr ? original(actions, first) : ENOSYS;
}
#endif

#if __GLIBC_MINOR__ >= 35
// For exceptions: returns the unwind tables of the object that contains an address.
int _dl_find_object(void* address, dl_find_object* found) noexcept {
    struct Search {
        ElfW(Addr) address;
        dl_find_object* found;
    } search{reinterpret_cast<ElfW(Addr)>(address), found};
    const auto look = [](dl_phdr_info* object, std::size_t, void* data) -> int {
        const auto& wanted = *static_cast<Search*>(data);
        bool is_here = false;
        void* tables = nullptr;
        for (int i = 0; i < object->dlpi_phnum; ++i) {
            const ElfW(Phdr)& part = object->dlpi_phdr[i];
            const ElfW(Addr) begin = object->dlpi_addr + part.p_vaddr;
            if (part.p_type == PT_LOAD && wanted.address >= begin &&
                wanted.address < begin + part.p_memsz) {
                is_here = true;
                wanted.found->dlfo_map_start = reinterpret_cast<void*>(begin);
                wanted.found->dlfo_map_end = reinterpret_cast<void*>(begin + part.p_memsz);
            } else if (part.p_type == PT_GNU_EH_FRAME) {
                tables = reinterpret_cast<void*>(begin);
            }
        }
        wanted.found->dlfo_eh_frame = tables;
        return is_here && tables != nullptr ? 1 : 0;
    };
    return dl_iterate_phdr(look, &search) == 1 ? 0 : -1;
}
#endif

#if __GLIBC_MINOR__ >= 36
// For c-ares. Like the original, it ends the program instead of returning predictable bytes.
void arc4random_buf(void* buffer, std::size_t size) noexcept {
    std::size_t filled = 0;
    while (filled < size) {
        const ssize_t count = getrandom(static_cast<char*>(buffer) + filled, size - filled, 0);
        if (count >= 0) {
            filled += static_cast<std::size_t>(count);
        } else if (errno != EINTR) {
            std::abort();
        }
    }
}

// For std::random_device.
std::uint32_t arc4random() noexcept {
    std::uint32_t number = 0;
    arc4random_buf(&number, sizeof number);
    return number;
}
#endif

#if __GLIBC_MINOR__ >= 38
// The headers redirect these functions to those of C23, which also accept the prefix "0b".
long c99_strtol(const char*, char**, int) __asm__("strtol");
long long c99_strtoll(const char*, char**, int) __asm__("strtoll");
unsigned long c99_strtoul(const char*, char**, int) __asm__("strtoul");
unsigned long long c99_strtoull(const char*, char**, int) __asm__("strtoull");
int c99_vsscanf(const char*, const char*, std::va_list) __asm__("__isoc99_vsscanf");

long __isoc23_strtol(const char* text, char** end, int base) {
    return c99_strtol(text, end, base);
}

long long __isoc23_strtoll(const char* text, char** end, int base) {
    return c99_strtoll(text, end, base);
}

unsigned long __isoc23_strtoul(const char* text, char** end, int base) {
    return c99_strtoul(text, end, base);
}

unsigned long long __isoc23_strtoull(const char* text, char** end, int base) {
    return c99_strtoull(text, end, base);
}

int __isoc23_sscanf(const char* text, const char* format, ...) {
    std::va_list arguments;
    va_start(arguments, format);
    const int count = c99_vsscanf(text, format, arguments);
    va_end(arguments);
    return count;
}
#endif
}
