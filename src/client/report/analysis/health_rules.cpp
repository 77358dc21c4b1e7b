#include "report/analysis/health_rules.hpp"

#include "base/byte_size.hpp"
#include "base/own_name.hpp"
#include "base/proxy.hpp"
#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/upstream.hpp"
#include "codec/gone_members.hpp"
#include "codec/pod_text.hpp"
#include "observe/lag.hpp"
#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"
#include "observe/replica_judgement.hpp"
#include "observe/standby_evidence.hpp"

#include <string>

namespace patroni::report {
namespace {

/// " (last replayed commit is 250 s old)"
std::string replay_age(const MemberHealth& member) {
    if (!member.replayed_at || !member.replayed_at->time || !member.observed_at) {
        return {};
    }
    const auto age = std::chrono::duration_cast<std::chrono::seconds>(*member.observed_at -
                                                                      *member.replayed_at->time);
    return age.count() < 1 ? std::string()
                           : " (last replayed commit is " + std::to_string(age.count()) + " s old)";
}

std::string published_state(const MemberHealth& member) {
    if (member.role_source == FactSource::none) {
        return {};
    }
    const std::string source =
        member.role_source == FactSource::dcs ? "its member key" : "/cluster of another member";
    if (member.role_reported.empty() && member.state.empty()) {
        return "; " + source + " has no state";
    }
    return "; " + source + " reports " +
           (member.role_reported.empty() ? std::string(to_string(member.role))
                                         : shown_word(member.role_reported)) +
           ", " + (member.state.empty() ? "no state" : member.state);
}

class HealthCheck {
public:
    HealthCheck(MemberHealth& member, const MemberHealth* leader, const ClusterStatus& cluster,
                const Value& config, bool is_in_kubernetes, std::vector<ClusterProblem>& problems)
        : member_(member),
          leader_(leader),
          cluster_(cluster),
          config_(config),
          max_lag_(cluster_settings::maximum_lag_on_failover(config)),
          is_in_kubernetes_(is_in_kubernetes),
          problems_(problems) {}

    void run() {
        if (member_.role == Role::gone && is_in_kubernetes_) {
            add_reason(problem_kind::gone,
                       "has no pod: it was deleted, or the cluster was scaled down");
        } else if (observe::is_missing_container(member_)) {
            add_reason(problem_kind::gone,
                       "was listed by registrator, but is not there now, and does not respond: the "
                       "container has stopped, or the member was removed");
        } else if (member_.role == Role::gone) {
            add_reason(problem_kind::gone,
                       codec::is_key(observe::notes_of(member_).named_in)
                           ? "its member key has expired (" + member_.named_by +
                                 " still lists it): Patroni there is stopped or hung"
                           : "was in the DCS earlier, and is not there now: "
                             "Patroni there is stopped or hung, or the member was removed");
        } else if (member_.role_source != FactSource::live) {
            check_unresponsive();
        } else {
            check_responsive();
        }
        member_.healthy = member_.reasons.empty();
        // Another container or a probe can fail while Patroni works. Services leave out such a pod.
        if (member_.healthy && member_.pod && !member_.pod->fault.empty()) {
            problems_.push_back(
                {problem_kind::pod_not_ready, member_.name, codec::pod_problem(*member_.pod)});
        }
    }

private:
    void add_reason(std::string kind, std::string message) {
        member_.reasons.push_back(kind);
        problems_.push_back({std::move(kind), member_.name, std::move(message)});
    }

    void check_unresponsive() {
        const auto& error = member_.error;
        if (codec::is_down(member_.pod)) {
            add_reason(problem_kind::no_answer, codec::pod_problem(*member_.pod));
        } else if (!member_.discovered.api) {
            add_reason(problem_kind::no_address,
                       "its REST API address is unknown" + published_state(member_));
        } else if (error && error->kind == ErrorKind::conflict) {
            add_mismatch(published_state(member_));
        } else {
            // The API server accepts a request for a pod that is gone, too.
            const bool is_hung = error && !is_behind_proxy(member_.discovered.api) &&
                                 error->kind == ErrorKind::timeout &&
                                 error->delivery == Delivery::may_have_been_sent;
            add_reason(problem_kind::no_answer,
                       (is_hung ? "Patroni accepts connections, but does not respond"
                        : error ? error->message
                                : "was not queried") +
                           published_state(member_));
        }
    }

