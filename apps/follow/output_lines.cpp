#include "follow/output_lines.hpp"

#include "codec/document_values.hpp"

#include <utility>

namespace follow {
namespace {

using patroni::Topology;
using patroni::TopologyMember;
using patroni::Value;
using patroni::WallTime;
using patroni::codec::array_of;
using patroni::codec::or_null;

/// Increase it with each new field, event or question that a package needs.
constexpr std::int64_t k_protocol_revision = 1;

Value line(std::string_view event, WallTime at) {
    return Value::object({{"format", "patroni.follow/1"},
                          {"revision", k_protocol_revision},
                          {"event", event},
                          {"at", patroni::to_iso(at)},
                          {"id", {}},
                          {"scope", {}},
                          {"group", {}},
                          {"member", {}},
                          {"why", {}},
                          {"cluster", {}},
                          {"clear", {}},
                          {"answer", {}},
                          {"error", {}},
                          {"is_lasting", {}},
                          {"write_permission", {}}});
}

Value address_value(const std::optional<patroni::HostPort>& address) {
    Value result = or_null(address);
    if (address && !address->ip.empty()) {
        result.set("ip", address->ip);
    }
    return result;
}

Value member_value(const TopologyMember& member) {
    return Value::object(
        {{"name", member.name},
         {"patroni_name", or_null(member.patroni_name)},
         {"alias", or_null(member.alias)},
         {"role", to_string(member.role)},
         {"state", or_null(member.state)},
         {"postgres", address_value(member.postgres)},
         {"pooler", address_value(member.pooler)},
         {"api_url", or_null(member.api)},
         {"holds_lock", member.holds_lock},
         {"writable", member.writable},
         {"timeline", or_null(member.timeline)},
         {"lag_bytes", or_null(member.lag)},
         {"lag_seconds", or_null(member.lag_seconds)},
         {"lag_seconds_at_least", member.lag_seconds_at_least},
         {"tags", member.tags},
         {"round_trip_us",
          member.round_trip ? Value(std::int64_t{member.round_trip->count()}) : Value()},
         {"unreachable", member.unreachable},
         {"generation", member.generation},
         {"draining", or_null(member.draining)}});
}

Value cluster_value(const Topology& cluster) {
    Value planned;
    if (const auto& switchover = cluster.scheduled_switchover) {
        planned = Value::object({{"at", switchover->at},
                                 {"from", or_null(switchover->from)},
                                 {"to", or_null(switchover->to)}});
    }
    return Value::object({{"kind", to_string(cluster.kind)},
                          {"standby_cluster", cluster.standby_cluster},
                          {"paused", cluster.paused},
                          {"failsafe", cluster.failsafe},
                          {"store_lost", cluster.store_lost},
                          {"split", cluster.split},
                          {"writable", or_null(cluster.writable)},
                          {"why_not_writable", or_null(cluster.why_not_writable)},
                          {"scheduled_switchover", std::move(planned)},
                          {"members", array_of(cluster.members, member_value)}});
}

}  // namespace

Value alive_line(std::chrono::milliseconds write_permission, const std::string& store_warning,
                 WallTime at) {
    Value result = line("alive", at);
    result.set("why", or_null(store_warning));
    result.set("write_permission", std::chrono::duration<double>(write_permission).count());
    return result;
}

Value event_line(const patroni::TopologyEvent& event, bool with_cluster, WallTime at) {
    Value result = line(to_string(event.kind), at);
    result.set("scope", or_null(event.now->scope));
    result.set("group", or_null(event.now->group));
    result.set("member", or_null(event.member));
    result.set("why", or_null(event.why));
    result.set("cluster", with_cluster ? cluster_value(*event.now) : Value());
    return result;
}

Value clear_line(const patroni::Selector& pool, const patroni::PoolClear& clear, WallTime at) {
    Value result = line("clear", at);
    result.set("scope", or_null(pool.scope));
    result.set("group", or_null(pool.group));
    result.set("why", or_null(clear.reason));
    result.set("clear", Value::object({{"target", to_string(pool.target)},
                                       {"postgres", address_value(clear.endpoint)},
                                       {"generation", clear.generation},
                                       {"cut_in_use", clear.cut_in_use}}));
    return result;
}

Value reselect_line(WallTime at) {
    return line("reselect", at);
}

Value answer_line(Value id, patroni::Result<Value> answer, WallTime at) {
    Value result = line("answer", at);
    result.set("id", std::move(id));
    if (answer) {
        result.set("answer", *std::move(answer));
    } else {
        Value error = or_null(std::optional(answer.error()));
        error.set("message", to_line(answer.error()));
        result.set("error", std::move(error));
    }
    return result;
}

Value lasting_error_line(Value id, const patroni::Error& error, WallTime at) {
    Value result = answer_line(std::move(id), error, at);
    result.set("is_lasting", true);
    return result;
}

Value selection_value(const patroni::Selection& selection, Generations generations,
                      const std::string& system_identifier) {
    return Value::object({{"scope", or_null(selection.topology->scope)},
                          {"group", or_null(selection.topology->group)},
                          {"postgres", address_value(selection.postgres)},
                          {"address", address_value(selection.address)},
                          {"generation", generations.first},
                          {"last_generation", generations.last},
                          {"checks_identity", true},
                          {"system_identifier", or_null(system_identifier)},
                          {"member", member_value(selection.member)}});
}

}  // namespace follow
