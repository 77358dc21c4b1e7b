#include "status/progress_questions.hpp"

#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "observe/lag.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "rest/member_api.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

using observe::Movement;
using observe::Observation;
using observe::ReplicaSample;
using observe::ReplicaSampler;

using ScopeAndIdentifier = std::pair<std::string_view, std::optional<std::string_view>>;

ScopeAndIdentifier cluster_of(const MemberStatus& status) {
    return {status.scope, status.system_identifier};
}

std::optional<Lsn> leader_position(const MemberStatus& status) {
    return status.role == Role::standby_leader ? status.standby_position() : status.location;
}

struct Leader {
    std::size_t index = 0;
    bool has_synchronous_standby = false;
};

/// In a split brain, a primary with standbys comes first.
std::map<ScopeAndIdentifier, Leader> find_leaders(const std::vector<Observation>& observations) {
    std::map<ScopeAndIdentifier, Leader> leaders;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        const auto& status = observations[index].answer;
        if (!status || !leader_position(*status)) {
            continue;
        }
        const Leader next{index, std::ranges::any_of(status->replication, observe::is_synchronous)};
        Leader& leader = leaders.try_emplace(cluster_of(*status), next).first->second;
        if (observations[leader.index].answer->replication.empty()) {
            leader = next;
        }
    }
    return leaders;
}

/// Patroni before 3.2 does not report its name, and only a DCS as the source supplies it.
bool may_wait_for(const MemberStatus& primary, const MemberStatus& standby,
                  const RosterEntry& member) {
    const auto name = standby.name ? standby.name : observe::patroni_name(member);
    return !name || waits_for(primary, *name);
}

bool may_be_streaming(const MemberStatus& standby) {
    const observe::WalSource source = observe::kind_of(standby).wal_source;
    return source == observe::WalSource::unknown || observe::is_stream(source);
}

bool has_fresh_commit(const ReplicaSample& sample) {
    return sample.commit_age > -rest::k_max_clock_error &&
           sample.commit_age < observe::k_stall_time;
}

/// Usually the primary has only responded first. Newer versions report whether they stream.
bool seems_ahead(const Observation& replica, const ReplicaSample& sample,
                 const MemberStatus& leader) {
    return leader.location && replica.answer->standby_position() > leader.location &&
           !replica.answer->replication_state && !has_fresh_commit(sample);
}

/// Patroni's default while the configuration is unknown.
std::uint64_t lag_limit_of(const RosterEntry& member, const Census& census) {
    if (member.scope) {
        if (const auto read = census.clusters.find(*member.scope); read != census.clusters.end()) {
            return cluster_settings::maximum_lag_on_failover(read->second.config);
        }
        if (const auto known = census.configs.find(*member.scope); known != census.configs.end()) {
            return cluster_settings::maximum_lag_on_failover(known->second);
        }
    }
    return cluster_settings::maximum_lag_on_failover(Value());
}

std::optional<bool> stands_still(Movement movement) {
    if (movement == Movement::unknown) {
        return std::nullopt;
    }
    return movement == Movement::stands_still;
}

/// With more than `tolerated_bytes` pending, progress alone is not enough.
bool is_in_doubt(Movement movement, std::uint64_t pending_bytes, std::uint64_t tolerated_bytes) {
    return movement == Movement::unknown ||
           (movement == Movement::advances && pending_bytes > tolerated_bytes);
}

/// A commit that it has just replayed shows progress without a second sample. But if commits wait
/// for the replica, only a receipt within this round counts.
void begin_round(Observation& replica, ReplicaSampler& samples, bool has_fresh_commit) {
    replica.notes.receipt = replica.notes.replay = Movement::unknown;
    if (replica.notes.is_awaited) {
        samples.set_advancing(false, has_fresh_commit);
        return;
    }
    if (has_fresh_commit) {
        samples.set_advancing(true, true);
    }
    if (cluster_settings::may_be_delayed(replica.answer->tags)) {
        replica.notes.replay = Movement::too_slow;  // As intended, so it is worth no request.
    }
}

}  // namespace

