#include "postmortem/log_scanner.hpp"

#include "base/text.hpp"
#include "doctor/log_records.hpp"
#include "postmortem/log_time.hpp"

#include <algorithm>
#include <chrono>
#include <cstring>
#include <utility>

namespace patroni::postmortem {
namespace {

constexpr std::size_t k_read_of_line = 4096;
constexpr std::ptrdiff_t k_csv_commas = 13;  ///< Before the message.
constexpr std::uint64_t k_max_line_bytes = std::uint64_t{64} << 20U;

/// Searches all messages at the same time (Wu and Manber). The last four bytes of a window tell how
/// far it can move, so most bytes of a line are never read.
class MessageSearch {
public:
    MessageSearch() {
        shifts_.fill(k_window - k_block + 1);
        for (const Message& message : messages()) {
            for (std::size_t end = k_block; end <= k_window; ++end) {
                std::uint8_t& shift = shifts_[hash(message.text, end)];
                shift = std::min(shift, static_cast<std::uint8_t>(k_window - end));
            }
        }
    }

    /// Returns the first message in the line with its position; nullptr if there is none.
    std::pair<const Message*, std::size_t> find(std::string_view line) const {
        for (std::size_t end = k_window; end <= line.size();) {
            const std::uint8_t shift = shifts_[hash(line, end)];
            const std::string_view rest = line.substr(end - k_window);
            for (const Message& message : shift == 0 ? messages() : std::span<const Message>()) {
                if (rest.front() == message.text.front() && rest.starts_with(message.text)) {
                    return {&message, end - k_window};
                }
            }
            end += std::max<std::size_t>(shift, 1);
        }
        return {nullptr, 0};
    }

private:
    static constexpr std::size_t k_window = 12;  ///< No message is shorter.
    static constexpr std::size_t k_block = sizeof(std::uint32_t);

    static std::uint16_t hash(std::string_view text, std::size_t end) {
        std::uint32_t block = 0;
        std::memcpy(&block, text.data() + end - k_block, k_block);
        return static_cast<std::uint16_t>((block * 2654435761U) >> 18U);
    }

