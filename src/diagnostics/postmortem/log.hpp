#pragma once

#include "base/read.hpp"
#include "postmortem/event.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::postmortem {

enum class Program : std::uint8_t { patroni, postgres, systemd, other };

/// A time from `begin` to `end`, both included.
struct Span {
    WallTime begin = WallTime::min();
    WallTime end = WallTime::max();

    bool contains(WallTime time) const { return time >= begin && time <= end; }
};

/// The lines of one program on one host in one file. No line between its first and its last event
/// is missing, unless `is_whole` is false. Texts are untrusted.
struct Log {
    std::string file = {};
    std::string origin = {};  ///< The host, container or pod in the prefix of its lines, or empty.
    std::string member = {};  ///< Empty while it is unknown.
    Program program = Program::other;
    bool has_info = false;  ///< Patroni has logged at the level INFO.
    bool is_whole = true;
    std::uint64_t lines_not_understood = 0;
    Events events = {};

    /// False if it has nothing but its first and its last line.
    bool has_message() const;
};

struct Logs {
    std::vector<Log> logs = {};
    std::vector<std::string> unread = {};  ///< What was left out, and why. Escaped sentences.

    /// Adds the result of a read. `name` is escaped, and tells what was read.
    void add(const std::string& name, const Read<std::vector<Log>>& read);
    void add(Logs more);
};

}  // namespace patroni::postmortem
