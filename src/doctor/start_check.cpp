#include "doctor/start_check.hpp"

#include "base/start_program.hpp"
#include "base/text.hpp"
#include "doctor/log_errors.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <optional>
#include <sys/mman.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace patroni::doctor {
namespace {

namespace fs = std::filesystem;

/// Returns the status of waitpid; nullopt if the process did not end in time.
std::optional<int> wait_for(pid_t process) {
    constexpr std::chrono::seconds k_limit{1};
    const auto end = std::chrono::steady_clock::now() + k_limit;
    int status = 0;
    while (::waitpid(process, &status, WNOHANG) == 0) {
        if (std::chrono::steady_clock::now() >= end) {
            ::kill(process, SIGKILL);
            ::waitpid(process, &status, 0);
            return std::nullopt;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
    return status;
}

struct Output {
    std::string text = {};  ///< With the errors; empty if the program cannot run.
    bool has_succeeded = false;
};

Output output_of(std::vector<std::string> words) {
    const int file = ::memfd_create("output", MFD_CLOEXEC);
    const auto process = start_program(std::move(words), own_environment(), file, file);
    Output output;
    if (const auto status = process ? wait_for(*process) : std::nullopt) {
        std::array<char, 16 * 1024> buffer{};
        const ssize_t size = ::pread(file, buffer.data(), buffer.size(), 0);
        output.text.assign(buffer.data(), static_cast<std::size_t>(std::max(size, ssize_t{0})));
        output.has_succeeded = *status == 0;
    }
    ::close(file);
    return output;
}

/// Passes the directories as Patroni does when it starts PostgreSQL.
Output show(const Installation& installation, const char* parameter) {
    const fs::path file = fs::path(installation.configuration) / "postgresql.conf";
    return output_of({(fs::path(installation.programs) / "postgres").string(), "-C", parameter,
                      "-D", installation.data, "--config-file=" + file.string()});
}

/// `libraries` is the usual directory of server libraries, which has that of PL/pgSQL. Only plain
/// names are checked: others depend on dynamic_library_path.
void check_libraries(std::string_view setting, const fs::path& libraries, StartCheck& check) {
    std::error_code error;
    if (!fs::exists(libraries / "plpgsql.so", error)) {
        return;
    }
    for (const std::string_view part : split(setting, ',')) {
        const std::string name(trim(part));
        if (!name.empty() && name.find_first_of("/$\"") == std::string::npos &&
            !fs::exists(libraries / (name + ".so"), error)) {
            check.missing_libraries.push_back(name);
        } else {
            check.other_libraries += (check.other_libraries.empty() ? "" : ",") + name;
        }
    }
}

}  // namespace

std::string read_parameter(const Installation& installation, const char* name) {
    const Output output = show(installation, name);
    return output.has_succeeded ? std::string(trim(output.text)) : std::string();
}

StartCheck check_start(const Installation& installation) {
    const std::string buffers = show(installation, "shared_buffers").text;
    StartCheck check{
        .errors = find_errors(buffers),
        .shared_buffers = 0,
        .memory = static_cast<std::uint64_t>(::sysconf(_SC_PHYS_PAGES)) *
                  static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE)),
    };
    if (!check.errors.empty()) {
        return check;
    }
    constexpr std::uint64_t k_block_size = 8192;
    check.shared_buffers = k_block_size * parse_integer<std::uint64_t>(trim(buffers)).value_or(0);
    if (read_parameter(installation, "ssl") == "on") {
        for (const char* file : {"ssl_cert_file", "ssl_key_file"}) {
            std::error_code error;
            const fs::path path = fs::path(installation.data) / read_parameter(installation, file);
            if (!fs::exists(path, error)) {
                check.missing_certificate = path.string();
            }
        }
    }
    if (!installation.programs.empty()) {
        check_libraries(read_parameter(installation, "shared_preload_libraries"),
                        fs::path(installation.programs).parent_path() / "lib", check);
    }
    return check;
}

}  // namespace patroni::doctor
