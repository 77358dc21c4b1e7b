#pragma once

#include "simulator/http/http_responder.hpp"
#include "simulator/patroni/ha_loop.hpp"
#include "simulator/patroni/python_replies.hpp"

#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patroni::simulation {

/// A request to a member's REST API, passed to the handlers below. `since` selects the checks of a
/// Patroni version.
struct RestCall {
    HaLoop& ha;
    MemberState& member;
    const HttpRequest& request;
    HttpResponder responder;
    Replies replies;

    ClusterState& cluster() const { return ha.cluster(); }
    bool since(int major, int minor = 0) const { return cluster().since(major, minor); }
    void text(int status, std::string_view body) const {
        responder.reply(replies.text(status, body));
    }
    void error(int status) const { responder.reply(replies.error(status)); }
    /// The handler failed: the connection is closed without a response.
    void nothing() const { responder.reply({}); }
    /// If the member cannot reach the DCS, returns true. The handler then fails later, and no other
    /// response is allowed.
    bool fails_without_store() const;
};

/// Reads the body, which must be a JSON object, as Patroni's `_read_json_content` does. nullopt if
/// it is invalid; the request has then been answered with 411 or 400. With `optional_body` it may
/// be missing or empty.
std::optional<Value> read_object(const RestCall& call, bool optional_body = false);
/// The same, but returns the response in `refusal` instead of sending it.
std::optional<Value> read_object(const RestCall& call, bool optional_body, HttpReply& refusal);

/// Returns Python's str(value), which Patroni uses for comparisons.
std::string python_text(const Value& value);
/// Returns the value as text. Empty if it is false in Python.
std::string true_text(const Value& object, std::string_view key);

// Handlers of requests that change something. Access was already checked.
void patch_config(const RestCall& call);
void put_config(const RestCall& call);
void post_restart(const RestCall& call);
void delete_restart(const RestCall& call);
void post_reinitialize(const RestCall& call);
void post_failover(const RestCall& call, std::string action);
void delete_switchover(const RestCall& call);
void post_failsafe(const RestCall& call);
void post_mpp(const RestCall& call);

/// The result of Patroni's `parse_schedule`: the time, or the status and text of a refusal.
struct Schedule {
    int status = 0;  ///< 0: valid.
    std::string error = {};
    WallTime at{};
    std::string text = {};
};
Schedule parse_schedule(const RestCall& call, const Value& wanted, const std::string& action);

}  // namespace patroni::simulation
