#pragma once

#include "postmortem/event.hpp"
#include "postmortem/messages.hpp"

#include <string_view>
#include <vector>

namespace patroni::postmortem {

/// Keeps the events of one log few. Of the messages that come in each HA loop or from each session,
/// it keeps the first and the last of a run. A run ends with a silence, and with any news.
class EventRuns {
public:
    /// If the event continues a run, it moves the end of that run in `events`, and returns true.
    bool extend(const Meaning& meaning, WallTime time, std::uint64_t line, Events& events);
    /// For an event that has continued no run, and is now the last one in `events`.
    void begin(const Events& events);
    /// The source has left out lines that would have continued the open runs.
    void allow_silence();

private:
    struct Run {
        std::size_t first;  ///< Positions in the events.
        std::size_t last;
        bool may_be_silent = false;
    };

    std::vector<Run> open_;
};

}  // namespace patroni::postmortem
