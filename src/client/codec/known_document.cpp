#include "codec/known_document.hpp"

#include "base/host.hpp"
#include "base/wall_now.hpp"
#include "codec/document_values.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/packed_cluster.hpp"
#include "codec/registrator_id.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace patroni::codec {
namespace {

constexpr const char* k_synchronous_mode = "synchronous_mode";

std::optional<std::string> if_any(std::string text) {
    return text.empty() ? std::nullopt : std::optional(std::move(text));
}

/// A wrong clock must not keep members for years.
std::optional<WallTime> past_time_field(const Value& row, std::string_view key) {
    const auto stamp = timestamp_field(row, key);
    if (!stamp || !stamp->time) {
        return std::nullopt;
    }
    return std::min(*stamp->time, wall_now());
}

FactSource source_field(const Value& row, std::string_view key) {
    const std::string text = text_field(row, key);
    for (const FactSource source : {FactSource::live, FactSource::cluster, FactSource::dcs}) {
        if (text == to_string(source)) {
            return source;
        }
    }
    return FactSource::none;
}

std::string ip_field(const Value& row, std::string_view key) {
    const std::string text = text_field(row, key);
    return address_bytes(text).empty() ? "" : text;
}

MemberMemory memory_in(const Value& row) {
    return {.key = text_field(row, "key"),
            .patroni_name = text_field(row, "patroni_name"),
            .system_identifier = text_field(row, "system_identifier"),
            .led_by = text_field(row, "led_by"),
            .was_primary = flag_field(row, "was_primary"),
            .cluster_source = source_field(row, "cluster_source"),
            .name_source = source_field(row, "name_source"),
            .postgres_source = source_field(row, "postgres_source"),
            .responded_at = past_time_field(row, "responded_at"),
            .silent_since = past_time_field(row, "silent_since"),
            .is_forgotten = flag_field(row, "forgotten"),
            .forgotten_at = past_time_field(row, "forgotten_at")};
}

void add_memory(Value::Object& row, const MemberMemory& memory) {
    row.emplace_back("led_by", memory.led_by);
    row.emplace_back("silent_since", or_null(memory.silent_since));
    row.emplace_back("system_identifier", memory.system_identifier);
    if (memory.is_forgotten) {
        row.emplace_back("forgotten", true);
    }
    // With microseconds, because a member can be forgotten right after a response.
    if (memory.responded_at) {
        row.emplace_back("responded_at", Timestamp{.text = {}, .time = memory.responded_at}.iso());
    }
    if (memory.forgotten_at) {
        row.emplace_back("forgotten_at", Timestamp{.text = {}, .time = memory.forgotten_at}.iso());
    }
    if (memory.key.empty()) {
        return;
    }
    row.emplace_back("key", memory.key);
    row.emplace_back("patroni_name", memory.patroni_name);
    row.emplace_back("was_primary", memory.was_primary);
    row.emplace_back("cluster_source", to_string(memory.cluster_source));
    row.emplace_back("name_source", to_string(memory.name_source));
    row.emplace_back("postgres_source", to_string(memory.postgres_source));
}

}  // namespace

RosterEntry known_member(const Value& row) {
    DiscoveredMember member;
    member.name = if_any(text_field(row, "name"));
    member.scope = if_any(text_field(row, "scope"));
    if (auto api = parse_origin(text_field(row, "api_url"), 8008)) {
        member.api = *std::move(api);
        member.api->ip = ip_field(row, "api_ip");
    }
    if (auto postgres = parse_host_port(text_field(row, "postgres"), 5432)) {
        member.postgres = *std::move(postgres);
        member.postgres->ip = ip_field(row, "postgres_ip");
    }
    member.seen_at = past_time_field(row, "seen_at");
    if (const std::string id = text_field(row, "registrator_id"); !id.empty()) {
        set_registrator_id(member, id);
    }
    RosterEntry entry = to_entry(std::move(member));
    entry.memory = memory_in(row);
    return entry;
}

