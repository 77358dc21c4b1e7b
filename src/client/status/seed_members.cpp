#include "status/seed_members.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/member_decoder.hpp"
#include "discovery/discover.hpp"
#include "observe/cluster_request.hpp"
#include "observe/dcs_contact.hpp"
#include "rest/member_api.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace patroni::status {
namespace {

constexpr std::chrono::milliseconds k_min_hang_time{500};

/// Used if the member is too old for `GET /cluster`, or the request failed.
Discovery from_status(const Origin& seed, const MemberStatus& status) {
    Discovery discovery;
    DiscoveredMember member;
    member.name = status.name;
    if (!status.scope.empty()) {
        member.scope = status.scope;
    }
    member.api = seed;
    discovery.members.push_back(std::move(member));
    discovery.seed = seed;
    const std::string rest =
        ", so only this member is known. For the others, list all members, or use the DCS or "
        "registrator as the source";
    if (!observe::has_cluster_route(status)) {
        discovery.problems.push_back(
            {"seed_without_cluster", seed.text(),
             "Patroni " + status.patroni_version +
                 " cannot list the other members (GET /cluster needs 1.6.1 or later)" + rest});
    } else {
        discovery.problems.push_back(
            {"seed_failed", seed.text(), "GET /cluster fails on this member" + rest});
    }
    return discovery;
}

/// First the seeds get `GET /patroni`, one after the other, until the leader is found. Then their
/// results decide which of them get `GET /cluster`.
class SeedQueries : public std::enable_shared_from_this<SeedQueries> {
public:
    SeedQueries(requests::Dispatcher& dispatcher, discovery::Request request,
                Callback<void(Result<Discovery>)> done)
        : dispatcher_(dispatcher), request_(std::move(request)), done_(std::move(done)) {}

    void get_next_status() {
        // A dead seed must not use up the time of the others.
        const std::size_t seed = results_.size();
        const auto share = share_of_time(seeds().size() - seed);
        call_ =
            dispatcher_.get_status(access(seed, steady_now() + share * 2 / 3),
                                   [self = shared_from_this()](const Result<MemberStatus>& status) {
                                       self->on_status(status);
                                   });
    }

    void cancel() { call_.cancel(); }

private:
    struct FirstResponse {
        std::size_t seed = 0;
        MemberStatus status;
    };

    const std::vector<Origin>& seeds() const { return request_.seeds.endpoints; }

    std::chrono::steady_clock::duration share_of_time(std::size_t shares) const {
        return (request_.deadline - steady_now()) /
               static_cast<std::chrono::steady_clock::rep>(shares);
    }

    rest::MemberAccess access(std::size_t seed, transport::SteadyTime deadline) const {
        return {.origin = seeds()[seed],
                .tls = request_.member_tls,
                .deadlines = {.total = deadline},
                .budget = request_.member_budget,
                .by_our_clock = true};
    }

    std::optional<WallTime> silent_since(const Origin& seed) const {
        const RosterState known = request_.roster->known();
        const auto member = std::ranges::find(known.members, seed, &RosterEntry::api);
        return member != known.members.end() ? member->memory.silent_since : std::nullopt;
    }

    /// The first seed that responds chooses the cluster. An address can have been reused.
    bool is_of_other_cluster(const MemberStatus& status) const {
        if (!first_response_) {
            return false;
        }
        const MemberStatus& first = first_response_->status;
        return !codec::identity_mismatch(status, first.scope, "",
                                         first.system_identifier.value_or(""))
                    .empty();
    }

    void on_status(const Result<MemberStatus>& status) {
        const std::size_t seed = results_.size();
        if (!status) {
            if (status.error().kind == ErrorKind::cancelled) {
                return done_(status.error());
            }
            errors_.emplace(seed, status.error());
            results_.push_back(
                observe::status_result(status.error(), started_at_, silent_since(seeds()[seed])));
        } else if (is_of_other_cluster(*status)) {
            results_.emplace_back();
        } else if (status->version && !observe::has_cluster_route(*status)) {
            if (!first_response_) {
                return finish(seed, from_status(seeds()[seed], *status));
            }
            results_.emplace_back();
        } else {
            results_.push_back(observe::status_result(*status, wall_now()));
            if (!first_response_) {
                first_response_ = FirstResponse{seed, *status};
            }
            config_ = request_.roster->config_of(status->scope);
            if (observe::is_leader_with_dcs(results_.back(), config_, request_.is_repeated)) {
                return get_next_cluster();
            }
        }
        if (results_.size() < seeds().size()) {
            return get_next_status();
        }
        get_next_cluster();
    }

