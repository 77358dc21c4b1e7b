#include "change_steps/server_logins.hpp"

#include "base/text.hpp"
#include "doctor/server_reader.hpp"
#include "postgres/row_reader.hpp"
#include "postgres/server_login.hpp"

#include <chrono>
#include <functional>
#include <utility>

namespace patroni::change_steps {
namespace {

using postgres::is_true;
using postgres::text_of;

constexpr std::chrono::seconds k_server_timeout{3};
constexpr const char* k_full_check =
    ". Set PGUSER to a superuser and PGPASSWORD to its password, then repeat the command for the "
    "full check";

/// `doctor` leaves out these sessions. A Unix socket has the port -1.
void add_local_sessions(postgres::RowReader& reader, ServerLogins& server) {
    for (const auto& row :
         reader.rows("SELECT DISTINCT usename, datname, host(client_addr), ssl, "
                     "pid = pg_backend_pid(), application_name ~ '^Patroni( |$)' "
                     "FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) "
                     "WHERE usename IS NOT NULL AND client_port IS NOT NULL "
                     "AND application_name !~ '^(Patroni ctl|pg_basebackup)' "
                     "AND (pid = pg_backend_pid() OR client_port = -1 "
                     "OR application_name ~ '^Patroni( |$)') ORDER BY 5 DESC, 6 DESC LIMIT " +
                         std::to_string(doctor::k_max_logins),
                     6)) {
        doctor::Login login{text_of(row[0]), text_of(row[1]),
                            row[2].value_or(doctor::k_unix_socket), is_true(row[3])};
        if (is_true(row[4])) {
            server.own = std::move(login);
        } else {
            (is_true(row[5]) ? server.patroni : server.clients).push_back(std::move(login));
        }
    }
}

void add_settings(postgres::RowReader& reader, ServerLogins& server) {
    for (const auto& row : reader.rows(
             "SELECT current_setting('ssl')::bool, current_setting('listen_addresses')", 2)) {
        server.has_tls = is_true(row[0]);
        server.listen_addresses = text_of(row[1]);
    }
    for (const auto& row :
         reader.rows("SELECT current_setting('hba_file'), current_setting('config_file')", 2)) {
        const std::string config_file = text_of(row[1]);
        server.hba_file = text_of(row[0]);
        server.has_other_hba_file =
            server.hba_file != config_file.substr(0, config_file.rfind('/') + 1) + "pg_hba.conf";
    }
}

ServerLogins read_logins(const std::string& member, const postgres::Query& query) {
    doctor::ServerFacts facts = doctor::read_server(member, query, doctor::Depth::risks, {});
    ServerLogins server{
        .member = member,
        .clients = std::move(facts.logins),
        .rewind_user = facts.rewind_user,
        .rules = facts.hba_rules.whole() != nullptr ? *facts.hba_rules.whole() : HbaRules(),
        .is_written_by_patroni = contains(facts.hba_text, "It will be overwritten by Patroni")};
    postgres::RowReader reader(query, facts.gaps);
    add_local_sessions(reader, server);
    add_settings(reader, server);
    if (!facts.gaps.empty()) {
        server.gap = facts.gaps.front().reason;
    } else if (facts.version == 0) {
        server.gap = "that needs PostgreSQL 10 or later";
    } else if (!facts.can_monitor) {
        server.gap =
            "the user " + shown_word(facts.user) + " is no member of pg_monitor" + k_full_check;
    } else if (server.clients.size() >= doctor::k_max_logins) {
        server.gap =
            "only " + std::to_string(server.clients.size()) + " different logins were read";
    }
    return server;
}

}  // namespace

ServerLogins read_server_logins(const MemberHealth& member, const ServerLogin& login) {
    if (!login.is_possible()) {
        return {member.name, "there is no login to PostgreSQL" + std::string(k_full_check)};
    }
    if (!member.postgres || member.error) {
        return {member.name, "the member does not respond, or has no address of PostgreSQL"};
    }
    auto connection = doctor::connect_to(*member.postgres, login, k_server_timeout);
    if (!connection || !connection->is_open()) {
        const std::string text = server_files::without_password(
            connection ? connection->failure().text : connection.error().message,
            postgres::password_in(login.parameters));
        return {member.name, escape_untrusted(trim(split(text, '\n').front()), 200)};
    }
    ServerLogins server =
        read_logins(member.name, std::bind_front(&postgres::Connection::query, &*connection));
    if (login.is_configured) {
        server.own.reset();  // The user does not depend on it.
    }
    return server;
}

}  // namespace patroni::change_steps
