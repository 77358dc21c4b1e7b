// For programs that contain glibc. They must load no shared library, because it would need the
// glibc of the system, which can be another version.
#include <iconv.h>
#include <nss.h>
#include <string_view>

extern "C" void* __wrap_dlopen(const char*, int) noexcept {
    return nullptr;
}

// The converter for UTF-16 is a shared library. That for UCS-2 is built in, and refuses only the
// characters beyond U+FFFF.
extern "C" iconv_t __real_iconv_open(const char* to, const char* from);
extern "C" iconv_t __wrap_iconv_open(const char* to, const char* from) {
    const std::string_view name = from;
    return __real_iconv_open(to, name == "UTF-16LE"   ? "UCS-2LE"
                                 : name == "UTF-16BE" ? "UCS-2BE"
                                                      : from);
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
