#include "base/descriptor.hpp"
#include "base/start_program.hpp"
#include "base/system.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "postmortem/log_scanner.hpp"
#include "postmortem/log_sources.hpp"
#include "postmortem/owners.hpp"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <optional>
#include <set>
#include <span>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace patroni::postmortem {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view k_gzip_magic = "\x1f\x8b";

struct ScannedFile {
    std::string path;
    Read<std::vector<Log>> read;
    bool is_named = false;  ///< The user has named it, and not only its directory.
    bool is_other_text = false;
    bool lacks_dates = false;
};

Gap gap_of_errno() {
    return {std::generic_category().message(errno)};
}

/// Returns less than the size of the buffer only at the end of the input.
Read<std::string_view> fill(int input, std::span<char> buffer) {
    std::size_t filled = 0;
    while (filled < buffer.size()) {
        const ssize_t size = ::read(input, buffer.data() + filled, buffer.size() - filled);
        if (size == 0) {
            break;
        }
        if (size < 0 && errno != EINTR) {
            return gap_of_errno();
        }
        filled += static_cast<std::size_t>(std::max<ssize_t>(size, 0));
    }
    return std::string_view(buffer.data(), filled);
}

Error unreadable(const std::string& path, const Gap& gap) {
    return Error{.kind = ErrorKind::config,
                 .message = "cannot read the log " + escape_untrusted(path) + ": " + gap.reason +
                            (gap.remedy.empty() ? "" : ". " + gap.remedy)};
}

class FileReader {
public:
    explicit FileReader(const Span& period) : period_(period) {}

    ScannedFile read(const std::string& path, WallTime near) {
        if (path == "-") {
            return read_input(
                STDIN_FILENO,
                {.file = "standard input", .period = period_, .near = near, .is_stream = true});
        }
        const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
        if (file.number() < 0) {
            return {path, gap_of_errno()};
        }
        std::error_code ignored;
        return read_input(file.number(), {.file = path,
                                          .period = period_,
                                          .near = near,
                                          .is_stream = !fs::is_regular_file(path, ignored)});
    }

private:
    ScannedFile read_input(int input, LogScanner::Options options) {
        const auto beginning = fill(input, std::span(buffer_).first(k_gzip_magic.size()));
        if (beginning.whole() == nullptr) {
            return {options.file, beginning.failure()};
        }
        if (*beginning.whole() != k_gzip_magic) {
            return scan(input, options, beginning.whole()->size());
        }
        options.is_stream = true;
        return scan_compressed(input, options);
    }

    /// The buffer already has the first `held` bytes.
    ScannedFile scan(int input, const LogScanner::Options& options, std::size_t held) {
        LogScanner scanner(options);
        for (bool has_more = true; has_more; held = 0) {
            const auto part = fill(input, std::span(buffer_).subspan(held));
            if (part.whole() == nullptr) {
                return {options.file, part.failure()};
            }
            const std::size_t size = held + part.whole()->size();
            has_more = scanner.add({buffer_.data(), size}) && size == buffer_.size();
        }
        auto read = scanner.finish();
        return {.path = options.file,
                .read = std::move(read),
                .is_other_text = scanner.is_other_text(),
                .lacks_dates = scanner.lacks_dates()};
    }

    /// The program gzip does the work, so that the library needs no zlib. It gets the two bytes
    /// again that were taken from the input.
    ScannedFile scan_compressed(int input, const LogScanner::Options& options) {
        Pipe pipe = open_pipe();
        const Descriptor nowhere(::open("/dev/null", O_WRONLY | O_CLOEXEC));
        const auto gzip = start_program(
            {"/bin/sh", "-c", R"({ printf '\037\213'; exec cat; } | gzip -dc)"}, own_environment(),
            pipe.write_end.number(), nowhere.number(), false, input);
        if (!gzip) {
            return {options.file, Gap{gzip.error().message}};
        }
        pipe.write_end.close();
        ScannedFile file = scan(pipe.read_end.number(), options, 0);
        pipe.read_end.close();
        int status = 0;
        ::waitpid(*gzip, &status, 0);
        if (status != 0 && file.read.seen() != nullptr) {
            return {options.file, Gap{"it is damaged, or gzip is not installed"}};
        }
        return file;
    }

