#pragma once

#include "codec/roster_types.hpp"
#include "discovery/discover.hpp"
#include "listing/other_clusters.hpp"
#include "listing/unlisted_seeds.hpp"
#include "observe/grouping.hpp"
#include "requests/dispatcher.hpp"
#include "rest/member_access.hpp"
#include "status/progress_questions.hpp"

#include <patroni/types/callback.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patroni {

/// Returns the time at `percent` of the time that is left. Successive steps get parts, so that a
/// dead server does not use up the time of the next step.
transport::SteadyTime part_of(transport::SteadyTime deadline, int percent);

using ResponseTimeout = std::function<std::chrono::milliseconds(const RosterEntry&)>;

/// What the polls of one client share.
struct PollMemory {
    UnlistedSeeds seeds = {};
    SamplesByAddress replicas = {};
    bool checks_health = false;  ///< Also checks the progress of replicas, and for a hung primary.
    /// The only cluster that the caller needs, if the source lists others too.
    std::string only_scope = {};
    /// With `only_scope` and registrator, the containers of other clusters get no request. After a
    /// poll that has queried all of them, it is true again.
    bool skips_other_clusters = true;
    /// The last report lacks a leader or a member, so a recent listing is not enough.
    bool needs_listing = false;
    /// Gives a member less time than the deadline would. It can be empty.
    ResponseTimeout response_timeout = {};
};

/// The first half of a StatusRound: discovers the members and queries all of them at the same time
/// (`GET /patroni`).
///
/// For one cluster of a large directory of registrator, it begins with the containers of a recent
/// listing. It lists them again if a response is not the expected one.
class MemberPoll {
public:
    /// `memory` must outlive this object.
    MemberPoll(requests::Dispatcher& dispatcher, discovery::Request request, PollMemory& memory);

    /// `listed` is called when the source has first listed the members, before they are queried.
    void on_listed(Callback<void()> listed) { on_listed_ = std::move(listed); }
    /// `owner` is the object that holds this one; pending requests keep it alive. `done` is called
    /// once: with the error of the source, or without one after all members responded or failed.
    void start(std::weak_ptr<void> owner, Callback<void(std::optional<Error>)> done);
    /// The same for a caller that watches the source, and so has the members already.
    void start(std::weak_ptr<void> owner, Census members,
               Callback<void(std::optional<Error>)> done);
    /// Repeats the poll with a newer list, or with the reason why there is none. Members that were
    /// already queried get no second request.
    void restart(Result<Discovery> listed, Callback<void(std::optional<Error>)> done);
    /// After the poll: takes the further samples that the lag limit in `config` needs of these
    /// members. `done` can be called before this function returns.
    void check_lag_limit(const Value& config, const std::vector<std::size_t>& cluster,
                         Callback<void()> done);
    /// `done` is still called.
    void cancel();

    const Census& discovery() const noexcept { return discovery_; }
    Census& discovery() noexcept { return discovery_; }
    /// Why the source did not list the members.
    const std::optional<Error>& source_error() const noexcept { return source_error_; }
    /// One for each member of the discovery: an error until the member responds.
    const std::vector<observe::Observation>& observations() const noexcept { return observations_; }
    std::vector<observe::Observation>& observations() noexcept { return observations_; }
    /// The containers of other clusters, which were not queried.
    const roster::Members& skipped() const noexcept { return skipped_; }
    bool has_skipped_containers() const { return !skipped_.empty() || discovery_.omits_clusters(); }
    /// Members of other clusters get at most `GET /patroni`.
    IsWantedCluster wanted_clusters() const {
        return scope_and_partners(memory_.only_scope, discovery_.members);
    }
    roster::Roster& roster() const noexcept { return *request_.roster; }
    rest::MemberAccess access(std::size_t index, transport::SteadyTime deadline) const;
    /// Returns the members without a response, or the source while it is being read.
    std::vector<std::string> waiting_for() const;
    /// The requests to seeds and members so far, including those that were sent with `access`.
    const transport::RequestCounts& requests() const noexcept { return budget_->requests(); }

private:
    enum class Source {
        awaited,
        skipped,                ///< An excerpt is being queried instead.
        late,                   ///< The known members are being queried while it is awaited.
        awaited_after_members,  ///< They have all responded or failed.
        read,
    };

    void read_source();
    void on_source_late();
    void on_discovery(Result<Discovery> result);
    void poll(Result<Discovery> listed);
    void poll_excerpt(RosterState excerpt);
    void read_source_beside_excerpt();
    bool has_only_expected_responses() const;
    Error source_too_slow(std::chrono::steady_clock::duration elapsed) const;
    Result<Census> fall_back_to(const RosterState& known, Error error);

    RosterState known_members();
    void note_silent_members(const RosterState& known);
    void add_unlisted_seeds(std::set<Origin> known);

    void query_members();
    void query_batch(std::size_t first, transport::SteadyTime deadline);
    bool has_free_connections() const;
    transport::SteadyTime deadline_for(const RosterEntry& member,
                                       transport::SteadyTime of_all) const;
    std::optional<HostPort> postgres_of(const RosterEntry& member) const;
    bool needs_hang_check(const RosterEntry& member) const;
    void on_observation(std::size_t index, observe::Observation&& seen);
    void on_all_observed();
    bool query_spare_seeds();
    void merge_seeds();
    void check_gone_standbys();
    void check_replicas();
    void ask(std::vector<ProgressQuestion> questions, Callback<void()> done);
    void end(std::optional<Error> error);

    requests::Dispatcher& dispatcher_;
    discovery::Request request_;
    PollMemory& memory_;
    std::shared_ptr<transport::Budget> budget_;
    transport::SteadyTime started_at_{};
    std::weak_ptr<void> owner_;
    Callback<void(std::optional<Error>)> done_;
    Callback<void()> on_listed_;
    Source source_ = Source::awaited;
    Operation source_timer_;
    std::optional<Result<Discovery>> late_listing_;  ///< It has arrived in the state `late`.
    /// The error of a seed that did not list the members. It is the result if the seed does not
    /// report its own state either.
    std::optional<Error> seed_error_;
    std::optional<Error> source_error_;
    Census discovery_;
    roster::Members skipped_;
    std::vector<observe::Observation> observations_;
    std::vector<bool> has_ended_;
    std::size_t pending_ = 0;
    std::size_t unqueried_ = 0;  ///< Of the pending members.
    transport::SteadyTime paces_until_{};
    Operation next_batch_;
    std::size_t spare_seeds_ = 0;  ///< The last members, from `query_spare_seeds`.
    std::map<Origin, observe::Observation> earlier_;       ///< From before `restart`.
    std::map<Origin, observe::Observation> before_merge_;  ///< See `merge_seed_responses`.
    std::set<Origin> were_silent_;                         ///< In the last poll, however long ago.
    bool may_check_replicas_ = true;  ///< A repeated poll has the results of the first one.
    bool is_cancelled_ = false;
    std::vector<Operation> operations_;
};

}  // namespace patroni
