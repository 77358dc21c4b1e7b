#pragma once

#include "console/actions/changes.hpp"
#include "console/fleet/fleet_monitor.hpp"
#include "daemon_support/patctl_process.hpp"

#include <patroni/runtime.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// What `patctl doctor` found in a cluster. The texts contain no paths of files.
struct Diagnosis {
    patroni::WallTime began{};
    std::string key_prefix = {};  ///< Of the cluster in its DCS.
    std::optional<patroni::WallTime> ended = {};
    std::string error = {};  ///< Why nothing was examined; empty: something was.
    /// `findings` and `not_examined` of docs/schema/doctor-1.json.
    std::vector<patroni::Value> findings = {};
    std::vector<patroni::Value> unexamined = {};
};

/// Runs `patctl doctor`, only on request, and keeps the last result of each cluster.
class Diagnoses {
public:
    Diagnoses(patroni::Runtime& runtime, Changes::Settings settings,
              std::function<void(const std::string& path)> on_end,
              std::chrono::seconds limit = std::chrono::seconds(10));

    /// Does nothing if a diagnosis of this cluster is running or has just ended.
    void start(const Row& row);
    /// The running or the last diagnosis; nullptr: there is none.
    const Diagnosis* find(const Row& row) const;

private:
    std::vector<std::string> arguments_for(const Row& row) const;
    void end(const std::string& path, const patroni::daemon_support::PatctlResult& run);
    void drop_oldest();

    patroni::Runtime& runtime_;
    Changes::Settings settings_;
    std::function<void(const std::string& path)> on_end_;
    std::chrono::seconds limit_;
    std::map<std::string, Diagnosis> diagnoses_;  ///< By the path of the cluster's page.
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

/// `GET /api/v1/clusters/STORE/SCOPE/doctor`. Evidence comes from logs and sessions, so only
/// operators see it.
patroni::Value diagnosis_document(const Row& row, const Diagnosis* diagnosis, bool is_operator);

}  // namespace console
