#include "base/descriptor.hpp"
#include "base/start_program.hpp"
#include "base/system.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "postmortem/log_sources.hpp"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <iterator>
#include <map>
#include <set>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace patroni::postmortem {
namespace {

namespace fs = std::filesystem;

Result<Events> scan(int input, const std::string& name, const Period& period) {
    LogScanner scanner({name, period, wall_now()});
    std::vector<char> buffer(std::size_t{256} * 1024);
    while (true) {
        const ssize_t size = ::read(input, buffer.data(), buffer.size());
        if (size < 0 && errno != EINTR) {
            return unreadable_log(name, std::generic_category().message(errno));
        }
        if (size == 0 ||
            (size > 0 && !scanner.add({buffer.data(), static_cast<std::size_t>(size)}))) {
            return scanner.finish();
        }
    }
}

/// The program gzip does the work, so that the library needs no zlib.
Result<Events> scan_compressed(int input, const std::string& name, const Period& period) {
    Pipe pipe = open_pipe();
    const Descriptor nowhere(::open("/dev/null", O_WRONLY | O_CLOEXEC));
    const auto gzip = start_program({"/usr/bin/env", "gzip", "-dc"}, own_environment(),
                                    pipe.write_end.number(), nowhere.number(), false, input);
    if (!gzip) {
        return gzip.error();
    }
    pipe.write_end.close();
    auto events = scan(pipe.read_end.number(), name, period);
    pipe.read_end.close();
    int status = 0;
    ::waitpid(*gzip, &status, 0);
    return status == 0 || !events ? events
                                  : unreadable_log(name, "it is damaged, or gzip is not installed");
}

Result<Events> scan_file(const std::string& name, const Period& period) {
    if (name == "-") {
        return scan(STDIN_FILENO, "standard input", period);
    }
    const Descriptor file(::open(name.c_str(), O_RDONLY | O_CLOEXEC));
    if (file.number() < 0) {
        return unreadable_log(name, std::generic_category().message(errno));
    }
    return (to_lower(name).ends_with(".gz") ? scan_compressed : scan)(file.number(), name, period);
}

Result<std::set<std::string>> files_below(const std::string& directory) {
    constexpr std::size_t k_max_entries = 10'000;
    std::set<std::string> files;
    std::error_code error;
    std::size_t entries = 0;
    for (fs::recursive_directory_iterator entry(directory, error), end; entry != end && !error;
         entry.increment(error)) {
        if (++entries > k_max_entries) {
            return unreadable_log(
                directory, "it has more than 10,000 entries. Name the directories of the logs");
        }
        if (std::error_code ignored; entry->is_regular_file(ignored)) {
            files.insert(entry->path().string());
        }
    }
    return error ? Result<std::set<std::string>>(unreadable_log(directory, error.message()))
                 : files;
}

bool has_word(std::string_view text, std::string_view word) {
    const std::size_t begin = text.rfind(word);
    const auto is_border = [&](std::size_t at) {
        return at >= text.size() || (!is_letter(text[at]) && !is_digit(text[at]));
    };
    return begin != std::string_view::npos && is_border(begin - 1) &&
           is_border(begin + word.size());
}

/// PostgreSQL does not log the name of its member, and Patroni does so only at the level INFO.
class Owners {
public:
    explicit Owners(const Events& events) {
        for (const Event& event : events) {
            if (is_of_postgres(event.kind)) {
                directories_.insert(directory_of(event.file));
            }
            if (!event.member.empty()) {
                named_.emplace(fs::absolute(event.file).lexically_normal(), event.member);
                names_.insert(event.member);
            }
            if (!event.subject.empty() && event.kind != Kind::dcs_endpoint) {
                names_.insert(event.subject);
            }
        }
    }

    /// Tries the other logs of its directory, a name in its path, and the directories above it.
    /// Returns an empty name if the log is among those of several members.
    std::string of(const std::string& file) const {
        const fs::path directory = directory_of(file);
        std::string name = only_member_below(directory);
        for (const std::string& known : names_) {
            name = name.empty() && has_word(file, known) ? known : name;
        }
        if (name.empty() && !members_with(directory / "").empty()) {
            return member_with_similar_file(directory / fs::path(file).filename());
        }
        name = name.empty() ? only_member_below(directory.parent_path()) : name;
        return name.empty() ? own_part(directory) : name;
    }

private:
    static fs::path directory_of(const std::string& file) {
        return fs::absolute(file).lexically_normal().parent_path();
    }

    /// Returns the first part of the path in which the directories of PostgreSQL's logs differ.
    std::string own_part(const fs::path& directory) const {
        if (directories_.size() < 2) {
            return (directories_.empty() ? directory : *directories_.begin()).filename();
        }
        const fs::path& first = *directories_.begin();
        const fs::path& last = *directories_.rbegin();
        const auto common =
            std::mismatch(first.begin(), first.end(), last.begin(), last.end()).first;
        const auto depth = std::distance(first.begin(), common);
        return depth < std::distance(directory.begin(), directory.end())
                   ? *std::next(directory.begin(), depth)
                   : directory.filename();
    }

    /// Returns the members that have a log whose path has this beginning.
    std::set<std::string> members_with(const std::string& beginning) const {
        std::set<std::string> members;
        for (const auto& [path, member] : named_) {
            if (path.starts_with(beginning)) {
                members.insert(member);
            }
        }
        return members;
    }

    std::string only_member_below(const fs::path& directory) const {
        const auto members = members_with(directory / "");
        return members.size() == 1 ? *members.begin() : "";
    }

    /// "host1-postgresql.log" belongs to "host1-patroni.log".
    std::string member_with_similar_file(std::string path) const {
        while (members_with(path).empty()) {
            path.pop_back();
        }
        const auto members = members_with(path);
        return members.size() == 1 ? *members.begin() : "";
    }

    std::set<std::pair<std::string, std::string>> named_;
    std::set<std::string> names_;
    std::set<fs::path> directories_;  ///< Those with a log of PostgreSQL.
};

void name_members(Logs& logs) {
    const Owners owners(logs.events);
    std::map<std::string, std::string> by_file;
    for (Event& event : logs.events) {
        if (event.member.empty()) {
            const auto [found, is_new] = by_file.try_emplace(event.file);
            event.member = found->second = is_new ? owners.of(event.file) : found->second;
        }
    }
    for (const auto& [file, member] : by_file) {
        if (member.empty()) {
            logs.unread.push_back(
                unreadable_log(file, "its member is unknown. Use one directory for each member")
                    .message);
        }
    }
    std::erase_if(logs.events, [](const Event& event) { return event.member.empty(); });
}

}  // namespace

Result<Logs> read_log_files(const std::vector<std::string>& paths, const Period& period) {
    Logs logs;
    for (const std::string& path : paths) {
        std::error_code ignored;
        const bool is_directory = fs::is_directory(path, ignored);
        const auto files = is_directory ? files_below(path) : std::set{path};
        if (!files) {
            return files.error();
        }
        for (const std::string& file : *files) {
            auto events = scan_file(file, period);
            if (events) {
                std::ranges::move(*events, std::back_inserter(logs.events));
            } else if (!is_directory) {
                return Error{.kind = ErrorKind::config, .message = events.error().message};
            } else if (events.error().kind != ErrorKind::not_found) {
                logs.unread.push_back(events.error().message);
            }
            if (logs.events.size() > k_max_events) {
                return unreadable_log(
                    file, "the logs have more than 100,000 events. Select a shorter period");
            }
        }
    }
    name_members(logs);
    return logs;
}

}  // namespace patroni::postmortem
