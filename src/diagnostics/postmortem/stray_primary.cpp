#include "postmortem/stray_primary.hpp"

#include "postmortem/outage.hpp"

namespace patroni::postmortem {
namespace {

/// Returns what the Patroni of a new primary does next; nullptr if it logs nothing.
const Event* reaction_to(const Event& event, const Evidence& evidence) {
    return evidence.first({Kind::leads, Kind::demotes_without_lock},
                          {event.time, event.time + k_lead_time}, of(event.member));
}

/// True if the leader has its heartbeats a while later, and has not left its role in between.
bool goes_on(const std::string& leader, WallTime time, const Evidence& evidence) {
    const Event* heartbeat =
        evidence.first_or_run({Kind::leads}, {time + k_echo, time + k_usual_ttl}, leader);
    return heartbeat != nullptr &&
           evidence.covers(leader, Program::patroni, {time, time + k_echo}) &&
           evidence.first(k_promotions, {time, heartbeat->time}, of(leader)) == nullptr &&
           evidence.first(k_demotions, {time, time + k_lead_time}, of(leader)) == nullptr;
}

}  // namespace

bool has_started_as_primary(const Event& event, const Evidence& evidence) {
    if (event.kind != Kind::ready) {
        return false;
    }
    const Event* start =
        evidence.last({Kind::unclean, Kind::was_shut_down, Kind::standby, Kind::promoting},
                      {.end = event.time}, of(event.member));
    return start != nullptr && start->is({Kind::unclean, Kind::was_shut_down}) &&
           evidence.first({Kind::standby}, {start->time - k_slack, event.time}, of(event.member)) ==
               nullptr;
}

bool is_demoted_at_once(const Event& event, const Evidence& evidence) {
    const Event* reaction = reaction_to(event, evidence);
    return reaction != nullptr && reaction->kind == Kind::demotes_without_lock;
}

bool is_stray(const Event& event, const std::string& leader, WallTime leader_seen,
              const Evidence& evidence) {
    if (!event.is({Kind::promoting, Kind::ready}) || leader.empty() || event.member == leader ||
        evidence.first({Kind::promoted}, around(event.time, k_echo), of(event.member)) != nullptr) {
        return false;
    }
    if (reaction_to(event, evidence) != nullptr) {
        return is_demoted_at_once(event, evidence);
    }
    if (has_started_as_primary(event, evidence) &&
        is_watched({leader_seen, event.time}, leader, evidence)) {
        return true;
    }
    return goes_on(leader, event.time, evidence);
}

}  // namespace patroni::postmortem
