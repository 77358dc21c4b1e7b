#include "doctor/host_logins.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "client_config/configured_login.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/server_reader.hpp"
#include "observe/published_addresses.hpp"
#include "postgres/server_login.hpp"
#include "server_files/server_settings.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace patroni::doctor {
namespace {

// $1 is the directory of the programs. The last arguments are variables, so that no command line
// has a password.
constexpr Script k_session{"session", R"sh(
psql=${1:+$1/}psql; shift; unset PGSERVICE PGHOSTADDR; export "$@"
exec $as_owner "$psql" -XAqw -F "${mark}f" -R "${mark}r" -P footer=off -P "null=${mark}n" -f -)sh"};
constexpr Script k_statement{"statement", R"sh(
psql=${1:+$1/}psql database=$2 statement=$3; shift 3; unset PGSERVICE PGHOSTADDR; export "$@"
$as_owner "$psql" -XAqtw -d "$database" -c "$statement")sh"};

/// A name in PGDATABASE cannot be a connection string.
constexpr Script k_each_database{"databases", R"sh(
psql=${1:+$1/}psql; shift; unset PGSERVICE PGHOSTADDR; export "$@"
names=$($as_owner "$psql" -XAqtw -d postgres -c "SELECT datname FROM pg_database WHERE datallowconn
  AND NOT datistemplate AND datname <> 'postgres' AND datconnlimit <> -2 ORDER BY oid LIMIT 10") || exit
printf '%s\n' "$names" | while IFS= read -r name; do
  [ -n "$name" ] || continue
  error=$(PGDATABASE=$name $as_owner "$psql" -XAqtw -c '' 2>&1 </dev/null) || put "$name" printf %s "$error"
done)sh"};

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

/// Warnings, such as one about the working directory, precede the error of psql.
std::string failure_in(const std::string& errors) {
    const std::size_t begin = errors.find("psql: ");
    return begin == std::string::npos ? errors : errors.substr(begin);
}

/// Returns why the server has refused; empty if it has not, or if that is unknown.
std::string refusal_in(const HostShell::Output& output, const postgres::Parameters& login) {
    constexpr std::array<std::string_view, 6> k_refusals = {
        "pg_hba.conf",    "authentication failed",   "no password supplied",
        "does not exist", "not permitted to log in", "permission denied"};
    for (const std::string_view line : split(output.errors, '\n')) {
        const std::size_t label = line.find("FATAL:");
        const bool is_refusal =
            (label != std::string_view::npos || contains(line, "fe_sendauth")) &&
            std::ranges::any_of(k_refusals,
                                [&](std::string_view one) { return contains(line, one); });
        if (is_refusal) {
            return escape_untrusted(
                server_files::without_password(
                    std::string(line.substr(label == std::string_view::npos ? 0 : label)),
                    postgres::password_in(login)),
                300);
        }
    }
    return {};
}

std::string network_error_in(const HostShell::Output& output) {
    for (const std::string_view line : split(output.errors, '\n')) {
        for (const std::string_view error : {"Connection refused", "could not translate host name",
                                             "timeout expired", "No route to host"}) {
            if (contains(line, error)) {
                return escape_untrusted(line, 300);
            }
        }
    }
    return {};
}

/// The result of a test login.
struct Attempt {
    std::string result = {};   ///< Of its statement.
    std::string refusal = {};  ///< Of the server; empty if there is none.
    std::string network_error = {};
};

/// It fails if psql has failed for another reason.
Read<Attempt> attempt(HostShell& shell, const HostFacts& host, const char* database,
                      const char* statement, const postgres::Parameters& login,
                      const postgres::Parameters& address) {
    const auto read =
        shell.run(k_statement,
                  arguments_for({host.program_directory(), database, statement}, login, address));
    const HostShell::Output* output = read.whole();
    if (output == nullptr) {
        return read.failure();
    }
    if (output->status == "0") {
        return Attempt{.result = std::string(trim(output->text))};
    }
    Attempt failed{.refusal = refusal_in(*output, login),
                   .network_error = network_error_in(*output)};
    if (failed.refusal.empty() && failed.network_error.empty()) {
        return shell.gap_of(
            {.errors = server_files::without_password(output->errors, postgres::password_in(login)),
             .status = output->status});
    }
    return failed;
}

Read<Attempt> attempt_rewind(HostShell& shell, const HostFacts& host,
                             const postgres::Parameters& address) {
    auto login =
        configured_login(*host.config.seen(), host.user("rewind").empty() ? "superuser" : "rewind");
    login.emplace_back("options", k_session_options);
    return attempt(shell, host, "postgres", k_may_rewind, login, address);
}

/// Returns the address at which Patroni reaches its own PostgreSQL.
postgres::Parameters local_address(const HostFacts& host) {
    const Postmaster& postmaster = *host.running();
    return {{"host",
             client_config::local_host(host.config.seen()->configuration,
                                       {postmaster.socket_directory, postmaster.listen_address})},
            {"port", postmaster.port}};
}

}  // namespace

std::string socket_directory(const HostFacts& host) {
    if (host.config.seen() == nullptr) {
        return {};
    }
    const Postmaster* postmaster = host.running();
    const std::string configured =
        host.config.seen()->text("postgresql.parameters.unix_socket_directories");
    const std::string_view directory =
        postmaster != nullptr ? postmaster->socket_directory : trim(split(configured, ',').front());
    const bool is_used = cluster_settings::is_set(host.configured("postgresql.use_unix_socket")) ||
                         (postmaster != nullptr && postmaster->listen_address.empty());
    return std::string(is_used && directory.starts_with('/') ? directory : "");
}

postgres::Parameters configured_login(const MemberConfig& config, const std::string& purpose) {
    return postgres::parameters_of(client_config::configured_login(config.configuration, purpose));
}

postgres::Query open_session(HostShell& shell, const HostFacts& host) {
    Words arguments =
        arguments_for({host.program_directory()},
                      configured_login(*host.config.seen(), "superuser"), local_address(host));
    add_variables({{"database", "postgres"}, {"options", k_session_options}}, arguments);
    shell.replace_by(k_session, arguments);
    return [&shell](const std::string& statement) -> postgres::QueryAnswer {
        // psql has this variable since version 11.
        const auto read =
            shell.exchange(statement + ";\n\\echo\n\\echo " + shell.mark() + " :SQLSTATE\n");
        const HostShell::Output* output = read.whole();
        if (output == nullptr) {
            return {postgres::QueryFailure{"", "it did not respond in time"}, {}};
        }
        if (output->status == "00000") {
            return {std::nullopt, result_of(output->text, shell.mark())};
        }
        // If psql has ended, the status is its exit code.
        constexpr std::size_t k_sqlstate_size = 5;
        const bool has_ended = output->status.size() < k_sqlstate_size;
        return {postgres::QueryFailure{has_ended ? "" : output->status, failure_in(output->errors)},
                {}};
    };
}

Read<HostShell::Facts> test_databases(HostShell& shell, const HostFacts& host) {
    auto login = configured_login(*host.config.seen(), "superuser");
    login.emplace_back("options", k_session_options);
    auto read = shell.facts(k_each_database,
                            arguments_for({host.program_directory()}, login, local_address(host)));
    if (read.whole() == nullptr) {
        return read;
    }
    for (const auto& [database, error] : *read.whole()) {
        if (!contains(error, "FATAL:")) {
            return {*read.whole(), Gap{"the server did not respond for " + shown_word(database)}};
        }
    }
    return read;
}

Read<std::string> test_own_login(HostShell& shell, const HostFacts& host) {
    const auto own =
        attempt(shell, host, "postgres", "SELECT 1",
                configured_login(*host.config.seen(), "superuser"), local_address(host));
    if (own.whole() == nullptr) {
        return own.failure();
    }
    if (!own.whole()->network_error.empty()) {
        return Gap{own.whole()->network_error};
    }
    return own.whole()->refusal;
}

Read<std::vector<RefusedLogin>> test_logins(HostShell& shell, const HostFacts& host,
                                            const std::vector<const MemberHealth*>& targets,
                                            bool uses_rewind) {
    std::vector<RefusedLogin> refused;
    const auto login = configured_login(*host.config.seen(), "replication");
    for (const MemberHealth* target : targets) {
        const auto server = observe::published_postgres(*target);
        if (!server || !is_host(server->host) || login.empty()) {
            continue;
        }
        const postgres::Parameters address = {{"host", server->host},
                                              {"port", std::to_string(server->port)}};
        const auto replication =
            attempt(shell, host, "replication=true", "IDENTIFY_SYSTEM", login, address);
        if (replication.whole() == nullptr) {
            return {std::move(refused), replication.gap()};
        }
        if (!replication.whole()->network_error.empty()) {
            refused.push_back({false, target->name, replication.whole()->network_error});
            break;  // Another timeout would take the time of the queries.
        }
        if (!replication.whole()->refusal.empty()) {
            refused.push_back({false, target->name, replication.whole()->refusal});
        }
        if (!uses_rewind || target != targets.front()) {
            continue;
        }
        const auto rewind = attempt_rewind(shell, host, address);
        if (rewind.whole() == nullptr) {
            return {std::move(refused), rewind.gap()};
        }
        if (!rewind.whole()->network_error.empty()) {
            return {std::move(refused), Gap{rewind.whole()->network_error}};
        }
        if (!rewind.whole()->refusal.empty() || rewind.whole()->result == "f") {
            refused.push_back({true, target->name, rewind.whole()->refusal});
        }
    }
    return refused;
}

}  // namespace patroni::doctor
