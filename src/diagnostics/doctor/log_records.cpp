#include "doctor/log_records.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <patroni/types/timestamp.hpp>

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <utility>

namespace patroni::doctor {
namespace {

constexpr std::size_t k_max_message = 2000;
constexpr std::size_t k_max_part = 4000;

constexpr std::array<std::string_view, 13> k_labels = {
    "LOG",   "FATAL",  "PANIC", "ERROR",   "WARNING",   "NOTICE", "INFO",
    "DEBUG", "DETAIL", "HINT",  "CONTEXT", "STATEMENT", "QUERY"};

std::int64_t number_of(std::string_view text) {
    return parse_integer<std::int64_t>(text).value_or(0);
}

/// Prefixes have "[123]" or "[123-4]", or else "123", "123:" or "pid=123". A date has two dashes.
std::int64_t pid_in(std::string_view prefix) {
    for (const std::string_view part :
         split(prefix.substr(std::min(prefix.find('['), prefix.size())), '[')) {
        const auto numbers = split(part.substr(0, part.find(']')), '-');
        if (numbers.size() <= 2 && number_of(numbers.front()) > 0) {
            return number_of(numbers.front());
        }
    }
    for (std::string_view word : split(prefix, ' ')) {
        word.remove_prefix(word.starts_with("pid=") ? 4 : 0);
        word.remove_suffix(word.ends_with(':') || word.ends_with(',') ? 1 : 0);
        if (!word.empty() && is_digit(word.front()) && number_of(word) > 0) {
            return number_of(word);
        }
    }
    return 0;
}

std::string_view without_sqlstate(std::string_view message) {
    constexpr std::size_t k_size = 5;
    const auto is_of_state = [](char c) { return is_digit(c) || (c >= 'A' && c <= 'Z'); };
    const bool has_state = message.size() > k_size && message.substr(k_size).starts_with(": ") &&
                           std::ranges::all_of(message.substr(0, k_size), is_of_state);
    return message.substr(has_state ? k_size + 2 : 0);
}

/// Returns the zone in "2026-12-23 05:08:01.123 CET [7]".
std::string zone_of(std::string_view line) {
    const auto words = split(line.substr(0, 40), ' ');
    if (words.size() < 3 || std::ranges::count(words[0], '-') != 2 || time_of(line).empty()) {
        return {};
    }
    const std::string_view word = words[2];
    const bool is_offset = word.starts_with('+') || word.starts_with('-');
    const std::string_view zone = word.substr(
        0, word.find_first_not_of(is_offset ? "+-0123456789" : "ABCDEFGHIJKLMNOPQRSTUVWXYZ"));
    return zone.size() > 2 && std::ranges::count(k_labels, zone) == 0 ? std::string(zone) : "";
}

bool is_replication_command(std::string_view statement) {
    return statement.starts_with("START_REPLICATION ") || statement.starts_with("BASE_BACKUP") ||
           statement.starts_with("TIMELINE_HISTORY ") ||
           statement.starts_with("CREATE_REPLICATION_SLOT ");
}

/// Follows `log_line_prefix`. A value ends at the character that follows its escape there.
void read_client_by(std::string_view setting, std::string_view prefix, LogRecord& record) {
    while (!setting.empty() && !prefix.empty()) {
        if (setting.size() < 2 || setting.front() != '%') {
            if (setting.front() != prefix.front()) {
                return;
            }
            setting.remove_prefix(1);
            prefix.remove_prefix(1);
            continue;
        }
        const char escape = setting[1];
        setting.remove_prefix(setting.substr(2).starts_with("%q") ? 4 : 2);
        const bool is_time = escape == 't' || escape == 'm' || escape == 's';
        const std::size_t zone = is_time ? prefix.find(' ', prefix.find(':')) + 1 : 0;
        const std::string_view value =
            prefix.substr(0, escape == 'q' ? 0 : prefix.find_first_of(setting.substr(0, 1), zone));
        if ((escape == 'u' || escape == 'd') && value != "[unknown]") {
            (escape == 'u' ? record.user : record.database) = value;
        }
        prefix.remove_prefix(value.size());
    }
}

/// The usual prefixes have "app@shop", or "user=app,db=shop".
void read_client(std::string_view prefix, LogRecord& record) {
    std::string words(prefix);
    std::ranges::replace_if(words, [](char c) { return c == ',' || c == ':'; }, ' ');
    for (const std::string_view word : split(words, ' ')) {
        if (word.starts_with("user=")) {
            record.user = word.substr(word.find('=') + 1);
        } else if (word.starts_with("db=")) {
            record.database = word.substr(word.find('=') + 1);
        } else if (contains(word, "@") && word.find_first_of("=[") == std::string_view::npos) {
            record.user = word.substr(0, word.rfind('@'));
            record.database = word.substr(word.rfind('@') + 1);
        }
    }
}

/// The first label counts, because a client can put a later one into its statement.
std::optional<LogRecord> plain_record(std::string_view line, std::string_view line_prefix) {
    constexpr std::string_view k_after_label = ":  ";
    for (std::size_t end = line.find(k_after_label); end != std::string_view::npos;
         end = line.find(k_after_label, end + 1)) {
        const std::string_view prefix = line.substr(0, end);
        const auto* label = std::ranges::find_if(
            k_labels, [&](std::string_view one) { return prefix.ends_with(one); });
        if (label != k_labels.end()) {
            const auto message = without_sqlstate(line.substr(end + k_after_label.size()));
            LogRecord record{.severity = std::string(*label),
                             .message = std::string(message),
                             .time = time_of(line),
                             .pid = pid_in(prefix),
                             .zone = zone_of(line)};
            read_client(prefix.substr(0, end - label->size()), record);
            if (record.database.empty()) {
                read_client_by(line_prefix, prefix.substr(0, end - label->size()), record);
            }
            return record;
        }
    }
    return std::nullopt;
}

std::vector<std::string> csv_fields(std::string_view line) {
    std::vector<std::string> fields(1);
    bool is_quoted = false;
    char before = 0;
    for (const char c : line) {
        is_quoted = is_quoted != (c == '"');
        if (c == ',' && !is_quoted) {
            fields.emplace_back();
        } else if (c != '"' || (is_quoted && before == '"')) {  // A quote in a field is doubled.
            fields.back() += c;
        }
        before = c;
    }
    return fields;
}

std::optional<LogRecord> csv_record(std::string_view line) {
    enum Column : std::size_t {
        user = 1,
        database = 2,
        pid = 3,
        severity = 11,
        message = 13,
        detail = 14,
        hint = 15,
        context = 18,
        statement = 19,
        process = 23
    };
    auto fields = csv_fields(line);
    if (fields.size() <= message || std::ranges::count(k_labels, fields[severity]) == 0 ||
        contains(fields.front(), ":  ")) {
        return std::nullopt;
    }
    fields.resize(process + 1);
    return LogRecord{.severity = fields[severity],
                     .message = fields[message],
                     .time = time_of(line),
                     .pid = number_of(fields[pid]),
                     .process = fields[process],
                     .detail = fields[detail],
                     .hint = fields[hint],
                     .zone = zone_of(line),
                     .user = fields[user],
                     .database = fields[database],
                     .statement = fields[statement],
                     .context = fields[context]};
}

std::optional<LogRecord> json_record(std::string_view line) {
    const auto document = codec::parse_json(line);
    if (!document || document->find("error_severity") == nullptr) {
        return std::nullopt;
    }
    const auto text = std::bind_front(&codec::text_field, std::cref(*document));
    return LogRecord{.severity = text("error_severity"),
                     .message = text("message"),
                     .time = time_of(text("timestamp")),
                     .pid = codec::int_field(*document, "pid").value_or(0),
                     .process = text("backend_type"),
                     .detail = text("detail"),
                     .hint = text("hint"),
                     .zone = zone_of(text("timestamp")),
                     .user = text("user"),
                     .database = text("dbname"),
                     .statement = text("statement"),
                     .context = text("context")};
}

/// Returns the field of a message for a label such as DETAIL; nullptr for a level.
std::string* part_of(LogRecord& message, std::string_view label) {
    using Part = std::pair<std::string_view, std::string LogRecord::*>;
    constexpr auto k_parts = std::to_array<Part>({{"DETAIL", &LogRecord::detail},
                                                  {"HINT", &LogRecord::hint},
                                                  {"CONTEXT", &LogRecord::context},
                                                  {"STATEMENT", &LogRecord::statement}});
    const auto* found = std::ranges::find(k_parts, label, &Part::first);
    return found != k_parts.end() ? &(message.*found->second) : nullptr;
}

/// Returns the text that a next line with a tab continues; nullptr if that is not needed.
std::string* add(LogRecord record, std::vector<LogRecord>& records) {
    // In a plain log, the parts of a message follow it directly.
    if (!records.empty() && records.back().pid == record.pid) {
        LogRecord& owner = records.back();
        if (record.severity == "QUERY") {
            return nullptr;
        }
        if (record.severity == "STATEMENT" && is_replication_command(record.message)) {
            owner.is_of_wal_sender = true;
        }
        if (std::string* part = part_of(owner, record.severity)) {
            *part = record.message.substr(0, k_max_part);
            return part;
        }
    }
    const std::size_t end =
        std::min({record.message.size(), record.message.find('\n'), k_max_message});
    record.further_lines = trim(std::string_view(record.message).substr(end, k_max_message));
    record.message.resize(end);
    record.is_of_wal_sender = record.process == "walsender";
    return &records.emplace_back(std::move(record)).further_lines;
}

}  // namespace

std::vector<LogRecord> read_records(std::string_view log, std::string_view line_prefix) {
    std::vector<LogRecord> records;
    std::string* continued = nullptr;
    bool is_in_field = false;  // A field of csvlog can have several lines.
    for (const std::string_view line : split(log, '\n')) {
        const bool has_open_quote = std::ranges::count(line, '"') % 2 == 1;
        if (is_in_field) {
            is_in_field = !has_open_quote;
            if (!records.empty() && records.back().severity == "ERROR") {  // Its write can follow.
                records.back().statement += " " + std::string(line);
            }
            continue;
        }
        if (line.starts_with('\t')) {
            if (continued != nullptr && continued->size() < k_max_part) {
                *continued += (continued->empty() ? "" : " ") + std::string(trim(line));
            }
            continue;
        }
        auto record = csv_record(line);
        is_in_field = record && has_open_quote;
        if (!record) {
            record = line.starts_with('{') ? json_record(line) : plain_record(line, line_prefix);
        }
        continued = record ? add(*std::move(record), records) : nullptr;
    }
    return records;
}

bool is_translated(std::string_view log) {
    // Some languages keep the level LOG, so the most usual messages are checked too.
    constexpr std::array<std::string_view, 10> k_signs = {
        "Datenbanksystem",  "le système de bases",  "sistema de bases",
        "sistema de banco", "il database ",         "СООБЩЕНИЕ:  ",
        "ПОВІДОМЛЕННЯ:  ",  "データベースシステム", "日志:  ",
        "로그:  "};
    const bool has_other_levels =
        contains(log, ":  ") && !contains(log, " INFO: ") && read_records(log).empty();
    return has_other_levels ||
           std::ranges::any_of(k_signs, [&](std::string_view sign) { return contains(log, sign); });
}

std::string plain_patroni_log(std::string_view log) {
    std::string plain;
    for (const std::string_view line : split(log, '\n')) {
        const auto document = line.starts_with('{') ? codec::parse_json(line) : Error();
        if (document && document->find("levelname") != nullptr) {
            const auto text = std::bind_front(&codec::text_field, std::cref(*document));
            plain += text("asctime") + " " + text("levelname") + ": " + text("message") + "\n" +
                     text("exc_info");
        } else {
            plain += line;
        }
        plain += '\n';
    }
    return plain;
}

std::string time_of(std::string_view line) {
    const std::size_t end = line.find_first_not_of("0123456789-:. ");
    // A zone such as -03 is no part of it.
    const std::string_view time = trim(line.substr(0, std::min(end, line.find(" -"))));
    return std::ranges::count(time, ':') == 2 ? std::string(time.substr(0, 23)) : std::string();
}

std::optional<std::chrono::microseconds> time_between(const std::string& first,
                                                      const std::string& last) {
    const auto begin = Timestamp::parse(first + "+00");
    const auto end = Timestamp::parse(last + "+00");
    if (!begin || !begin->time || !end || !end->time) {
        return std::nullopt;
    }
    return *end->time - *begin->time;
}

}  // namespace patroni::doctor