void add_known_members(const Value::Array& rows, std::vector<RosterEntry>& members) {
    for (const Value& row : rows) {
        RosterEntry member = known_member(row);
        const bool is_ended_container = member.seen_at && member.is_found_by_address();
        if (member.api || member.memory.is_forgotten || is_ended_container) {
            members.push_back(std::move(member));
        }
    }
}

Value known_row(const RosterEntry& member) {
    constexpr std::size_t k_max_fields = 20;
    Value::Object row;
    row.reserve(k_max_fields);
    row.emplace_back("name", member.name.value_or(""));
    row.emplace_back("scope", member.scope.value_or(""));
    row.emplace_back("api_url", or_null(member.api));
    row.emplace_back("postgres", member.postgres ? Value(member.postgres->text()) : Value());
    row.emplace_back("seen_at", or_null(member.seen_at));
    if (member.api && !member.api->ip.empty()) {
        row.emplace_back("api_ip", member.api->ip);
    }
    if (member.postgres && !member.postgres->ip.empty()) {
        row.emplace_back("postgres_ip", member.postgres->ip);
    }
    if (!member.registrator_id.empty()) {
        row.emplace_back("registrator_id", member.registrator_id);
    }
    add_memory(row, member.memory);
    return row;
}

RosterState known_of(const Value& document) {
    RosterState known;
    const auto found_at = past_time_field(document, "found_at");
    if (!found_at) {
        return known;
    }
    known.found_at = *found_at;
    const auto& rows = list_field(document, "members");
    known.members.reserve(rows.size());
    add_known_members(rows, known.members);
    for (const Value& cluster : list_field(document, "clusters")) {
        known.configs[text_field(cluster, "scope")] = cluster;
    }
    for (const Value& due : list_field(document, "promotions_due")) {
        if (const auto since = timestamp_field(due, "since"); since && since->time) {
            known.promotions_due[text_field(due, "scope")] = *since->time;
        }
    }
    known.store.id = text_field(document, "store_id");
    for (const Value& node : list_field(document, "store_nodes")) {
        const std::string* url = node.if_string();
        if (auto origin = parse_origin(url != nullptr ? *url : "", 2379)) {
            known.store.nodes.push_back(*std::move(origin));
        }
    }
    return known;
}

Value known_document(RosterState known) {
    unpack_all(known);
    Value rows = Value::array();
    std::set<std::string> scopes;
    for (const RosterEntry& member : known.members) {
        rows.push_back(known_row(member));
        scopes.insert(member.scope.value_or(""));
    }
    Value clusters = Value::array();
    for (const auto& [scope, config] : known.configs) {
        // Other settings are not needed, and can be secret.
        const Value* mode = config.find(k_synchronous_mode);
        if (!config.is_null() && scopes.contains(scope)) {
            clusters.push_back(Value::object(
                {{"scope", scope}, {k_synchronous_mode, mode != nullptr ? *mode : Value(false)}}));
        }
    }
    Value nodes = Value::array();
    for (const Origin& node : known.store.nodes) {
        nodes.push_back(node.text());
    }
    Value due = Value::array();
    for (const auto& [scope, since] : known.promotions_due) {
        due.push_back(Value::object({{"scope", scope}, {"since", to_iso(since)}}));
    }
    Value document = Value::object({{"found_at", to_iso(known.found_at)},
                                    {"clusters", std::move(clusters)},
                                    {"promotions_due", std::move(due)},
                                    {"store_id", known.store.id},
                                    {"store_nodes", std::move(nodes)}});
    document.set("members", std::move(rows));  // The list above would copy them.
    return document;
}

}  // namespace patroni::codec

namespace patroni {

std::string known_to_json(const Known& known) {
    return codec::to_json(codec::known_document(to_roster_state(known)));
}

Result<Known> known_from_json(std::string_view text) {
    const auto document = codec::parse_json(text);
    if (document && codec::past_time_field(*document, "found_at") &&
        document->find("members") != nullptr) {
        return to_known(codec::known_of(*document));
    }
    const std::string cause =
        document ? "it has no list of members with a time" : document.error().message;
    return Error{.kind = ErrorKind::decode,
                 .message = "the known members cannot be read: " + cause +
                            ". Save them again, or start without them"};
}

}  // namespace patroni
