#include "change_rules/leader_request.hpp"

#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "codec/dcs_values.hpp"
#include "codec/json.hpp"
#include "rest/encode.hpp"

#include <string_view>

namespace patroni::change_rules {
namespace {

/// The response of Python's HTTP server if Patroni has no such call.
constexpr int k_not_implemented = 501;

const std::string* non_empty(const std::optional<std::string>& text) {
    return text && !text->empty() ? &*text : nullptr;
}

bool is_idle(std::string_view value) {
    const auto read = codec::read_failover(value);
    // An unreadable value may be another request.
    return read.problem.empty() && !read.value.active() && !read.value.scheduled_at;
}

}  // namespace

std::string_view to_string(LeaderRequest::Kind kind) noexcept {
    return kind == LeaderRequest::Kind::failover ? "failover" : "switchover";
}

const PublishedMember* receiver_of(const OperationPlan& plan) {
    const auto* failover = std::get_if<Failover>(&plan.action);
    return failover != nullptr ? plan.seen.find(failover->candidate) : find_leader(plan.seen);
}

LeaderRequest leader_request(const OperationPlan& plan) {
    LeaderRequest request{.scope = plan.scope,
                          .group = plan.group,
                          .leader = plan.seen.leader,
                          .candidate = candidate_of(plan)};
    if (const auto* switchover = std::get_if<Switchover>(&plan.action); switchover == nullptr) {
        request.kind = LeaderRequest::Kind::failover;
    } else if (switchover->at) {
        request.scheduled_at = rest::schedule_text(*switchover->at);
    }
    if (const auto key = plan.seen.keys.find("failover"); key != plan.seen.keys.end()) {
        request.replaces = key->second.revision;
    }
    if (const PublishedMember* receiver = receiver_of(plan)) {
        request.api = receiver->api;
    }
    return request;
}

/// Without a candidate, patronictl sends null.
http_protocol::Request to_http(const LeaderRequest& request, bool old) {
    const bool switchover = request.kind == LeaderRequest::Kind::switchover;
    Value body = Value::object();
    body.set("candidate", request.candidate ? Value(*request.candidate) : Value());
    if (switchover && request.leader) {
        body.set("leader", *request.leader);
    }
    if (request.scheduled_at) {
        body.set("scheduled_at", *request.scheduled_at);
    }
    http_protocol::Request http;
    http.method = "POST";
    http.target = switchover && !old ? "/switchover" : "/failover";
    http.body = codec::to_json(body, codec::JsonStyle::python);
    return http;
}

bool is_too_old(const LeaderRequest& request, const http_protocol::Response& response) {
    return request.kind == LeaderRequest::Kind::switchover &&
           response.status == k_not_implemented &&
           response.body.find("Server does not support this operation") != std::string::npos;
}

std::string failover_value(const LeaderRequest& request) {
    Value value = Value::object();
    if (request.kind == LeaderRequest::Kind::switchover && non_empty(request.leader)) {
        value.set("leader", *request.leader);
    }
    if (const std::string* candidate = non_empty(request.candidate)) {
        value.set("member", *candidate);
    }
    if (request.scheduled_at) {
        value.set("scheduled_at", *request.scheduled_at);
    }
    return codec::to_json(value, codec::JsonStyle::stored);
}

std::variant<StoreWrite, NoWrite> decide_write(const LeaderRequest& request, const Cluster& now) {
    const std::string* leader = non_empty(request.leader);
    // With another leader, the switchover may have happened already. It must not run twice.
    if (now.leader != (leader ? std::optional(*leader) : std::nullopt)) {
        const std::string who =
            now.leader ? in_quotes(*now.leader) + " is the leader now" : "there is no leader now";
        return NoWrite{Reason::leader_mismatch, who + ", so nothing was written to the DCS"};
    }
    const auto key = now.keys.find("failover");
    if (key == now.keys.end()) {
        return StoreWrite::create(now.path + "failover", failover_value(request));
    }
    if (key->second.revision != request.replaces && !is_idle(key->second.value)) {
        return NoWrite{Reason::conflict,
                       "there is another request for a switchover or failover, so nothing was "
                       "written to the DCS"};
    }
    return StoreWrite::put_if(now.path + "failover", failover_value(request), key->second.revision);
}

}  // namespace patroni::change_rules
