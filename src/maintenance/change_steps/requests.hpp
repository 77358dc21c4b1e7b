#pragma once

#include "change_rules/member_statuses.hpp"
#include "change_steps/member_reader.hpp"
#include "change_steps/step_loop.hpp"
#include "codec/store_alarm.hpp"
#include "entry_points/call_loop.hpp"
#include "rest/member_access.hpp"
#include "rest/member_caller.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/store.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/history.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::change_steps {

/// The usual limit for `GET /patroni`.
constexpr std::chrono::milliseconds k_probe_timeout{1000};
/// A member in crash recovery needs up to 1.7 s.
constexpr std::chrono::milliseconds k_member_poll_timeout{2000};

/// The limits of single requests.
struct RequestLimits {
    std::chrono::milliseconds store_timeout{10'000};
    std::chrono::milliseconds member_timeout{0};  ///< 0: the default of each request.
    std::chrono::milliseconds connect_timeout{1000};
    rest::RetryPolicy retry = {};
};

rest::MemberAccess member_access(const MemberOptions& options, const RequestLimits& limits);

/// Some members of one cluster. A response of another member at the same address is ignored.
struct PolledMembers {
    std::string scope = {};
    std::string system_identifier = {};       ///< Empty: any.
    std::map<std::string, Origin> apis = {};  ///< By name.
};

/// The single requests of a change, without any decision. They block; see `StepLoop::run`.
class Requests {
public:
    /// Throws Failure (config) if the DCS cannot be opened.
    Requests(StepLoop& loop, Seeds seeds, const MemberOptions& options, RequestLimits limits,
             std::shared_ptr<TaskContainers> containers = std::make_shared<TaskContainers>());

    StepLoop& loop() { return loop_; }
    bool has_dcs() const { return store_.has_value(); }
    /// True if a new configuration is known to start an HA loop on each member.
    bool dcs_wakes_members() const {
        return seeds_.kind == Seeds::Kind::etcd3 || seeds_.kind == Seeds::Kind::kubernetes;
    }

    /// Call it before the first read for an action. Registrator lists only containers, so a removal
    /// uses Patroni's keys in the same etcd or Consul as its DCS, if the cluster has keys there.
    void prepare_for(const Action& action);
    /// Reads a cluster with all its Citus groups, from the DCS or else from the members.
    Result<std::vector<Cluster>> read_groups(const std::string& scope);
    /// Reads a cluster, or one of its Citus groups. It is empty if it does not exist.
    Result<Cluster> read(const std::string& scope, std::optional<int> group);
    /// The members that have read their DCS for the last `read`. Empty with a DCS.
    const std::set<Origin>& overview_senders() const { return member_reads_.overview_senders; }
    /// Why the DCS rejects writes. Also `none` if that is unknown.
    StoreAlarm read_alarm();
    Result<StoreOutcome> write(StoreWrite write);
    /// Deletes all keys of a cluster, or of one of its Citus groups.
    Result<StoreOutcome> remove(const std::string& scope, std::optional<int> group);
    /// Only with a DCS. See `watch_cluster`.
    Operation start_watch(const OperationPlan& plan,
                          Callback<void(std::shared_ptr<const Cluster>)> on_change);

    /// `GET /patroni`.
    Result<MemberStatus> get_status(const Origin& member);
    Operation start_get_status(const Origin& member, std::chrono::milliseconds timeout,
                               Callback<void(Result<MemberStatus>)> done);
    /// Sends `GET /patroni` to all at the same time. Members without a response are left out.
    change_rules::Statuses poll(const PolledMembers& members, std::chrono::milliseconds timeout);
    /// The same for members of a plan's cluster.
    change_rules::Statuses poll(const OperationPlan& plan,
                                const std::vector<const PublishedMember*>& members,
                                std::chrono::milliseconds timeout);
    /// `GET /history`. It blocks a thread of a member that has lost its DCS.
    Result<History> get_history(const Origin& member);
    /// Makes the member read its DCS, with `GET /cluster`. That can block a thread in the same way.
    Result<void> refresh_view(const Origin& member);

    /// Sends a request in the format of the member's Patroni version. An Error means that it was
    /// not sent.
    Result<Outcome> call(const Origin& member, const rest::AnyRequest& request);
    Result<http_protocol::Response> send(const Origin& member, http_protocol::Request request,
                                         std::chrono::milliseconds timeout);
    /// The limit of the options, or else `usual`.
    std::chrono::milliseconds member_timeout(std::chrono::milliseconds usual) const;

private:
    /// Makes the DCS with this cluster's keys the source. Without such a DCS, nothing changes.
    Result<void> find_keys(const std::string& scope);
    Result<std::vector<Cluster>> read_from(Store& store, const std::string& scope);

    StepLoop& loop_;
    CallLoop calls_;
    Seeds seeds_;
    MemberReads member_reads_;
    RequestLimits limits_;
    rest::MemberAccess access_;
    StoreOptions store_options_;
    std::optional<Store> store_;  ///< nullopt if the seeds name members.
    bool needs_keys_ = false;
};

/// Calls `on_change` with the present state of a plan's cluster, and with each later one. nullptr
/// means that the watch has failed for good.
Operation watch_cluster(Store& store, const OperationPlan& plan,
                        Callback<void(std::shared_ptr<const Cluster>)> on_change);

}  // namespace patroni::change_steps
