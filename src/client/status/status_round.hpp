#pragma once

#include "codec/roster_types.hpp"
#include "listing/findings.hpp"
#include "listing/key_search.hpp"
#include "listing/overview_schedule.hpp"
#include "report/status_report.hpp"
#include "requests/dispatcher.hpp"
#include "status/member_poll.hpp"
#include "status/overview_query.hpp"

#include <patroni/status.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni {

/// What the rounds of one client share, so that a round that repeats sends only `GET /patroni`.
struct RoundMemory {
    /// This is not the first round, or more will follow anyway.
    bool is_repeated = false;
    /// By scope and system identifier. For the seeds of one cluster (`api`), the key is empty.
    std::map<std::string, OverviewSchedule> schedules = {};
    /// For `api`: the members that a seed has listed, or why a seed that responds cannot list them.
    /// nullopt: the seeds must be asked.
    std::optional<Result<Discovery>> listed = {};
    PollMemory poll = {};
    KeySearch keys = {};
    bool reads_alarm = false;  ///< Each round asks the DCS whether it rejects writes.
    /// By the last response. A missing response neither begins nor ends an alarm.
    StoreAlarm alarm = StoreAlarm::none;
    /// Until then, no member is asked to list the others in place of the DCS.
    transport::SteadyTime lists_others_at = {};
    /// What the last round has sent to each address.
    transport::RequestCounts requests = {};
    /// Of those, the ones to no member of its report, such as a seed that is a second address.
    std::size_t other_requests = 0;
    bool has_skipped_containers = false;  ///< In the last round.
    bool has_read_source = false;         ///< In the last round; see `Census::is_excerpt`.

    /// The last round has skipped the listing, but has found that it needs one. Repeat it.
    bool was_outdated() const { return poll.needs_listing && !has_read_source; }
    std::size_t all_requests() const;
    /// The cost of the last round for a cluster of its report. A member costs nothing if it is
    /// unreachable, or if an earlier request is still awaited.
    std::size_t requests_for(const ClusterStatus& cluster) const;
};

/// True if the primary runs, but this host or Patroni cannot reach the DCS. Patroni's threads
/// matter most then.
bool works_without_dcs(const StatusReport& report, const ClusterStatus& cluster);

/// The work behind `Client::status`, with one deadline:
/// 1. A MemberPoll discovers and queries all members. Meanwhile, etcd is asked for its alarms.
/// 2. Without a DCS, one member of each cluster gets `GET /cluster` if its OverviewSchedule says
/// so.
/// 3. src/client/roster places the members in their clusters, and remembers them.
/// 4. src/client/report makes the report.
///
/// The object keeps itself alive until `done` was called.
class StatusRound : public std::enable_shared_from_this<StatusRound> {
public:
    /// `memory` is nullptr for a single round.
    StatusRound(requests::Dispatcher& dispatcher, discovery::Request request,
                std::shared_ptr<RoundMemory> memory, Callback<void(Result<StatusReport>)> done);

    void start();
    void cancel();
    std::vector<std::string> waiting_for() const { return members_.waiting_for(); }
    /// The responses behind the report.
    const MemberPoll& members() const noexcept { return members_; }
    const std::vector<observe::OverviewAnswer>& overviews() const noexcept { return overviews_; }

private:
    using Indices = std::vector<std::size_t>;  ///< Of members.

    discovery::Request with_memory(discovery::Request request) const;
    OverviewSchedule& schedule(const std::string& key);
    OverviewSchedule::Responses responses_of(const Indices& members) const;
    std::optional<observe::Slowness> slowness_of(std::size_t member) const;
    Indices all_members() const;
    std::size_t index_of(const std::string& api, const Indices& members) const;

    void read_alarm();
    void read_clusters();
    void list_other_members();
    void read_groups();
    void read_keys_of_patroni(const std::vector<observe::Group>& clusters);
    Findings findings();
    roster::Members known_siblings(const Indices& members) const;
    void read_seed_details();
    void read_cluster(const std::string& key, const Indices& members);
    Error no_member_responds() const;
    std::shared_ptr<OverviewQuery> make_query(const std::string& key, const Indices& candidates,
                                              const Indices& members);
    void on_read(const std::string& key, const Indices& members, Result<OverviewRead> read);
    void list_again(Result<OverviewRead> read);
    void remember_list();
    void add_overview(const OverviewRead& read, const Indices& members);
    void check_former_leaders(std::size_t overview);
    void end_step();
    void finish(Result<StatusReport> report);
    void mark_last_leaders();
    Result<StatusReport> make_report();

    requests::Dispatcher& dispatcher_;
    transport::SteadyTime deadline_;
    Seeds seeds_;
    dcs::Backend* store_;
    bool uses_member_names_;
    bool accepts_published_;
    std::shared_ptr<RoundMemory> memory_;
    bool is_repeated_;
    bool skips_seeds_;  ///< The list of members is that of an earlier round.
    Callback<void(Result<StatusReport>)> done_;
    std::chrono::steady_clock::time_point started_at_;
    MemberPoll members_;
    std::optional<Error> error_;  ///< Of the repeated poll.
    std::optional<Problem> unread_alarms_;
    std::vector<std::weak_ptr<OverviewQuery>> queries_;
    std::vector<observe::OverviewAnswer> overviews_;
    std::vector<Discovery> stored_;  ///< Patroni's keys beside those of registrator.
    std::size_t pending_ = 0;
    bool is_cancelled_ = false;
    std::vector<Operation> operations_;
};

}  // namespace patroni
