#include "base/named_file.hpp"
#include "base/text.hpp"
#include "patronictl/members.hpp"
#include "patronictl/output.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "patronictl/prompts.hpp"
#include "patronictl/session.hpp"
#include "patronictl/watch.hpp"
#include "postgres/connection.hpp"
#include "python/postgres_value.hpp"
#include "python/python_text.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace patronictl {
namespace {

using patroni::postgres::Connection;
using patroni::postgres::Parameters;
using patroni::postgres::QueryAnswer;
using patroni::postgres::QueryFailure;
using patroni::postgres::QueryResult;

struct Query {
    std::optional<int> group;
    std::optional<RoleFilter> role;
    std::optional<std::string> member;
    std::string sql;
    Parameters login;  ///< As typed: user, password, dbname.
    std::string format;
    std::string delimiter;
};

/// From exactly one of `--command` and `--file`.
std::string sql_of(const Streams& streams, const Parsed& parsed) {
    const auto command = parsed.text("command");
    auto file = parsed.text("p_file");
    if (file && command) {
        throw Fail("--file and --command are mutually exclusive options");
    }
    if (!file && !command) {
        throw Fail("You need to specify either --command or --file");
    }
    if (command) {
        return *command;
    }
    if (*file == "-") {
        return streams.read_all();
    }
    auto text = patroni::read_named_file(*file);
    if (!text) {
        throw Fail(to_line(text.error()));
    }
    return std::move(*text);
}

/// All prompts and checks come before the DCS is read.
Query query_of(const Session& session, const Parsed& parsed) {
    Query query;
    query.sql = sql_of(session.streams(), parsed);
    query.group = Session::group(parsed);
    if (const auto word = parsed.text("role")) {
        query.role = role_filter(*word);
    }
    query.member = parsed.text("member");
    query.format = parsed.text("format").value_or("tsv");
    query.delimiter = parsed.text("delimiter").value_or("\t");
    if (auto user = parsed.text("username"); user && !user->empty()) {
        query.login.emplace_back("user", std::move(*user));
    }
    if (parsed.flag("password")) {
        query.login.emplace_back("password", prompt_hidden(session.streams(), "Password"));
    }
    // Without the option libpq chooses the database. The one in the member's conn_url is not used.
    if (auto database = parsed.text("dbname"); database && !database->empty()) {
        query.login.emplace_back("dbname", std::move(*database));
    }
    return query;
}

/// User and password never come from Patroni's configuration. They are typed, or libpq finds them
/// (PGUSER, PGPASSWORD, the password file).
Parameters connection_parameters(const DcsMember& member, const Parameters& login) {
    const auto data = connection_data(member);
    if (!data) {
        throw Fail("The key of member " + member.name + " does not say where PostgreSQL listens");
    }
    Parameters parameters;
    if (data->host) {
        parameters.emplace_back("host", *data->host);
    }
    if (data->port) {
        parameters.emplace_back("port", *data->port);
    }
    parameters.insert(parameters.end(), login.begin(), login.end());
    parameters.emplace_back("fallback_application_name", "Patroni ctl");
    parameters.emplace_back("connect_timeout", "5");
    return parameters;
}

/// Whether PostgreSQL must be in recovery for the role; nullopt: no check. The DCS may be out of
/// date after a failover, and a statement for a replica must not run on the primary.
std::optional<bool> wanted_recovery(const std::optional<RoleFilter>& role) {
    if (!role || *role == RoleFilter::any || *role == RoleFilter::leader) {
        return std::nullopt;
    }
    return *role != RoleFilter::primary;
}

std::string unavailable_text(const Query& query) {
    if (query.member) {
        return "No connection to member " + *query.member + " is available";
    }
    if (query.role) {
        return "No connection to role " + python::repr(to_string(*query.role)) + " is available";
    }
    return "No connection is available";
}

/// The SQLSTATE, or for a lost connection libpq's text on one line. Tabs are kept.
std::string failure_text(const QueryFailure& failure) {
    if (!failure.sqlstate.empty()) {
        return failure.sqlstate;
    }
    std::string text = failure.text;
    std::replace(text.begin(), text.end(), '\n', ' ');
    return patroni::escape_lines(text);
}

/// A value that psycopg2 cannot read. patronictl reports it like an error of the server.
class Unreadable : public std::runtime_error {
public:
    using std::runtime_error::runtime_error;
};

std::vector<Cell> cells_of(const QueryResult& result, const QueryResult::Row& row) {
    std::vector<Cell> cells;
    for (std::size_t i = 0; i < row.size(); ++i) {
        if (!row[i]) {
            cells.emplace_back();
            continue;
        }
        auto value = python::postgres_value(result.columns[i].type, *row[i]);
        if (!value && value.error().kind == patroni::ErrorKind::unsupported) {
            throw Unreadable(value.error().message);
        }
        if (!value) {
            throw Fail("Column " + patroni::escape_untrusted(result.columns[i].name) + " has " +
                       value.error().message);
        }
        cells.push_back(std::move(*value));
    }
    return cells;
}

/// The output of one query: its rows, or one row with the error. The exit code is 0 in both cases,
/// because scripts expect this of patronictl.
class Answer {
public:
    Answer(const Session& session, const Query& query) : session_(session) {
        output_.format = query.format;
        output_.delimiter = query.delimiter;
        output_.is_query_result = true;
    }

