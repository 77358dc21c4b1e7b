#include "postmortem/causes.hpp"

#include <algorithm>
#include <array>

namespace patroni::postmortem {
namespace {

struct CauseText {
    Cause cause;
    std::string_view name;
    std::string_view sentence;
};

constexpr auto k_cause_texts = std::to_array<CauseText>({
    {Cause::switchover, "switchover", "A switchover was requested."},
    {Cause::manual_failover, "manual_failover", "A manual failover was requested."},
    {Cause::cluster_demoted, "cluster_demoted", "The cluster was made a standby cluster."},
    {Cause::restarted, "postgres_restarted", "Patroni restarted PostgreSQL on {} on request."},
    {Cause::dcs_unreachable, "dcs_unreachable_from_leader", "Only {} could not use the DCS."},
    {Cause::isolated, "leader_isolated", "{} was cut off from the DCS and from the other members."},
    {Cause::dcs_down, "dcs_down", "Neither {} nor the other members could use the DCS."},
    {Cause::host_lost, "host_lost", "The host or container of {} ended without a shutdown."},
    {Cause::out_of_memory, "host_lost", "The container of {} was OOMKilled."},
    {Cause::stalled, "patroni_stalled", "Patroni on {} did not renew the leader lock in time."},
    {Cause::killed, "patroni_killed", "Patroni on {} ended without stopping PostgreSQL."},
    {Cause::stopped, "patroni_stopped", "Patroni on {} was stopped, and stopped PostgreSQL."},
    {Cause::crashed, "postgres_crashed", "PostgreSQL on {} crashed."},
    {Cause::stopped_by_hand, "postgres_crashed", "PostgreSQL on {} was stopped without Patroni."},
    {Cause::disk_full, "postgres_crashed", "PostgreSQL on {} crashed, because a disk was full."},
    {Cause::start_failed, "start_failed", "PostgreSQL on {} was stopped, and did not start again."},
    {Cause::paused, "no_failover_paused",
     "There was no automatic failover, because the cluster was paused."},
    {Cause::lag, "no_failover_lag",
     "There was no automatic failover, because the replicas were more than maximum_lag_on_failover "
     "behind."},
});

const CauseText& text_of(Cause cause) {
    return *std::ranges::find(k_cause_texts, cause, &CauseText::cause);
}

}  // namespace

std::string_view name_of(Cause cause) {
    return text_of(cause).name;
}

std::string_view sentence_of(Cause cause) {
    return text_of(cause).sentence;
}

}  // namespace patroni::postmortem
