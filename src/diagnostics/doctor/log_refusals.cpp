#include "doctor/log_refusals.hpp"

#include "base/text.hpp"
#include "doctor/log_evidence.hpp"
#include "doctor/log_records.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <utility>

namespace patroni::doctor {
namespace {

struct RefusalMessage {
    std::string_view beginning;
    Refusals::Reason reason;
};

/// The default log has no SQLSTATE. These messages are shown, so none of them may quote a value.
constexpr auto k_refusal_messages = std::to_array<RefusalMessage>({
    {"permission denied for ", Refusals::Reason::privilege},
    {"canceling statement due to statement timeout", Refusals::Reason::timeout},
    {"canceling statement due to lock timeout", Refusals::Reason::timeout},
    {"terminating connection due to transaction timeout", Refusals::Reason::timeout},
    {"could not extend file ", Refusals::Reason::resources},
    {"could not write to file ", Refusals::Reason::resources},
    {"out of memory", Refusals::Reason::resources},
    {"out of shared memory", Refusals::Reason::resources},
    {"nextval: reached ", Refusals::Reason::resources},
});

std::optional<Refusals::Reason> statement_reason(std::string_view message) {
    if (message.starts_with("cannot execute ") && message.ends_with(" read-only transaction")) {
        return Refusals::Reason::read_only;
    }
    for (const RefusalMessage& known : k_refusal_messages) {
        if (message.starts_with(known.beginning)) {
            return known.reason;
        }
    }
    return std::nullopt;
}

/// A write can follow BEGIN, WITH or a comment, so every word counts.
bool changes_rows(std::string_view statement) {
    std::string text = to_lower(statement);
    std::ranges::replace_if(text, [](char c) { return c != '_' && (c < 'a' || c > 'z'); }, ' ');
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
    return false;
}

std::optional<Refusals> refused_statement(const LogRecord& record) {
    const auto reason = statement_reason(record.message);
    const bool is_of_application = contains(record.context, " at RAISE");
    if (!reason || is_of_application) {
        return std::nullopt;
    }
    const bool is_write = reason == Refusals::Reason::read_only || changes_rows(record.statement) ||
                          changes_rows(record.context);
    return Refusals{
        .request = is_write ? Refusals::Request::write : Refusals::Request::other_statement,
        .reason = *reason,
        .user = record.user,
        .database = record.database,
        .text = record_text({.severity = record.severity, .message = record.message})};
}

/// Returns NAME for `noun "NAME"` in a message.
std::optional<std::string> quoted_name(std::string_view message, const std::string& noun) {
    const std::string opening = noun + " \"";
    const std::size_t found = message.find(opening);
    if (found == std::string_view::npos) {
        return std::nullopt;
    }
    message.remove_prefix(found + opening.size());
    return std::string(message.substr(0, message.find('"')));
}

/// Returns the DETAIL if it blames the role: `User "app" has an expired password.` The matched line
/// of pg_hba.conf is left out, because it can have a password.
std::string detail_about_role(const LogRecord& record) {
    if (!record.detail.starts_with("User ")) {
        return {};
    }
    const std::string_view detail = record.detail;
    return std::string(trim(detail.substr(0, detail.find("Connection matched"))));
}

Refusals::Reason login_reason(const LogRecord& record) {
    if (contains(record.message, "pg_hba.conf")) {
        return Refusals::Reason::pg_hba;
    }
    constexpr std::array<std::string_view, 4> k_password_methods = {"password", "LDAP", "PAM",
                                                                    "RADIUS"};
    const std::string method = record.message.substr(0, record.message.find(" authentication "));
    if (std::ranges::count(k_password_methods, method) > 0 && detail_about_role(record).empty()) {
        return Refusals::Reason::wrong_password;
    }
    return Refusals::Reason::account;
}

/// Replication has its own findings.
bool is_about_replication(const LogRecord& record) {
    return record.is_of_wal_sender || contains(record.message, "replication connection") ||
           contains(record.message, "could not connect to ");
}

/// Every fatal error outside a statement counts if it names a role or a database.
std::optional<Refusals> refused_login(const LogRecord& record) {
    auto user = quoted_name(record.message, "user");
    if (!user) {
        user = quoted_name(record.message, "role");
    }
    const auto database = quoted_name(record.message, "database");
    if ((!user && !database) || is_about_replication(record)) {
        return std::nullopt;
    }
    return Refusals{.request = Refusals::Request::login,
                    .reason = login_reason(record),
                    .user = user.value_or(record.user),
                    .database = database.value_or(record.database),
                    .text = record_text({.severity = record.severity,
                                         .message = record.message,
                                         .detail = detail_about_role(record)})};
}

std::optional<Refusals> refusal_in(const LogRecord& record) {
    if (record.severity == "FATAL" && record.statement.empty() && record.context.empty()) {
        return refused_login(record);
    }
    if (record.severity == "FATAL" || record.severity == "ERROR") {
        return refused_statement(record);
    }
    return std::nullopt;
}

bool is_server_start(const LogRecord& record) {
    return record.severity == "LOG" &&
           record.message.starts_with("database system is ready to accept");
}

bool is_reload(const LogRecord& record) {
    return record.severity == "LOG" && record.message.starts_with("received SIGHUP");
}

bool can_end_with_reload(const Refusals& refusals) {
    return refusals.reason == Refusals::Reason::pg_hba ||
           refusals.reason == Refusals::Reason::read_only;
}

/// After a refusal, libpq tries again without TLS, which a `hostssl` line does not admit.
bool is_second_attempt(const Refusals& first, const Refusals& second) {
    if (first.request != Refusals::Request::login || first.reason == Refusals::Reason::pg_hba ||
        second.reason != Refusals::Reason::pg_hba || first.user != second.user) {
        return false;
    }
    const auto pause = time_between(first.time, second.time);
    return pause && *pause < std::chrono::seconds(2);
}

/// `later` has the newest refusal first. Other clients can have come between the two attempts.
void remove_second_attempt(const Refusals& first, std::vector<Refusals>& later) {
    constexpr std::ptrdiff_t k_max_between = 100;
    const auto nearest = later.end() - std::min(std::ssize(later), k_max_between);
    const auto second = std::find_if(
        nearest, later.end(), [&](const Refusals& one) { return is_second_attempt(first, one); });
    if (second != later.end()) {
        later.erase(second);
    }
}

void add_earlier(Refusals earlier, std::vector<Refusals>& groups) {
    const auto group = std::ranges::find_if(groups, [&](const Refusals& one) {
        return one.request == earlier.request && one.reason == earlier.reason &&
               one.user == earlier.user && one.database == earlier.database;
    });
    if (group == groups.end()) {
        groups.push_back(std::move(earlier));
        return;
    }
    const auto distance = time_between(earlier.time, group->time);
    if (distance && *distance < k_refusal_period) {
        ++group->count;
    }
}

}  // namespace

std::vector<Refusals> count_refusals(std::string_view log) {
    const std::vector<LogRecord> records = read_records(log);
    const auto end = std::find_if(records.rbegin(), records.rend(), is_server_start);
    const auto last_reload = std::find_if(records.rbegin(), end, is_reload);
    std::vector<Refusals> newest_first;
    for (auto record = records.rbegin(); record != end; ++record) {
        auto refused = refusal_in(*record);
        const bool is_after_reload = record < last_reload;
        if (refused && (is_after_reload || !can_end_with_reload(*refused))) {
            refused->time = record->time;
            refused->zone = record->zone;
            remove_second_attempt(*refused, newest_first);
            newest_first.push_back(*std::move(refused));
        }
    }
    std::vector<Refusals> groups;
    for (Refusals& refused : newest_first) {
        add_earlier(std::move(refused), groups);
    }
    std::ranges::stable_sort(groups, std::greater(), &Refusals::count);
    return groups;
}

}  // namespace patroni::doctor
