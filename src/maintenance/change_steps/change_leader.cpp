#include "change_steps/change_leader.hpp"

#include "change_rules/leader_request.hpp"
#include "rest/command_outcome.hpp"

#include <string>
#include <utility>

namespace patroni::change_steps {

using change_rules::LeaderRequest;
using change_rules::LeaderResult;

namespace {

using std::chrono::milliseconds;

LeaderResult result_of(const LeaderRequest& request, const Capability& call,
                       http_protocol::Response response) {
    LeaderResult result;
    static_cast<Outcome&>(result) = rest::outcome_of(call, response);
    const auto& wanted = request.candidate;
    if (result.new_leader && wanted && !wanted->empty() && result.new_leader != wanted) {
        result.reason = Reason::other_member_won;
    }
    result.body = http_protocol::without_secrets(std::move(response)).body;
    return result;
}

/// An Error means that there was no response.
Result<LeaderResult> send_to_member(Requests& requests, const LeaderRequest& request,
                                    milliseconds timeout) {
    if (!request.api) {
        return Error{.kind = ErrorKind::config,
                     .message = "the member has no REST API address in the DCS"};
    }
    const Capability* call = &call_of(request);
    auto response = requests.send(*request.api, change_rules::to_http(request, false), timeout);
    if (response && change_rules::is_too_old(request, *response) &&
        !requests.loop().is_cancelled()) {
        call = find_capability("POST", "/failover");
        response = requests.send(*request.api, change_rules::to_http(request, true), timeout);
    }
    if (!response) {
        return std::move(response).error();
    }
    return result_of(request, *call, *std::move(response));
}

/// Without a write to the DCS, the change can still happen if the member received the request.
void set_unwritten(LeaderResult& result, Reason reason, std::string message) {
    result.reason = reason;
    result.message = std::move(message);
    result.error = result.member_error;
    if (result.member_error->delivery == Delivery::not_sent) {
        result.kind = OutcomeKind::rejected;
    } else {
        result.kind = OutcomeKind::unknown;
        result.message += ". Check the leader before you repeat it";
    }
}

void set_written(LeaderResult& result, const LeaderRequest& request, Result<StoreOutcome> written) {
    const std::string not_written = "no response from the member, and the DCS was not written: ";
    if (!written) {
        return set_unwritten(result, Reason::none, not_written + written.error().message);
    }
    const StoreOutcome& store = result.store.emplace(*std::move(written));
    if (store.kind == OutcomeKind::done) {
        result.through_store = true;
        result.kind = request.scheduled_at ? OutcomeKind::scheduled : OutcomeKind::done;
        result.message = "no response from the member, so the request was written to the DCS";
    } else if (store.kind == OutcomeKind::unknown) {
        result.kind = OutcomeKind::unknown;
        result.reason = store.reason;
        result.message = "no response from the member or the DCS: " + store.message;
    } else {
        set_unwritten(result, store.reason, not_written + store.message);
    }
}

void write_to_dcs(Requests& requests, const LeaderRequest& request, LeaderResult& result) {
    auto now = requests.read(request.scope, request.group);
    if (!now) {
        return set_unwritten(
            result, Reason::none,
            "no response from the member, and the DCS could not be read: " + now.error().message);
    }
    result.seen = *std::move(now);
    auto decision = change_rules::decide_write(request, *result.seen);
    if (const auto* no = std::get_if<change_rules::NoWrite>(&decision)) {
        return set_unwritten(result, no->reason, "no response from the member; " + no->message);
    }
    if (requests.loop().is_cancelled()) {
        return set_unwritten(result, Reason::cancelled, "cancelled before the DCS was written");
    }
    set_written(result, request, requests.write(std::get<StoreWrite>(std::move(decision))));
}

}  // namespace

const Capability& call_of(const LeaderRequest& request) {
    return *find_capability("POST", "/" + std::string(to_string(request.kind)));
}

Result<LeaderResult> change_leader(Requests& requests, const LeaderRequest& request,
                                   milliseconds timeout) {
    auto responded = send_to_member(requests, request, timeout);
    if (responded) {  // Any response of the member is final.
        return responded;
    }
    LeaderResult result;
    result.member_error = responded.error();
    if (!requests.loop().is_cancelled()) {
        write_to_dcs(requests, request, result);
    } else if (result.member_error->delivery == Delivery::not_sent) {
        return requests.loop().interruption();
    } else {
        set_unwritten(result, Reason::cancelled, "cancelled after the request was sent");
    }
    return result;
}

}  // namespace patroni::change_steps
