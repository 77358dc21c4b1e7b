#include "doctor/host_logins.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "doctor/server_reader.hpp"
#include "postgres/server_settings.hpp"
#include "settings/setting_value.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace patroni::doctor {
namespace {

constexpr std::array k_login_keys = {"password", "sslmode",     "sslrootcert",    "sslcert",
                                     "sslkey",   "sslpassword", "channel_binding"};

// $1 is the directory of the programs. The last arguments are variables, so that no command line
// has a password.
constexpr Script k_session = R"sh(
psql=${1:+$1/}psql mark=$2; shift 2; unset PGSERVICE PGHOSTADDR; export "$@"
exec $as_owner "$psql" -XAqw -F "${mark}f" -R "${mark}r" -P footer=off -P "null=${mark}n" -f -)sh";
constexpr Script k_statement = R"sh(
psql=${1:+$1/}psql database=$2 statement=$3; shift 3; unset PGSERVICE PGHOSTADDR; export "$@"
$as_owner "$psql" -XAqtw -d "$database" -c "$statement")sh";

/// A name in PGDATABASE cannot be a connection string.
constexpr Script k_each_database = R"sh(
psql=${1:+$1/}psql; shift; unset PGSERVICE PGHOSTADDR; export "$@"
$as_owner "$psql" -XAqtw -d postgres -c "SELECT datname FROM pg_database WHERE datallowconn AND NOT
  datistemplate AND datname <> 'postgres' AND datconnlimit <> -2 ORDER BY oid LIMIT 10" 2>/dev/null |
while IFS= read -r name; do
  error=$(PGDATABASE=$name $as_owner "$psql" -XAqtw -c '' 2>&1 </dev/null) || put "$name" printf %s "$error"
done)sh";

/// pg_rewind needs each of them. A superuser has them all.
constexpr const char* k_may_rewind =
    "SELECT bool_and(pg_catalog.has_function_privilege('pg_catalog.' || f, 'EXECUTE')) FROM "
    "unnest(ARRAY['pg_ls_dir(text,boolean,boolean)', 'pg_stat_file(text,boolean)', "
    "'pg_read_binary_file(text)', 'pg_read_binary_file(text,bigint,bigint,boolean)']) f";

void add_variables(const postgres::Parameters& parameters, Words& words) {
    for (const auto& [keyword, value] : parameters) {
        std::string name = "PG";
        for (const char c : keyword) {
            if (is_letter(c)) {
                name += static_cast<char>(c - 'a' + 'A');
            }
        }
        words.push_back(name + "=" + value);
    }
}

Words arguments_for(Words words, const postgres::Parameters& login,
                    const postgres::Parameters& address) {
    add_variables(login, words);
    add_variables(address, words);
    words.insert(words.end(),
                 {"PGAPPNAME=patctl doctor", "PGCONNECT_TIMEOUT=2", "PGCLIENTENCODING=UTF8"});
    return words;
}

std::vector<std::string_view> parts_of(std::string_view text, const std::string& separator) {
    std::vector<std::string_view> parts;
    for (std::size_t end = 0; (end = text.find(separator)) != std::string_view::npos;) {
        parts.push_back(text.substr(0, end));
        text.remove_prefix(end + separator.size());
    }
    parts.push_back(text);
    return parts;
}

/// The first record has the names of the columns.
postgres::QueryResult result_of(std::string_view text, const std::string& mark) {
    text.remove_suffix(text.ends_with('\n') ? 1 : 0);
    postgres::QueryResult result;
    for (const std::string_view record : parts_of(text, mark + "r")) {
        const auto fields = parts_of(record, mark + "f");
        if (!std::exchange(result.has_rows, true)) {
            result.columns.resize(fields.size());
        } else if (fields.size() == result.columns.size()) {
            auto& row = result.rows.emplace_back();
            for (const std::string_view field : fields) {
                row.push_back(field == mark + "n" ? std::nullopt
                                                  : std::optional(std::string(field)));
            }
        }
    }
    return result;
}

/// Returns why the server has refused; empty if it has not, or if that is unknown.
std::string refusal_in(const HostShell::Output& output, const postgres::Parameters& login) {
    constexpr std::array<std::string_view, 6> k_refusals = {
        "pg_hba.conf",    "authentication failed",   "no password supplied",
        "does not exist", "not permitted to log in", "permission denied"};
    for (const std::string_view line : split(output.text, '\n')) {
        const std::size_t label = line.find("FATAL:");
        const bool is_refusal =
            (label != std::string_view::npos || contains(line, "fe_sendauth")) &&
            std::ranges::any_of(k_refusals,
                                [&](std::string_view one) { return contains(line, one); });
        if (is_refusal) {
            return escape_untrusted(
                postgres::without_password(
                    std::string(line.substr(label == std::string_view::npos ? 0 : label)),
                    password_in(login)),
                300);
        }
    }
    return {};
}

std::string network_error_in(const HostShell::Output& output) {
    for (const std::string_view error : {"Connection refused", "could not translate host name",
                                         "timeout expired", "No route to host"}) {
        if (contains(output.text, error)) {
            return escape_untrusted(split(output.text, '\n').front(), 300);
        }
    }
    return {};
}