    /// Returns nullopt if none of the seeds that were queried is left.
    std::optional<std::size_t> next_recipient(const observe::Recipients& recipients) const {
        for (const std::size_t seed : recipients.members) {
            if (!asked_.contains(seed)) {
                return seed;
            }
        }
        const bool is_last_resort = results_.size() == seeds().size() && !has_short_deadline_;
        if (is_last_resort && recipients.slow && !asked_.contains(*recipients.slow)) {
            return recipients.slow;
        }
        return std::nullopt;
    }

    void get_next_cluster() {
        const auto recipients = observe::choose_recipients(results_, config_, request_.is_repeated);
        if (const auto seed = next_recipient(recipients)) {
            asked_.insert(*seed);
            asked_at_ = steady_now();
            call_ = dispatcher_.get_cluster(
                access(*seed, request_.deadline),
                [self = shared_from_this(), seed = *seed](Result<rest::ClusterResponse> response) {
                    self->on_cluster(seed, std::move(response));
                });
            return;
        }
        if (const auto seed = recipients.without_dcs) {
            errors_.insert_or_assign(
                *seed, observe::cluster_not_requested(seeds()[*seed], *results_[*seed].contact));
        }
        if (results_.size() < seeds().size()) {
            return get_next_status();
        }
        // Each seed that is no recipient has failed, or is withheld because of one that has.
        fail(recipients.without_dcs.value_or(errors_.rbegin()->first));
    }

    void on_cluster(std::size_t seed, Result<rest::ClusterResponse> response) {
        const Origin& origin = seeds()[seed];
        if (response && response->overview && response->overview->members.empty()) {
            response = discovery::no_member_listed(origin);
        }
        if (response) {
            return finish(seed, response->overview ? discovery::members_of_overview(
                                                         origin, std::move(*response->overview))
                                                   : from_status(origin, *response->status));
        }
        const Error& error = response.error();
        const bool is_still_slow = results_[seed].slowness && error.kind == ErrorKind::timeout;
        if (!is_still_slow) {
            errors_.insert_or_assign(seed, error);
        }
        if (!observe::may_try_next_member(error, steady_now() - asked_at_)) {
            return fail(seed);
        }
        get_next_cluster();
    }

    void fail(std::size_t seed) {
        Error error = errors_.at(seed);
        errors_.erase(seed);
        if (!errors_.empty()) {
            const auto text_of = [this](const auto& other) {
                return seeds()[other.first].text() + ": " + other.second.message;
            };
            error.message += " (also failed: " + joined(errors_, "; ", text_of) + ")";
        }
        done_(std::move(error));
    }

    /// A seed that was queried only in search of the leader is no problem of the source.
    void finish(std::size_t sender, Discovery discovery) {
        std::vector<Problem> problems;
        for (const auto& [seed, error] : errors_) {
            const bool was_needed = seed < (first_response_ ? first_response_->seed : sender);
            if (seed != sender && (was_needed || asked_.contains(seed))) {
                problems.push_back({"seed_failed", seeds()[seed].text(), error.message});
            }
        }
        discovery.problems.insert(discovery.problems.begin(), problems.begin(), problems.end());
        done_(std::move(discovery));
    }

    requests::Dispatcher& dispatcher_;
    discovery::Request request_;
    Callback<void(Result<Discovery>)> done_;
    WallTime started_at_ = wall_now();
    /// A seed that is only slow may have lost its DCS, and the next attempt has more time.
    bool has_short_deadline_ =
        request_.is_repeated && request_.deadline - steady_now() < k_min_hang_time;
    std::vector<observe::StatusResult> results_;  ///< Of the first seeds.
    std::optional<FirstResponse> first_response_;
    Value config_;                         ///< Of its cluster, as far as it is known.
    std::set<std::size_t> asked_;          ///< The seeds that got `GET /cluster`.
    transport::SteadyTime asked_at_{};     ///< The last of them.
    std::map<std::size_t, Error> errors_;  ///< The last one of each seed.
    Operation call_;
};

}  // namespace

Operation find_members(requests::Dispatcher& dispatcher, const discovery::Request& request,
                       Callback<void(Result<Discovery>)> done) {
    if (request.seeds.kind != Seeds::Kind::api || request.published) {
        return discovery::discover(dispatcher.http(), request, std::move(done));
    }
    auto finish = [done = std::move(done)](Result<Discovery> found) mutable {
        done(discovery::finish_discovery(std::move(found), Seeds::Kind::api));
    };
    auto queries = std::make_shared<SeedQueries>(dispatcher, request, std::move(finish));
    queries->get_next_status();
    return operation_of(queries);
}

}  // namespace patroni::status
