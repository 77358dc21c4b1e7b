#include "dcs/dialogues.hpp"

#include "base/text.hpp"
#include "codec/credential_file.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs {
namespace {

/// Without a quorum, most servers are down. The others accept a request, wait for a leader and fail
/// after some seconds; ZooKeeper closes each new connection. A timeout does not show that a server
/// is down, because an earlier one can have used up the time.
bool shows_lost_quorum(const std::vector<Refusal>& refusals) {
    const auto is_dead = [](const Refusal& refusal) {
        const Error& error = refusal.error;
        return error.delivery == Delivery::not_sent &&
               (error.kind == ErrorKind::resolve || error.kind == ErrorKind::connect_refused ||
                error.kind == ErrorKind::unreachable);
    };
    const auto is_leaderless = [](const Refusal& refusal) {
        const Error& error = refusal.error;
        return (error.kind == ErrorKind::timeout &&
                error.delivery == Delivery::may_have_been_sent) ||
               (error.kind == ErrorKind::reset && error.delivery == Delivery::not_sent) ||
               (error.http_status >= 500 && refusal.try_next);
    };
    const auto dead = std::ranges::count_if(refusals, is_dead);
    const auto leaderless = std::ranges::count_if(refusals, is_leaderless);
    return dead > leaderless && leaderless > 0 && dead + leaderless == std::ssize(refusals);
}

Refusal refusal_of_endpoint(ErrorKind kind, const char* message) {
    return {Error{.kind = kind, .message = message, .delivery = Delivery::answered}, true};
}

std::string conflict_message(const StoreOutcome& outcome, const StoreWrite& write) {
    const std::string what = "nothing was written: " + write.key;
    if (write.expected == 0) {
        return what + " already exists";
    }
    if (!outcome.current_known) {
        return what + " was changed by another client";
    }
    if (!outcome.current) {
        return what + " no longer exists";
    }
    return what + " was changed by another client, in revision " +
           std::to_string(outcome.current->revision);
}

}  // namespace

Refusal conclude(std::vector<Refusal> refusals) {
    Refusal last = refusals.back();
    if (shows_lost_quorum(refusals)) {
        last.error.message += "; the DCS seems to have lost its quorum";
    }
    refusals.pop_back();
    if (!refusals.empty()) {
        last.error.message +=
            " (also failed: " +
            joined(refusals, "; ",
                   [](const Refusal& before) {
                       return before.error.endpoint.escaped() + ": " + before.error.message;
                   }) +
            ")";
    }
    return last;
}

Credentials credentials_of(const Seeds& seeds) {
    const Credentials given{.user = seeds.password.empty() ? "" : seeds.user,
                            .password = seeds.password,
                            .file = CredentialFile::of(seeds)};
    return given.current();
}

Credentials Credentials::current() const {
    if (!file) {
        return *this;
    }
    const DcsCredentials& newest = file->current();
    return {newest.password.empty() ? "" : newest.user, newest.password, last_token, file};
}

Error failed_request(std::string_view store, const http_protocol::Response& response,
                     std::string_view what) {
    // A 502 or an HTML page comes from a proxy or another service.
    const bool is_other = response.status == 502 || trim(response.body).starts_with('<');
    Error error =
        answered_error(ErrorKind::http_status, response,
                       "cannot " + std::string(what) + ": HTTP " + std::to_string(response.status) +
                           " from " + (is_other ? "something before " : "") + std::string(store));
    error.step = is_other ? ErrorStep::proxy : ErrorStep::unknown;
    return error;
}

bool may_have_acted(const http_protocol::Response& response) {
    return response.status < 400 || response.status >= 500 || response.status == 408;
}

StoreOutcome done_outcome(int http_status, std::uint64_t revision) {
    StoreOutcome outcome;
    outcome.kind = OutcomeKind::done;
    outcome.http_status = http_status;
    outcome.revision = revision;
    return outcome;
}

StoreOutcome conflict_outcome(const StoreWrite& write, int http_status, bool is_known,
                              std::optional<StoredKey> current) {
    StoreOutcome outcome;
    outcome.kind = OutcomeKind::rejected;
    outcome.reason = Reason::conflict;
    outcome.http_status = http_status;
    outcome.current_known = is_known;
    outcome.current = std::move(current);
    outcome.message = conflict_message(outcome, write);
    return outcome;
}

Refusal other_store() {
    return refusal_of_endpoint(ErrorKind::config,
                               "this endpoint belongs to another DCS than the previous one, so "
                               "their revisions cannot be compared");
}

Refusal behind_others() {
    return refusal_of_endpoint(ErrorKind::unreachable,
                               "this endpoint is cut off from the other DCS servers: it has missed "
                               "a leader election");
}

Refusal stream_ended() {
    return refusal_of_endpoint(ErrorKind::reset, "the server ended the stream of changes");
}

}  // namespace patroni::dcs
