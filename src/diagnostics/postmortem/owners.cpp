#include "postmortem/owners.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace patroni::postmortem {
namespace {

using Path = std::filesystem::path;
using Names = std::set<std::string>;

std::string only_one(const Names& names) {
    return names.size() == 1 ? *names.begin() : "";
}

/// Returns the position after the last place at which the text has this whole word, or 0.
std::size_t end_of_word(std::string_view text, std::string_view word) {
    const auto is_border = [&](std::size_t at) {
        return at >= text.size() || (!is_letter(text[at]) && !is_digit(text[at]));
    };
    const std::size_t begin = text.rfind(word);
    const bool is_word =
        begin != std::string_view::npos && is_border(begin - 1) && is_border(begin + word.size());
    return is_word ? begin + word.size() : 0;
}

/// Returns the names in the order in which the log has them, without repetitions in a row.
std::vector<std::string> speakers_of(const Log& log) {
    std::vector<std::string> names;
    for (const Event& event : log.events) {
        if (!event.member.empty() && (names.empty() || names.back() != event.member)) {
            names.push_back(event.member);
        }
    }
    return names;
}

/// In logs that were joined with `cat`, a line belongs to a member if it stands between two lines
/// that name that member.
std::vector<Log> split_joined_file(const std::vector<Log>& of_file) {
    std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> lines_of;
    for (const Log& log : of_file) {
        for (const Event& event : log.events) {
            if (!event.member.empty()) {
                lines_of.try_emplace(event.member, event.line, 0).first->second.second = event.line;
            }
        }
    }
    std::vector<Log> parts;
    for (const auto& [member, lines] : lines_of) {
        for (Log part : of_file) {
            part.member = member;
            std::erase_if(part.events, [range = lines](const Event& event) {
                return event.line < range.first || event.line > range.second;
            });
            parts.push_back(std::move(part));
        }
    }
    return parts;
}

/// Names the logs that have one name in their own lines, or in the same stream.
Logs name_by_words(std::vector<Log> logs) {
    constexpr std::size_t k_max_joined = 64;
    std::map<std::pair<std::string, std::string>, std::vector<Log>> streams;
    for (Log& log : logs) {
        streams[{log.file, log.origin}].push_back(std::move(log));
    }
    Logs named;
    for (auto& [stream, parts] : streams) {
        std::vector<std::string> speakers;
        for (const Log& log : parts) {
            std::ranges::copy(speakers_of(log), std::back_inserter(speakers));
        }
        speakers.erase(std::unique(speakers.begin(), speakers.end()), speakers.end());
        const Names names(speakers.begin(), speakers.end());
        const std::string file = escape_untrusted(stream.first);
        const std::string remedy =
            "Pass one file for each member, or lines that begin with their host";
        if (names.size() <= 1) {
            for (Log& log : parts) {
                log.member = only_one(names);
            }
            named.add({std::move(parts)});
        } else if (names.size() == speakers.size() && names.size() <= k_max_joined) {
            named.add(file,
                      {split_joined_file(parts), Gap{"it has the logs of several members, and the "
                                                     "lines at their borders have no known owner",
                                                     remedy}});
        } else {
            named.add(file, Gap{"it mixes the lines of several members", remedy});
        }
    }
    return named;
}

Path path_of(const Log& log) {
    return std::filesystem::absolute(log.file).lexically_normal();
}

/// True for "postgresql", "pg_log" and "data", but not for the name of a host, such as "patroni2".
bool is_named_after_program(const std::string& name) {
    constexpr std::array<std::string_view, 8> k_words = {
        "postgres", "postgresql", "patroni", "pg", "pgdata", "data", "log", "logs"};
    std::string lower = to_lower(name);
    std::ranges::replace(lower, '-', '_');
    return std::ranges::all_of(split(lower, '_'), [&](std::string_view word) {
        return std::ranges::count(k_words, word) > 0;
    });
}

/// "db1" and "db2" are two members, while "host1" can be either of them.
bool are_siblings(std::string one, std::string other) {
    std::erase_if(one, is_digit);
    std::erase_if(other, is_digit);
    return one == other;
}

/// Returns "host1-" for "host1-patroni.log.2", and nothing for "postgresql-Mon.log" or "pg.log".
std::string host_part(const Path& path) {
    const std::string name = to_lower(path.filename().string());
    const std::size_t program = std::min(name.find("patroni"), name.find("postgres"));
    return program == std::string::npos ? "" : name.substr(0, program);
}

class Owners {
public:
    explicit Owners(const std::vector<Log>& logs) {
        for (const Log& log : logs) {
            for (const Event& event : log.events) {
                if (!event.holder().empty()) {
                    known_.emplace(event.holder());
                }
            }
            if (log.has_message()) {
                origins_in_[log.file].insert(log.origin);
            }
            if (!log.member.empty()) {
                add_named(log);
            } else if (log.has_message() && log.origin.empty()) {
                unnamed_[path_of(log).parent_path()].push_back(&log);
            }
        }
        for (const auto& [directory, unnamed] : unnamed_) {
            if (has_several_servers(unnamed)) {
                of_several_servers_.insert(directory);
            }
        }
    }

