#include "client_config/cache_files.hpp"

#include "base/named_file.hpp"
#include "codec/json.hpp"

#include <atomic>
#include <cerrno>
#include <chrono>
#include <fstream>
#include <string>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace patroni::client_config {

std::optional<std::filesystem::path> cache_directory(const Environment& environment) {
    // The XDG specification says to ignore relative paths.
    if (const auto cache = environment.set("XDG_CACHE_HOME"); cache && cache->starts_with('/')) {
        return std::filesystem::path(*cache) / "patctl";
    }
    const auto home = environment.set("HOME");
    return home ? std::optional(std::filesystem::path(*home) / ".cache" / "patctl") : std::nullopt;
}

std::optional<std::filesystem::file_time_type> last_change_of_cache(
    const Environment& environment) {
    using Time = std::filesystem::file_time_type;
    // Two changes within a tick of the kernel's clock get the same time.
    constexpr std::chrono::milliseconds k_longest_tick{50};
    std::error_code failed;
    const Time changed_at =
        std::filesystem::last_write_time(cache_directory(environment).value_or(""), failed);
    if (failed || Time::clock::now() - changed_at < k_longest_tick) {
        return std::nullopt;
    }
    return changed_at;
}

std::string read_cache_text(const std::filesystem::path& file) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(file, ignored)) {
        return {};
    }
    return read_named_file(file).value_or("");
}

Value read_cache_file(const std::filesystem::path& file) {
    return codec::parse_json(read_cache_text(file)).value_or(Value());
}

std::error_code write_cache_file(const std::filesystem::path& file, std::string_view text) {
    std::error_code failed;
    if (std::filesystem::create_directories(file.parent_path(), failed)) {
        std::filesystem::permissions(file.parent_path(), std::filesystem::perms::owner_all, failed);
    } else if (failed) {
        return failed;
    }
    static std::atomic<unsigned> writes = 0;
    std::filesystem::path fresh = file;
    fresh.replace_extension(std::to_string(getpid()) + "-" + std::to_string(++writes));
    errno = EIO;  // A stream does not keep the cause of a failure.
    std::ofstream stream(fresh, std::ios::binary);
    stream << text;
    stream.close();
    if (stream) {
        std::filesystem::rename(fresh, file, failed);
    } else {
        failed.assign(errno, std::generic_category());
    }
    if (failed) {
        std::error_code ignored;
        std::filesystem::remove(fresh, ignored);
    }
    return failed;
}

}  // namespace patroni::client_config
