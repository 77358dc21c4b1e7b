#pragma once

#include "console/fleet/fleet_monitor.hpp"
#include "patctl/commands/background_command.hpp"

#include <patroni/runtime.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace console {

struct ChangeKind {
    enum class Target {
        cluster,
        candidate,
        replica,
        any_member,  ///< One member, or all of them.
    };
    std::string_view command;
    std::string_view title;
    Target target = Target::cluster;
    bool can_lose_data = false;  ///< The user must type the name of the cluster.
    bool can_be_announced = false;
};
std::span<const ChangeKind> change_kinds();
const ChangeKind* find_change_kind(std::string_view command);

/// A change of a cluster: first a plan, then an operation.
struct Change {
    std::string id;
    const ChangeKind* kind = nullptr;
    std::string store;
    std::string cluster;
    std::string path;  ///< Of the cluster's page: "eu1/payments-core".
    std::string member;
    bool is_announced = false;
    std::optional<std::string> leader = {};
    patroni::WallTime planned_at{};
    std::string command;  ///< The same change for a terminal.
    std::vector<patroni::Value> plan = {};
    std::string refusal = {};  ///< Why it cannot be executed; empty: it can.

    patroni::WallTime valid_until() const { return planned_at + std::chrono::minutes(2); }

    std::string user = {};
    std::uint64_t event = 0;
    std::optional<patroni::WallTime> began = {};
    std::optional<patroni::WallTime> ended = {};
    std::string messages = {};
    std::vector<patroni::Value> steps = {};
    std::string outcome = {};  ///< See `ChangeOutcome` for these three.
    std::string result = {};
    bool has_warning = false;
};

/// Plans and executes changes with the commands of patctl, each on a thread. The user is logged
/// before the first request.
class Changes {
public:
    struct Settings {
        std::string program = "/proc/self/exe";               ///< For doctor and postmortem.
        std::map<std::string, patctl::Options> sources = {};  ///< By the name of the DCS.
        std::set<std::string, std::less<>> allowed = {};
        /// Gets a line of JSON at the begin and the end of a change.
        std::function<void(const std::string&)> audit = {};
        patroni::client_config::Environment environment = {};

        /// For doctor and postmortem: the program, the command, and the options that select a DCS.
        std::vector<std::string> command(std::string_view name, const std::string& store) const;
    };
    using OnPlanned = std::function<void(std::shared_ptr<const Change>)>;

    Changes(patroni::Runtime& runtime, FleetMonitor& fleet, Settings settings,
            std::function<void(const Change&)> on_progress);
    ~Changes();
    Changes(const Changes&) = delete;
    Changes& operator=(const Changes&) = delete;

    bool is_allowed(const ChangeKind& kind) const {
        return settings_.allowed.contains(kind.command);
    }

    /// Makes a dry run. `announced` is ignored where it is impossible.
    void plan(const Row& row, const ChangeKind& kind, std::string member, bool announced,
              const std::string& user, const OnPlanned& on_planned);
    /// For an id that `find` knows. A second call changes nothing. Error conflict: the cluster has
    /// changed since the plan, or another change is running.
    patroni::Result<std::shared_ptr<const Change>> execute(const std::string& id,
                                                           const std::string& user);
    void stop(const std::string& id);
    /// Stops all changes, and waits some seconds for their results.
    void stop_all();
    void audit_refusal(const Change& change, const std::string& user,
                       const std::string& reason) const;
    std::shared_ptr<const Change> find(const std::string& id) const;
    std::shared_ptr<const Change> active_change(const Row& row) const;

    const std::map<std::pair<std::string, std::string>, std::uint64_t>& counts() const {
        return counts_;
    }

private:
    struct OpenPlan {
        std::string user;
        std::optional<patctl::BackgroundCommand> thread = std::nullopt;
    };
    struct Run {
        bool is_stopped = false;
        std::optional<patctl::BackgroundCommand> thread = std::nullopt;  ///< Once it is logged.
    };

    std::string plan_refusal(const Row& row, const Change& change, const std::string& user) const;
    patctl::CommandTask task_for(const Change& change) const;
    patroni::client_config::Environment environment_for(const Change& change) const;
    std::string execution_refusal(const Change& change) const;
    void store(const std::shared_ptr<Change>& change);
    bool is_outdated(const Change& change) const;
    void run(const std::shared_ptr<Change>& change);
    void end(Change& change, const patctl::CommandResult& result);
    void write_audit(const Change& change, std::string_view what, const std::string& user,
                     const std::string& message = "") const;

    patroni::Runtime& runtime_;
    FleetMonitor& fleet_;
    Settings settings_;
    std::function<void(const Change&)> on_progress_;
    std::map<std::string, std::shared_ptr<Change>, std::less<>> changes_;
    std::list<OpenPlan> open_plans_;
    std::map<std::string, Run> runs_;  ///< By the id of the change.
    std::map<std::pair<std::string, std::string>, std::uint64_t> counts_;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace console
