// PATCH and PUT /config, and the requests between Patroni's members.
#include "cluster_settings/setting_value.hpp"
#include "simulator/patroni/rest_call.hpp"
#include "simulator/patroni/transitions.hpp"

#include <algorithm>

namespace patroni::simulation {
namespace {

/// True if `PUT /config` would change nothing (`deep_compare`). Values are compared as Python
/// prints them, so 5 equals "5".
bool same(const Value& left, const Value& right) {
    const Value::Object* fields = left.if_object();
    const Value::Object* others = right.if_object();
    if (fields == nullptr || others == nullptr) {
        return fields == nullptr && others == nullptr && python_text(left) == python_text(right);
    }
    return fields->size() == others->size() &&
           std::ranges::all_of(*fields, [&](const Value::Field& field) {
               const Value* other = right.find(field.first);
               return other != nullptr && same(field.second, *other);
           });
}

void write_config(const RestCall& call, Value config) {
    set_config(call.cluster(), std::move(config));
    call.ha.changed(call.member);
}

}  // namespace

/// Patroni writes only if the key is unchanged since it was read. After a concurrent write it
/// answers 409.
void patch_config(const RestCall& call) {
    const auto request = read_object(call);
    if (!request || call.fails_without_store()) {
        return;
    }
    if (!call.cluster().has_config) {
        if (call.since(2)) {  // before, the handler fails
            call.error(503);
        } else {
            call.nothing();
        }
        return;
    }
    Value config = call.cluster().config;
    if (cluster_settings::patch_config(config, *request)) {
        if (call.cluster().loses_race()) {
            call.error(409);
            return;
        }
        write_config(call, config);
    }
    call.responder.reply(call.replies.json(200, config));
    call.ha.wake(call.member);
}

/// Replaces the configuration unconditionally, so a concurrent write cannot make it fail.
void put_config(const RestCall& call) {
    const auto request = read_object(call);
    if (!request || call.fails_without_store()) {
        return;
    }
    if (!call.cluster().has_config || !same(*request, call.cluster().config)) {
        write_config(call, *request);
    }
    call.responder.reply(call.replies.json(200, *request));
}

/// The primary has lost the DCS and requests consent to remain primary. After consenting, this
/// member treats the sender as the leader for one ttl.
void post_failsafe(const RestCall& call) {
    ClusterState& cluster = call.cluster();
    if (!config_flag(cluster, "failsafe_mode")) {
        call.error(502);
        return;
    }
    const auto request = read_object(call);
    if (!request) {
        return;
    }
    MemberState& member = call.member;
    if (member.running() && member.primary) {
        call.text(500, "Running as a leader");
        return;
    }
    for (const char* key : {"name", "conn_url", "api_url"}) {
        if (request->find(key) == nullptr) {
            call.nothing();
            return;
        }
    }
    member.failsafe_until = cluster.time + cluster.ttl;
    const std::uint64_t position = std::max(member.location, member.replayed);
    const std::string header = call.cluster().patched(3, 0, 0)
                                   ? "lsn: " + std::to_string(position) + "\r\n"
                                   : std::string();
    call.responder.reply(call.replies.text(200, "Accepted", header));
}

void post_mpp(const RestCall& call) {
    if (read_object(call)) {
        call.text(200, "OK");  // there is no Citus
    }
}

}  // namespace patroni::simulation
