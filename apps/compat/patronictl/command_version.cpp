#include "base/postgres_version.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "patronictl/members.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "python/python_text.hpp"

#include <patroni/member.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace patronictl {
namespace {

using patroni::Value;

/// The patronictl release that this replaces.
constexpr std::string_view k_version = "4.1.4";

/// Python's name for the type of a value, quoted, for the messages below.
std::string type_of(const Value& value) {
    const std::string_view name = value.is_null()                ? "NoneType"
                                  : value.if_bool() != nullptr   ? "bool"
                                  : value.if_string() != nullptr ? "str"
                                  : value.if_array() != nullptr  ? "list"
                                  : value.if_object() != nullptr ? "dict"
                                  : value.if_int() != nullptr    ? "int"
                                                                 : "float";
    return "'" + std::string(name) + "'";
}

/// A field of a map, or `fallback`. For other types the message is Python's, because patronictl
/// prints it in the member's line.
Value get(const Value& from, std::string_view field, const Value& fallback = {}) {
    if (from.if_object() == nullptr) {
        throw Fail(type_of(from) + " object has no attribute 'get'");
    }
    const Value* value = from.find(field);
    return value == nullptr ? fallback : *value;
}

/// The text after "NAME: " for a member that responded.
std::string versions(const Value& document) {
    const Value version = get(get(document, "patroni", Value::object()), "version");
    const Value server = get(document, "server_version");
    std::string text = "Patroni " + python::str(version);
    if (patroni::cluster_settings::is_set(&server)) {
        if (server.if_int() == nullptr) {
            throw Fail("'<' not supported between instances of " + type_of(server) + " and 'int'");
        }
        text += " PostgreSQL " + patroni::postgres_version(*server.if_int());
    }
    return text;
}

/// Other commands replace the path of the member's API URL. Here it stays: it is `/patroni`, which
/// has the versions.
patroni::RawRequest request_of(std::string_view api_url) {
    const std::size_t scheme = api_url.find("//");
    const std::size_t host = scheme == std::string_view::npos ? 0 : scheme + 2;
    std::string target(api_url.substr(std::min(api_url.find('/', host), api_url.size())));
    return {.target = target.empty() ? "/" : std::move(target)};
}

/// The versions of one member, or the error, so that one unreachable member does not stop the
/// command. Any status is accepted.
std::string ask(const DcsMember& member, const patroni::MemberOptions& options) {
    try {
        patroni::Member api(member.api_url(), options);
        const auto reply = api.call(request_of(member.api_url()));
        auto document = patroni::codec::parse_json(reply.body);
        if (!document) {
            return "failed to get version: " + document.error().message;
        }
        return versions(*document);
    } catch (const patroni::Failure& failure) {
        return "failed to get version: " + to_line(failure.error());
    } catch (const Fail& failure) {
        return std::string("failed to get version: ") + failure.what();
    }
}

patroni::MemberOptions member_options(const Session& session) {
    const auto& members = session.members();
    patroni::MemberOptions options;
    options.tls = members.tls;
    if (const auto& auth = members.auth) {
        options.user = auth->user;
        options.password = auth->password;
        options.authenticate_reads = true;
    }
    return options;
}

int run_version(Session& session, const Parsed& parsed) {
    session.echo("patronictl version " + std::string(k_version));
    const auto name = parsed.text("cluster_name");
    if (!name || name->empty()) {
        return 0;
    }
    session.echo("");
    const auto group = Session::group(parsed);
    const auto cluster = session.read_cluster(*name, group);
    const auto& names = parsed.texts("member_names");
    const auto options = member_options(session);
    for (const auto* member : members_with_role(session, cluster, group, RoleFilter::any)) {
        const bool wanted =
            names.empty() || std::find(names.begin(), names.end(), member->name) != names.end();
        if (wanted && !member->api_url().empty()) {
            session.echo(member->name + ": " + ask(*member, options));
        }
    }
    return 0;
}

constexpr std::array k_version_options{shared::group};
constexpr std::array k_version_arguments{shared::optional_cluster, shared::member_names};

}  // namespace

const CommandSpec k_version_command{{"version", "Show the version of this program, and of members",
                                     k_version_arguments, k_version_options},
                                    &run_version};

}  // namespace patronictl