    Span period_;
    std::vector<char> buffer_ = std::vector<char>(std::size_t{256} * 1024);
};

Result<std::set<std::string>> files_below(const std::string& directory) {
    constexpr std::size_t k_max_entries = 200'000;
    std::set<std::string> files;
    std::error_code error;
    std::size_t entries = 0;
    for (fs::recursive_directory_iterator entry(directory, error), end; entry != end && !error;
         entry.increment(error)) {
        if (++entries > k_max_entries) {
            return unreadable(directory, {"it has more than 200,000 entries",
                                          "Name the directories of the logs"});
        }
        if (std::error_code ignored; entry->is_regular_file(ignored)) {
            files.insert(entry->path().string());
        }
    }
    if (error) {
        return unreadable(directory, {error.message()});
    }
    return files;
}

std::size_t events_in(const ScannedFile& file) {
    std::size_t count = 0;
    if (const auto* logs = file.read.seen()) {
        for (const Log& log : *logs) {
            count += log.events.size();
        }
    }
    return count;
}

Result<std::vector<ScannedFile>> scan_all(const std::vector<std::string>& paths,
                                          FileReader& reader) {
    std::vector<ScannedFile> scanned;
    std::size_t events = 0;
    for (const std::string& path : paths) {
        std::error_code ignored;
        const bool is_directory = fs::is_directory(path, ignored);
        const auto files = is_directory ? files_below(path) : std::set{path};
        if (!files) {
            return files.error();
        }
        for (const std::string& file : *files) {
            scanned.push_back(reader.read(file, wall_now()));
            scanned.back().is_named = !is_directory;
            events += events_in(scanned.back());
            if (events > k_max_events) {
                return unreadable(
                    file, {"the logs have more than 500,000 events", "Select a shorter period"});
            }
        }
    }
    return scanned;
}

/// The other logs tell the year of "Dec 26", and the month of "03/10/2030".
void complete_dates(std::vector<ScannedFile>& files, FileReader& reader) {
    std::optional<WallTime> latest;
    for (const ScannedFile& file : files) {
        if (file.lacks_dates || file.read.seen() == nullptr) {
            continue;
        }
        for (const Log& log : *file.read.seen()) {
            if (!log.events.empty()) {
                latest = std::max(latest.value_or(WallTime::min()), log.events.back().time);
            }
        }
    }
    for (ScannedFile& file : files) {
        if (std::error_code ignored;
            latest && file.lacks_dates && fs::is_regular_file(file.path, ignored)) {
            file.read = reader.read(file.path, *latest).read;
        }
    }
}

/// A log can be empty, or have no line of a known form. It has still been read.
Log empty_log(const std::string& path) {
    const std::string name = to_lower(fs::path(path).filename().string());
    if (contains(name, "patroni")) {
        return {.file = path, .program = Program::patroni};
    }
    return {.file = path,
            .program = contains(name, "postgres") ? Program::postgres : Program::other};
}

}  // namespace

Result<Logs> read_log_files(const std::vector<std::string>& paths, const Span& period) {
    FileReader reader(period);
    auto files = scan_all(paths, reader);
    if (!files) {
        return files.error();
    }
    complete_dates(*files, reader);
    Logs logs;
    for (const ScannedFile& file : *files) {
        if (file.read.seen() == nullptr && file.is_named) {
            return unreadable(file.path, file.read.failure());
        }
        if (!file.is_other_text) {
            logs.add(escape_untrusted(file.path), file.read);
        }
        if (file.read.whole() != nullptr && file.read.whole()->empty()) {
            logs.logs.push_back(empty_log(file.path));
        }
    }
    name_owners(logs);
    return logs;
}

}  // namespace patroni::postmortem
