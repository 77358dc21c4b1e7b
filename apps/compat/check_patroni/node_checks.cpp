#include "base/url_encoding.hpp"
#include "check_patroni/check_failure.hpp"
#include "check_patroni/checks.hpp"
#include "cluster_settings/setting_value.hpp"
#include "python/python_text.hpp"

#include <array>

namespace check_patroni {
namespace {

using patroni::Value;

/// True if a health check of Patroni succeeds.
bool is_well(MemberApi& api, const std::string& path) {
    try {
        api.get(path);
        return true;
    } catch (const BadStatus&) {
        return false;
    }
}

/// A report with one boolean, where true is good.
Report yes_or_no(std::string label, bool value, std::string well, std::string wrong) {
    return {{{std::move(label), value ? 1.0 : 0.0, {}, Threshold("@0:0")}},
            std::move(well),
            std::move(wrong)};
}

Report is_alive(MemberApi& api, const Parsed&) {
    return yes_or_no("is_alive", is_well(api, "liveness"),
                     "This node is alive (patroni is running).",
                     "This node is not alive (patroni is not running).");
}

Report is_primary(MemberApi& api, const Parsed&) {
    return yes_or_no("is_primary", is_well(api, "primary"),
                     "This node is the primary with the leader lock.",
                     "This node is not the primary with the leader lock.");
}

Report is_leader(MemberApi& api, const Parsed& parsed) {
    const bool of_standbys = parsed.flag("check_standby_leader");
    const std::string kind = of_standbys ? "standby leader" : "leader";
    return yes_or_no("is_leader", is_well(api, of_standbys ? "standby-leader" : "leader"),
                     "This node is a " + kind + " node.", "This node is not a " + kind + " node.");
}

constexpr std::array k_leader_options{
    OptionSpec{"check_standby_leader", "--is-standby-leader", OptionKind::flag,
               "It must lead a standby cluster"},
};

// ---------------------------------------------------------------- node_is_replica

/// True if the member is a replica of the requested kind.
bool is_such_replica(MemberApi& api, const Parsed& parsed, const std::string& sync_type) {
    const auto max_lag = parsed.text("max_lag");
    Value status;
    try {
        status =
            api.get(max_lag ? "replica?lag=" + patroni::percent_encode_query(*max_lag) : "replica");
    } catch (const BadStatus&) {
        return false;
    }
    const bool wants_sync = parsed.flag("check_is_sync");
    if (!wants_sync && !parsed.flag("check_is_async")) {
        return true;
    }
    if (status.if_object() == nullptr) {
        throw Unknown("the answer is no JSON document");
    }
    const bool is_sync = status.find("sync_standby") != nullptr;
    const bool is_quorum = status.find("quorum_standby") != nullptr;
    return wants_sync ? (is_sync && sync_type != "quorum") || (is_quorum && sync_type != "sync")
                      : !is_sync && !is_quorum;
}

Report is_replica(MemberApi& api, const Parsed& parsed) {
    const bool wants_sync = parsed.flag("check_is_sync");
    const auto max_lag = parsed.text("max_lag");
    const std::string sync_type = parsed.text("sync_type").value_or("any");
    for (const auto& [is_used, other] : {std::pair(max_lag.has_value(), "--max-lag"),
                                         std::pair(parsed.flag("check_is_async"), "--is-async")}) {
        if (wants_sync && is_used) {
            throw Unknown("--is-sync and " + std::string(other) +
                          " cannot be provided at the same time for this service");
        }
    }
    const std::string kind = wants_sync ? "synchronous replica of kind '" + sync_type + "'"
                             : parsed.flag("check_is_async") ? "asynchronous replica"
                                                             : "replica";
    const std::string end = " running " + kind + " with no noloadbalance tag";
    return yes_or_no(
        "is_replica", is_such_replica(api, parsed, sync_type),
        "This node is a" + end + (max_lag ? " and the lag is under " + *max_lag : "") + ".",
        "This node is not a" + end + (max_lag ? " and a lag under " + *max_lag : "") + ".");
}

constexpr std::array k_replica_options{
    OptionSpec{"max_lag", "--max-lag", OptionKind::text, "Largest lag: 16MB"},
    OptionSpec{"check_is_sync", "--is-sync", OptionKind::flag, "It must be synchronous"},
    OptionSpec{"sync_type", "--sync-type", OptionKind::choice, "In which way", "any,sync,quorum"},
    OptionSpec{"check_is_async", "--is-async", OptionKind::flag, "It must not be synchronous"},
};

// ---------------------------------------------------------------- fields of GET /patroni

Report is_pending_restart(MemberApi& api, const Parsed&) {
    const Value status = api.get("patroni");
    if (status.if_object() == nullptr) {
        throw Unknown("the answer is no JSON document");
    }
    return {{{"is_pending_restart",
              patroni::cluster_settings::is_set(status.find("pending_restart")) ? 1.0 : 0.0,
              {},
              Threshold("0:0")}},
            "This node doesn't have the pending restart flag.",
            "This node has the pending restart flag."};
}

Report compare_timeline(MemberApi& api, const Parsed& parsed) {
    const Expectation expected(parsed, "timeline", "timeline");
    const Value status = api.get("patroni");
    const Value& timeline = field(status, "timeline");
    const std::string text = python::str(timeline);
    const auto number = python::parse_int(text);
    if (!number) {
        throw Unknown("the timeline is no number");
    }
    expected.save(timeline);
    return {{{"is_timeline_changed", text != expected.text() ? 1.0 : 0.0, {}, Threshold("@1:1")},
             {"timeline", static_cast<double>(*number)}},
            "The timeline is still " + expected.text() + ".",
            "The expected timeline was " + expected.text() + " got " + text + "."};
}

constexpr std::array k_timeline_options{
    OptionSpec{"timeline", "--timeline", OptionKind::text, "The timeline that it should have"},
    k_state_file,
    OptionSpec{"save_tl", "--save", OptionKind::flag, "Remember the timeline that it has now"},
};

Report compare_version(MemberApi& api, const Parsed& parsed) {
    const auto wanted = parsed.text("patroni_version");
    if (!wanted) {
        throw Misuse("Missing option '--patroni-version'.");
    }
    const Value status = api.get("patroni");
    return yes_or_no(
        "is_version_ok", python::str(field(field(status, "patroni"), "version")) == *wanted,
        "Patroni's version is " + *wanted + ".", "Patroni's version is not " + *wanted + ".");
}

constexpr std::array k_version_options{
    OptionSpec{"patroni_version", "--patroni-version", OptionKind::text,
               "The version that it should have (required)"},
};

const std::array k_node_checks{
    Check{{"node_is_alive", "Whether Patroni runs there", {}, {}}, &is_alive},
    Check{{"node_is_leader",
           "Whether the member is the leader, also of a standby cluster",
           {},
           k_leader_options},
          &is_leader},
    Check{{"node_is_pending_restart", "Whether settings wait for a restart of PostgreSQL", {}, {}},
          &is_pending_restart},
    Check{{"node_is_primary", "Whether it is the primary and holds the leader lock", {}, {}},
          &is_primary},
    Check{{"node_is_replica", "Whether it is a replica that accepts reads", {}, k_replica_options},
          &is_replica},
    Check{{"node_patroni_version", "Whether Patroni has this version there", {}, k_version_options},
          &compare_version},
    Check{{"node_tl_has_changed", "Whether the timeline has changed", {}, k_timeline_options},
          &compare_timeline},
};

}  // namespace

std::span<const Check> node_checks() {
    return k_node_checks;
}

}  // namespace check_patroni
