#include "rest/health_conditions.hpp"

#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/dcs_values.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace patroni::rest {
namespace {

std::string role_text(const MemberStatus& status) {
    return status.role_reported.empty() ? "it reports no role"
                                        : "its role is " + status.role_reported;
}

/// Returns the text that Patroni compares with a `tag_` parameter: Python's, in lower case.
std::optional<std::string> tag_text(const Value& tag) {
    if (const bool* flag = tag.if_bool()) {
        return *flag ? "true" : "false";
    }
    if (const std::int64_t* number = tag.if_int()) {
        return std::to_string(*number);
    }
    if (const Value::Number* number = tag.if_number()) {
        return number->text;
    }
    const std::string* text = tag.if_string();
    return text == nullptr ? std::nullopt : std::optional(*text);
}

/// True if both are false; nullopt if that is unknown.
std::optional<bool> neither(std::optional<bool> a, std::optional<bool> b) {
    if ((a && *a) || (b && *b)) {
        return false;
    }
    return a && b ? std::optional(true) : std::nullopt;
}

}  // namespace

HealthConditions::HealthConditions(const HealthFacts& facts, Version version)
    : facts_(facts), version_(version) {}

std::string HealthConditions::own_name() const {
    return facts_.name.empty() ? facts_.status.name.value_or("") : facts_.name;
}

const PublishedMember* HealthConditions::own_row() const {
    if (!facts_.cluster) {
        return nullptr;
    }
    const auto& members = facts_.cluster->members;
    const auto row = std::ranges::find(members, own_name(), &PublishedMember::name);
    return row == members.end() ? nullptr : &*row;
}

/// Patroni does not report whether it holds the lock. Uses the best available source: `GET
/// /cluster`, failsafe mode, or the member's role.
HealthCondition HealthConditions::holds_lock() const {
    HealthCondition condition{"it holds the leader lock", std::nullopt, {}};
    const bool runs_as_primary = facts_.status.role == Role::primary;
    if (facts_.cluster) {
        const PublishedMember* leader = facts_.cluster->leader();
        if (leader != nullptr && own_name().empty()) {
            condition.evidence =
                "GET /cluster: " + leader->name + " is the leader; this member's name is unknown";
            return condition;
        }
        condition.holds = leader != nullptr && leader->name == own_name();
        condition.evidence = leader == nullptr ? "GET /cluster: there is no leader"
                                               : "GET /cluster: " + leader->name + " is the leader";
        return condition;
    }
    if (facts_.status.failsafe_mode_is_active && runs_as_primary) {
        condition.holds = true;
        condition.evidence = "failsafe mode is active, and it is running as primary";
        return condition;
    }
    const bool leads = runs_as_primary || facts_.status.role == Role::standby_leader;
    if (facts_.dcs_lost && leads) {
        condition.evidence =
            "it cannot reach its DCS; the lock expires one ttl after its last renewal";
        return condition;
    }
    if (facts_.status.role == Role::unknown) {
        condition.evidence = "no source reports the leader";
        return condition;
    }
    condition.holds = leads;
    condition.evidence = role_text(facts_.status) +
                         (facts_.dcs_lost ? std::string() : "; no other source reports the leader");
    return condition;
}

/// Without the dynamic configuration, the leader's role shows it.
HealthCondition HealthConditions::is_standby_cluster(bool wanted) const {
    HealthCondition condition{
        wanted ? "the cluster is a standby cluster" : "the cluster is not a standby cluster",
        std::nullopt,
        {}};
    std::optional<bool> standby;
    if (facts_.config.if_object() != nullptr) {
        standby = cluster_settings::is_standby_cluster(facts_.config);
        condition.evidence = standby && *standby ? "GET /config: standby_cluster is set"
                                                 : "GET /config: no standby_cluster";
    } else if (facts_.cluster && facts_.cluster->leader() != nullptr) {
        standby = facts_.cluster->leader()->role == Role::standby_leader;
        condition.evidence = "GET /cluster: the role of " + facts_.cluster->leader()->name;
    } else if (facts_.status.role == Role::standby_leader || facts_.status.role == Role::primary) {
        standby = facts_.status.role == Role::standby_leader;
        condition.evidence = role_text(facts_.status);
    } else {
        condition.evidence = "there is no response to GET /config and GET /cluster";
    }
    if (standby) {
        condition.holds = *standby == wanted;
    }
    return condition;
}

