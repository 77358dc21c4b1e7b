// The JSON documents that `patctl` prints with `-f json`, described in docs/schema/NAME-1.json.
// They are public: fields can be added but never changed.
#pragma once

#include <patroni/maintenance_tasks.hpp>
#include <patroni/status.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/doctor_report.hpp>
#include <patroni/types/fleet.hpp>
#include <patroni/types/health_explanation.hpp>
#include <patroni/types/history.hpp>
#include <patroni/types/member_queries.hpp>
#include <patroni/types/reply.hpp>
#include <patroni/types/store_watch.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::codec {

/// A request to a member: `patctl api`.
struct MemberCall {
    std::string member;
    Origin api;
    RawRequest request;
    Reply<RawRequest::Data> reply;
    std::optional<Error> error;
};

/// A health check with its explanation: `patctl health`.
struct HealthAnswer {
    std::string member;
    Origin api;
    std::string version;
    std::string target;  ///< The requested path, such as "/replica?lag=1MB".
    int status = 0;      ///< 0 without a response.
    std::optional<Error> error;
    HealthExplanation explanation;
    std::vector<std::string> not_known;  ///< Why facts are missing, one line each.

    /// True if the response is the expected one. nullopt without a response, or if too few facts
    /// are known.
    std::optional<bool> agrees() const;
};

/// A change to a cluster, such as `patctl switchover`.
struct OperationReport : ChangeReport {
    std::string action;
    /// Warnings that are not in the plan: about the source, or about the result.
    std::vector<std::string> notices;
    std::string advice;  ///< What to do next; empty: nothing.
    /// Facts that are no warning, such as a check that could not run.
    std::vector<std::string> notes = {};
};

/// A source of a setting's value: `patctl edit-config --explain`.
struct SettingSource {
    enum class State {
        counts,
        overruled,      ///< Another source takes precedence.
        configured,     ///< In the dynamic configuration. Each member also has its own entry.
        after_reload,   ///< In effect after a reload.
        after_restart,  ///< In effect after a restart of PostgreSQL.
        not_known,
    };

    std::string setting = {};  ///< "work_mem", "ttl".
    std::string member = {};   ///< Empty for all members.
    /// "cluster", "member", "alter_system", "command_line", "file", "login", "default", or
    /// PostgreSQL's own term. Empty if unknown.
    std::string source = {};
    std::optional<std::string> value = {};
    std::string place = {};  ///< "/data/postgresql.auto.conf:3", or empty.
    State state = State::not_known;
};

std::string_view to_string(SettingSource::State state);

Value api_document(const MemberCall& call);
/// A dynamic configuration, with the values that are in effect.
Value config_document(const Value& config);
Value history_document(const History& history);
Value operation_document(const OperationReport& report);
/// All keys below `prefix`. `store` is the kind of DCS, such as "consul".
Value dcs_dump_document(const std::string& prefix, const std::string& store,
                        const std::map<std::string, StoredKey>& keys);
Value discover_document(const Discovery& discovery);
Value doctor_document(const DoctorReport& report);
/// `source` is the kind of DCS.
Value fleet_document(const Fleet& fleet, const std::string& source);
Value health_document(const HealthAnswer& answer);
Value setting_document(const std::string& scope, const std::vector<SettingSource>& sources);
using AddClusterFields = void (*)(Value& object, const ClusterStatus& cluster);
/// One element of `clusters` in `status_document`, without added fields.
Value cluster_document(const ClusterStatus& cluster);
/// Programs print `advice::status_document`, which adds the conclusions from these facts.
Value status_document(const StatusReport& report, AddClusterFields add_fields = nullptr);
/// `patctl watch` prints one per line. `at` is the time of the event.
Value watch_document(const StoreEvent& event, WallTime at);

/// The problems of a source, as in all documents.
Value problems_of(const std::vector<Problem>& problems);

}  // namespace patroni::codec