    /// Returns the name of a member in Patroni; empty if nothing tells it.
    std::string member_of(const Log& log) const {
        if (!log.origin.empty()) {
            const auto same_host = by_origin_.find(log.origin);
            std::string name = same_host != by_origin_.end() ? only_one(same_host->second)
                                                             : last_name_in(log.origin);
            if (!name.empty() || has_several_origins(log)) {
                return name;
            }
        }
        const Path path = path_of(log);
        if (std::string name = last_name_in(path.filename().string()); !name.empty()) {
            return name;
        }
        if (const auto beside = by_directory_.find(path.parent_path());
            beside != by_directory_.end()) {
            return of_several_servers_.contains(path.parent_path()) && host_part(path).empty()
                       ? ""
                       : member_with_similar_file(path, beside->second);
        }
        if (std::string name = last_name_in(Path(log.file).parent_path().string()); !name.empty()) {
            return name;
        }
        return member_of_same_host(path.parent_path());
    }

    /// Returns a word that keeps this server apart from the others; empty if it could be a member
    /// that the other logs know by another name.
    std::string label_of(const Log& log) const {
        const std::string label = log.origin.empty() ? label_of_file(path_of(log)) : log.origin;
        const auto may_be_it = [&](const std::string& name) {
            return !with_log_.contains(name) && !are_siblings(name, label);
        };
        return std::ranges::any_of(known_, may_be_it) ? "" : label;
    }

private:
    /// The members in one directory, by the `host_part` of their files.
    using Files = std::map<std::string, Names>;

    void add_named(const Log& log) {
        known_.insert(log.member);
        with_log_.insert(log.member);
        by_origin_[log.origin].insert(log.member);
        const Path path = path_of(log);
        by_directory_[path.parent_path()][host_part(path)].insert(log.member);
    }

    std::string label_of_file(const Path& path) const {
        if (by_directory_.contains(path.parent_path())) {
            return {};
        }
        if (path.filename() == "standard input") {
            return "unnamed";
        }
        return of_several_servers_.contains(path.parent_path()) ? path.stem().string()
                                                                : own_part(path.parent_path());
    }

    bool has_several_origins(const Log& log) const {
        const auto origins = origins_in_.find(log.file);
        return origins != origins_in_.end() && origins->second.size() > 1;
    }

    std::string last_name_in(std::string_view text) const {
        std::pair<std::size_t, std::size_t> best;  // The end of the name, and its length.
        std::string found;
        for (const std::string& name : known_) {
            if (const std::pair place(end_of_word(text, name), name.size());
                place.first > 0 && place > best) {
                best = place;
                found = name;
            }
        }
        return found;
    }

    /// "postgresql.log" belongs to the "patroni.log" beside it, and "host1-postgresql.log" to
    /// "host1-patroni.log".
    static std::string member_with_similar_file(const Path& path, const Files& files) {
        const auto same = files.find(host_part(path));
        return same != files.end() ? only_one(same->second) : "";
    }

