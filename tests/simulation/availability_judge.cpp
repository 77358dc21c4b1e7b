#include "simulation/availability_judge.hpp"

#include <algorithm>
#include <utility>

namespace patroni::many_clients {
namespace {

constexpr int k_invariant = 15;
/// How long the control must have been served.
constexpr Duration k_head_start = 15s;

}  // namespace

AvailabilityJudge::AvailabilityJudge(testing::VirtualWorld& world, const Scenario& scenario,
                                     const Servers& servers, Timeline timeline,
                                     Violations& violations)
    : world_(world),
      scenario_(scenario),
      timeline_(timeline),
      violations_(violations),
      sides_{Side(scenario, servers, 0), Side(scenario, servers, 1)} {
    every_second(0);
}

void AvailabilityJudge::every_second(int second) {
    for (Side& side : sides_) {
        if (second * 1s % k_check_interval == 0s) {
            side.control.check_members();
        }
        update(side);
    }
    if (timeline_.out != nullptr) {
        note(side_of(0), "even");
        note(side_of(1), "odd");
    }
    world_.after(1s, [this, second] { every_second(second + 1); });
}

void AvailabilityJudge::update(Side& side) {
    const Duration now = world_.now();
    side.rules.update(now);
    side.offers_addresses.update(side.rules.can_learn_addresses(), now);
    const MemberState* primary = side.control.write_server();
    side.owes_writes.update(primary != nullptr && !side.rules.may_hold_writes(*primary), now);
    if (scenario_.readers == 0) {
        return;
    }
    side.offers_leader_position.update(side.rules.can_learn_leader_position(), now);
    const bool is_reading = side.control.is_reading();
    const auto members = side.control.readable_members();
    for (const ReadLimit& limit : scenario_.read_limits) {
        const bool may_refuse = std::ranges::all_of(members, [&](const MemberState* member) {
            return side.rules.may_refuse_reads(*member, limit);
        });
        side.owes_reads[limit].update(is_reading && !may_refuse, now);
    }
}

void AvailabilityJudge::note(Side& side, const char* name) {
    std::string text = side.control.write_server() != nullptr ? "writes" : "does not write";
    text += side.control.is_reading() ? ", reads" : ", does not read";
    if (std::exchange(side.noted_text, text) != text) {
        timeline_.note("CONTROL of the " + std::string(name) + " clients " + text);
    }
}

AvailabilityJudge::Pool& AvailabilityJudge::pool_of(std::map<int, Pool>& pools, int client) const {
    return pools.try_emplace(client, Pool{.started_at = world_.now()}).first->second;
}

Duration AvailabilityJudge::due_since() const {
    return world_.now() - k_head_start;
}

/// A round can fall between two connections, so only two rounds in a row are a refusal.
void AvailabilityJudge::on_round(const Writer& writer) {
    Pool& pool = pool_of(write_pools_, writer.number());
    const bool was_served = std::exchange(pool.was_served, writer.is_writing());
    pool.was_ever_served = pool.was_ever_served || writer.is_writing();
    if (was_served || writer.is_writing() || pool.started_at > due_since()) {
        return;
    }
    const Side& side = side_of(writer.number());
    const bool knows_address =
        pool.was_ever_served || side.offers_addresses.is_true_since(due_since());
    if (knows_address && side.owes_writes.is_true_since(due_since())) {
        violations_.report(k_invariant, "client " + std::to_string(writer.number()),
                           "does not write, unlike the control");
    }
}

void AvailabilityJudge::on_round(const Reader& reader, const Reader::Round& round) {
    Pool& pool = pool_of(read_pools_, reader.number());
    const bool has_session = !round.reads.empty() || !round.closed.empty();
    const bool is_served = has_session && !round.is_waiting;
    const bool was_served = std::exchange(pool.was_served, is_served);
    pool.was_ever_served = pool.was_ever_served || is_served;
    if (was_served || is_served || pool.started_at > due_since()) {
        return;
    }
    const Side& side = side_of(reader.number());
    const bool knows_address =
        pool.was_ever_served || side.offers_addresses.is_true_since(due_since());
    const bool can_check_limit = pool.was_ever_served || !reader.limit().is_set() ||
                                 side.offers_leader_position.is_true_since(due_since());
    if (knows_address && can_check_limit &&
        side.owes_reads.at(reader.limit()).is_true_since(due_since())) {
        violations_.report(k_invariant, "client " + std::to_string(reader.number()),
                           std::string(reader.limit().is_set() ? "with a limit " : "") +
                               "does not read, unlike the control:" + reader.view_text());
    }
}

}  // namespace patroni::many_clients
