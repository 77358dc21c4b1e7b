// patroni.fleet/1, patroni.watch/1 and patroni.dcs-dump/1.
#include "codec/document_values.hpp"
#include "codec/documents.hpp"
#include "codec/json.hpp"

#include <cstdint>
#include <utility>

namespace patroni::codec {
namespace {

/// 0 means that the DCS reports none.
Value revision_value(std::uint64_t revision) {
    return revision == 0 ? Value() : Value(revision);
}

Value key_state(const std::optional<StoredKey>& key) {
    return key ? Value::object({{"value", key->value}, {"revision", key->revision}}) : Value();
}

Value watched_cluster(const Cluster& cluster) {
    return Value::object({{"leader", or_null(cluster.leader)},
                          {"paused", or_null(cluster.paused)},
                          {"members", array_of(cluster.members, [](const PublishedMember& member) {
                               return Value::object({{"name", member.name},
                                                     {"role", to_string(member.role)},
                                                     {"state", member.state},
                                                     {"timeline", or_null(member.timeline)},
                                                     {"lag_bytes", or_null(member.lag)}});
                           })}});
}

}  // namespace

Value fleet_document(const Fleet& fleet, const std::string& source) {
    return Value::object({{"format", "patroni.fleet/1"},
                          {"source", source},
                          {"revision", revision_value(fleet.revision)},
                          {"problems", problems_of(fleet.problems)},
                          {"clusters", array_of(fleet.clusters, [](const FleetCluster& cluster) {
                               return Value::object({{"scope", cluster.scope},
                                                     {"group", or_null(cluster.group)},
                                                     {"verdict", to_string(cluster.verdict)},
                                                     {"reasons", array_of(cluster.reasons)},
                                                     {"leader", or_null(cluster.leader)},
                                                     {"members", std::uint64_t{cluster.members}},
                                                     {"running", std::uint64_t{cluster.running}},
                                                     {"lag_bytes", or_null(cluster.lag_bytes)},
                                                     {"timeline", or_null(cluster.timeline)},
                                                     {"paused", or_null(cluster.paused)},
                                                     {"standby_cluster", cluster.standby_cluster}});
                           })}});
}

Value watch_document(const StoreEvent& event, WallTime at) {
    Value error;
    if (event.error) {
        error = Value::object(
            {{"kind", to_string(event.error->kind)}, {"message", to_line(*event.error)}});
    }
    return Value::object({{"format", "patroni.watch/1"},
                          {"at", to_iso(at)},
                          {"event", to_string(event.kind)},
                          {"revision", revision_value(event.revision)},
                          {"scope", or_null(event.scope)},
                          {"group", or_null(event.group)},
                          {"cluster", event.cluster ? watched_cluster(*event.cluster) : Value()},
                          {"changes", array_of(event.changes,
                                               [](const KeyChange& change) {
                                                   return Value::object(
                                                       {{"key", change.key},
                                                        {"before", key_state(change.before)},
                                                        {"now", key_state(change.now)}});
                                               })},
                          {"endpoint", or_null(event.endpoint)},
                          {"error", std::move(error)},
                          {"problems", problems_of(event.problems)}});
}

Value dcs_dump_document(const std::string& prefix, const std::string& store,
                        const std::map<std::string, StoredKey>& keys) {
    return Value::object({{"format", "patroni.dcs-dump/1"},
                          {"store", store},
                          {"prefix", prefix},
                          {"keys", array_of(keys, [](const auto& entry) {
                               auto decoded = parse_json(entry.second.value);
                               return Value::object(
                                   {{"key", entry.first},
                                    {"revision", entry.second.revision},
                                    {"value", entry.second.value},
                                    {"decoded", decoded ? *std::move(decoded) : Value()}});
                           })}});
}

}  // namespace patroni::codec
