#pragma once

#include "console/history/event_history.hpp"

namespace console {

/// Releases up to cbba8995 stored no facts, so they are taken from the sentences of those releases.
EventFacts facts_of_released(const Event& event);
/// Releases up to 0.2.0 stored no limits. Their length is an upper limit, unless it is an estimate.
OutageLimits limits_of_released(const Outage& outage);
/// The text of the event. Releases up to 0.5.0 wrote both limits of an outage into it.
std::string with_one_length(const Event& event);

}  // namespace console
