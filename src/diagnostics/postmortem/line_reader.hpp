// Decides whether a line is a message of Patroni, PostgreSQL or systemd.
#pragma once

#include "postmortem/log_line.hpp"
#include "postmortem/messages.hpp"

#include <optional>
#include <string_view>

namespace patroni::postmortem {

struct Reading {
    enum class Result : std::uint8_t {
        event,
        irrelevant,      ///< The words are part of a statement or a traceback, or do not matter.
        not_understood,  ///< It may be an event, but has an unknown form or no time.
    };

    Result result;
    Meaning meaning = {Kind::line};
    std::optional<LogTime> time = {};
    std::optional<LogTime> commit_time = {};  ///< Only for `Kind::last_commit`.
};

/// The line has the text of `message`.
Reading read_line(const LogLine& line, const Message& message, WallTime near);

/// Returns who has written any line, as far as its form tells.
std::optional<Writer> writer_of(const LogLine& line);

/// True if the text begins a record of PostgreSQL's csvlog.
bool is_csv_record(std::string_view text);

}  // namespace patroni::postmortem
