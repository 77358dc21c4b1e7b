#include "base/named_file.hpp"

#include "base/descriptor.hpp"
#include "base/utf8.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <pwd.h>
#include <string_view>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

namespace patroni {
namespace {

constexpr std::size_t k_max_bytes = std::size_t{16} * 1024 * 1024;
constexpr std::size_t k_max_line = std::size_t{64} * 1024;
/// How long to wait for a pipe's writer. Scripts start both at the same time.
constexpr int k_poll_ms = 100;
constexpr int k_max_polls = 30;

Error failed(const std::string& name, const std::string& why, int number = 0) {
    Error error{.kind = ErrorKind::config, .message = "cannot be read: " + why, .endpoint = name};
    if (number != 0) {
        error.code = {number, std::generic_category()};
    }
    return error;
}

std::string user_name(uid_t id) {
    passwd entry{};
    passwd* found = nullptr;
    std::array<char, 4096> text{};
    getpwuid_r(id, &entry, text.data(), text.size(), &found);
    return found != nullptr ? found->pw_name : std::to_string(id);
}

std::string group_name(gid_t id) {
    group entry{};
    group* found = nullptr;
    std::array<char, 16384> text{};
    getgrgid_r(id, &entry, text.data(), text.size(), &found);
    return found != nullptr ? found->gr_name : std::to_string(id);
}

/// Patroni's file has passwords and is often readable by its owner only. Running as that user is
/// enough.
std::string permission_hint(const struct stat& info) {
    const std::string owner = user_name(info.st_uid);
    std::string mode = "0000";
    for (std::size_t digit = 4, bits = info.st_mode & 07777; digit-- > 0; bits /= 8) {
        mode[digit] = static_cast<char>('0' + bits % 8);
    }
    return " (owner " + owner + ":" + group_name(info.st_gid) + ", mode " + mode +
           "). Run the command with sudo" + (info.st_uid == 0 ? "" : " -u " + owner);
}

Error unreadable(const std::string& name, int number) {
    struct stat info{};
    const bool is_found = ::stat(name.c_str(), &info) == 0;
    if (is_found && S_ISDIR(info.st_mode) && number != EACCES) {
        return failed(name, "it is a directory, not a file", EISDIR);
    }
    if (is_found && S_ISSOCK(info.st_mode)) {
        return failed(name, "it is a socket, not a file", ENXIO);
    }
    const std::string rights = number != EACCES ? ""
                               : is_found       ? permission_hint(info)
                                                : " for a directory above it";
    return failed(name, std::generic_category().message(number) + rights, number);
}

enum class Part { whole, first_line };

/// Removes the line end. False if there is none.
bool remove_line_end(std::string& text) {
    using namespace std::string_view_literals;
    const bool is_wide = text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF");
    const std::string_view end = !is_wide ? "\n"sv : text[0] == '\xFF' ? "\n\0"sv : "\0\n"sv;
    if (!text.ends_with(end) || (is_wide && text.size() % 2 != 0)) {
        return false;
    }
    text.resize(text.size() - end.size());
    return true;
}

Result<std::string> to_text(Result<std::string> bytes, const std::string& name) {
    if (!bytes) {
        return bytes;
    }
    auto text = without_byte_order_mark(*bytes);
    if (!text) {
        return failed(name, "its UTF-16 cannot be converted. Save the file as UTF-8");
    }
    const std::size_t size = valid_utf8_size(*text);
    if (size < text->size()) {
        const auto line =
            1 + std::count(text->begin(), text->begin() + static_cast<std::ptrdiff_t>(size), '\n');
        return failed(
            name, "line " + std::to_string(line) + " is not valid UTF-8. Save the file as UTF-8");
    }
    return *std::move(text);
}

/// `file` can be non-blocking.
Result<std::string> read_part(Part part, int file, const std::string& name) {
    const bool is_line = part == Part::first_line;
    struct stat info{};
    const bool is_pipe = ::fstat(file, &info) == 0 && S_ISFIFO(info.st_mode);
    std::string text;
    std::array<char, 16384> buffer{};
    for (int polls = 0; text.size() <= (is_line ? k_max_line : k_max_bytes);) {
        const ssize_t count = ::read(file, buffer.data(), is_line ? 1 : buffer.size());
        if (count > 0) {
            text.append(buffer.data(), static_cast<std::size_t>(count));
            if (is_line && remove_line_end(text)) {
                return text;
            }
            continue;
        }
        pollfd state{file, POLLIN, 0};
        if (count < 0 && errno == EAGAIN) {
            ::poll(&state, 1, -1);
        } else if (count < 0 && errno != EINTR) {
            return unreadable(name, errno);
        } else if (count == 0) {
            // A pipe without a writer also returns 0 bytes.
            const bool may_begin = is_pipe && text.empty();
            const int ready = may_begin ? ::poll(&state, 1, k_poll_ms) : 1;
            if (ready == 1 && (state.revents & POLLIN) == 0) {
                return text;
            }
            if (ready == 0 && ++polls == k_max_polls) {
                return failed(name, "it is a pipe, and no program writes to it");
            }
        }
    }
    return failed(name,
                  is_line ? "its first line is longer than 64 KiB" : "it is larger than 16 MiB");
}

Result<std::string> read_named(Part part, const std::string& name) {
    const Descriptor file(::open(name.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY));
    if (file.number() < 0) {
        return unreadable(name, errno);
    }
    return read_part(part, file.number(), name);
}

Result<std::string> read_named_or_input(Part part, const std::string& name) {
    return name == "-" ? read_part(part, STDIN_FILENO, "standard input") : read_named(part, name);
}

}  // namespace

Result<std::string> read_named_file(const std::string& name) {
    return read_named(Part::whole, name);
}

Result<std::string> read_text_file(const std::string& name) {
    return to_text(read_named_file(name), name);
}

Result<void> check_named_file(const std::string& name) {
    struct stat info{};
    errno = 0;
    const bool is_readable = ::access(name.c_str(), R_OK) == 0 &&
                             ::stat(name.c_str(), &info) == 0 && !S_ISDIR(info.st_mode) &&
                             !S_ISSOCK(info.st_mode);
    return is_readable ? Result<void>() : unreadable(name, errno);
}

Result<std::string> read_file_or_input(const std::string& name) {
    return read_named_or_input(Part::whole, name);
}

Result<std::string> read_first_line(const std::string& name) {
    return to_text(read_named_or_input(Part::first_line, name), name);
}

}  // namespace patroni
