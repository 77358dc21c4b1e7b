// For programs that contain glibc. They must load no shared library, because it would need the
// glibc of the system, which can be another version.
#include <nss.h>

extern "C" void* __wrap_dlopen(const char*, int) noexcept {
    return nullptr;
}

namespace {

// Other services of nsswitch.conf, such as sss, are shared libraries.
[[gnu::constructor]] void use_builtin_name_services() {
    __nss_configure_lookup("passwd", "files");
    __nss_configure_lookup("group", "files");
    __nss_configure_lookup("services", "files");
    __nss_configure_lookup("hosts", "files dns");
}

}  // namespace
