#include "transport/tls_context_cache.hpp"

#include "base/never_destroyed.hpp"
#include "base/pem.hpp"

#include <openssl/x509.h>

#include <algorithm>
#include <cstdlib>
#include <sys/stat.h>

namespace patroni::transport {
namespace {

constexpr std::size_t k_max_contexts = 32;

/// Changes when the file is replaced, changed or removed. A PEM text never changes.
std::string file_identity(const char* file) {
    struct stat info{};
    if (*file == '\0' || is_pem(file) || ::stat(file, &info) != 0) {
        return "-;";
    }
    const timespec changed = info.st_mtim;
    return std::to_string(info.st_dev) + ',' + std::to_string(info.st_ino) + ',' +
           std::to_string(info.st_size) + ',' + std::to_string(changed.tv_sec) + '.' +
           std::to_string(changed.tv_nsec) + ';';
}

const char* system_ca_file() {
    const char* file = std::getenv(X509_get_default_cert_file_env());
    return file != nullptr ? file : X509_get_default_cert_file();
}

std::shared_ptr<const TlsSettings> or_defaults(const std::shared_ptr<const TlsSettings>& settings) {
    const NoFork no_fork;
    static const NeverDestroyed defaults(std::make_shared<const TlsSettings>());
    return settings ? settings : defaults.value;
}

std::string files_of(const TlsSettings& settings) {
    const bool uses_system = settings.ca_file.empty() && settings.ca_directory.empty();
    std::string text = file_identity(uses_system ? system_ca_file() : settings.ca_file.c_str());
    for (const std::string* file :
         {&settings.ca_directory, &settings.certificate_file, &settings.key_file}) {
        text += file_identity(file->c_str());
    }
    return text;
}

}  // namespace

bool is_same_trust(const std::shared_ptr<const TlsSettings>& a,
                   const std::shared_ptr<const TlsSettings>& b) {
    return a == b || *or_defaults(a) == *or_defaults(b);
}

Result<std::shared_ptr<TlsContext>> TlsContextCache::get(
    const std::shared_ptr<const TlsSettings>& settings, Callback<void(const Error&)> on_unusable) {
    const auto& wanted = or_defaults(settings);
    std::string files = files_of(*wanted);
    const auto found = std::ranges::find_if(
        entries_, [&](const Entry& entry) { return is_same_trust(entry.settings, wanted); });
    if (found != entries_.end() && found->files == files) {
        return found->context;
    }
    auto context = TlsContext::create(*wanted);
    if (found != entries_.end()) {
        // Set even if the new files are invalid, so that they are reported only once.
        found->files = std::move(files);
        if (context) {
            found->context = *std::move(context);
        } else if (on_unusable) {
            on_unusable(context.error());
        }
        return found->context;
    }
    if (context) {
        if (entries_.size() >= k_max_contexts) {
            entries_.erase(entries_.begin());
        }
        entries_.push_back({wanted, std::move(files), *context});
    }
    return context;
}

}  // namespace patroni::transport
