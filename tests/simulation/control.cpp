#include "simulation/control.hpp"

#include "simulator/patroni/health.hpp"

#include <algorithm>

namespace patroni::many_clients {
namespace {

constexpr int k_fall = 3;
constexpr int k_rise = 2;

}  // namespace

Control::Control(const Servers& servers, int client) : servers_(servers), client_(client) {
    if (!servers.cluster().since(1, 6)) {  // Patroni 0.90 looks only for these words in the path.
        primary_.path = "/master";
        read_only_.path = "/master-or-replica";
    }
}

void Control::check_members() {
    for (const MemberState& member : servers_.cluster().members) {
        const bool responds = servers_.responds_within(k_check_timeout, member, client_);
        for (Backend* backend : {&primary_, &replica_, &read_only_}) {
            check(*backend, member, responds);
        }
    }
}

void Control::check(Backend& backend, const MemberState& member, bool responds) const {
    const bool passes = responds && is_healthy(servers_.cluster(), member, backend.path);
    Server& server = backend.servers[member.name];
    if (passes == server.is_up) {
        server.contrary_results = 0;
    } else if (++server.contrary_results == (server.is_up ? k_fall : k_rise)) {
        server = {.is_up = passes};
    }
}

std::vector<const MemberState*> Control::members_up(const Backend& backend) const {
    std::vector<const MemberState*> members;
    for (const auto& [name, server] : backend.servers) {
        if (server.is_up) {
            members.push_back(servers_.cluster().find(name));
        }
    }
    return members;
}

const MemberState* Control::write_server() const {
    const auto members = members_up(primary_);
    return members.size() == 1 && accepts_writes(*members.front()) ? members.front() : nullptr;
}

bool Control::is_reading() const {
    auto members = members_up(replica_);
    if (members.empty()) {
        members = members_up(read_only_);
    }
    return !members.empty() && std::ranges::all_of(members, &MemberState::running);
}

}  // namespace patroni::many_clients
