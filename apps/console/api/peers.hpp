#pragma once

#include "console/fleet/fleet_view.hpp"
#include "console/history/event_search.hpp"
#include "console/history/events.hpp"
#include "entry_points/call_loop.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>
#include <patroni/types/tls_settings.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace console {

/// Other consoles, such as those of other regions, whose clusters are shown here, too. Each page
/// queries them again.
class Peers {
public:
    struct Settings {
        std::vector<patroni::Origin> consoles = {};
        std::optional<patroni::Secret> token = {};
        patroni::TlsSettings tls = {};
    };

    Peers(patroni::Runtime& runtime, Settings settings);

    bool empty() const noexcept { return consoles_.empty(); }
    /// Adds their clusters to `own`, as FleetView::add does. A console that does not respond within
    /// a second is added as an unreachable store.
    void add_clusters(FleetView own, const std::string& query, std::size_t max, Silenced silenced,
                      std::function<void(FleetView)> done);
    /// Adds their latest events that match the query to `own`, the newest first.
    void add_events(std::vector<Event> own, const EventQuery& query,
                    std::function<void(std::vector<Event>)> done);

private:
    using OnResponse = std::function<void(const patroni::Origin&, patroni::Result<patroni::Value>)>;
    void request(const std::string& target, std::string_view format, const OnResponse& on_response,
                 const std::function<void()>& done);

    std::vector<patroni::Origin> consoles_;
    std::optional<patroni::Secret> token_;
    std::shared_ptr<const patroni::TlsSettings> tls_;
    patroni::CallLoop loop_;
};

}  // namespace console
