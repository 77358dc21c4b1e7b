#pragma once

#include "client/cluster_requests.hpp"
#include "client/member_poll.hpp"
#include "topology/status_report.hpp"
#include "transport/http_client.hpp"

#include <patroni/callback.hpp>
#include <patroni/result.hpp>
#include <patroni/status.hpp>

#include <chrono>
#include <memory>
#include <vector>

namespace patroni {

/// The work behind `Client::status`, with one deadline:
/// 1. A MemberPoll discovers and queries all members.
/// 2. One member of each cluster is queried for `GET /cluster`, unless the DCS or the seed has
///    described the cluster. ClusterRequests can send this request during step 1.
/// 3. src/topology makes the report.
///
/// The object keeps itself alive until `done` was called.
class StatusRound : public std::enable_shared_from_this<StatusRound> {
public:
    StatusRound(transport::HttpClient& http, discovery::Request request,
                Callback<void(Result<StatusReport>)> done);

    void start();
    void cancel();
    std::vector<std::string> waiting_for() const { return members_->waiting_for(); }

private:
    /// A `GET /cluster` request, which one member after the other gets until one responds.
    struct ClusterQuery {
        std::vector<std::size_t> candidates;
        std::size_t next = 0;
    };

    std::vector<std::shared_ptr<ClusterQuery>> make_cluster_queries() const;
    void query_clusters();
    void query_cluster(const std::shared_ptr<ClusterQuery>& query);
    /// These functions complete `overviews_[overview]`.
    void query_details(std::size_t overview);
    void query_config(std::size_t overview);
    void query_history(std::size_t overview);
    void check_former_leaders(std::size_t overview);
    void end_query();
    void finish();

    transport::HttpClient& http_;
    transport::SteadyTime deadline_;
    Callback<void(Result<StatusReport>)> done_;
    std::chrono::steady_clock::time_point started_at_;
    bool wants_config_;
    std::shared_ptr<MemberPoll> members_;
    ClusterRequests requests_;
    std::vector<topology::OverviewAnswer> overviews_;
    std::size_t pending_ = 0;
    bool is_cancelled_ = false;
    std::vector<Operation> operations_;
};

}  // namespace patroni
