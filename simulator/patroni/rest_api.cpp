#include "simulator/patroni/rest_api.hpp"

#include "base/text.hpp"
#include "simulator/patroni/health.hpp"
#include "simulator/patroni/rest_call.hpp"
#include "simulator/patroni/status_document.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace patroni::simulation {
namespace {

/// Returns the first segment of the path, which selects the handler.
std::string_view first_segment(std::string_view path) {
    path.remove_prefix(std::min(path.find_first_not_of('/'), path.size()));
    return path.substr(0, path.find('/'));
}

/// An endpoint that changes something, and the first version of Patroni that has it.
struct Write {
    std::string_view method, name;
    void (*handle)(const RestCall&);
    Version since = {};
    bool is_protected = true;  ///< Patroni does not protect one of them.
};

constexpr std::array<Write, 13> write_calls{{
    {"POST", "restart", post_restart},
    {"POST", "reinitialize", post_reinitialize},
    {"POST", "failover", [](const RestCall& call) { post_failover(call, "failover"); }},
    {"POST", "switchover", [](const RestCall& call) { post_failover(call, "switchover"); }, {1, 4}},
    {"POST", "reload", [](const RestCall& call) { call.text(202, "reload scheduled"); }, {1, 0}},
    {"POST", "failsafe", post_failsafe, {3, 0}},
    {"POST", "citus", post_mpp, {3, 0}},
    {"POST", "mpp", post_mpp, {3, 3}, false},
    {"POST",
     "sigterm",
     [](const RestCall& call) { call.text(202, "shutdown scheduled"); },
     {2, 1, 5}},
    {"DELETE", "restart", delete_restart, {1, 0}},
    {"DELETE", "switchover", delete_switchover, {2, 0}},
    {"PATCH", "config", patch_config, {1, 0}},
    {"PUT", "config", put_config, {1, 0}},
}};

const Write* find_write(const ClusterState& cluster, std::string_view method,
                        std::string_view name) {
    const auto* found = std::ranges::find_if(write_calls, [&](const Write& call) {
        return call.method == method && call.name == name && cluster.number >= call.since;
    });
    return found == write_calls.end() ? nullptr : found;
}

/// `check_access`: if it returns false, the request has been answered.
bool is_allowed(const RestCall& call) {
    const std::string& wanted = call.cluster().authorization;
    const auto shown = call.request.header("Authorization");
    if (wanted.empty() || shown == wanted) {
        return true;
    }
    call.responder.reply(call.replies.text(401,
                                           shown ? "not authenticated" : "no auth header received",
                                           "WWW-Authenticate: Basic realm=\"Patroni\"\r\n"));
    return false;
}

/// True if the response requires the DCS, or a view of the cluster that is no longer valid.
bool needs_store(const ClusterState& cluster, const MemberState& member, std::string_view name) {
    if (name == "cluster" && cluster.since(1, 6, 1)) {
        return cluster.since(2) || !member.has_view;
    }
    return !member.has_view && ((name == "config" && cluster.since(1)) ||
                                (name == "history" && cluster.since(1, 6, 1)));
}

/// `get_cluster`: a success advances `dcs_last_seen`, and a failure discards the member's view. If
/// it returns false, the request fails later.
bool reads_store(const RestCall& call) {
    if (call.member.has_stale_cache || !call.fails_without_store()) {
        if (call.cluster().has_exact_timing) {
            call.member.seen = call.ha.clock().wall();
        }
        return true;
    }
    if (call.cluster().has_exact_timing) {
        call.ha.clock().after(call.cluster().retry_timeout,
                              [&ha = call.ha, name = call.member.name] {
                                  MemberState& member = *ha.cluster().find(name);
                                  member.has_view = member.has_view && member.reaches_store;
                              });
    }
    return false;
}

/// True if a GET request calls `get_postgresql_status`, as all do that return the status.
bool queries_postgres(const ClusterState& cluster, const MemberState& member,
                      std::string_view name) {
    if (name == "config") {
        return !cluster.since(1);
    }
    if (name == "cluster" || name == "history") {
        return !cluster.since(1, 6, 1);
    }
    if (name == "failsafe") {
        return !cluster.since(3);
    }
    if (name == "liveness") {
        return !cluster.since(2);
    }
    if (name == "readiness" && cluster.since(2)) {
        return cluster.since(4, 1) && !cluster.holds_lock(member);
    }
    return true;
}

/// If PostgreSQL is hung, returns true. The request is then handled again when the hang ends.
bool waits_for_postgres(const RestCall& call) {
    if (!call.member.postgres_hung_since) {
        return false;
    }
    call.member.blocked_handlers.emplace_back([&ha = call.ha, name = call.member.name,
                                               request = call.request, responder = call.responder] {
        answer_rest(ha, *ha.cluster().find(name), request, responder);
    });
    return true;
}

/// Handles GET requests. nullopt if the path is a health check in this version.
std::optional<HttpReply> get_document(const ClusterState& cluster, const MemberState& member,
                                      const HttpRequest& request, std::string_view name,
                                      const Replies& replies, WallTime now) {
    if (name == "patroni") {
        return replies.json(200, status_document(cluster, member, now));
    }
    if (name == "config" && cluster.since(1)) {
        if (!cluster.has_config && cluster.patched(8, 7, 0)) {
            return replies.bad_gateway();
        }
        return replies.json(200, cluster.has_config ? cluster.config : Value::object());
    }
    if (name == "cluster" && cluster.since(1, 6, 1)) {
        return replies.json(200, cluster_document(cluster));
    }
    if (name == "history" && cluster.since(1, 6, 1)) {
        return replies.json(200, cluster.history);
    }
    if (name == "metrics" && cluster.since(2, 1)) {
        return replies.text(200, metrics_text(cluster, member, now), "", "text/plain");
    }
    if (name == "failsafe" && cluster.since(3)) {
        return cluster.failsafe.is_null() ? replies.bad_gateway()
                                          : replies.json(200, cluster.failsafe);
    }
    if (name == "liveness" && cluster.since(2)) {
        return Replies::status_only(is_live(cluster, member));
    }
    if (name == "readiness" && cluster.since(2)) {
        return Replies::status_only(is_ready(cluster, member, request.target));
    }
    return std::nullopt;
}

}  // namespace