    /// Another member responds at its address. `server_text` is the scope if that is another one.
    void add_mismatch(const std::string& suffix) {
        const std::string message = member_.error->message + suffix;
        if (member_.error->server_text.empty()) {
            add_reason(problem_kind::name_mismatch, message);
        } else {
            add_reason(problem_kind::scope_mismatch, message);
        }
    }

    void check_responsive() {
        if (member_.error) {
            add_mismatch("");
        }
        if (member_.discovered.seen_at && !observe::is_container(member_)) {
            add_reason(
                problem_kind::gone,
                "responds, but its member key has expired: its Patroni cannot reach the DCS, "
                "has a hung HA loop, or was given another name");
        }
        check_state();
        // Patroni 0.90 reports no role while PostgreSQL is stopped.
        if (member_.state == "running" || member_.role != Role::unknown) {
            check_role();
        }
        const observe::MemberKind kind = observe::kind_of(member_, cluster_);
        if (!kind.serves_queries || !observe::is_standby(kind.role)) {
            return;
        }
        const observe::ReplicaJudgement found = judge(member_);
        if (kind.role == Role::standby_leader) {
            check_standby_leader(found);
        } else {
            check_replication(found);
            check_upstream_replicas();
            check_receipt(found);
            check_replay(found);
        }
    }

    void check_state() {
        if (member_.state == "running" || member_.role == Role::uninitialized) {
            return;
        }
        if (member_.state == "unknown") {
            add_reason(
                problem_kind::not_running,
                member_.postgres_listens == false
                    ? "its PostgreSQL is stopped"
                    : "its PostgreSQL does not respond to Patroni" +
                          std::string(member_.postgres_listens == true ? ", but accepts connections"
                                                                       : ""));
        } else {
            add_reason(problem_kind::not_running,
                       member_.state.empty() ? "does not report the state of its PostgreSQL"
                       : member_.state.ends_with("start failed")
                           ? "its PostgreSQL did not start (\"" + member_.state + "\")"
                           : "its PostgreSQL is \"" + member_.state + "\"");
        }
    }

    void check_role() {
        switch (member_.role) {
            case Role::unknown:
                return add_reason(problem_kind::role_unknown,
                                  member_.role_reported.empty() ? "does not report its role"
                                                                : "reports the unknown role \"" +
                                                                      member_.role_reported + "\"");
            case Role::demoted:
                return add_reason(problem_kind::demoted, "was demoted and is not a replica yet");
            case Role::uninitialized:
                return add_reason(problem_kind::uninitialized, "has no data directory yet");
            case Role::primary:
                return check_lock();
            default:
                return;
        }
    }

    /// The only primary may run without the lock in maintenance mode, and in failsafe mode until
    /// its Patroni acquires the lock again.
    void check_lock() {
        if (member_.holds_lock == false &&
            (cluster_.paused != true || cluster_.primaries_seen.size() > 1) &&
            (cluster_.failsafe != true || cluster_.lock_holder)) {
            add_reason(problem_kind::without_lock,
                       cluster_.lock_holder
                           ? "is running as primary, but the leader lock belongs to " +
                                 *cluster_.lock_holder
                           : std::string("is running as primary without the leader lock"));
        }
    }

    void check_standby_leader(const observe::ReplicaJudgement& found) {
        if (found.lacks_stream) {
            add_reason(problem_kind::not_streaming,
                       "receives no WAL from its upstream" +
                           (cluster_.upstream.empty() ? "" : " " + cluster_.upstream) +
                           (member_.replication_state ? ", only from the archive" : "") +
                           replay_age(member_) +
                           ". If the upstream is lost, so are its latest commits");
        }
        if (!cluster_settings::delays_standby_leader(config_)) {
            check_replay(found);
        }
    }

    std::string leader_word() const {
        return leader_ != nullptr && leader_->role == Role::standby_leader ? "leader" : "primary";
    }

    observe::ReplicaJudgement judge(const MemberHealth& standby) const {
        return observe::judge_standby(standby, leader_, cluster_, config_);
    }

    bool is_lagging(const observe::ReplicaJudgement& found) const {
        return observe::is_faulty(found.receipt) &&
               member_.lag_bytes > cluster_settings::tolerated_lag(member_.tags, max_lag_);
    }

