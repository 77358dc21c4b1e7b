// The parts of an incident. Each function sets its fields, and notes the events that prove them.
#pragma once

#include "postmortem/diagnosis.hpp"
#include "postmortem/incidents.hpp"

#include <patroni/postmortem.hpp>

#include <string>
#include <vector>

namespace patroni::postmortem {

/// An incident, with the events that its timeline must have.
struct Draft {
    Incident incident = {};
    std::vector<const Event*> cited = {};

    /// Returns " Evidence: db1 patroni.log:12." for the end of a statement.
    std::string cite(std::vector<const Event*> events, const Evidence& evidence);
};

/// Returns the escaped name of the old leader, or words for it.
std::string old_leader_of(const Outage& outage);

/// Sets the beginning, the time without writes, and the time with two primaries.
void measure(const Course& course, const Diagnosis& diagnosis, Draft& draft);

/// True if the logs or the present configuration show it. It may have been off in the incident.
bool uses_synchronous_mode(const Course& course, const ClusterPast& cluster);

/// Tells what has happened to the WAL of the old leader.
void describe_data(const Course& course, const ClusterPast& cluster, Draft& draft);

/// Sets the causes and their explanation.
void explain(const Course& course, const Diagnosis& diagnosis, const ClusterPast& cluster,
             Draft& draft);

/// Adds the measures that are not known to be in use.
void advise(const Course& course, const Diagnosis& diagnosis, const ClusterPast& cluster,
            Draft& draft);

/// Adds the events that tell the story of an outage.
void add_story(const Course& course, Draft& draft);

/// Without a heartbeat, the role of a server can be unknown. Adds the stops of such servers.
void add_stops_of_unknown_role(const Evidence& evidence, std::vector<Draft>& drafts);

/// Makes one incident of the crashes of a leader that follow each other closely.
void join_crash_loops(std::vector<Draft>& drafts);

/// Returns the incident with its timeline.
Incident finish(Draft draft, const Evidence& evidence);

}  // namespace patroni::postmortem
