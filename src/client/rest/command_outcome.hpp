#pragma once

#include "http_protocol/http_message.hpp"

#include <patroni/outcome.hpp>
#include <patroni/types/capability.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patroni::rest {

/// Translate a response to a command, whose text depends on Patroni's version, into an Outcome.
/// `row`: the call in the table of calls.
Outcome outcome_of(const Capability& row, const http_protocol::Response& response);

/// For a call that is not in the table. Only a refusal is certain.
Outcome outcome_of_unlisted(std::string_view method, const http_protocol::Response& response);

/// For a request that was sent but got no response. `error.delivery` must not be `not_sent`.
Outcome outcome_of(const Capability& row, Error error);

/// The meaning of a message from Patroni 0.90 to 5.0.
struct ParsedMessage {
    OutcomeKind kind = OutcomeKind::rejected;
    Reason reason = Reason::none;
    std::optional<std::string> new_leader;
};

/// Returns nullopt for an unknown text. Some texts are used for success and for failure, so the
/// status is needed.
std::optional<ParsedMessage> parse_message(std::string_view path, int status,
                                           std::string_view text);

Outcome rejected_outcome(Reason reason, std::string message);

}  // namespace patroni::rest
