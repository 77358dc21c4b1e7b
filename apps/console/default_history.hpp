// The history of a console without --history.
#pragma once

#include "client_config/environment.hpp"
#include "console/history/event_history.hpp"

#include <patroni/seeds.hpp>

#include <map>
#include <memory>
#include <string>

namespace console {

/// What tells the consoles of one user apart.
struct ConsoleIdentity {
    std::map<std::string, patroni::Seeds> sources;  ///< By their names.
    std::string address;  ///< It must listen there already, so that no other console does.
};

/// Opens history.db in the StateDirectory= of systemd, or a file for these sources in the user's
/// state directory. If another console has that file, this address gets its own from then on.
/// Logs the file. If none can be used, the history reports that as its `failure`.
std::unique_ptr<EventHistory> open_default_history(
    const ConsoleIdentity& console, const patroni::client_config::Environment& environment,
    const EventHistory::Log& log);

}  // namespace console
