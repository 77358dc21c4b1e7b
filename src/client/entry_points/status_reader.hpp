#pragma once

#include "entry_points/call_loop.hpp"
#include "entry_points/partner_check.hpp"
#include "entry_points/source_adviser.hpp"
#include "entry_points/sql_check.hpp"
#include "report/problem_ages.hpp"
#include "requests/request_budget.hpp"
#include "status/status_round.hpp"

#include <patroni/client.hpp>

#include <atomic>
#include <chrono>
#include <memory>

namespace patroni {

/// Answers `discover` and `status` for one source, in a Client or a Monitor. A status is a
/// StatusRound, followed by the checks of the partners and by the logins.
class StatusReader {
public:
    /// What its owner lends to one call.
    struct Access {
        requests::Dispatcher& dispatcher;
        dcs::Backend* store = nullptr;  ///< nullptr if the seeds name no DCS.
        transport::SteadyTime deadline;
    };

    /// `loop` must outlive this object, and its pending calls must be dropped with it. Of
    /// `options`, it ignores `known` and those for the HttpClient.
    StatusReader(CallLoop& loop, Seeds seeds, ClientOptions options,
                 std::shared_ptr<roster::Roster> roster);

    Operation discover(const Access& access, Callback<void(Result<Discovery>)> done);
    /// Without `published`, the source is read.
    Operation status(const Access& access, std::shared_ptr<const Cluster> published,
                     Callback<void(Result<StatusReport>)> done);

    const Seeds& seeds() const noexcept { return seeds_; }
    /// See `Client::status_delay`. Thread-safe.
    std::chrono::milliseconds status_delay() const;
    /// Drops what uses the HttpClient of the loop.
    void disconnect();

private:
    struct Status;

    discovery::Request request_for(const Access& access) const;
    void start_round(const std::shared_ptr<Status>& status);
    // These own `status`, because `done` may destroy the Client, and so the step that calls them.
    void on_round(std::shared_ptr<Status> status, Result<StatusReport> report);
    void log_in(std::shared_ptr<Status> status, Result<StatusReport> report);
    void finish(std::shared_ptr<Status> status, Result<StatusReport> report);
    bool must_query_all_containers(const StatusReport& report);
    bool reads_one_cluster_of_dcs() const;
    void count_requests(const StatusReport& report);

    CallLoop& loop_;
    Seeds seeds_;
    std::shared_ptr<const TlsSettings> member_tls_;
    std::function<void(const std::vector<std::string>&)> on_waiting_;
    std::chrono::milliseconds waiting_after_;
    bool uses_member_names_;
    bool accepts_published_;
    std::shared_ptr<roster::Roster> roster_;
    PartnerCheck partners_;
    SqlCheck sql_;
    SourceAdviser adviser_;
    std::shared_ptr<RoundMemory> memory_ =
        std::make_shared<RoundMemory>(RoundMemory{.poll = {.checks_health = true}});
    transport::SteadyTime queries_all_containers_from_{};
    RequestBudget budget_;
    std::atomic<std::chrono::steady_clock::time_point> next_status_at_;
    report::ProblemAges ages_;
};

}  // namespace patroni
