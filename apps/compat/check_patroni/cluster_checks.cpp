#include "base/read_double.hpp"
#include "base/text.hpp"
#include "check_patroni/check_failure.hpp"
#include "check_patroni/checks.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "python/python_text.hpp"
#include "transport/digest.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>

namespace check_patroni {
namespace {

using patroni::Value;

Threshold threshold(const Parsed& parsed, std::string_view key) {
    return Threshold(parsed.text(key).value_or(""));
}

const Value::Array& members_of(const Value& cluster) {
    const auto* members = field(cluster, "members").if_array();
    return members != nullptr ? *members : throw Unknown("the answer has no list of members");
}

std::string text_of(const Value& member, std::string_view name) {
    return python::str(field(member, name));
}

/// nullopt if it is missing or "unknown", such as the lag of a stopped member.
std::optional<double> number_of(const Value& member, std::string_view name) {
    const Value* found = member.find(name);
    const auto number = found != nullptr ? python::parse_int(python::str(*found)) : std::nullopt;
    return number ? std::optional(static_cast<double>(*number)) : std::nullopt;
}

bool is_standby(std::string_view role) {
    return role == "replica" || role == "sync_standby" || role == "quorum_standby";
}

// ---------------------------------------------------------------- cluster_node_count

/// A role or state as part of a label.
std::string label_of(std::string text) {
    std::erase(text, '\'');
    std::ranges::replace(text, ' ', '_');
    return text;
}

Report count_nodes(MemberApi& api, const Parsed& parsed) {
    Metric all{"members", 0, threshold(parsed, "warning"), threshold(parsed, "critical")};
    Metric healthy{"healthy_members", 0, threshold(parsed, "healthy_warning"),
                   threshold(parsed, "healthy_critical")};
    std::map<std::string, int> counts;
    const Value cluster = api.get_from_dcs("cluster");
    for (const Value& member : members_of(cluster)) {
        const std::string role = text_of(member, "role");
        const std::string state = text_of(member, "state");
        ++all.value;
        ++counts["role_" + label_of(role)];
        ++counts["state_" + label_of(state)];
        const bool follows = role == "standby_leader" || is_standby(role);
        if (role == "leader"
                ? state == "running"
                : follows && state == (api.has_detailed_states() ? "streaming" : "running")) {
            ++healthy.value;
        }
    }
    Report report{{all, healthy}};
    for (const auto& [label, count] : counts) {
        report.metrics.push_back({label, static_cast<double>(count)});
    }
    return report;
}

constexpr std::array k_count_options{
    OptionSpec{"warning", "--warning,-w", OptionKind::text, "Range of a good number of members"},
    OptionSpec{"critical", "--critical,-c", OptionKind::text,
               "Range outside of which their number is critical"},
    OptionSpec{"healthy_warning", "--healthy-warning", OptionKind::text,
               "The same for members that run and stream"},
    OptionSpec{"healthy_critical", "--healthy-critical", OptionKind::text,
               "The same for members that run and stream"},
};

// ---------------------------------------------------------------- cluster_has_leader

Report find_leader(MemberApi& api, const Parsed&) {
    bool leads = false;
    bool leads_standbys = false;
    bool reads_archive = false;
    const Value cluster = api.get_from_dcs("cluster");
    for (const Value& member : members_of(cluster)) {
        const std::string role = text_of(member, "role");
        const std::string state = text_of(member, "state");
        leads = role == "leader" && state == "running";
        if (role == "standby_leader") {
            reads_archive = state == "in archive recovery";
            leads_standbys = reads_archive || state == "streaming" ||
                             (state == "running" && !api.has_detailed_states());
        }
        if (leads || leads_standbys) {
            break;
        }
    }
    return {{{"has_leader", leads || leads_standbys ? 1.0 : 0.0, {}, Threshold("@0:0")},
             {"is_standby_leader_in_arc_rec", reads_archive ? 1.0 : 0.0, Threshold("@1:1")},
             {"is_standby_leader", leads_standbys ? 1.0 : 0.0},
             {"is_leader", leads ? 1.0 : 0.0}},
            "The cluster has a running leader.",
            "The cluster has no running leader or the standby leader is in archive recovery."};
}

// ---------------------------------------------------------------- cluster_has_replica

/// A size in PostgreSQL's format: "1MB", ".5kB". The default unit is bytes.
double bytes_of(std::string_view text) {
    constexpr std::array<std::string_view, 5> k_units{"B", "kB", "MB", "GB", "TB"};
    const std::string_view trimmed = patroni::trim(text);
    double number = 1;
    const char* end = trimmed.data() + trimmed.size();
    const auto [rest, error] = patroni::read_double(trimmed.data(), end, number);
    const std::string_view unit(error == std::errc() ? rest : trimmed.data(), end);
    const auto found = std::ranges::find(k_units, unit);
    if (unit.empty() ? error != std::errc() : found == k_units.end()) {
        throw Unknown("expected a size such as 1MB, not " + python::repr(text));
    }
    const auto power = unit.empty() ? 0 : found - k_units.begin();
    return std::nearbyint(number * std::pow(1024, power));
}

/// A replica is healthy if it is running on the leader's timeline and its lag is within the limit.
/// A stopped replica has no timeline, no lag and no performance data.
Report count_replicas(MemberApi& api, const Parsed& parsed) {
    Metric healthy{"healthy_replica", 0, threshold(parsed, "warning"),
                   threshold(parsed, "critical")};
    Metric sync{"sync_replica", 0, threshold(parsed, "sync_warning"),
                threshold(parsed, "sync_critical")};
    Metric unhealthy{"unhealthy_replica"};
    const std::string sync_type = parsed.text("sync_type").value_or("any");
    const auto max_lag = parsed.text("max_lag");
    const double limit = max_lag ? bytes_of(*max_lag) : std::numeric_limits<double>::infinity();
    std::vector<Metric> details;
    const Value cluster = api.get_from_dcs("cluster");
    const auto& members = members_of(cluster);
    const auto leader = std::ranges::find_if(members, [](const Value& member) {
        return text_of(member, "role") == "leader" || text_of(member, "role") == "standby_leader";
    });
    const auto timeline = leader != members.end() ? number_of(*leader, "timeline") : std::nullopt;
    for (const Value& member : members) {
        const std::string role = text_of(member, "role");
        if (!is_standby(role)) {
            continue;
        }
        const auto lag = number_of(member, "lag");
        const auto own_timeline = number_of(member, "timeline");
        if (!lag || !own_timeline) {
            ++unhealthy.value;
            continue;
        }
        const std::string name = patroni::escape_untrusted(text_of(member, "name"), 255);
        details.push_back({name + "_lag", *lag});
        details.push_back({name + "_timeline", *own_timeline});
        details.push_back({name + "_sync", role == "replica" ? 0.0 : 1.0});
        const std::string state = text_of(member, "state");
        const bool runs = api.has_detailed_states()
                              ? state == "streaming" || state == "in archive recovery"
                              : state == "running";
        if (!runs || own_timeline != timeline) {
            ++unhealthy.value;
            continue;
        }
        if (role == "sync_standby" ? sync_type != "quorum"
                                   : role == "quorum_standby" && sync_type != "sync") {
            ++sync.value;
        }
        ++(*lag <= limit ? healthy : unhealthy).value;
    }
    Report report{{healthy, sync, unhealthy}};
    std::ranges::move(details, std::back_inserter(report.metrics));
    return report;
}

constexpr std::array k_replica_count_options{
    OptionSpec{"warning", "--warning,-w", OptionKind::text,
               "Range of a good number of healthy replicas"},
    OptionSpec{"critical", "--critical,-c", OptionKind::text,
               "Range outside of which their number is critical"},
    OptionSpec{"sync_warning", "--sync-warning", OptionKind::text,
               "The same for synchronous replicas"},
    OptionSpec{"sync_critical", "--sync-critical", OptionKind::text,
               "The same for synchronous replicas"},
    OptionSpec{"sync_type", "--sync-type", OptionKind::choice, "Which of them count",
               "any,sync,quorum"},
    OptionSpec{"max_lag", "--max-lag", OptionKind::text, "Largest lag of a healthy replica: 16MB"},
};

// ---------------------------------------------------------------- cluster_config_has_changed

/// check_patroni's hash: the MD5 of the document as Python writes it.
std::string hash_of(const Value& config) {
    const auto hash =
        patroni::transport::md5(patroni::codec::to_json(config, patroni::codec::JsonStyle::python));
    return hash ? *hash : throw Unknown("this system refuses to make an MD5 hash");
}

Report compare_config(MemberApi& api, const Parsed& parsed) {
    const Expectation expected(parsed, "config_hash", "hash");
    const std::string hash = hash_of(api.get_from_dcs("config"));
    expected.save(hash);
    return {
        {{"is_configuration_changed", hash != expected.text() ? 1.0 : 0.0, {}, Threshold("@1:1")}},
        "The hash of patroni's dynamic configuration has not changed (" + expected.text() + ").",
        "The hash of patroni's dynamic configuration has changed. The old hash was " +
            expected.text() + "."};
}

constexpr std::array k_config_options{
    OptionSpec{"config_hash", "--hash", OptionKind::text, "The hash that it should have"},
    k_state_file,
    OptionSpec{"save_config", "--save", OptionKind::flag, "Remember the hash that it has now"},
};

// ---------------------------------------------------------------- fields of GET /cluster

Report find_pause(MemberApi& api, const Parsed&) {
    const Value cluster = api.get_from_dcs("cluster");
    members_of(cluster);
    return {{{"is_in_maintenance",
              patroni::cluster_settings::is_set(cluster.find("pause")) ? 1.0 : 0.0,
              {},
              Threshold("0:0")}}};
}

Report find_scheduled_actions(MemberApi& api, const Parsed&) {
    const Value cluster = api.get_from_dcs("cluster");
    const double switchovers = cluster.find("scheduled_switchover") != nullptr ? 1 : 0;
    const auto restarts = std::ranges::count_if(members_of(cluster), [](const Value& member) {
        return member.find("scheduled_restart") != nullptr;
    });
    return {{{"has_scheduled_actions",
              switchovers + static_cast<double>(restarts) > 0 ? 1.0 : 0.0,
              {},
              Threshold("0:0")},
             {"scheduled_switchover", switchovers},
             {"scheduled_restart", static_cast<double>(restarts)}}};
}

const std::array k_cluster_checks{
    Check{{"cluster_config_has_changed",
           "Whether the dynamic configuration has changed",
           {},
           k_config_options},
          &compare_config},
    Check{{"cluster_has_leader", "Whether the cluster has a leader", {}, {}}, &find_leader},
    Check{{"cluster_has_replica",
           "How many replicas are healthy and synchronous",
           {},
           k_replica_count_options},
          &count_replicas},
    Check{
        {"cluster_has_scheduled_action", "Whether a switchover or a restart is scheduled", {}, {}},
        &find_scheduled_actions},
    Check{{"cluster_is_in_maintenance", "Whether the cluster is paused", {}, {}}, &find_pause},
    Check{{"cluster_node_count",
           "How many members there are, and how many are healthy",
           {},
           k_count_options},
          &count_nodes},
};

}  // namespace

std::span<const Check> cluster_checks() {
    return k_cluster_checks;
}

}  // namespace check_patroni