    /// "/var/log/postgresql" belongs to "/var/log/patroni", but "host2" does not belong to "host1".
    std::string member_of_same_host(Path directory) const {
        while (true) {
            Names members;
            for (const auto& [other, files] : by_directory_) {
                if ((other / "").string().starts_with((directory / "").string())) {
                    members.insert(files.begin()->second.begin(), files.begin()->second.end());
                }
            }
            if (!members.empty() || !is_named_after_program(directory.filename())) {
                return only_one(members);
            }
            directory = directory.parent_path();
        }
    }

    /// Rotated files of one server follow each other. Those of two servers cover the same time.
    /// But PostgreSQL also writes to the output of its Patroni, for example if its disk is full.
    static bool has_several_servers(const std::vector<const Log*>& logs) {
        constexpr std::size_t k_max_servers = 64;
        constexpr std::chrono::days k_week_of_one_name{6};  // "postgresql-Mon.log" is used again.
        if (logs.size() > k_max_servers) {
            return false;
        }
        Names of_patroni;
        for (const Log* log : logs) {
            if (log->program == Program::patroni) {
                of_patroni.insert(log->file);
            }
        }
        for (const Log* one : logs) {
            const Span span{one->events.front().time + k_slack, one->events.back().time - k_slack};
            const auto is_simultaneous = [&](const Log* other) {
                return one->program == Program::postgres && other->program == Program::postgres &&
                       Path(other->file).stem() != Path(one->file).stem() &&
                       of_patroni.contains(one->file) == of_patroni.contains(other->file) &&
                       std::ranges::any_of(other->events, [&](const Event& event) {
                           return span.contains(event.time);
                       });
            };
            if (span.end - span.begin < k_week_of_one_name &&
                std::ranges::any_of(logs, is_simultaneous)) {
                return true;
            }
        }
        return false;
    }

    /// Returns the part of the path in which the directories differ, or else the last one that is
    /// not named after a program.
    std::string own_part(const Path& directory) const {
        std::vector<std::string> parts;
        for (const Path& part : directory) {
            parts.push_back(part);
        }
        std::size_t common = parts.size();
        for (const auto& [other, logs] : unnamed_) {
            const auto differs =
                std::mismatch(directory.begin(), directory.end(), other.begin(), other.end()).first;
            if (differs != directory.end() && !is_named_after_program(*differs)) {
                common = std::min(
                    common, static_cast<std::size_t>(std::distance(directory.begin(), differs)));
            }
        }
        if (common < parts.size()) {
            return parts[common];
        }
        const auto own = std::find_if_not(parts.rbegin(), parts.rend(), is_named_after_program);
        return own != parts.rend() && *own != "/" ? *own : "unnamed";
    }

    Names known_;     ///< All members that the logs name.
    Names with_log_;  ///< Those that name themselves.
    std::map<std::string, Names> by_origin_;
    std::map<std::string, Names> origins_in_;  ///< By file.
    std::map<Path, Files> by_directory_;
    std::map<Path, std::vector<const Log*>> unnamed_;  ///< By directory.
    std::set<Path> of_several_servers_;  ///< Directories, judged by their unnamed logs.
};

}  // namespace

void name_owners(Logs& logs) {
    Logs named = name_by_words(std::exchange(logs.logs, {}));
    const Owners owners(named.logs);
    Names refused;
    for (Log log : named.logs) {
        if (log.member.empty()) {
            log.member = owners.member_of(log);
        }
        if (log.member.empty() && log.has_message()) {
            log.member = owners.label_of(log);
        }
        if (!log.member.empty()) {
            logs.logs.push_back(std::move(log));
        } else if (log.has_message()) {
            refused.insert(escape_untrusted(log.file) +
                           (log.origin.empty() ? "" : ", the lines of " + shown_word(log.origin)));
        }
    }
    logs.add({.unread = std::move(named.unread)});
    for (const std::string& name : refused) {
        logs.add(name, Gap{"its member is unknown",
                           "Put the logs of each member into a directory with its name"});
    }
}

}  // namespace patroni::postmortem