HealthCondition HealthConditions::runs() const {
    return {"PostgreSQL is running", facts_.status.state == "running",
            "its state is " + facts_.status.state};
}

HealthCondition HealthConditions::has_role(std::vector<Role> roles, std::string what) const {
    const bool holds = std::ranges::find(roles, facts_.status.role) != roles.end();
    return {std::move(what), holds, role_text(facts_.status)};
}

/// Without its DCS, Patroni closes the connection without a response to `GET /cluster`.
HealthCondition HealthConditions::can_read_dcs() const {
    HealthCondition condition{"it can read its DCS", std::nullopt, {}};
    if (facts_.dcs_lost) {
        condition.holds = false;
        condition.evidence = "no response to GET /cluster: it cannot reach its DCS";
    } else if (facts_.cluster) {
        condition.holds = true;
        condition.evidence = "it responds to GET /cluster";
    } else {
        condition.evidence = "GET /cluster was not sent";
    }
    return condition;
}

HealthCondition HealthConditions::is_balanced() const {
    const bool tagged = cluster_settings::is_set(facts_.status.tags.find("noloadbalance"));
    return {"it has no noloadbalance tag", !tagged,
            tagged ? "it has this tag" : "it does not have this tag"};
}

/// The status document has this flag since `flag_since`. Before, the role in `GET /cluster` shows
/// it.
std::optional<bool> HealthConditions::is_in_set(Role role, bool flag,
                                                const Version& flag_since) const {
    if (version_ >= flag_since) {
        return flag;
    }
    if (const PublishedMember* row = own_row()) {
        return row->role == role;
    }
    return std::nullopt;
}

HealthCondition HealthConditions::is_synchronous() const {
    return {"it is a synchronous standby",
            is_in_set(Role::sync_standby, facts_.status.sync_standby, {3, 0, 2}),
            version_ >= Version{3, 0, 2} ? "its sync_standby field" : "its role in GET /cluster"};
}

HealthCondition HealthConditions::counts_for_quorum() const {
    return {"it counts for the quorum", facts_.status.quorum_standby, "its quorum_standby field"};
}

HealthCondition HealthConditions::is_asynchronous() const {
    return {version_ >= Version{4, 0, 0} ? "it is neither a synchronous standby nor one of a quorum"
                                         : "it is not a synchronous standby",
            neither(is_synchronous().holds, facts_.status.quorum_standby),
            is_synchronous().evidence};
}

HealthCondition HealthConditions::streams() const {
    const auto& state = facts_.status.replication_state;
    return {"it is streaming from another member", state == "streaming",
            state ? "its replication_state is " + *state : "it reports no replication_state"};
}

HealthCondition HealthConditions::has_replication_state(const std::string& wanted) const {
    return {"its replication_state is " + wanted, facts_.status.replication_state == wanted,
            streams().evidence};
}

/// Before Patroni 4.1, `GET /cluster` has only lags, so the position is the member's own plus its
/// lag.
std::optional<Lsn> HealthConditions::leader_position() const {
    std::optional<Lsn> position = facts_.leader_position;
    if (facts_.cluster && facts_.cluster->leader() != nullptr) {
        const auto& published = facts_.cluster->leader()->position;
        position = position && published ? std::max(position, published)
                                         : (position ? position : published);
    }
    const PublishedMember* row = own_row();
    if (const auto reached = facts_.status.standby_position();
        !position && row && row->lag && reached) {
        return Lsn((row->position ? *row->position : *reached).bytes() + *row->lag);
    }
    return position;
}

