#pragma once

#include "unit/directories/world.hpp"

#include <patroni/client.hpp>

#include <set>

namespace patroni::testing::directories {

/// No test waits this long: each server responds or refuses the connection.
inline constexpr std::chrono::seconds k_ample_time{20};

/// A member of a report, with its true identity.
struct Row {
    MemberHealth health;
    std::optional<MemberId> member;
    std::optional<std::size_t> shown_in;  ///< The cluster in which the report has it.
    bool has_responded = false;
    bool is_leader = false;
};

/// What a client could have learned, according to the truth.
struct Evidence {
    std::set<Registration> listed;          ///< The entries of all its looks.
    std::set<Registration> responded;       ///< Those at which their own member has responded.
    std::map<MemberId, Registration> last;  ///< The latest of them for each member.
};

/// One report, in terms of the true identities.
struct Observation {
    StatusReport report;
    std::map<std::size_t, ClusterStatus> clusters = {};
    std::vector<Row> rows = {};
    Evidence evidence = {};
};

/// A program that calls `Client::status` at each look.
class Observer {
public:
    Observer(const World& world, ClientKind kind) : world_(world), kind_(kind) {}

    Observation look();

private:
    StatusReport status();
    void add_evidence();

    const World& world_;
    ClientKind kind_;
    std::optional<Client> client_;
    Evidence evidence_;
};

std::string describe(const StatusReport& report);

}  // namespace patroni::testing::directories
