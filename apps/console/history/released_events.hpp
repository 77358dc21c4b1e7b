#pragma once

#include "console/history/event_history.hpp"

namespace console {

/// Releases up to cbba8995 stored no facts, so they are taken from the sentences of those releases.
EventFacts facts_of_released(const Event& event);

}  // namespace console