void note_progress(Observation& replica, const ReplicaSampler& samples, std::uint64_t lag_limit) {
    observe::MemberNotes& notes = replica.notes;
    const Lsn received = *replica.answer->standby_position();
    const auto is_receipt_in_doubt = [&] {
        const Lsn end = *samples.leader().at(observe::SampleTime::max());
        return is_in_doubt(notes.receipt, lag_bytes(end, received), lag_limit);
    };
    const auto is_replay_in_doubt = [&] {
        const Lsn replayed = replica.answer->replayed_location.value_or(received);
        return is_in_doubt(notes.replay, lag_bytes(received, replayed),
                           observe::k_tolerated_replay_bytes);
    };
    if (is_receipt_in_doubt()) {
        notes.receipt = samples.receipt(observe::k_stall_time).movement;
    }
    if (!samples.lacks_replay()) {
        notes.replay = Movement::keeps_pace;
    } else if (is_replay_in_doubt()) {
        notes.replay = samples.replay(observe::k_stall_time).movement;
    }
    notes.is_progress_in_doubt = is_receipt_in_doubt() || is_replay_in_doubt();
    notes.age = samples.age();
    if (notes.is_awaited) {
        notes.is_stalled = stands_still(notes.receipt);
        notes.is_replay_stalled = stands_still(notes.replay);
    }
}

std::vector<ProgressQuestion> sample_replicas(const Census& census,
                                              std::vector<Observation>& observations,
                                              SamplesByAddress& samples, observe::SampleTime now) {
    const std::vector<RosterEntry>& members = census.members;
    const auto leaders = find_leaders(observations);
    SamplesByAddress earlier = std::exchange(samples, {});
    std::vector<ProgressQuestion> questions;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        Observation& replica = observations[index];
        if (!replica.answer || !replica.answer->standby_position()) {
            continue;
        }
        const auto found = leaders.find(cluster_of(*replica.answer));
        if (found == leaders.end()) {
            continue;
        }
        const MemberStatus& leader = *observations[found->second.index].answer;
        const Origin& api = *members[index].api;
        samples.insert(earlier.extract(api));
        ReplicaSampler& own = samples[api];
        replica.notes.leader_clock_lag = leader.clock_lag.value_or(std::chrono::seconds(0));
        const auto sample =
            ReplicaSample::of(*replica.answer, replica.at - replica.notes.leader_clock_lag);
        own.add_leader(*leader_position(leader), now);
        own.add(sample, now);
        if (!may_be_streaming(*replica.answer)) {
            replica.notes.age = own.age();
            continue;
        }
        const std::uint64_t lag_limit = lag_limit_of(members[index], census);
        replica.notes.is_awaited = found->second.has_synchronous_standby &&
                                   may_wait_for(leader, *replica.answer, members[index]);
        begin_round(replica, own, has_fresh_commit(sample));
        note_progress(replica, own, lag_limit);
        if (replica.notes.is_progress_in_doubt) {
            questions.push_back({index, index, lag_limit});
        } else if (seems_ahead(replica, sample, leader)) {
            questions.push_back({.replica = index, .asked = found->second.index});
        }
    }
    return questions;
}

std::vector<ProgressQuestion> apply_lag_limit(const Value& config,
                                              const std::vector<std::size_t>& cluster,
                                              const std::vector<RosterEntry>& members,
                                              std::vector<Observation>& observations,
                                              SamplesByAddress& samples) {
    const std::uint64_t limit = cluster_settings::maximum_lag_on_failover(config);
    std::vector<ProgressQuestion> questions;
    for (const std::size_t index : cluster) {
        const auto& api = members[index].api;
        const auto found = api ? samples.find(*api) : samples.end();
        Observation& replica = observations[index];
        // Only a replica that was found to advance can be too far behind for that.
        if (found == samples.end() || replica.notes.receipt != Movement::advances ||
            replica.notes.is_progress_in_doubt) {
            continue;
        }
        note_progress(replica, found->second, limit);
        if (replica.notes.is_progress_in_doubt) {
            questions.push_back({index, index, limit});
        }
    }
    return questions;
}

bool waits_for(const MemberStatus& primary, std::string_view standby) {
    return std::ranges::any_of(primary.replication, [&](const ReplicationConnection& connection) {
        return observe::is_synchronous(connection) &&
               equals_ignoring_case(connection.application_name, standby);
    });
}

}  // namespace patroni