    void check_replication(const observe::ReplicaJudgement& found) {
        if (leader_ == nullptr) {
            return;
        }
        if (found.is_on_other_timeline) {
            add_reason(problem_kind::other_timeline,
                       "is on timeline " + std::to_string(*member_.timeline) + ", but the " +
                           leader_word() + " is on " + std::to_string(*leader_->timeline) +
                           (*member_.timeline > *leader_->timeline
                                ? ": it may have commits that the " + leader_word() +
                                      " lost. Save its data before a reinit"
                                : ""));
        }
        if (found.lacks_stream) {
            add_reason(problem_kind::not_streaming, member_.replication_state
                                                        ? "is in archive recovery, not streaming"
                                                        : "is not streaming");
        } else if (found.receipt == ReplicaProgress::stands_still &&
                   (observe::is_sync(member_.role) || !is_lagging(found))) {
            add_reason(problem_kind::not_streaming,
                       std::string(member_.replication_state ? "reports streaming, but " : "") +
                           "receives no WAL. Check its connection to the " + leader_word() +
                           ", and its disk");
        } else if (found.progress == ReplicaProgress::diverged && !found.is_on_other_timeline) {
            add_reason(
                problem_kind::not_streaming,
                "has diverged: it has WAL that the primary lacks. Save its data before a reinit");
        } else if (observe::may_have_diverged(member_,
                                              observe::timeline_to_follow(*leader_, cluster_))) {
            add_reason(problem_kind::not_streaming,
                       "reports no timeline and may have diverged from the " + leader_word() +
                           ". If this does not change, check its log");
        }
    }

    void check_upstream_replicas() {
        if (leader_ == nullptr || !member_.reasons.empty()) {
            return;
        }
        const MemberHealth* upstream = &member_;
        for (int depth = 0; depth < observe::k_max_cascade_depth; ++depth) {
            const observe::MemberKind kind = observe::kind_of(*upstream, cluster_);
            if (kind.wal_source != observe::WalSource::other_replica) {
                return;
            }
            upstream = find_by_own_name(cluster_, kind.upstream);
            const auto progress =
                observe::limited_by_upstream(ReplicaProgress::follows, judge(*upstream));
            if (observe::is_faulty(progress)) {
                return add_reason(problem_kind::not_streaming,
                                  "gets its WAL through " + upstream->name + ", which " +
                                      (progress == ReplicaProgress::diverged ? "has diverged"
                                                                             : "is not streaming"));
            }
        }
    }

    void check_receipt(const observe::ReplicaJudgement& found) {
        const std::string age =
            member_.lag_source == FactSource::live ? "" : " (last published value)";
        if (is_lagging(found)) {
            add_reason(problem_kind::lagging, "is " + byte_size_text(*member_.lag_bytes) +
                                                  " of WAL behind the " + leader_word() + age);
        }
    }

    void check_replay(const observe::ReplicaJudgement& found) {
        const std::string age = member_.replayed_lsn ? "" : " (last published value)";
        if (observe::is_faulty(found.replay) &&
            member_.bytes_to_replay() > observe::k_tolerated_replay_bytes) {
            add_reason(problem_kind::replay_lag,
                       "replay is " + byte_size_text(member_.bytes_to_replay()) + " behind" + age +
                           replay_age(member_) +
                           (member_.replay_paused == true ? "; replay is paused" : ""));
        } else if (member_.replay_paused == true) {
            add_reason(problem_kind::replay_paused, "replay is paused");
        } else if (found.replay == ReplicaProgress::stands_still) {
            add_reason(problem_kind::replay_lag, "does not replay the WAL that it has received" +
                                                     replay_age(member_) +
                                                     ". A query there may block the replay");
        }
    }

    MemberHealth& member_;
    const MemberHealth* leader_;
    const ClusterStatus& cluster_;
    const Value& config_;
    std::uint64_t max_lag_;
    bool is_in_kubernetes_;
    std::vector<ClusterProblem>& problems_;
};

}  // namespace

void check_health(MemberHealth& member, const MemberHealth* leader, const ClusterStatus& cluster,
                  const Value& config, bool is_in_kubernetes,
                  std::vector<ClusterProblem>& problems) {
    HealthCheck(member, leader, cluster, config, is_in_kubernetes, problems).run();
}

}  // namespace patroni::report