    Output remark(std::string text) && {
        output_.rows.push_back({Cell(session_.timestamp(0)), Cell(std::move(text))});
        return std::move(output_);
    }
    Output failure(const QueryFailure& failure) && {
        return std::move(*this).remark("ERROR, SQLSTATE: " + failure_text(failure));
    }
    /// As in patronictl, a statement without rows, such as CREATE TABLE, is shown as an error
    /// although it succeeded.
    Output result(const QueryResult& result) && {
        if (!result.has_rows) {
            return std::move(*this).failure({{}, "no results to fetch"});
        }
        std::vector<std::vector<Cell>> rows;
        try {
            for (const QueryResult::Row& row : result.rows) {
                rows.push_back(cells_of(result, row));
            }
        } catch (const Unreadable& unreadable) {
            return std::move(*this).failure({{}, unreadable.what()});
        }
        for (const QueryResult::Column& column : result.columns) {
            output_.columns.push_back({column.name});
        }
        output_.rows = std::move(rows);
        return std::move(output_);
    }

private:
    const Session& session_;
    Output output_;
};

/// Runs the query once, on a new connection. Like patronictl, it tries no other member if the first
/// one does not respond.
Output ask(const Session& session, const DcsCluster& cluster, const Query& query) {
    Answer answer(session, query);
    const DcsMember* member = any_member(session, cluster, query.group, query.role, query.member);
    if (member == nullptr) {
        return std::move(answer).remark(unavailable_text(query));
    }
    auto connection = Connection::open(connection_parameters(*member, query.login));
    if (!connection) {
        throw Fail(connection.error().message);
    }
    if (!connection->is_open()) {
        return std::move(answer).failure(connection->failure());
    }
    if (const auto wanted = wanted_recovery(query.role)) {
        const QueryAnswer state = connection->query("SELECT pg_catalog.pg_is_in_recovery()");
        if (state.failure) {
            return std::move(answer).failure(*state.failure);
        }
        const auto& rows = state.result.rows;
        const bool in_recovery = rows.empty() || rows[0].empty() || rows[0][0] == "t";
        if (in_recovery != *wanted) {
            return std::move(answer).remark(unavailable_text(query));
        }
    }
    const QueryAnswer reply = connection->query(query.sql);
    return reply.failure ? std::move(answer).failure(*reply.failure)
                         : std::move(answer).result(reply.result);
}

int run_query(Session& session, const Parsed& parsed) {
    const Query query = query_of(session, parsed);
    const DcsCluster cluster = session.read_cluster(session.scope(parsed), query.group);
    // As in patronictl, the cluster is read once, and every round queries the same member.
    Watch watch(session.streams(), watch_seconds(parsed), Watch::Screen::kept);
    do {
        print_output(session, ask(session, cluster, query));
    } while (watch.again());
    return 0;
}

constexpr std::array k_query_options{
    shared::group,
    OptionSpec{"format", "--format", OptionKind::text,
               "How to print: pretty, tsv, json, yaml or yml"},
    OptionSpec{"p_file", "--file,-f", OptionKind::file,
               "Run the SQL of a file; - is standard input"},
    OptionSpec{"password", "--password", OptionKind::flag, "Ask for the password"},
    OptionSpec{"username", "--username,-U", OptionKind::text, "User of the database"},
    shared::watch_2s,
    shared::watch,
    OptionSpec{"role", "--role,-r", OptionKind::choice, "The first member with this role", k_roles},
    OptionSpec{"member", "--member,-m", OptionKind::text, "The member of this name"},
    OptionSpec{"delimiter", "--delimiter", OptionKind::text, "What separates the columns of tsv"},
    OptionSpec{"command", "--command,-c", OptionKind::text, "Run this SQL"},
    OptionSpec{"dbname", "--dbname,-d", OptionKind::text, "Name of the database"},
};
constexpr std::array k_query_arguments{shared::optional_cluster};

}  // namespace

const CommandSpec k_query{
    {"query", "Run SQL on a member, on the leader by default", k_query_arguments, k_query_options},
    &run_query};

}  // namespace patronictl
