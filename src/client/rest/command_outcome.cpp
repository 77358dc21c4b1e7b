#include "rest/command_outcome.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "codec/json.hpp"
#include "http_protocol/response_parser.hpp"
#include "rest/failure_page.hpp"

#include <utility>

namespace patroni::rest {
namespace {

constexpr std::size_t k_max_server_text = 1024;
constexpr std::string_view k_write_failed =
    "Patroni's write to the DCS was not confirmed, but may have succeeded";

/// Patroni responds with 409 if its write to the DCS lost against another one, and also if the DCS
/// did not respond in time.
constexpr std::string_view k_conflict =
    "it was changed at the same time, or the DCS was slow and may have written it";

/// True for an HTML page of Python's HTTP server. Patroni's own messages are plain text without a
/// charset.
bool is_page(const http_protocol::Response& response) {
    const std::string_view type = response.header("Content-Type").value_or("");
    return type.find("charset") != std::string_view::npos || response.body.starts_with('<');
}

/// Patroni 1.1 to 1.3 rejects a scheduled failover in maintenance mode ("Can't schedule failover in
/// the paused state"), but continues and adds a second response. The last one has the result.
http_protocol::Response last_response(const http_protocol::Response& response) {
    const auto begin = response.body.rfind("HTTP/1.");
    const auto head_end = response.body.find("\r\n\r\n", begin);
    if (begin == std::string::npos || head_end == std::string::npos || is_page(response)) {
        return response;
    }
    const int status = http_protocol::status_of_line(std::string_view(response.body).substr(begin));
    if (status == 0) {
        return response;
    }
    http_protocol::Response last = response;
    last.status = status;
    last.body = response.body.substr(head_end + 4);
    return last;
}

/// It is unknown whether the command was executed.
Outcome unknown_outcome(Reason reason, std::string message) {
    Outcome outcome;
    outcome.reason = reason;
    outcome.message = std::move(message);
    return outcome;
}

/// Returns refusals that come before Patroni reads the command.
std::optional<Outcome> access_refusal(const Capability& row,
                                      const http_protocol::Response& response) {
    switch (response.status) {
        case 401:
            return rejected_outcome(
                Reason::not_authenticated,
                "the REST API requires a user and password, or these are wrong");
        case 403:
            if (response.body.find("certificate") != std::string::npos) {
                return rejected_outcome(Reason::certificate_required,
                                        "the REST API requires a client certificate");
            }
            return rejected_outcome(Reason::access_denied,
                                    "this host is not in the REST API's allowlist");
        case 400:
            // Since 1.4 Patroni responds to a malformed body with 400, but starts the reinitialize
            // anyway.
            if (row.path == "/reinitialize") {
                return unknown_outcome(Reason::bad_request,
                                       "refused as malformed, but Patroni may have started it");
            }
            [[fallthrough]];
        case 411:
            if (is_page(response) || response.status == 411) {
                return rejected_outcome(Reason::bad_request, "refused as malformed");
            }
            return std::nullopt;
        case 501: {
            Outcome outcome;
            outcome.kind = OutcomeKind::unsupported;
            outcome.message = std::string(row.method) + " " + std::string(row.path) +
                              " needs Patroni " + to_string(row.since) + " or later";
            return outcome;
        }
        default:
            return std::nullopt;
    }
}

/// PATCH fails if the configuration was changed at the same time (409). PUT overwrites it.
std::optional<Outcome> config_outcome(const Capability& row,
                                      const http_protocol::Response& response) {
    switch (response.status) {
        case 200: {
            auto config = codec::parse_json(response.body);
            if (!config || config->if_object() == nullptr) {
                return std::nullopt;
            }
            Outcome outcome;
            outcome.kind = OutcomeKind::done;
            outcome.config = std::move(*config);
            const std::string ignored = cluster_settings::ignored_reason(outcome.config);
            outcome.message = ignored.empty() ? "written; members apply it within loop_wait"
                                              : "written, but " + ignored;
            return outcome;
        }
        case 409:
            return unknown_outcome(Reason::conflict,
                                   std::string(k_conflict) + ". Check GET /config");
        case 502:
            return row.method == "PUT" ? std::optional(unknown_outcome(
                                             Reason::write_failed,
                                             std::string(k_write_failed) + ". You can repeat it"))
                                       : std::nullopt;
        case 503:
            if (row.method == "PUT") {
                return std::nullopt;  // It needs no earlier configuration.
            }
            return rejected_outcome(Reason::no_config,
                                    "the member cannot read its DCS, or the DCS has no valid "
                                    "dynamic configuration");
        default:
            return std::nullopt;
    }
}

std::string message_of(const ParsedMessage& parsed) {
    switch (parsed.reason) {
        case Reason::none:
            return parsed.kind == OutcomeKind::scheduled ? "waiting for its time" : "carried out";
        case Reason::other_member_won:
            return "another member than the candidate is the leader now";
        case Reason::status_unknown:
            return "Patroni does not know the result. First check the leader with GET /cluster";
        case Reason::still_starting:
            return "PostgreSQL was restarted but is still starting after the time limit";
        case Reason::restart_failed:
            return "the restart failed. Check with patctl status whether PostgreSQL is running";
        case Reason::no_candidate:
            return "this member cannot reach the REST API of any candidate, or each one has the "
                   "nofailover tag or lacks its watchdog. Run patctl doctor --ssh --sudo";
        case Reason::switchover_failed:
            return "it failed: the leader is still the same, but its PostgreSQL may have been "
                   "restarted. The reason is in its Patroni log";
        case Reason::busy:
            return "the member is busy. Try again when its current operation has finished";
        case Reason::nothing_changed:
            return "its configuration has not changed";
        case Reason::nothing_to_do:
            return "nothing was scheduled";
        case Reason::write_failed:
            return std::string(k_write_failed) +
                   ". Check the leader and the schedule with GET /cluster";
        case Reason::paused:
            return "not possible while the cluster is paused";
        default:
            return "refused";
    }
}

/// Uses Patroni's text, which is more precise than the status. The status is for unknown texts.
Outcome outcome_of_text(const Capability& row, const http_protocol::Response& response) {
    Outcome outcome;
    if (const auto message = parse_message(row.path, response.status, response.body)) {
        outcome.kind = message->kind;
        outcome.reason = message->reason;
        outcome.new_leader = message->new_leader;
        outcome.message = message_of(*message);
        return outcome;
    }
    if (is_failure_page(response)) {
        return unknown_outcome(
            Reason::empty_reply,
            "the member reported no result: it cannot reach its DCS or is "
            "shutting down (then nothing was done), or it failed. Check its log");
    }
    if (response.status == 409) {
        return unknown_outcome(Reason::conflict,
                               std::string(k_conflict) + ". Check the schedule with GET /cluster");
    }
    if (response.status == 404) {
        return rejected_outcome(Reason::nothing_to_do, "it does not exist");
    }
    if (row.path == "/failsafe" && response.status == 502) {
        return rejected_outcome(Reason::conditions_not_met, "failsafe_mode is off");
    }
    if (row.path == "/reload" && response.status == 500) {
        return rejected_outcome(Reason::unrecognized, "the configuration file could not be read");
    }
    outcome.reason = Reason::unrecognized;
    if (response.status >= 300 && response.status < 500) {
        outcome.kind = OutcomeKind::rejected;
        outcome.message = response.status < 400
                              ? "redirects are not followed. Use the member's own address"
                              : "refused with HTTP " + std::to_string(response.status);
    } else {
        // Possibly from a proxy, while Patroni executes the command.
        outcome.message = "HTTP " + std::to_string(response.status) +
                          " with a text that no known version of Patroni sends";
    }
    return outcome;
}

/// Patroni closes the connection without a response if it cannot reach its DCS. Then nothing was
/// done.
Reason reason_of(const Error& error) {
    switch (error.kind) {
        case ErrorKind::timeout:
            return Reason::no_answer;
        case ErrorKind::cancelled:
            return Reason::cancelled;
        case ErrorKind::reset:
            return !error.code && error.server_text.empty() && error.http_status == 0
                       ? Reason::empty_reply
                       : Reason::connection_lost;
        default:
            return Reason::connection_lost;
    }
}

}  // namespace

Outcome rejected_outcome(Reason reason, std::string message) {
    Outcome outcome;
    outcome.kind = OutcomeKind::rejected;
    outcome.reason = reason;
    outcome.message = std::move(message);
    return outcome;
}

Outcome outcome_of(const Capability& row, const http_protocol::Response& response) {
    const http_protocol::Response answer = last_response(response);
    std::optional<Outcome> outcome = access_refusal(row, answer);
    if (!outcome && row.path == "/config") {
        outcome = config_outcome(row, answer);
    }
    if (!outcome) {
        outcome = outcome_of_text(row, answer);
    }
    outcome->http_status = answer.status;
    if (!is_page(response) && outcome->config.is_null()) {
        outcome->server_text = response.quote(response.body, k_max_server_text);
    } else if (outcome->kind == OutcomeKind::unknown) {
        outcome->server_text = response.quote(response.reason, k_max_server_text);
    }
    return *std::move(outcome);
}

Outcome outcome_of_unlisted(std::string_view method, const http_protocol::Response& response) {
    Capability row;
    row.method = method;
    const std::string status = std::to_string(response.status);
    std::optional<Outcome> outcome = access_refusal(row, response);
    if (response.status == 501) {
        outcome->message = "this version of Patroni does not support this request";
    } else if (!outcome && response.status >= 300 && response.status < 500) {
        outcome = rejected_outcome(Reason::unrecognized, "refused with HTTP " + status);
    } else if (!outcome) {
        outcome = unknown_outcome(
            Reason::unrecognized,
            "HTTP " + status + " to a request that no known version of Patroni supports");
    }
    outcome->http_status = response.status;
    outcome->server_text =
        response.quote(is_page(response) ? response.reason : response.body, k_max_server_text);
    return *std::move(outcome);
}

Outcome outcome_of(const Capability& row, Error error) {
    Outcome outcome;
    outcome.reason = reason_of(error);
    switch (outcome.reason) {
        case Reason::empty_reply:
            outcome.message =
                "the member closed the connection without a response: it cannot reach its DCS "
                "(then nothing was done), or it crashed";
            break;
        case Reason::no_answer:
            outcome.message = "no response in time; the member may still be working on it";
            break;
        case Reason::cancelled:
            outcome.message = "cancelled after the request was sent";
            break;
        default:
            outcome.message = "the connection was lost after the request was sent";
            break;
    }
    outcome.message += row.path == "/switchover" || row.path == "/failover"
                           ? ". Check the leader with GET /cluster"
                       : row.idempotent ? ". You can repeat it"
                                        : ". Check GET /patroni before you repeat it";
    outcome.http_status = error.http_status;
    outcome.server_text = error.server_text;
    outcome.error = std::move(error);
    return outcome;
}

}  // namespace patroni::rest
