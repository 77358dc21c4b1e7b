// The evidence for `judge_replica` in the rows of a status.
#pragma once

#include "observe/observed_cluster.hpp"
#include "observe/observed_source.hpp"
#include "observe/replica_judgement.hpp"

#include <patroni/status.hpp>

namespace patroni::observe {

/// `leader` is the running leader, or nullptr. `config` is the dynamic configuration, or null.
ReplicaJudgement judge_standby(const MemberHealth& standby, const MemberHealth* leader,
                               const ClusterRef& cluster, const Value& config);

/// Sets `delay` and `is_waiting` in the notes of a delayed replica. `published` may be nullptr.
void note_delay(MemberHealth& member, const PublishedMember* published,
                const ClusterDescription& described);

}  // namespace patroni::observe
