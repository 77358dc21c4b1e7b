#include "patronictl/member_table.hpp"

#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "patronictl/member_rows.hpp"
#include "patronictl/output.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "python/difflib.hpp"
#include "python/python_text.hpp"

#include <patroni/types/version.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <set>

namespace patronictl {
namespace {

using patroni::Value;
using Groups = std::map<std::int64_t, const DcsCluster*>;
using RowsOfGroup = std::map<std::int64_t, std::vector<MemberRow>>;

constexpr std::array<std::string_view, 4> k_optional{"Pending restart", "Pending restart reason",
                                                     "Scheduled restart", "Tags"};

bool is_drawn(std::string_view format) {
    return format == "pretty" || format == "topology";
}

/// "Receive LSN" is the field "receive_lsn".
std::string field_of(std::string_view column) {
    std::string field = patroni::to_lower(column);
    std::replace(field.begin(), field.end(), ' ', '_');
    return field;
}

/// Lists the parameters that need a restart, one per line. `hide_long` leaves out long values,
/// which would break the table.
std::string restart_reasons(const Value* reasons, bool hide_long) {
    std::string text;
    if (reasons == nullptr || reasons->if_object() == nullptr) {
        return text;
    }
    for (const auto& [parameter, values] : *reasons->if_object()) {
        const Value* before = values.find("old_value");
        const Value* after = values.find("new_value");
        std::string line = parameter + ": " + (before == nullptr ? "" : python::str(*before)) +
                           "->" + (after == nullptr ? "" : python::str(*after));
        if (hide_long && python::code_points(line).size() > 50) {
            line = parameter + ": [hidden - too long]";
        }
        text += (text.empty() ? "" : "\n") + line;
    }
    return text;
}

/// In MiB; empty if the lag is unknown.
Value megabytes(const Value* lag) {
    if (lag == nullptr) {
        return "";
    }
    const auto* bytes = lag->if_int();
    return bytes == nullptr ? Value("")
                            : Value(std::lrint(static_cast<double>(*bytes) / 1024 / 1024));
}

struct Positions {
    Value receive_lsn, receive_lag, replay_lsn, replay_lag;
};

Value or_empty(const Value* value) {
    return value == nullptr ? Value("") : *value;
}

bool is_unknown(const Value* value) {
    return value != nullptr && *value == Value("unknown");
}

/// Patroni before 4.1 publishes only one position. It is the received position while the member is
/// streaming, and otherwise the replayed one.
Positions positions_of(const MemberRow& row) {
    const Value* lsn = row.find("lsn");
    Positions out{or_empty(row.find("receive_lsn")), megabytes(row.find("receive_lag")),
                  or_empty(row.find("replay_lsn")), megabytes(row.find("replay_lag"))};
    if (is_unknown(row.find("receive_lsn")) && is_unknown(row.find("replay_lsn")) &&
        patroni::cluster_settings::is_set(lsn) && !is_unknown(lsn)) {
        const bool streams = *row.find("state") == Value("streaming");
        (streams ? out.receive_lsn : out.replay_lsn) = *lsn;
        (streams ? out.receive_lag : out.replay_lag) = megabytes(row.find("lag"));
    }
    return out;
}

/// `with_port` comes from `ports_matter`.
Value host_of(const MemberRow& row, bool with_port) {
    const Value* host = row.find("host");
    const Value* port = row.find("port");
    if (host == nullptr || !with_port || port == nullptr) {
        return or_empty(host);
    }
    return python::str(*host) + ":" + python::str(*port);
}

/// The scheduled time, and the condition on the PostgreSQL version if there is one.
Value scheduled_restart(const Value* restart) {
    if (restart == nullptr) {
        return "";
    }
    const Value* schedule = restart->find("schedule");
    if (schedule == nullptr) {
        throw Fail("The key of a member holds a scheduled restart without a time");
    }
    const Value* version = restart->find("postgres_version");
    return version == nullptr
               ? *schedule
               : Value(python::str(*schedule) + " if version < " + python::str(*version));
}

/// In text formats the tags are YAML. The other formats keep the object.
Value tags_cell(const Value* tags, std::string_view format) {
    const bool as_text = is_drawn(format) || format == "tsv";
    if (!as_text || !patroni::cluster_settings::is_set(tags)) {
        return or_empty(tags);
    }
    return std::string(patroni::trim(config_yaml(*tags, format != "pretty")));
}

struct Shape {
    std::string_view cluster;
    std::string_view format;
    std::vector<std::string> columns;
    bool with_port = false;
};

/// Most columns are fields of the row. The others are computed here.
Value cell_of(const Shape& shape, std::int64_t group, const MemberRow& row,
              const Positions& positions, const std::string& column) {
    const std::string field = field_of(column);
    if (field == "cluster") {
        return shape.cluster;
    }
    if (field == "group") {
        return group;
    }
    if (field == "member") {
        return row.name;
    }
    if (field == "host") {
        return host_of(row, shape.with_port);
    }
    if (field == "tl") {
        return or_empty(row.find("timeline"));
    }
    if (field == "receive_lsn" || field == "receive_lag") {
        return field == "receive_lsn" ? positions.receive_lsn : positions.receive_lag;
    }
    if (field == "replay_lsn" || field == "replay_lag") {
        return field == "replay_lsn" ? positions.replay_lsn : positions.replay_lag;
    }
    if (field == "lag_in_mb") {
        return is_unknown(row.find("lag")) ? *row.find("lag") : megabytes(row.find("lag"));
    }
    if (field == "pending_restart") {
        return patroni::cluster_settings::is_set(row.find(field)) ? "*" : "";
    }
    if (field == "pending_restart_reason") {
        return restart_reasons(row.find(field), is_drawn(shape.format));
    }
    if (field == "scheduled_restart") {
        return scheduled_restart(row.find(field));
    }
    return field == "tags" ? tags_cell(row.find(field), shape.format) : or_empty(row.find(field));
}

/// Member keys have a version since Patroni 1.6. An invalid key, or a REST API that has not
/// responded, shows nothing about it.
std::optional<patroni::Version> version_of(const DcsMember& member, const DcsCluster& cluster) {
    const bool has_valid_key =
        !cluster.keys.empty() && patroni::cluster_settings::is_set(&member.data);
    if (has_valid_key && member.data.find("version") == nullptr) {
        return patroni::Version{1, 5, 0};
    }
    return patroni::Version::parse(member.text("version"));
}

/// The version of the `patronictl` for which the scripts of these members were written: that of the
/// newest one. nullopt if it is unknown for all members.
std::optional<patroni::Version> newest_version(const Groups& groups) {
    std::optional<patroni::Version> newest;
    for (const auto& [group, cluster] : groups) {
        for (const DcsMember& member : cluster->members) {
            newest = std::max(newest, version_of(member, *cluster));
        }
    }
    return newest;
}

/// The different sites of the members with an address. null stands for those without a site.
std::vector<Value> sites_of(const RowsOfGroup& rows) {
    std::vector<Value> sites;
    for (const auto& [group, members] : rows) {
        for (const auto& row : members) {
            const Value* field = row.find("site");
            const Value site = field != nullptr ? *field : Value();
            if (row.find("host") != nullptr && !std::ranges::contains(sites, site)) {
                sites.push_back(site);
            }
        }
    }
    return sites;
}

/// The last columns appear only if a member has a value for them, or with `--extended`.
std::vector<std::string> columns_of(const RowsOfGroup& rows, bool citus, bool extended,
                                    const std::optional<patroni::Version>& version) {
    const auto is_before = [&](patroni::Version first) { return version && *version < first; };
    std::vector<std::string> columns{"Cluster", "Member", "Host", "Role", "State", "TL"};
    if (is_before({4, 1, 0})) {
        columns.emplace_back("Lag in MB");
    } else {
        columns.insert(columns.end(), {"Receive LSN", "Receive Lag", "Replay LSN", "Replay Lag"});
    }
    if (citus) {
        columns.insert(columns.begin() + 1, "Group");
    }
    if (sites_of(rows).size() > 1) {
        columns.insert(columns.begin() + 1, "Site");
    }
    for (const auto column : k_optional) {
        bool shown = extended && !(column == "Pending restart reason" && is_before({3, 3, 0}));
        for (const auto& [group, members] : rows) {
            for (const auto& row : members) {
                shown = shown || (row.find("host") != nullptr &&
                                  patroni::cluster_settings::is_set(row.find(field_of(column))));
            }
        }
        if (shown) {
            columns.emplace_back(column);
        }
    }
    return columns;
}

/// True if a port differs from the default, or if members share a host.
bool ports_matter(const RowsOfGroup& rows) {
    std::set<std::string> hosts;
    std::size_t count = 0;
    bool unusual = false;
    for (const auto& [group, members] : rows) {
        for (const auto& row : members) {
            if (const Value* host = row.find("host")) {
                hosts.insert(python::str(*host));
                ++count;
                const Value* port = row.find("port");
                unusual = unusual || (port != nullptr && *port != Value(5432));
            }
        }
    }
    return unusual || hosts.size() < count;
}

/// The system identifier in the title distinguishes clusters of the same name.
std::string title_of(const Session& session, const DcsCluster& cluster, std::string_view name,
                     const MemberTable& how) {
    const std::string identifier = !cluster.initialize           ? "uninitialized"
                                   : cluster.initialize->empty() ? "initializing"
                                                                 : *cluster.initialize;
    if (!session.is_citus()) {
        return " Cluster: " + std::string(name) + " (" + identifier + ") ";
    }
    const std::string details =
        how.group ? " (group: " + std::to_string(*how.group) + ", " + identifier + ")" : "";
    return " Citus cluster: " + std::string(name) + details + " ";
}

/// Maintenance mode and a scheduled switchover.
std::string footer_of(const DcsCluster& cluster) {
    std::string text;
    if (cluster.paused()) {
        text += " Maintenance mode: on\n";
    }
    const auto& planned = cluster.failover;
    if (planned.active() && planned.scheduled_at) {
        text += " Switchover scheduled at: " + *planned.scheduled_at + "\n";
        if (planned.leader) {
            text += "                    from: " + *planned.leader + "\n";
        }
        if (planned.candidate) {
            text += "                      to: " + *planned.candidate + "\n";
        } else if (!planned.site.empty()) {
            text += "                      to: site " + planned.site + "\n";
        }
    }
    return text;
}

/// If there are several groups, each footer names its group.
void print_footers(const Session& session, const Groups& groups, const MemberTable& how) {
    for (const auto& [group, cluster] : groups) {
        const std::string footer = footer_of(*cluster);
        if (footer.empty()) {
            continue;
        }
        if (session.is_citus() && !how.group) {
            session.echo("Citus group: " + std::to_string(group));
        }
        session.streams().out(footer);
    }
}

Output draw(const Shape& shape, const RowsOfGroup& rows, std::string title) {
    Output output;
    output.format = shape.format;
    const bool drawn = is_drawn(shape.format);
    // The title already has the cluster, and the group if there is one.
    const std::size_t skip = !drawn ? 0 : title.find(" (group: ") == std::string::npos ? 1 : 2;
    output.title = std::move(title);
    for (std::size_t i = skip; i < shape.columns.size(); ++i) {
        const std::string& name = shape.columns[i];
        const bool lag = drawn && (name == "Receive Lag" || name == "Replay Lag");
        const bool right = lag || name == "Lag in MB" || name == "Group" || name == "TL" ||
                           name == "Receive LSN" || name == "Replay LSN";
        output.columns.push_back({lag ? "Lag" : name, right});
    }
    for (const auto& [group, members] : rows) {
        for (const auto& row : members) {
            const Positions positions = positions_of(row);
            std::vector<Cell> cells;
            for (std::size_t i = skip; i < shape.columns.size(); ++i) {
                cells.emplace_back(cell_of(shape, group, row, positions, shape.columns[i]));
            }
            output.rows.push_back(std::move(cells));
        }
    }
    return output;
}

}  // namespace

void print_members(const Session& session, const DcsCluster& cluster, std::string_view name,
                   const MemberTable& how) {
    Groups groups{{how.group.value_or(0), &cluster}};
    if (session.is_citus() && !how.group) {
        for (const auto& worker : cluster.workers) {
            groups[worker.group.value_or(0)] = &worker;
        }
    }
    RowsOfGroup rows;
    for (const auto& [group, one] : groups) {
        rows[group] =
            how.format == "topology" ? sorted_by_topology(member_rows(*one)) : member_rows(*one);
    }
    const auto version = session.is_patctl() ? std::nullopt : newest_version(groups);
    Shape shape{name, how.format, columns_of(rows, session.is_citus(), how.extended, version),
                ports_matter(rows)};
    std::string title = title_of(session, cluster, name, how);
    if (const auto sites = sites_of(rows); sites.size() == 1 && !sites.front().is_null()) {
        title.insert(0, " Site: " + python::str(sites.front()) + ",");
    }
    print_output(session, draw(shape, rows, std::move(title)));
    if (is_drawn(how.format)) {
        print_footers(session, groups, how);
    }
}

}  // namespace patronictl
