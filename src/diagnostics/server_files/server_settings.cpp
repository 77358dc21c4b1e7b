#include "server_files/server_settings.hpp"

#include "base/text.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"
#include "postgres/connection.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <string_view>

namespace patroni::server_files {
namespace {

using cluster_settings::number_in;
using cluster_settings::postgres_boolean;

/// Returns nullopt if this user may not read them, or the server is older than 9.5.
std::optional<std::vector<SettingLine>> read_lines(postgres::Connection& connection,
                                                   std::string_view name) {
    // `name` comes from the server, so it needs no quoting.
    const auto answer = connection.query(
        "SELECT sourcefile || ':' || sourceline, setting FROM pg_catalog.pg_file_settings WHERE "
        "lower(name) = '" +
        std::string(name) + "' ORDER BY seqno");
    if (answer.failure || answer.result.columns.size() != 2) {
        return std::nullopt;
    }
    std::vector<SettingLine> lines;
    for (const auto& row : answer.result.rows) {
        lines.push_back({row[0].value_or(""), row[1].value_or("")});
    }
    return lines;
}

}  // namespace

std::string without_password(std::string text, std::string_view password) {
    constexpr std::string_view k_mask = "***";
    std::size_t at = 0;
    while (!password.empty() && (at = text.find(password, at)) != std::string::npos) {
        text.replace(at, password.size(), k_mask);
        at += k_mask.size();  // The password itself can contain the mask.
    }
    return text;
}

namespace {

Error query_error(const HostPort& postgres, std::string_view text,
                  const client_config::Environment& environment) {
    const std::string why =
        without_password(std::string(text), environment.set("PGPASSWORD").value_or(""));
    return Error{.kind = ErrorKind::unreachable,
                 .message = "the PostgreSQL at " + postgres.text() + " was not queried for its " +
                            "settings: " + escape_untrusted(trim(why), 300)};
}

Result<postgres::Connection> connect_to(const HostPort& postgres,
                                        const postgres::ServerLogin& login) {
    const client_config::Environment& environment = login.environment;
    auto connection = login.connect(postgres, {{"fallback_application_name", "libpatroni"}},
                                    std::chrono::seconds(2));
    if (!connection) {
        return query_error(postgres, connection.error().message, environment);
    }
    if (!connection->is_open()) {
        return query_error(
            postgres,
            without_password(connection->failure().text, postgres::password_in(login.parameters)),
            environment);
    }
    return connection;
}

/// The columns are those of the query in `read_settings`.
ServerSetting setting_of(const std::vector<std::optional<std::string>>& row) {
    const auto text = [&row](std::size_t column) { return row[column].value_or(""); };
    return {.value = text(1),
            .unit = text(2),
            .type = text(3),
            .least = text(4),
            .most = text(5),
            .choices = text(6),
            .is_of_login = text(7) == "t",
            .text = text(8),
            .file = text(9),
            .line = text(10),
            .source = text(11),
            .needs_start = text(12) == "t",
            .is_pending = text(13) == "true",
            .context = text(14)};
}

Result<ServerSettings> read_settings(const postgres::Query& query, const HostPort& postgres,
                                     const client_config::Environment& environment) {
    // A value that is set for this user (ALTER ROLE) hides the server's.
    const auto answer = query(
        "SELECT lower(name), setting, unit, vartype, min_val, max_val, "
        "pg_catalog.array_to_string(enumvals, ','), source IN ('database', 'user', 'database "
        "user', 'client', 'session'), pg_catalog.current_setting(name), sourcefile, sourceline, "
        "source, context = 'postmaster', "
        // The column exists since 9.5.
        "pg_catalog.row_to_json(s) ->> 'pending_restart', context FROM pg_catalog.pg_settings s");
    if (answer.failure) {
        return query_error(postgres, answer.failure->text, environment);
    }
    if (answer.result.columns.size() != 15 || answer.result.rows.empty()) {
        return query_error(postgres, "its response has no settings", environment);
    }
    ServerSettings settings;
    for (const auto& row : answer.result.rows) {
        settings.try_emplace(row[0].value_or(""), setting_of(row));
    }
    return settings;
}

}  // namespace

std::string ServerSetting::fault_of(const Value& wanted) const {
    const std::string given = cluster_settings::scalar_text(wanted);
    const std::string shown = escape_untrusted(given, 60);
    if (type == "enum") {
        const std::string words = to_lower(choices);
        const auto has = [&](std::string_view word) {
            return std::ranges::count(split(words, ','), word) > 0;
        };
        // `synchronous_commit: true` means on.
        return has(to_lower(given)) || (postgres_boolean(given) && has("on"))
                   ? std::string()
                   : "expected one of " + escape_untrusted(words, 200) + ", not " + shown;
    }
    if (type != "integer" && type != "real") {
        return {};
    }
    const auto number = number_in(given, unit);
    const auto lowest = number_in(least, {});
    const auto highest = number_in(most, {});
    if (!number) {
        return shown + " is not valid: expected a number" + cluster_settings::valid_units(unit);
    }
    return lowest && highest && (*number < *lowest || *number > *highest)
               ? shown + " is not from " + least + " to " + most +
                     (unit.empty() ? "" : " " + unit) + ", the range of this server"
               : std::string();
}

bool ServerSetting::differs_from(const Value& wanted) const {
    return !is_of_login && !is_same(value, wanted);
}

bool ServerSetting::is_same(const Value& one, const Value& other) const {
    const std::string left = cluster_settings::scalar_text(one);
    const std::string right = cluster_settings::scalar_text(other);
    if (type == "integer" || type == "real") {
        const auto a = number_in(left, unit);
        const auto b = number_in(right, unit);
        // PostgreSQL rounds a value that is not a multiple of the unit.
        const double rounding = type == "integer" ? 0.999 : 1e-6 * std::abs(a.value_or(0));
        return a && b && std::abs(*a - *b) <= rounding;
    }
    const auto is_on = type == "string" ? std::nullopt : postgres_boolean(left);
    // Texts can be words, which the server prints in its own case: "ISO, MDY".
    return is_on ? is_on == postgres_boolean(right) : to_lower(left) == to_lower(right);
}

Result<ServerSettings> server_settings(const std::optional<HostPort>& postgres,
                                       const postgres::ServerLogin& login,
                                       std::string_view lines_of) {
    if (!postgres || !login.is_possible()) {
        return ServerSettings();
    }
    auto connection = connect_to(*postgres, login);
    if (!connection) {
        return connection.error();
    }
    auto settings = read_settings(std::bind_front(&postgres::Connection::query, &*connection),
                                  *postgres, login.environment);
    if (!settings) {
        return settings;
    }
    if (const auto named = settings->find(lines_of); named != settings->end()) {
        named->second.lines = read_lines(*connection, named->first);
    }
    return settings;
}

Result<ServerFiles> server_files(const HostPort& postgres, const postgres::ServerLogin& login) {
    auto connection = connect_to(postgres, login);
    if (!connection) {
        return connection.error();
    }
    return server_files(std::bind_front(&postgres::Connection::query, &*connection), postgres,
                        login.environment);
}

Result<ServerFiles> server_files(const postgres::Query& query, const HostPort& postgres,
                                 const client_config::Environment& environment) {
    // This query comes first: it updates `pending_restart` in its own session.
    const auto answer = query(R"(
        SELECT lower(name), sourcefile || ':' || sourceline, setting, error
        FROM pg_catalog.pg_file_settings
        ORDER BY seqno)");
    if (answer.failure || answer.result.columns.size() != 4) {
        return query_error(postgres,
                           answer.failure ? answer.failure->text : "its response has no files",
                           environment);
    }
    auto settings = read_settings(query, postgres, environment);
    if (!settings) {
        return std::move(settings).error();
    }
    ServerFiles files{.lines = {}, .settings = *std::move(settings)};
    for (const auto& row : answer.result.rows) {
        files.lines.push_back(
            {row[0].value_or(""), {row[1].value_or(""), row[2].value_or("")}, row[3].value_or("")});
    }
    const auto rules = query(R"(
        SELECT line_number
        FROM pg_catalog.pg_hba_file_rules
        WHERE type IS NULL)");
    if (rules.failure) {
        files.hba_error = query_error(postgres, rules.failure->text, environment).message;
    }
    for (const auto& row : rules.result.rows) {
        files.invalid_hba_lines.push_back(row.at(0).value_or(""));
    }
    return files;
}

}  // namespace patroni::server_files
