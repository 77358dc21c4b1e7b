#include "postmortem/log_line.hpp"

#include "base/text.hpp"
#include "codec/json.hpp"

#include <algorithm>
#include <array>

namespace patroni::postmortem {
namespace {

constexpr std::size_t k_none = std::string_view::npos;

/// Removes the first word and the blanks after it.
std::string_view take_word(std::string_view& text) {
    const std::string_view word = text.substr(0, text.find(' '));
    text.remove_prefix(std::min(text.find_first_not_of(' ', word.size()), text.size()));
    return word;
}

/// A level or the name of a logger can be at the same place, in a custom `log.format`.
bool is_host_name(std::string_view word) {
    constexpr std::array<std::string_view, 8> k_levels = {"DEBUG",    "INFO", "WARNING", "ERROR",
                                                          "CRITICAL", "LOG",  "FATAL",   "PANIC"};
    const auto is_allowed = [](char c) {
        return is_letter(c) || is_digit(c) || contains("-_.@", {&c, 1});
    };
    return std::ranges::all_of(word, is_allowed) && std::ranges::any_of(word, is_letter) &&
           std::ranges::count(k_levels, word) == 0 && !word.starts_with("patroni.") &&
           word != "root";
}

bool begins_with_time(std::string_view text, WallTime near) {
    const auto time = find_time(text.substr(0, 40), near);
    return time && time->begin == 0;
}

/// "[pod/db-0/postgres] " of kubectl, "db1-1  | " of Compose, and "db-0 postgres " of stern, which
/// can have a namespace before it.
void take_container(LogLine& line, WallTime near) {
    std::string_view rest = line.text;
    const std::string_view first = take_word(rest);
    if (first.starts_with("[pod/") && first.ends_with(']')) {
        line.origin = first.substr(5, first.find('/', 5) - 5);
        line.text.remove_prefix(std::min(first.size() + 1, line.text.size()));
        return;
    }
    if (!is_host_name(first) || begins_with_time(line.text, near)) {
        return;
    }
    if (rest.starts_with("| ")) {
        line.origin = first;
        line.text = rest.substr(2);
        return;
    }
    const auto is_at_text = [&] {
        return rest.starts_with('{') || rest.starts_with('\t') || begins_with_time(rest, near);
    };
    std::string_view pod = first;
    std::string_view container = take_word(rest);
    if (!is_at_text()) {
        pod = container;
        container = take_word(rest);
    }
    if (contains(pod, "-") && is_host_name(pod) && is_host_name(container) && is_at_text()) {
        line.origin = pod;
        line.text = rest;
    }
}

/// Removes "db1 patroni[7]: ". Returns false if the text has another form.
bool take_host_and_tag(std::string_view rest, LogLine& line) {
    const std::string_view host = take_word(rest);
    const std::string_view tag = rest.substr(0, rest.find(' '));
    const std::string_view name = tag.substr(0, std::min(tag.find('['), tag.size() - 1));
    const bool is_zone =
        host.size() <= 4 && std::ranges::all_of(host, [](char c) { return c >= 'A' && c <= 'Z'; });
    if (!tag.ends_with(':') || is_zone || !is_host_name(host) || name.empty() ||
        !(name.front() >= 'a' && name.front() <= 'z')) {
        return false;
    }
    line.origin = host;
    line.tag = name;
    // The message for systemd begins with its tag.
    line.text = name == "systemd" ? rest : rest.substr(std::min(tag.size() + 1, rest.size()));
    return true;
}

/// Removes the prefix of syslog or the journal, or the time that Docker and Kubernetes add.
void take_stamp(LogLine& line, WallTime near) {
    constexpr std::size_t k_date_size = 10;
    if (line.text.size() <= k_date_size ||
        (is_digit(line.text.front()) && line.text[k_date_size] == ' ')) {
        return;  // Only Patroni and PostgreSQL have a blank after the date.
    }
    if (line.text.starts_with('\t') || line.text.starts_with("#011")) {
        return;  // A client has written this part of a statement.
    }
    const auto stamp = find_time(line.text.substr(0, 48), near);
    if (!stamp || stamp->begin > std::string_view("Mon ").size() ||
        !line.text.substr(stamp->end).starts_with(' ')) {
        return;
    }
    std::string_view rest = line.text.substr(stamp->end + 1);
    if (take_host_and_tag(rest, line)) {
        line.stamp = stamp;
    } else if (stamp->offset) {
        const bool has_stream = rest.starts_with("stdout ") || rest.starts_with("stderr ");
        line.text = rest.substr(
            has_stream ? std::min(std::string_view("stdout F ").size(), rest.size()) : 0);
        line.stamp = stamp;
    }
}

bool is_unescaped_quote(std::string_view text, std::size_t position) {
    const std::size_t before = position == 0 ? k_none : text.find_last_not_of('\\', position - 1);
    return text[position] == '"' && (position - before) % 2 == 1;
}

/// Returns the content of the JSON string around a position, still escaped. A long line was cut, so
/// a parser would refuse it.
std::string_view string_around(std::string_view json, std::size_t position) {
    std::size_t begin = position;
    while (begin > 0 && (json[begin - 1] != '"' || !is_unescaped_quote(json, begin - 1))) {
        --begin;
    }
    std::size_t end = json.find('"', position);
    while (end != k_none && !is_unescaped_quote(json, end)) {
        end = json.find('"', end + 1);
    }
    return json.substr(begin, end == k_none ? k_none : end - begin);
}

/// Returns the text of the first one of these fields; empty without one.
std::string_view field_of(std::string_view json,
                          std::initializer_list<std::string_view> quoted_keys) {
    for (const std::string_view key : quoted_keys) {
        const std::size_t found = json.find(key);
        const std::size_t value =
            found == k_none ? k_none : json.find_first_not_of(": ", found + key.size());
        if (value != k_none && json[value] == '"' && value + 1 < json.size()) {
            return string_around(json, value + 1);
        }
    }
    return {};
}

void take_json(LogLine& line, std::string_view message, WallTime near, std::string& buffer) {
    const std::string_view json = line.text;
    const std::size_t position = message.empty() ? k_none : json.find(message);
    const std::string_view text =
        position != k_none ? string_around(json, position)
                           : field_of(json, {R"("message")", R"("log")", R"("MESSAGE")"});
    if (text.empty()) {
        return;
    }
    const auto begin = static_cast<std::size_t>(text.data() - json.data());
    auto stamp = find_time(json.substr(0, begin), near);
    if (!stamp) {
        stamp = find_time(json.substr(begin + text.size()), near);
    }
    if (!line.stamp || !line.stamp->offset) {
        line.stamp = stamp ? stamp : line.stamp;
    }
    if (line.origin.empty()) {
        line.origin = field_of(
            json, {R"("_HOSTNAME")", R"("pod_name")", R"("pod")", R"("hostname")", R"("host")"});
    }
    line.text = text;
    if (!contains(text, "\\") || !buffer.empty()) {
        return;
    }
    const auto parsed = codec::parse_json('"' + std::string(text) + '"');
    if (parsed && parsed->if_string() != nullptr) {
        buffer = *parsed->if_string();
        line.text = buffer;
    }
}

bool is_wrapped_in_json(std::string_view text) {
    return text.starts_with('{') && !contains(text, R"("error_severity")");
}

}  // namespace

LogLine unwrap(std::string_view line, std::string_view message, WallTime near,
               std::string& buffer) {
    constexpr std::string_view k_verbose_journal = "    MESSAGE=";
    LogLine result{line.substr(line.starts_with(k_verbose_journal) ? k_verbose_journal.size() : 0)};
    buffer.clear();
    if (!line.empty() && !is_digit(line.front()) && line.front() != '{') {
        take_container(result, near);
    }
    take_stamp(result, near);
    // Docker can have the JSON of Patroni inside its own.
    for (int depth = 0; depth < 2 && is_wrapped_in_json(result.text); ++depth) {
        take_json(result, message, near, buffer);
    }
    return result;
}

std::optional<LogTime> time_of(const LogLine& line, std::size_t message_position, WallTime near) {
    auto own = find_time(line.text.substr(0, message_position), near);
    if (!own && !line.stamp) {
        return find_time(line.text.substr(message_position), near);  // `log.format` is free.
    }
    if (!own || (line.stamp && own->date == LogTime::Date::ambiguous)) {
        return line.stamp;
    }
    if (!own->offset && line.stamp && line.stamp->offset) {
        own->offset = std::chrono::round<ZoneStep>(own->time - line.stamp->time);
        if (std::chrono::abs(*own->offset) > k_max_zone) {
            return line.stamp;
        }
        own->time -= *own->offset;
    }
    return own;
}

std::string without_colours(std::string_view line) {
    std::string text;
    bool is_in_sequence = false;
    for (const char c : line) {
        if (c == '\x1b' || is_in_sequence) {
            is_in_sequence = !is_letter(c);
        } else {
            text += c;
        }
    }
    return text;
}

}  // namespace patroni::postmortem