    std::array<std::uint8_t, std::size_t{1} << 14U> shifts_ = {};
};

std::string_view word_at(std::string_view text, std::string_view ends) {
    return text.substr(0, std::min(text.find_first_of(ends), std::size_t{100}));
}

/// Returns the text between `before` and one of `ends`; empty if there is none.
std::string_view word_after(std::string_view text, std::string_view before, std::string_view ends) {
    const std::size_t position = text.find(before);
    return position == std::string_view::npos
               ? ""
               : word_at(text.substr(position + before.size()), ends);
}

/// A client can put the words of any message into a statement, which PostgreSQL then logs.
bool is_from_patroni(std::string_view before, std::string_view line) {
    const bool is_csv = !line.starts_with('{') && std::ranges::count(before, ',') >= k_csv_commas;
    if (is_csv || contains(before, ":  ") || contains(before, "\"error_severity\"")) {
        return false;
    }
    return contains(before, "INFO") || contains(before, "WARNING") || contains(before, "ERROR") ||
           contains(line, "\"levelname\"") || contains(before, " systemd[1]: ");
}

/// With RAISE LOG, a session can log any text. Only a plain log does not name the type of process.
bool is_of_session(const doctor::LogRecord& record, std::string_view before) {
    const std::size_t at = before.find('@');
    const bool has_user = at != std::string_view::npos && at > 0 && is_letter(before[at - 1]);
    return record.process.empty() ? has_user && contains(before.substr(at), "LOG:  ")
                                  : record.process == "client backend";
}

std::optional<std::string> postgres_message(std::string_view line, std::string_view before,
                                            const Message& message) {
    const std::string_view beginning = word_at(message.text, "\"\\");
    for (doctor::LogRecord& record : doctor::read_records(line)) {
        const bool is_of_server = (record.severity == "LOG" && !is_of_session(record, before)) ||
                                  record.severity == "FATAL" || record.severity == "PANIC";
        if (is_of_server && record.message.starts_with(beginning)) {
            return std::move(record.message);
        }
    }
    return std::nullopt;
}

Kind kind_of_failed_request(std::string_view text) {
    if (contains(text, "ConnectTimeoutError") || contains(text, "No route to host")) {
        return Kind::api_unreachable;
    }
    return contains(text, "Connection refused") ? Kind::api_refused
           : contains(text, "timed out")        ? Kind::api_silent
                                                : Kind::api_failed;
}

/// Of a member that follows no leader. `text` is the message after "no action. I am (".
Kind kind_of_heartbeat(std::string_view text) {
    if (contains(text, "the leader with the lock")) {
        return Kind::leads;
    }
    if (contains(text, "the standby leader with the lock")) {
        return Kind::leads_standby_cluster;
    }
    return contains(text, "), ") ? Kind::name : Kind::paused;
}

bool is_heartbeat(Kind kind) {
    return kind == Kind::leads || kind == Kind::follows || kind == Kind::leads_standby_cluster;
}

/// These come in each HA loop, or from each session, as long as the trouble lasts.
bool is_repeated(Kind kind) {
    return kind == Kind::dcs_endpoint || kind == Kind::dcs_lost || kind == Kind::crash ||
           kind == Kind::stream_broken || kind == Kind::stream_ended || kind == Kind::diverged;
}

}  // namespace

Error unreadable_log(const std::string& file, const std::string& reason) {
    return Error{.kind = ErrorKind::config,
                 .message = "cannot read the log " + escape_untrusted(file) + ": " + reason};
}

bool LogScanner::add(std::string_view part) {
    if (line_number_ == 0 &&
        line_bytes_ == 0) {  // The option copytruncate of logrotate leaves zeros.
        part.remove_prefix(std::min(part.find_first_not_of('\0'), part.size()));
        if (part.starts_with("\xff\xfe") || part.starts_with("\xfe\xff")) {
            error_ = "it is UTF-16 text. Save it as UTF-8";
        } else if (contains(part.substr(0, 256), std::string_view("\0", 1))) {
            error_ =
                "it is a binary file. Pass a text log; for the journal, that of journalctl -u "
                "patroni";
        }
    }
    while (error_.empty() && !part.empty()) {
        const std::size_t end = part.find('\n');
        if (end != std::string_view::npos && line_bytes_ == 0) {
            read_line(part.substr(0, std::min(end, k_read_of_line)));
        } else {
            line_ += part.substr(0, std::min(end, k_read_of_line - line_.size()));
            line_bytes_ += std::min(end, part.size());
            if (line_bytes_ > k_max_line_bytes) {
                error_ = "line " + std::to_string(line_number_ + 1) + " is longer than 64 MB";
            } else if (end != std::string_view::npos) {
                read_line(std::exchange(line_, {}));
                line_bytes_ = 0;
            }
        }
        part.remove_prefix(end == std::string_view::npos ? part.size() : end + 1);
    }
    return error_.empty();
}

Result<Events> LogScanner::finish() {
    if (error_.empty() && line_bytes_ > 0) {
        add("\n");
    }
    if (error_.empty() && line_number_ > 0 && !last_time_) {
        error_ =
            "it has no time stamps. Add %(asctime)s to log.format of Patroni, and %m to "
            "log_line_prefix";
    }
    if (!error_.empty()) {
        Error error = unreadable_log(options_.file, error_);
        error.kind =
            line_number_ > 0 && !last_time_ && !has_message_ ? ErrorKind::not_found : error.kind;
        return error;
    }
    const auto named = std::ranges::find_if_not(events_, &std::string::empty, &Event::member);
    const std::string first_name = named != events_.end() ? named->member : member_;
    std::for_each(events_.begin(), named, [&](Event& event) { event.member = first_name; });
    return std::move(events_);
}

void LogScanner::read_line(std::string_view line) {
    static const MessageSearch search;
    ++line_number_;
    if (options_.is_numbered) {
        const std::string_view number = word_at(line, ":");
        line_number_ = parse_integer<std::uint64_t>(number).value_or(0);
        line.remove_prefix(std::min(number.size() + 1, line.size()));
    }
    if (!last_time_) {
        if (const auto found = find_time(line, options_.now)) {
            last_time_ = found->time;
            is_csv_ = !options_.is_numbered && is_digit(line.front()) &&
                      std::ranges::count(line, ',') >= k_csv_commas;
        }
    }
    const bool is_continuation = is_in_field_;
    if (is_csv_) {
        // The end of a long line was not read. It usually closes its field.
        is_in_field_ = line.size() < k_read_of_line &&
                       is_in_field_ != (std::ranges::count(line, '"') % 2 == 1);
    }
    const auto [message, position] = search.find(line);
    if (message != nullptr && !is_continuation) {
        has_message_ = true;
        read_message(line, position, *message);
    }
}

void LogScanner::read_message(std::string_view line, std::size_t position, const Message& message) {
    Kind kind = message.kind;
    const std::string_view before = line.substr(0, position);
    const std::string_view after = line.substr(position + message.text.size());
    const WallTime near = last_time_.value_or(options_.now);
    auto time = find_time(before, near);
    std::string_view subject;
    if (contains(before, "\t")) {
        return;  // PostgreSQL continues a statement with a tab.
    }
    if (is_of_postgres(kind)) {
        const auto text = postgres_message(line, before, message);
        if (!text || (kind == Kind::diverged && !contains(*text, "forked off"))) {
            return;
        }
        time = kind == Kind::last_commit ? find_time(*text, near) : time;
    } else if (is_csv_ || !is_from_patroni(before, line)) {
        return;
    } else if (kind == Kind::name) {
        member_ = word_after(after, "; I am ", "\"\r");
        return;
    } else if (kind == Kind::follows) {
        member_ = word_at(after, ")");
        subject = word_after(after, "following a leader (", ")");
        kind = subject.empty() ? kind_of_heartbeat(after) : Kind::follows;
    } else if (kind == Kind::api_failed) {
        subject = word_at(after, ":");
        kind = kind_of_failed_request(after);
    } else if (kind == Kind::dcs_endpoint) {
        subject = after.starts_with("http") ? word_at(after, " ") : "?";
        subject.remove_prefix(subject.rfind('@') + 1);  // It could have a password.
    }
    time = time ? time : find_time(line, near);  // The order of the fields in JSON is free.
    if (time && kind != Kind::name && is_kept(kind, time->time, subject)) {
        events_.push_back({kind, time->time, time->has_zone, member_, std::string(subject),
                           options_.file, line_number_});
        last_of_kind_.at(static_cast<std::size_t>(kind)) = events_.size();
    }
}

bool LogScanner::is_kept(Kind kind, WallTime time, std::string_view subject) {
    constexpr std::chrono::hours k_max_zone{15};
    constexpr std::chrono::seconds k_repetition{10};
    last_time_ = time;
    if (time + k_max_zone < options_.period.since || time - k_max_zone > options_.period.until) {
        return false;
    }
    const auto is_same = [&](const Event& event) {
        return event.kind == kind && event.subject == subject && event.member == member_;
    };
    const std::size_t size = events_.size();
    if (is_heartbeat(kind) && size >= 2 && is_same(events_[size - 1]) &&
        is_same(events_[size - 2])) {
        events_.back().time = time;
        events_.back().line = line_number_;
        return false;
    }
    const std::size_t last = last_of_kind_.at(static_cast<std::size_t>(kind));
    if (is_repeated(kind) && last > 0 && is_same(events_[last - 1]) &&
        time - events_[last - 1].time < k_repetition) {
        return false;
    }
    if (size >= k_max_events) {
        error_ = "it has more than 100,000 events. Select a shorter period";
    }
    return error_.empty();
}

}  // namespace patroni::postmortem