/// The order is that of Python's server: first the request line, then a handler for the method
/// (`do_GET`, `do_POST_restart`). Without a handler the status is 501.
void answer_rest(HaLoop& ha, MemberState& member, const HttpRequest& request,
                 const HttpResponder& responder) {
    const ClusterState& cluster = ha.cluster();
    const WallTime now = ha.clock().wall();
    const RestCall call{ha, member, request, responder, Replies{now}};
    const Replies& replies = call.replies;
    if (trim(request.line).empty()) {
        responder.reply({});
        return;
    }
    if (request.version.empty() || !request.is_well_formed()) {
        HttpReply page = replies.page(400, "Bad request syntax ('" + request.line + "')",
                                      "Bad request syntax or unsupported method");
        if (request.version.empty()) {
            page.segments.erase(page.segments.begin());  // as for HTTP/0.9: no head
        }
        responder.reply(std::move(page));
        return;
    }
    // Before 2.0 the query is part of the path.
    const std::string_view name = first_segment(
        cluster.since(2) ? path_of(request.target) : std::string_view(request.target));
    if (request.method == "GET") {
        if (needs_store(cluster, member, name) && !reads_store(call)) {
            return;
        }
        if (queries_postgres(cluster, member, name) && waits_for_postgres(call)) {
            return;
        }
        if (auto document = get_document(cluster, member, request, name, replies, now)) {
            responder.reply(*std::move(document));
            return;
        }
        // Patroni treats every other path as a health check. An unknown one fails.
        const int status = is_healthy(cluster, member, request.target) ? 200 : 503;
        responder.reply(replies.json(status, status_document(cluster, member, now)));
        return;
    }
    if (request.method == "OPTIONS" && !cluster.since(1)) {
        call.nothing();  // its handler fails before it writes
        return;
    }
    if (request.method == "OPTIONS" || (request.method == "HEAD" && cluster.since(2, 1, 5))) {
        if (waits_for_postgres(call)) {
            return;
        }
        const bool healthy = is_healthy(cluster, member, request.target);
        responder.reply(Replies::status_only(healthy, cluster.since(2)));
        return;
    }
    const Write* write = find_write(cluster, request.method, name);
    if (write == nullptr) {
        responder.reply(replies.unsupported_method(request.method));
        return;
    }
    if (write->is_protected && !is_allowed(call)) {
        return;
    }
    // These need the lock of `_async_executor`, which the HA loop holds during its query.
    if ((name == "restart" || name == "reinitialize") && waits_for_postgres(call)) {
        return;
    }
    write->handle(call);
}

}  // namespace patroni::simulation
