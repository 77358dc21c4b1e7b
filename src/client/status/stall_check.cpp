#include "status/stall_check.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "codec/member_decoder.hpp"
#include "rest/member_api.hpp"
#include "topology/lag.hpp"
#include "topology/member_identity.hpp"
#include "topology/standby_progress.hpp"
#include "topology/wal_position.hpp"
#include "transport/connect_limit.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using topology::k_stall_time;
using topology::Observation;

/// A primary, and the standbys that its commits wait for.
struct Primary {
    const MemberStatus* status = nullptr;
    std::vector<std::string_view> standbys;

    explicit Primary(const MemberStatus& response) : status(&response) {
        for (const ReplicationConnection& connection : response.replication) {
            if (topology::is_synchronous(connection)) {
                standbys.push_back(connection.application_name);
            }
        }
    }

    bool waits_for(std::string_view standby) const {
        return std::ranges::any_of(
            standbys, [&](std::string_view name) { return equals_ignoring_case(name, standby); });
    }
};

/// Patroni before 3.2 does not report its name, and only a DCS as the source supplies it.
bool may_wait_for(const Primary& primary, const MemberStatus& standby,
                  const DiscoveredMember& member) {
    const auto name = standby.name ? standby.name : topology::patroni_name(member);
    return name ? primary.waits_for(*name) : !primary.standbys.empty();
}

bool reports_no_stream(const MemberStatus& standby) {
    return topology::knows_replication(standby.patroni_version) &&
           standby.replication_state != "streaming";
}

bool has_fresh_commit(const Observation& standby, const MemberStatus& primary) {
    const auto& commit = standby.answer->replayed_timestamp;
    if (!commit || !commit->time) {
        return false;
    }
    const auto age =
        standby.at - *commit->time - primary.clock_lag.value_or(std::chrono::seconds(0));
    return age > -rest::k_max_clock_error && age < k_stall_time;
}

bool lacks_replay(const Observation& seen, const MemberStatus& primary) {
    const MemberStatus& standby = *seen.answer;
    const Lsn received = *standby.received_location;
    const Lsn replayed = standby.replayed_location.value_or(received);
    if (replayed >= received) {
        return false;
    }
    if (standby.replay_paused != true && topology::may_lack_end_of_record(received, replayed)) {
        return false;
    }
    return !has_fresh_commit(seen, primary);
}

class StallCheck : public std::enable_shared_from_this<StallCheck> {
public:
    StallCheck(transport::HttpClient& http, rest::MemberAccess access,
               const std::vector<DiscoveredMember>& members, std::vector<Observation>& observations,
               Callback<void()> done)
        : http_(http),
          access_(std::move(access)),
          members_(members),
          observations_(observations),
          done_(std::move(done)) {
        access_.is_polling = true;
        transport::extend_handshake_limit(access_.deadlines);
    }

    void start(const std::vector<StandbyBehind>& standbys) {
        for (const StandbyBehind& standby : standbys) {
            if (standby.lacks_wal) {
                observations_[standby.index].notes.is_stalled.reset();
            }
            if (standby.lacks_replay) {
                observations_[standby.index].notes.is_replay_stalled.reset();
            }
            undecided_.push_back(standby.index);
        }
        query_undecided();
    }

    void cancel() {
        is_cancelled_ = true;
        for (Operation& operation : operations_) {
            operation.cancel();
        }
    }

private:
    void query_undecided() {
        pending_ = undecided_.size();
        for (const std::size_t index : std::exchange(undecided_, {})) {
            access_.origin = *members_[index].api;
            operations_.push_back(rest::get_status(
                http_, access_,
                [self = shared_from_this(), index](const Result<MemberStatus>& response) {
                    self->on_response(index, response);
                }));
        }
    }

    void decide(std::optional<bool>& is_stalled, std::optional<Lsn> before,
                std::optional<Lsn> after) const {
        if (!is_stalled.has_value()) {
            is_stalled = topology::is_stalled(before, after, waited_);
        }
    }

