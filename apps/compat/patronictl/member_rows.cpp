#include "patronictl/member_rows.hpp"

#include "cluster_settings/setting_value.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "python/python_text.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <map>
#include <set>

namespace patronictl {
namespace {

using patroni::Value;

constexpr std::string_view k_unknown = "unknown";

/// In PostgreSQL's format: "0/5000060".
std::string lsn_text(std::int64_t lsn) {
    // The same text as Python's for a negative number.
    const std::int64_t high = lsn >> 32;
    char text[48];
    std::snprintf(text, sizeof text, "%s%llX/%X", high < 0 ? "-" : "",
                  static_cast<unsigned long long>(high < 0 ? -high : high),
                  static_cast<unsigned>(lsn & 0xFFFFFFFF));
    return text;
}

void set(MemberRow& row, std::string_view field, Value value) {
    for (auto& [name, old] : row.fields) {
        if (name == field) {
            old = std::move(value);
            return;
        }
    }
    row.fields.emplace_back(field, std::move(value));
}

/// Sets a position and its lag behind the leader, or "unknown" if the member published none. A
/// standby can seem to be ahead, because the leader's position in the DCS is older. Its lag is then
/// 0.
void set_position(MemberRow& row, const std::string& kind, const Value* lsn,
                  const std::optional<patroni::Lsn>& leader_lsn) {
    const auto number = lsn == nullptr ? std::nullopt : patroni::cluster_settings::parse_int(*lsn);
    if (!number || *number == 0) {
        set(row, kind + "lsn", k_unknown);
        set(row, kind + "lag", k_unknown);
        return;
    }
    set(row, kind + "lsn", lsn_text(*number));
    const auto leader = leader_lsn ? static_cast<std::int64_t>(leader_lsn->bytes()) : 0;
    set(row, kind + "lag", std::max(leader - *number, std::int64_t{0}));
}

/// The role comes from the keys of the cluster, because the role in the member key may be out of
/// date.
std::string role_of(const DcsCluster& cluster, const DcsMember& member) {
    if (cluster.leader && member.name == cluster.leader->name) {
        if (patroni::cluster_settings::is_standby_cluster(cluster.config)) {
            return "Standby Leader";
        }
        return member.is_being_promoted() ? "Promoted" : "Leader";
    }
    if (patroni::cluster_settings::is_synchronous(cluster.config) && cluster.sync &&
        cluster.sync->contains(member.name)) {
        return patroni::cluster_settings::is_quorum_mode(cluster.config) ? "Quorum Standby"
                                                                         : "Sync Standby";
    }
    return "Replica";
}

/// For a standby, the replication state ("streaming") is more specific than "running".
Value state_of(const DcsMember& member, const std::string& role) {
    const Value* replication = member.data.find("replication_state");
    if (role != "Leader" && role != "Promoted" && patroni::cluster_settings::is_set(replication)) {
        return *replication;
    }
    const Value* state = member.data.find("state");
    return state == nullptr ? Value("") : *state;
}

/// Sets `host` and `port` (a number); neither without a host.
void set_address(MemberRow& row, const DcsMember& member) {
    const auto data = connection_data(member);
    if (!data || !data->host || data->host->empty()) {
        return;
    }
    set(row, "host", *data->host);
    if (data->port && !data->port->empty() && *data->port != "0") {
        const auto port = python::parse_int(*data->port);
        if (!port) {
            throw Fail("A member's port is no number: " + *data->port);
        }
        set(row, "port", *port);
    }
}

MemberRow row_of(const DcsCluster& cluster, const DcsMember& member) {
    MemberRow row;
    row.name = member.name;
    const std::string role = role_of(cluster, member);
    set(row, "role", role);
    set(row, "state", state_of(member, role));
    set_address(row, member);
    for (const auto* field : {"timeline", "pending_restart", "pending_restart_reason",
                              "scheduled_restart", "tags", "site"}) {
        if (const Value* value = member.data.find(field)) {
            set(row, field, *value);
        }
    }
    if (!cluster.leader || member.name != cluster.leader->name) {
        set_position(row, "receive_", member.data.find("receive_lsn"), cluster.leader_lsn);
        set_position(row, "replay_", member.data.find("replay_lsn"), cluster.leader_lsn);
        set_position(row, "", member.data.find("xlog_location"), cluster.leader_lsn);
    }
    return row;
}

bool leads(const MemberRow& row) {
    const std::string role = python::str(*row.find("role"));
    return role.ends_with("Leader") || role == "Promoted";
}

/// Python's recursion limit. Without a limit, the indentation of the names could take gigabytes.
constexpr std::size_t k_deepest = 1000;

/// Appends a member and all members below it to `sorted`.
void take_branch(std::map<std::string, std::vector<MemberRow>>& children, MemberRow row,
                 std::size_t level, std::vector<MemberRow>& sorted) {
    if (level > k_deepest) {
        throw Fail("Members replicate from each other in more than 1000 levels");
    }
    auto below = std::move(children[row.name]);
    if (level > 0) {
        row.name = std::string(2 * (level - 1), ' ') + "+ " + row.name;
    }
    sorted.push_back(std::move(row));
    for (auto& child : below) {
        take_branch(children, std::move(child), level + 1, sorted);
    }
}

}  // namespace

const Value* MemberRow::find(std::string_view field) const {
    const auto found = std::find_if(fields.begin(), fields.end(),
                                    [&](const auto& one) { return one.first == field; });
    return found == fields.end() ? nullptr : &found->second;
}

std::vector<MemberRow> member_rows(const DcsCluster& cluster) {
    std::vector<MemberRow> rows;
    for (const auto& member : cluster.members) {
        rows.push_back(row_of(cluster, member));
    }
    std::stable_sort(rows.begin(), rows.end(),
                     [](const MemberRow& a, const MemberRow& b) { return a.name < b.name; });
    return rows;
}

std::vector<MemberRow> sorted_by_topology(std::vector<MemberRow> rows) {
    std::optional<MemberRow> leader;
    std::set<std::string> replicas;
    for (const auto& row : rows) {
        if (!leads(row)) {
            replicas.insert(row.name);
        } else if (!leader) {
            leader = row;
        }
    }
    std::map<std::string, std::vector<MemberRow>> children;
    std::vector<MemberRow> below_leader;
    for (auto& row : rows) {
        if (leads(row)) {
            continue;
        }
        const Value* tags = row.find("tags");
        const Value* from = tags == nullptr ? nullptr : tags->find("replicatefrom");
        const std::string parent = from == nullptr ? "" : python::str(*from);
        // The `replicatefrom` tag is used only if it names another replica. Otherwise Patroni lets
        // the member follow the leader.
        const bool cascades = patroni::cluster_settings::is_set(from) && parent != row.name &&
                              replicas.contains(parent);
        (cascades ? children[parent] : below_leader).push_back(std::move(row));
    }
    std::vector<MemberRow> sorted;
    if (leader) {
        sorted.push_back(std::move(*leader));
    }
    for (auto& row : below_leader) {
        take_branch(children, std::move(row), 1, sorted);
    }
    return sorted;
}

}  // namespace patronictl
