#include "doctor/repeated_errors.hpp"

#include "base/text.hpp"
#include "doctor/log_evidence.hpp"
#include "doctor/log_records.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <span>
#include <tuple>
#include <utility>

namespace patroni::doctor {
namespace {

using Kind = RepeatedErrors::Kind;
using Records = std::span<const LogRecord>;

/// One login is logged twice, with and without TLS. A person who mistypes tries a few times.
constexpr int k_min_errors = 10;

bool introduces_name(std::string_view text) {
    constexpr auto k_nouns = std::to_array<std::string_view>(
        {"relation ", "table ", "constraint ", "index ", "sequence ", "schema ", "database ",
         "user ", "role ", "host ", "file "});
    return std::ranges::any_of(k_nouns, [&](std::string_view one) { return text.ends_with(one); });
}

/// Keeps the words and the names of objects. A value can contain quotes, so its end is unknown.
std::string without_values(std::string_view message) {
    constexpr std::string_view k_no_space = ": No space left on device";
    std::string text;
    while (!message.empty() && message != k_no_space) {
        const char c = message.front();
        std::size_t size = 1;
        if (c == '"' && introduces_name(text)) {
            size = std::min(message.find('"', 1), message.size() - 1) + 1;
        } else if (is_digit(c) && !text.empty() && contains(" (-", {&text.back(), 1})) {
            text += "***";
            message.remove_prefix(std::min(message.find_first_of(" )"), message.size()));
            continue;
        } else if (!is_letter(c) && !is_digit(c) && !contains(" _-.,()", {&c, 1})) {
            return text + (c == ':' ? ": ***" : "***");
        }
        text += message.substr(0, size);
        message.remove_prefix(size);
    }
    return text + std::string(message);
}

/// A write can follow BEGIN, WITH or a comment, so every word outside a literal counts.
bool changes_rows(std::string_view statement) {
    std::string text = to_lower(statement);
    bool is_literal = false;
    for (char& c : text) {
        is_literal = is_literal != (c == '\'');
        c = !is_literal && (c == '_' || is_letter(c)) ? c : ' ';
    }
    auto words = split(text, ' ');
    std::erase(words, "");
    std::string_view before;
    for (const std::string_view word : words) {
        const bool is_update = word == "update" && before != "for" && before != "key";
        const bool is_copy = before == "from" && word == "stdin";
        if (word == "insert" || word == "delete" || is_update || is_copy) {
            return true;
        }
        before = word;
    }
    return words.size() == 1 && before == "commit";  // A deferred constraint fails there.
}

RepeatedErrors failed_statement(const LogRecord& record) {
    const bool is_write = record.message.ends_with(" read-only transaction") ||
                          changes_rows(record.statement) || changes_rows(record.context);
    // After a field with several lines, the rest of a record of csvlog is in `statement`.
    const bool is_of_function = record.context.starts_with("PL/") ||
                                contains(record.context, "RAISE") ||
                                contains(record.statement, "\"PL/");
    const bool has_parts = !(record.detail + record.hint + record.context).empty();
    return {.kind = is_write ? Kind::write : Kind::other,
            .user = record.user,
            .database = record.database,
            .messages = {{is_of_function ? "" : without_values(record.message), has_parts}}};
}

/// Returns NAME for `noun "NAME"` in a message.
std::string quoted_name(std::string_view message, const std::string& noun, std::string otherwise) {
    const std::string opening = noun + " \"";
    const std::size_t found = message.find(opening);
    if (found == std::string_view::npos) {
        return otherwise;
    }
    message.remove_prefix(found + opening.size());
    return std::string(message.substr(0, message.find('"')));
}

/// A process logs the error of LDAP, PAM or RADIUS before its FATAL. Returns only the reason at its
/// end, because the rest has options of pg_hba.conf.
std::string service_error(const LogRecord& fatal, std::string_view method, Records earlier) {
    const Records nearest = earlier.last(std::min<std::size_t>(earlier.size(), 100));
    const auto own = std::find_if(nearest.rbegin(), nearest.rend(), [&](const LogRecord& one) {
        return one.pid == fatal.pid && one.severity == "LOG" &&
               contains(to_lower(one.message), to_lower(method));
    });
    if (own == nearest.rend()) {
        return {};
    }
    const std::string& text = own->message;
    if ((text.starts_with("LDAP login failed") && text.ends_with("Invalid credentials")) ||
        text.ends_with("Authentication failure")) {
        return {};  // The service works, and the password is wrong.
    }
    const std::size_t colon = text.rfind(": ");
    return colon == std::string::npos ? without_values(text) : text.substr(colon + 2);
}

RepeatedErrors refused_login(const LogRecord& record, Records earlier) {
    const std::string& message = record.message;
    const std::string method = message.substr(0, message.find(" authentication failed"));
    Kind kind = Kind::account;
    std::string reason;
    if (contains(message, "pg_hba.conf")) {
        kind = Kind::pg_hba;
    } else if (message.starts_with("role ") && message.ends_with(" does not exist")) {
        kind = Kind::unknown_role;
    } else if (record.detail.starts_with("User ")) {  // `User "app" has an expired password.`
        reason = trim(record.detail.substr(0, record.detail.find("Connection matched")));
    } else if (method == "password") {
        kind = Kind::wrong_password;
    } else if (method == "LDAP" || method == "PAM" || method == "RADIUS") {
        reason = service_error(record, method, earlier);
        kind = reason.empty() ? Kind::wrong_password : Kind::authentication_service;
    }
    return {.kind = kind,
            .user = quoted_name(message, "user", quoted_name(message, "role", record.user)),
            .database = quoted_name(message, "database", record.database),
            .messages = {{without_values(message) + (reason.empty() ? "" : ". " + reason), true}}};
}

/// Every fatal error outside a statement is a login if it names a role or a database.
RepeatedErrors error_in(const LogRecord& record, Records earlier) {
    const bool is_login =
        record.severity == "FATAL" && record.statement.empty() && record.context.empty() &&
        (contains(record.message, "user \"") || contains(record.message, "role \"") ||
         contains(record.message, "database \""));
    RepeatedErrors error = is_login ? refused_login(record, earlier) : failed_statement(record);
    if (std::string& text = error.messages.front().text; !text.empty()) {
        text = record_text({.severity = record.severity, .message = text});
    }
    error.time = record.time;
    error.zone = record.zone;
    return error;
}

/// Returns the errors since the last start, the oldest first. Replication has its own findings.
std::vector<RepeatedErrors> errors_in(Records records) {
    std::vector<RepeatedErrors> errors;
    std::map<std::string, std::vector<std::string>> first_attempts;  // Their times, by user.
    for (std::size_t i = 0; i < records.size(); ++i) {
        const LogRecord& record = records[i];
        if (record.severity == "LOG" && record.message.starts_with("database system is ready")) {
            errors.clear();
        }
        if ((record.severity != "ERROR" && record.severity != "FATAL") ||
            is_about_replication(record)) {
            continue;
        }
        RepeatedErrors error = error_in(record, records.first(i));
        // After a refusal, libpq tries again without TLS, which a `hostssl` line does not admit.
        std::vector<std::string>& times = first_attempts[error.user];
        if (error.kind == Kind::pg_hba && !times.empty() &&
            time_between(times.back(), error.time) < std::chrono::seconds(2)) {
            times.pop_back();
            continue;
        }
        if (error.is_login() && error.kind != Kind::pg_hba) {
            times.push_back(error.time);
        }
        errors.push_back(std::move(error));
    }
    return errors;
}

/// Without times in the log, every error counts.
void add_earlier(const RepeatedErrors& error, RepeatedErrors& group) {
    const auto distance = time_between(error.time, group.time).value_or(std::chrono::seconds(0));
    if (distance >= RepeatedErrors::k_period) {
        return;
    }
    ++group.count;
    if (distance < RepeatedErrors::k_latest || group.count <= k_min_errors) {
        group.interval =
            std::max<std::chrono::microseconds>(distance, RepeatedErrors::k_latest) / group.count;
    }
    const auto& message = error.messages.front();
    const auto same =
        std::ranges::find(group.messages, message.text, &RepeatedErrors::Message::text);
    ++(same != group.messages.end() ? *same : group.messages.emplace_back(message)).count;
}

}  // namespace

std::vector<RepeatedErrors> count_errors(std::string_view log, std::string_view line_prefix) {
    const std::vector<LogRecord> records = read_records(log, line_prefix);
    const auto reload = std::find_if(records.rbegin(), records.rend(), [](const LogRecord& one) {
        return one.severity == "LOG" && one.message.starts_with("received SIGHUP");
    });
    const std::vector<RepeatedErrors> errors = errors_in(records);
    std::map<std::tuple<Kind, std::string, std::string>, RepeatedErrors> groups;
    for (auto one = errors.rbegin(); one != errors.rend(); ++one) {
        add_earlier(*one,
                    groups.try_emplace({one->kind, one->user, one->database}, *one).first->second);
    }
    std::vector<RepeatedErrors> repeated;
    for (auto& [key, group] : groups) {
        if (group.count >= k_min_errors) {
            std::ranges::stable_sort(group.messages, std::greater(),
                                     &RepeatedErrors::Message::count);
            group.precedes_reload = reload != records.rend() && group.time < reload->time;
            repeated.push_back(std::move(group));
        }
    }
    std::ranges::stable_sort(repeated, std::greater(), &RepeatedErrors::count);
    return repeated;
}

}  // namespace patroni::doctor