/// Patroni uses the leader's last position that the member knows. Without its DCS, a member before
/// 4.1.0 knows none, and the check passes.
HealthCondition HealthConditions::is_within_lag(std::int64_t limit, bool by_received) const {
    HealthCondition condition{
        std::string(by_received ? "its receive lag is at most " : "its replay lag is at most ") +
            (limit < 0 ? std::to_string(limit) + " B"
                       : byte_size_text(static_cast<std::uint64_t>(limit))),
        std::nullopt,
        {}};
    const auto own =
        by_received ? facts_.status.received_location : facts_.status.replayed_location;
    const auto leader = leader_position();
    if (!own) {
        condition.evidence = "it reports no WAL position";
    } else if (facts_.dcs_lost && version_ < Version{4, 1, 0}) {
        // Since 4.1.0 a standby also gets the position from its WAL receiver.
        condition.holds = true;
        condition.evidence =
            "without its DCS it does not know the leader's position, so there is no limit";
    } else if (leader) {
        const auto lag =
            static_cast<std::int64_t>(leader->bytes()) - static_cast<std::int64_t>(own->bytes());
        condition.holds = lag <= limit;
        condition.evidence =
            "it is " + byte_size_text(static_cast<std::uint64_t>(std::max<std::int64_t>(lag, 0))) +
            " behind";
    } else {
        condition.evidence = "the leader's position is unknown";
    }
    return condition;
}

HealthCondition HealthConditions::has_leader_position() const {
    HealthCondition condition{
        "the leader's position is known, or failsafe mode is active", std::nullopt, {}};
    if (facts_.status.failsafe_mode_is_active) {
        condition.holds = true;
        condition.evidence = "failsafe mode is active";
    } else if (facts_.cluster || leader_position()) {
        condition.holds = true;
        condition.evidence = "it responds to GET /cluster";
    } else {
        condition.evidence = "only its WAL receiver can know it now";
    }
    return condition;
}

HealthCondition HealthConditions::has_tag(const std::string& name, const std::string& value) const {
    constexpr std::array<std::string_view, 5> k_standard{"clonefrom", "nofailover", "noloadbalance",
                                                         "nosync", "nostream"};
    HealthCondition condition{"its tag " + name + " is " + in_quotes(value), false, {}};
    const Value* tag = facts_.status.tags.find(name);
    if (tag == nullptr) {
        condition.evidence = "it has no tag " + name;
        return condition;
    }
    const bool is_standard = std::ranges::find(k_standard, name) != k_standard.end();
    // Patroni also reports these tags when it has set them itself, but checks only the
    // configuration file.
    if (name == "nosync" || name == "sync_priority") {
        condition.holds = tag_text(*tag) == value ? std::nullopt : std::optional(false);
        condition.evidence = "Patroni may have set it on its own; then it is ignored";
        return condition;
    }
    // Patroni removes its own tags if they are false, except since 3.2 `nofailover` beside
    // `failover_priority`.
    const bool is_kept = name == "nofailover" && version_ >= Version{3, 2, 0} &&
                         facts_.status.tags.find("failover_priority") != nullptr;
    const auto text =
        is_standard && !is_kept && !cluster_settings::is_set(tag) ? std::nullopt : tag_text(*tag);
    condition.holds = text == value;
    condition.evidence = text ? "its tag " + name + " is " + in_quotes(*text)
                              : "its tag " + name + " cannot be compared";
    return condition;
}

HealthCondition HealthConditions::ha_loop_runs() const {
    HealthCondition condition{"Patroni's HA loop ran within ttl (a replica: twice ttl)",
                              std::nullopt, "no other response shows when it ran"};
    if (version_ < Version{2, 1, 5}) {
        condition.holds = true;
        condition.evidence = "Patroni before 2.1.5 does not check this";
    } else if (facts_.status.paused) {
        condition.holds = true;
        condition.evidence = "Patroni does not check this while the cluster is paused";
    }
    return condition;
}

bool HealthConditions::uses_own_role() const {
    return version_ >= Version{1, 5, 1} && facts_.dcs_lost && facts_.status.paused;
}

std::int64_t HealthConditions::failover_lag() const {
    return cluster_settings::number_in_effect(facts_.config, "maximum_lag_on_failover");
}

}  // namespace patroni::rest