/// Returns the `reason` of a RefusedLogin; nullopt if pg_rewind would work.
std::optional<std::string> test_rewind_login(HostShell& shell, const HostFacts& host,
                                             const postgres::Parameters& address) {
    auto login =
        configured_login(host.config, host.user("rewind").empty() ? "superuser" : "rewind");
    login.emplace_back("options", k_session_options);
    const auto output = shell.run(
        k_statement, arguments_for({host.programs, "postgres", k_may_rewind}, login, address));
    std::string reason = refusal_in(output, login);
    return !reason.empty() || trim(output.text) == "f" ? std::optional(std::move(reason))
                                                       : std::nullopt;
}

/// Returns the address at which Patroni reaches its own PostgreSQL.
postgres::Parameters local_address(const HostFacts& host) {
    const Postmaster& postmaster = *host.postmaster;
    const std::string listen = host.config.text("postgresql.listen");
    const bool has_loopback = contains(listen, "127.0.0.1") || contains(listen, "localhost") ||
                              postmaster.listen_address == "*" ||
                              postmaster.listen_address == "0.0.0.0";
    const std::string socket = socket_directory(host);
    return {{"host", !socket.empty() ? socket
                     : has_loopback  ? "localhost"
                                     : postmaster.listen_address},
            {"port", postmaster.port}};
}

}  // namespace

std::string socket_directory(const HostFacts& host) {
    const auto& postmaster = host.postmaster;
    const std::string configured =
        host.config.text("postgresql.parameters.unix_socket_directories");
    const std::string_view directory =
        postmaster ? postmaster->socket_directory : trim(split(configured, ',').front());
    const bool is_used =
        settings::is_set(host.config.configuration.find("postgresql.use_unix_socket")) ||
        (postmaster && postmaster->listen_address.empty());
    return std::string(is_used && directory.starts_with('/') ? directory : "");
}

postgres::Parameters configured_login(const MemberConfig& config, const std::string& purpose) {
    const std::string section = "postgresql.authentication." + purpose + ".";
    postgres::Parameters login;
    if (std::string user = config.text(section + "username"); !user.empty()) {
        login.emplace_back("user", std::move(user));
    }
    for (const char* key : k_login_keys) {
        if (std::string value = config.text(section + key); !value.empty()) {
            login.emplace_back(key, std::move(value));
        }
    }
    return login;
}

postgres::Query open_session(HostShell& shell, const HostFacts& host) {
    Words arguments =
        arguments_for({host.programs, shell.mark()}, configured_login(host.config, "superuser"),
                      local_address(host));
    add_variables({{"database", "postgres"}, {"options", k_session_options}}, arguments);
    shell.replace_by(k_session, arguments);
    return [&shell](const std::string& statement) -> postgres::QueryAnswer {
        // psql has this variable since version 11.
        auto output =
            shell.exchange(statement + ";\n\\echo\n\\echo " + shell.mark() + " :SQLSTATE\n");
        if (output.status != "00000") {
            return {postgres::QueryFailure{output.status, output.text.empty()
                                                              ? "it did not respond in time"
                                                              : std::move(output.text)},
                    {}};
        }
        return {std::nullopt, result_of(output.text, shell.mark())};
    };
}

HostShell::Facts test_databases(HostShell& shell, const HostFacts& host) {
    auto login = configured_login(host.config, "superuser");
    login.emplace_back("options", k_session_options);
    return shell.facts(k_each_database, arguments_for({host.programs}, login, local_address(host)));
}

std::string test_own_login(HostShell& shell, const HostFacts& host) {
    const auto login = configured_login(host.config, "superuser");
    const Words arguments =
        arguments_for({host.programs, "postgres", "SELECT 1"}, login, local_address(host));
    return refusal_in(shell.run(k_statement, arguments), login);
}

std::vector<RefusedLogin> test_logins(HostShell& shell, const HostFacts& host,
                                      const std::vector<const MemberHealth*>& targets,
                                      bool uses_rewind) {
    std::vector<RefusedLogin> refused;
    const auto login = configured_login(host.config, "replication");
    for (const MemberHealth* target : targets) {
        if (!target->postgres || !is_host(target->postgres->host) || login.empty()) {
            continue;
        }
        const postgres::Parameters address = {{"host", target->postgres->host},
                                              {"port", std::to_string(target->postgres->port)}};
        const auto output = shell.run(
            k_statement,
            arguments_for({host.programs, "replication=true", "IDENTIFY_SYSTEM"}, login, address));
        if (std::string reason = network_error_in(output); !reason.empty()) {
            refused.push_back({false, target->name, std::move(reason)});
            break;  // Another timeout would take the time of the queries.
        }
        if (std::string reason = refusal_in(output, login); !reason.empty()) {
            refused.push_back({false, target->name, std::move(reason)});
        }
        if (auto reason = uses_rewind && target == targets.front()
                              ? test_rewind_login(shell, host, address)
                              : std::nullopt) {
            refused.push_back({true, target->name, *std::move(reason)});
        }
    }
    return refused;
}

}  // namespace patroni::doctor