    void on_response(std::size_t index, const Result<MemberStatus>& response) {
        if (response && response->received_location) {
            Observation& first = observations_[index];
            decide(first.notes.is_stalled, first.answer->received_location,
                   response->received_location);
            decide(first.notes.is_replay_stalled, first.answer->replayed_location,
                   response->replayed_location);
            if (!first.notes.is_stalled.has_value() || !first.notes.is_replay_stalled.has_value()) {
                undecided_.push_back(index);
            }
        }
        if (--pending_ > 0) {
            return;
        }
        // With less time, a working standby can still show its progress.
        const auto left = access_.deadlines.total - steady_now();
        const auto delay = std::min(k_stall_time, std::chrono::floor<milliseconds>(left * 3 / 4));
        if (undecided_.empty() || waited_.count() > 0 || is_cancelled_ || delay.count() <= 0) {
            return done_();
        }
        operations_.push_back(http_.wait(delay, [self = shared_from_this(), delay] {
            if (self->is_cancelled_) {
                return self->done_();
            }
            self->waited_ = delay;
            self->query_undecided();
        }));
    }

    transport::HttpClient& http_;
    rest::MemberAccess access_;
    const std::vector<DiscoveredMember>& members_;
    std::vector<Observation>& observations_;
    Callback<void()> done_;
    std::vector<Operation> operations_;
    std::vector<std::size_t> undecided_;
    std::size_t pending_ = 0;
    milliseconds waited_{0};
    bool is_cancelled_ = false;
};

}  // namespace

std::vector<StandbyBehind> standbys_behind(const std::vector<DiscoveredMember>& members,
                                           const std::vector<Observation>& observations) {
    const auto cluster_of = [](const MemberStatus& status) {
        return std::pair(status.scope, status.system_identifier);
    };
    std::map<std::pair<std::string, std::optional<std::string>>, Primary> primaries;
    for (const Observation& seen : observations) {
        if (seen.answer && seen.answer->location && !seen.answer->replication.empty()) {
            primaries.try_emplace(cluster_of(*seen.answer), *seen.answer);
        }
    }
    std::vector<StandbyBehind> behind;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        const auto& standby = observations[index].answer;
        if (!standby || !standby->received_location || reports_no_stream(*standby)) {
            continue;
        }
        const auto primary = primaries.find(cluster_of(*standby));
        if (primary == primaries.end() ||
            !may_wait_for(primary->second, *standby, members[index])) {
            continue;
        }
        const StandbyBehind found{
            .index = index,
            .lacks_wal = !has_caught_up(topology::position_of(standby->received_location),
                                        {*primary->second.status->location}),
            .lacks_replay = lacks_replay(observations[index], *primary->second.status)};
        if (found.lacks_wal || found.lacks_replay) {
            behind.push_back(found);
        }
    }
    return behind;
}

std::vector<GoneMember*> awaited_gone_members(Discovery& discovery,
                                              const std::vector<Observation>& observations) {
    std::vector<GoneMember*> awaited;
    const auto add_from = [&](std::vector<GoneMember>& all, std::string_view scope) {
        for (GoneMember& gone : all) {
            const auto waits_for_it = [&](const Observation& seen) {
                return seen.answer && Primary(*seen.answer).waits_for(gone.name) &&
                       codec::identity_mismatch(*seen.answer, scope, "", "").empty();
            };
            if (gone.postgres && !gone.may_have_led &&
                std::ranges::any_of(observations, waits_for_it)) {
                awaited.push_back(&gone);
            }
        }
    };
    for (auto& [scope, cluster] : discovery.clusters) {
        add_from(cluster.gone, scope);
    }
    if (discovery.seed_overview) {
        add_from(discovery.seed_overview->gone, "");
    }
    return awaited;
}

Operation check_for_stalls(transport::HttpClient& http, rest::MemberAccess access,
                           const std::vector<DiscoveredMember>& members,
                           std::vector<Observation>& observations,
                           const std::vector<StandbyBehind>& behind, Callback<void()> done) {
    const auto check = std::make_shared<StallCheck>(http, std::move(access), members, observations,
                                                    std::move(done));
    check->start(behind);
    return operation_of(check);
}

}  // namespace patroni
