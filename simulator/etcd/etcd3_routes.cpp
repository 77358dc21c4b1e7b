#include "simulator/etcd/etcd3_routes.hpp"

#include <algorithm>
#include <array>
#include <string>

namespace patroni::simulation {
namespace {

using Access = Etcd3Route::Access;
using Needs = Etcd3Route::Needs;

bool writes(const GatewayFields& txn) {
    for (const std::string_view branch : {"success", "failure"}) {
        for (const GatewayFields& operation : txn.messages(branch)) {
            if (!operation.has("request_range")) {
                return true;
            }
        }
    }
    return false;
}

/// True if all reads may be stale, so that they need no quorum.
bool is_serializable(const GatewayFields& txn) {
    for (const std::string_view branch : {"success", "failure"}) {
        for (const GatewayFields& operation : txn.messages(branch)) {
            const auto range = operation.message("request_range");
            if (range && !range->flag("serializable")) {
                return false;
            }
        }
    }
    return true;
}

bool grants(const EtcdAuth& auth, const GatewayFields& fields) {
    if (fields.has("key") && !auth.grants(fields.bytes("key"), fields.bytes("range_end"))) {
        return false;
    }
    const auto may = [&](const GatewayFields& part) { return grants(auth, part); };
    const auto may_each = [&](std::string_view name) {
        return std::ranges::all_of(fields.messages(name), may);
    };
    const auto may_one = [&](std::string_view name) {
        const auto part = fields.message(name);
        return !part || may(*part);
    };
    return may_one("request_range") && may_one("request_put") && may_one("request_delete_range") &&
           may_one("request_txn") && may_each("compare") && may_each("success") &&
           may_each("failure");
}

/// The simulated etcd is never full. etcd 3.4 sends no header here.
Etcd3Answer list_alarms(Etcd3&, const GatewayFields& fields) {
    const std::string action = fields.text("action");
    if (!action.empty() && action != "GET") {
        return not_simulated("a change of an alarm");
    }
    return Value::object();
}

}  // namespace

const Etcd3Route* Etcd3Route::find(std::string_view path) {
    static constexpr std::array<Etcd3Route, 13> calls{{
        {"kv/range", etcd3_range, Access::user, Needs::read},
        {"kv/put", etcd3_put, Access::user, Needs::write},
        {"kv/deleterange", etcd3_delete_range, Access::user, Needs::write},
        {"kv/txn", etcd3_txn, Access::user, Needs::write},
        {"kv/compaction", etcd3_compact, Access::good_token, Needs::write},
        {"lease/grant", etcd3_lease_grant, Access::good_token, Needs::write},
        {"lease/revoke", etcd3_lease_revoke, Access::good_token, Needs::write},
        {"lease/keepalive", etcd3_lease_keep_alive, Access::all, Needs::leader, true},
        {"lease/timetolive", etcd3_lease_time_to_live, Access::all, Needs::leader},
        {"kv/lease/timetolive", etcd3_lease_time_to_live, Access::all, Needs::leader},
        {"cluster/member/list", etcd3_member_list, Access::all, Needs::nothing},
        {"maintenance/alarm", list_alarms, Access::good_token, Needs::write},
        {"auth/authenticate", etcd3_authenticate, Access::all, Needs::read},
    }};
    const auto* const found = std::ranges::find(calls, path, &Etcd3Route::path);
    return found == calls.end() ? nullptr : found;
}

bool Etcd3Route::needs_quorum(const GatewayFields& fields) const {
    if (function == etcd3_txn) {
        return writes(fields) || !is_serializable(fields);
    }
    return needs != Needs::nothing && !fields.flag("serializable");
}

/// Without a quorum, etcd's error for a read differs from that for a write.
GrpcError Etcd3Route::too_late(const GatewayFields& fields) const {
    if (needs == Needs::leader) {
        return etcd3_no_leader();
    }
    if (needs == Needs::read || (function == etcd3_txn && !writes(fields))) {
        return {.code = 14, .message = "etcdserver: request timed out"};
    }
    return {.code = 2, .message = "context deadline exceeded"};
}

std::optional<GrpcError> etcd3_judge(const Etcd3& etcd, const HttpRequest& request, Access access,
                                     const GatewayFields& fields) {
    if (access == Access::all) {
        return std::nullopt;
    }
    switch (etcd.auth.judge_token(request.header("Authorization"))) {
        case EtcdAuth::Judgement::bad_token:
            return refused(16, "invalid auth token");
        case EtcdAuth::Judgement::no_user:
            return access == Access::user ? std::optional(refused(3, "user name is empty"))
                                          : std::nullopt;
        case EtcdAuth::Judgement::allowed:
            break;
    }
    return access == Access::user && !grants(etcd.auth, fields)
               ? std::optional(refused(7, "permission denied"))
               : std::nullopt;
}

int http_status(int grpc_code) {
    switch (grpc_code) {
        case 3:
        case 11:
            return 400;
        case 5:
            return 404;
        case 7:
            return 403;
        case 9:
            return 412;
        case 12:
            return 501;
        case 14:
            return 503;
        case 16:
            return 401;
        default:
            return 500;
    }
}

}  // namespace patroni::simulation
