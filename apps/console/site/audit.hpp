#pragma once

#include "console/fleet/fleet_monitor.hpp"
#include "console/history/events.hpp"
#include "console/site/access.hpp"

#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace console {

/// Records what users do besides changes of clusters: as events, and as lines of JSON.
class Audit {
public:
    Audit(EventLog& events, std::function<void(const std::string&)> log)
        : events_(events), log_(std::move(log)) {}

    /// `action`: "forget". The text of the event gets the name of the user in front.
    void on_action(std::string_view action, const Visitor& visitor, Event event);
    /// Writes only the line, because the silence itself is the event.
    void on_silence(const Row& row, const PlannedWork& work) const;
    /// Adds only the event. `Changes` writes the line. The text of the event names the change.
    void on_refusal(const Visitor& visitor, Event event, const std::string& reason);
    void on_failed_login(const std::string& address, patroni::WallTime now);

private:
    /// Any visitor can cause refusals and failed logins. Each is recorded once a minute, and at
    /// most twenty of a kind.
    class Limit {
    public:
        bool admits(const std::string& entry, patroni::WallTime now);

    private:
        patroni::WallTime minute_{};
        std::set<std::string> entries_;  ///< Since `minute_`.
    };

    void write(std::string_view action, const std::string& user, const Event& event) const;

    EventLog& events_;
    std::function<void(const std::string&)> log_;  ///< May be empty.
    Limit failed_logins_;
    Limit refusals_;
};

}  // namespace console
