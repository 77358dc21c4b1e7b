// What the rest of a line adds to its message.
#include "base/text.hpp"
#include "postmortem/messages.hpp"

#include <algorithm>

namespace patroni::postmortem {
namespace {

using MaybeMeaning = std::optional<Meaning>;

/// Returns the text before `end`. A name is never long.
std::string_view name_before(std::string_view text, char end) {
    constexpr std::size_t k_max_name = 100;
    return text.substr(0, std::min(text.find(end), k_max_name));
}

/// Returns the text after the first `part`; empty without one.
std::string_view after(std::string_view text, std::string_view part) {
    const std::size_t position = text.find(part);
    return position == std::string_view::npos ? "" : text.substr(position + part.size());
}

Meaning with_timeline(Kind kind, std::string_view text) {
    constexpr std::size_t k_max_digits = 10;
    const auto digits =
        text.substr(0, std::min(text.find_first_not_of("0123456789"), k_max_digits));
    return {.kind = kind, .timeline = parse_integer<std::int64_t>(digits).value_or(0)};
}

/// "db1; I am db2". `log.format` can put anything after it.
MaybeMeaning lock_owner(std::string_view rest) {
    const std::string_view owner = name_before(rest, ';');
    std::string_view own_name = name_before(after(rest, "; I am "), ' ');
    own_name = own_name.substr(0, own_name.find_first_of("\"\r\n\t,;|]"));
    if (own_name.empty()) {
        return std::nullopt;
    }
    if (owner == "None") {
        return Meaning{Kind::lock_free, own_name};
    }
    return Meaning{Kind::sees_lock, own_name, owner};
}

/// "(db1), the leader with the lock", or in Patroni 2.1.0 "a secondary (db2) and following ...".
MaybeMeaning heartbeat(std::string_view rest) {
    rest = after(rest, "(");
    const std::string_view own_name = name_before(rest, ')');
    if (own_name.empty() || own_name.size() == rest.size()) {
        return std::nullopt;
    }
    rest.remove_prefix(own_name.size() + 1);
    if (rest.starts_with(',')) {
        rest.remove_prefix(1);
    }
    if (rest.starts_with(" the leader")) {
        return Meaning{Kind::leads, own_name};
    }
    if (rest.starts_with(" the standby leader")) {
        return Meaning{Kind::in_standby_cluster, own_name, own_name};
    }
    if (!rest.starts_with(" a secondary") && !rest.starts_with(" and following")) {
        return Meaning{Kind::paused, own_name};  // Only a pause without a leader has this form.
    }
    const std::string_view following = after(rest, "(");
    if (!contains(following, ")")) {
        return std::nullopt;
    }
    const Kind kind =
        contains(rest, "a standby leader (") ? Kind::in_standby_cluster : Kind::follows;
    return Meaning{kind, own_name, name_before(following, ')')};
}

/// "db2 http://db2:8008/patroni: {...}". Patroni 3.0 logs that URL for a failsafe request too.
Meaning response(std::string_view rest) {
    const std::string_view member = name_before(rest, ' ');
    const std::string_view body = after(rest, ": ");
    if (body.starts_with("Accepted")) {
        return {.kind = Kind::failsafe_accepted, .subject = member};
    }
    const bool is_status = contains(body.substr(0, 3), "{");
    return {.kind = is_status ? Kind::api_responds : Kind::failsafe_refused, .subject = member};
}

/// "db2: GET http://db2:8008/patroni (...)", with the exceptions of urllib3.
MaybeMeaning failed_request(std::string_view rest) {
    const auto about = [member = name_before(rest, ':')](Kind kind) {
        return Meaning{.kind = kind, .subject = member};
    };
    const auto has = [&](std::initializer_list<std::string_view> texts) {
        return std::ranges::any_of(texts,
                                   [&](std::string_view text) { return contains(rest, text); });
    };
    if (has({": POST "})) {
        return about(Kind::failsafe_unanswered);
    }
    if (has({"ConnectTimeoutError", "No route to host"})) {
        return about(Kind::api_unreachable);
    }
    if (has({"timed out"})) {
        return about(Kind::api_silent);
    }
    if (has({"Connection refused", "ConnectionResetError", "RemoteDisconnected",
             "Bad file descriptor"})) {
        return about(Kind::api_refused);
    }
    if (has({"('xlog')"})) {  // The response of a member whose PostgreSQL is down lacks that key.
        return about(Kind::api_responds);
    }
    return std::nullopt;
}

/// One line names the leader, and another one has its connection string. That of a standby leader
/// names no member.
Meaning rewind_source(std::string_view rest) {
    const std::string_view word = rest.substr(0, rest.find_first_of(" \"\r\n"));
    const bool is_member = !contains(word, "=") && !word.starts_with("remote_");
    return {.kind = Kind::rewinding, .subject = is_member ? name_before(word, ' ') : ""};
}

Meaning dcs_error(std::string_view rest) {
    std::string_view endpoint = rest.starts_with("http") ? rest.substr(0, rest.find(' ')) : "";
    endpoint.remove_prefix(endpoint.rfind('@') + 1);  // It could have a password.
    return {.kind = Kind::dcs_error, .subject = name_before(endpoint, ' ')};
}

/// Before version 250, systemd names a unit by its description when it starts or stops it.
bool is_about_patroni(std::string_view text) {
    const std::string lower =
        to_lower(trim(text.substr(0, std::min(text.find(" - "), text.find(": ")))));
    return contains(lower, "patroni.") || contains(lower, "patroni@") ||
           lower.ends_with("patroni") || contains(lower, "patroni instance") ||
           contains(lower, "runners to orchestrate") ||
           contains(lower, "postgresql high-availability manager");
}

MaybeMeaning of_unit(std::string_view rest) {
    if (!is_about_patroni(rest)) {
        return std::nullopt;
    }
    std::string_view unit = rest.substr(0, rest.find(".service"));
    unit = unit.size() == rest.size() ? "" : unit.substr(unit.rfind(' ') + 1);
    if (rest.starts_with("Started ")) {
        return Meaning{.kind = Kind::patroni_start, .subject = unit};
    }
    if (rest.starts_with("Stopping ")) {
        return Meaning{.kind = Kind::patroni_stop, .subject = unit};
    }
    if (contains(rest, "stop-sigterm") && contains(rest, "timed out")) {
        return Meaning{.kind = Kind::stop_timeout, .subject = unit};
    }
    if (contains(rest, "ain process exited, code=") && !contains(rest, "status=0/")) {
        return Meaning{.kind = Kind::patroni_killed, .subject = unit};
    }
    return std::nullopt;
}

MaybeMeaning only_if(bool condition, Meaning meaning) {
    return condition ? std::optional(meaning) : std::nullopt;
}

}  // namespace

std::optional<Meaning> meaning_of(const Message& message, std::string_view rest) {
    const Kind kind = message.kind;
    switch (kind) {
        case Kind::sees_lock:
            return lock_owner(rest);
        case Kind::follows:
            return heartbeat(rest);
        case Kind::promoted:
            return Meaning{.kind = kind,
                           .subject = contains(rest, "had the session lock") ? "lock" : ""};
        case Kind::api_responds:
            return response(rest);
        case Kind::api_unreachable:
            return failed_request(rest);
        case Kind::dcs_error:
            return dcs_error(rest);
        case Kind::patroni_stop:
            return of_unit(rest);
        case Kind::rewinding:
            return rewind_source(rest);
        case Kind::on_timeline:
        case Kind::leader_timeline:
        case Kind::selects_timeline:
        case Kind::new_timeline:
            return with_timeline(kind, rest);
        case Kind::streaming:
            return with_timeline(kind, after(rest, " on timeline "));
        case Kind::diverged:
            return only_if(contains(rest, "forked off"), with_timeline(kind, rest));
        case Kind::restarts:
            return only_if(!rest.starts_with("ing after failure"), {kind});
        case Kind::removes_diverged:
            return only_if(!message.text.ends_with('_') || contains(rest, " is set"), {kind});
        case Kind::disk_full:
            return only_if(contains(rest, "No space left") || contains(rest, "quota exceeded"),
                           {kind});
        case Kind::stream_broken:  // With an error of the sender, the connection has worked.
            return only_if(!contains(rest, "ERROR:") && !contains(rest, "FATAL:"), {kind});
        case Kind::interrupted:  // pg_rewind leaves this state.
            return Meaning{rest.starts_with(" while in recovery at log") ? Kind::restored : kind};
        default:
            return Meaning{kind};
    }
}

}  // namespace patroni::postmortem
